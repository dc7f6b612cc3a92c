package org.tallystick.examples.municipality.demo;

import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Executes payment files, each message id once as banks do, and writes the statements. Not thread-safe. */
public final class MadeUpBank {
    private static final Pattern TRANSFER =
            Pattern.compile("<EndToEndId>(.*?)<.*?\"EUR\">(.*?)<.*?<IBAN>(.*?)<", Pattern.DOTALL);

    // The groups of that pattern
    private static final int REFERENCE = 1;
    private static final int EUROS = 2;
    private static final int IBAN = 3;

    /** Cents by IBAN. */
    final Map<String, Long> received = new HashMap<>();

    /** Accounts from which money comes back. */
    final Set<String> closed = new HashSet<>();

    private final Map<String, String> statements = new HashMap<>();

    /** The statement for a payment file. */
    public byte[] execute(String file) {
        return statements
                .computeIfAbsent(file.split("</?MsgId>")[1], id -> statement(id, file))
                .getBytes(StandardCharsets.UTF_8);
    }

    private String statement(String id, String file) {
        StringBuilder entries = new StringBuilder();
        TRANSFER.matcher(file).results().forEach(transfer -> {
            entries.append(entry(transfer, "DBIT", ""));
            if (closed.contains(transfer.group(IBAN))) {
                entries.append(entry(transfer, "CRDT", "<RtrInf><Rsn><Cd>AC04</Cd></Rsn></RtrInf>"));
            } else {
                received.merge(
                        transfer.group(IBAN),
                        Long.parseLong(transfer.group(EUROS).replace(".", "")),
                        Long::sum);
            }
        });
        return """
    <Document xmlns="urn:iso:std:iso:20022:tech:xsd:camt.053.001.08"><BkToCstmrStmt>
    <GrpHdr><MsgId>%1$s</MsgId><CreDtTm>%2$sT23:00:00</CreDtTm></GrpHdr><Stmt><Id>%1$s</Id><Acct><Id><IBAN>%3$s</IBAN></Id></Acct>
    <Bal><Tp><CdOrPrtry><Cd>CLBD</Cd></CdOrPrtry></Tp><Amt Ccy="EUR">0</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><Dt>%2$s</Dt></Dt></Bal>
    %4$s</Stmt></BkToCstmrStmt></Document>
    """.formatted(id, file.split("</?Dt>")[1], MadeUpTown.IBAN, entries);
    }

    private static String entry(MatchResult transfer, String direction, String more) {
        return """
    <Ntry><Amt Ccy="EUR">%s</Amt><CdtDbtInd>%s</CdtDbtInd><Sts><Cd>BOOK</Cd></Sts><BkTxCd/>
    <NtryDtls><TxDtls><Refs><EndToEndId>%s</EndToEndId></Refs>%s</TxDtls></NtryDtls></Ntry>
    """.formatted(transfer.group(EUROS), direction, transfer.group(REFERENCE), more);
    }
}
