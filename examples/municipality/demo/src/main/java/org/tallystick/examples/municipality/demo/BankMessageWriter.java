package org.tallystick.examples.municipality.demo;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.tallystick.examples.municipality.demo.FakeBank.Layout;
import org.tallystick.examples.municipality.demo.FakeBank.Movement;
import org.tallystick.examples.municipality.demo.FakeBank.Posting;
import org.tallystick.examples.municipality.demo.FakeBank.Style;

/** Writes the messages of the {@link FakeBank}. The texts come from payment files, which have no characters that XML escapes. */
record BankMessageWriter(String iban, Style style, int number, List<Posting> postings) {
    /** The first version in which a transaction has its own amount and direction. */
    private static final int WITH_AMOUNT = 3;

    /** The first version in which a status is a choice element and a party has a wrapper element. */
    private static final int WITH_CHOICES = 7;

    byte[] statement(long closing) {
        long opening = closing - postings.stream().mapToLong(Posting::cents).sum();
        return report("053", "BkToCstmrStmt", "Stmt", balance("OPBD", opening) + balance("CLBD", closing));
    }

    byte[] notification() {
        return report("054", "BkToCstmrDbtCdtNtfctn", "Ntfctn", "");
    }

    static byte[] fileRejection(String fileId, String code) {
        return statusReport(fileId, tag("GrpSts", "RJCT") + tag("StsRsnInf/Rsn/Cd", code), "");
    }

    static byte[] transferRejections(String fileId, List<Movement> rejected) {
        String transfers = joined(
                rejected,
                transfer -> tag(
                        "TxInfAndSts",
                        tag("OrgnlEndToEndId", transfer.reference())
                                + tag("TxSts", "RJCT")
                                + tag("StsRsnInf/Rsn/Cd", "AC01")));
        return statusReport(
                fileId, tag("GrpSts", "PART"), tag("OrgnlPmtInfAndSts", tag("OrgnlPmtInfId", fileId) + transfers));
    }

    private static byte[] statusReport(String fileId, String status, String batches) {
        String header = tag("GrpHdr", tag("MsgId", "S-" + fileId) + tag("CreDtTm", "2000-01-01T00:00:00"));
        String group = tag("OrgnlGrpInfAndSts", tag("OrgnlMsgId", fileId) + tag("OrgnlMsgNmId", "pain.001") + status);
        return document("pain.002.001.03", tag("CstmrPmtStsRpt", header + group + batches));
    }

    private byte[] report(String message, String root, String element, String balances) {
        String created = tag("CreDtTm", lastDay() + "T23:00:00");
        String body = tag("Id", "MUB-" + lastDay() + "-" + number)
                + created
                + tag("Acct", tag("Id/IBAN", iban) + tag("Ccy", "EUR"))
                + balances
                + joined(postings, this::entries);
        return document(
                "camt." + message + ".001.0" + style.version(),
                tag(root, tag("GrpHdr", tag("MsgId", "M" + number) + created) + tag(element, body)));
    }

    private LocalDate lastDay() {
        return postings.isEmpty()
                ? LocalDate.EPOCH
                : postings.get(postings.size() - 1).day();
    }

    private String balance(String type, long cents) {
        return tag("Bal", tag("Tp/CdOrPrtry/Cd", type) + signed(cents) + tag("Dt/Dt", lastDay()));
    }

    /** All entries of a posting share its reference, so notifications and bank statements match regardless of layout. */
    private String entries(Posting posting) {
        if (posting.fileId().isEmpty() || style.layout() == Layout.SINGLE) {
            return joined(posting.movements(), one -> entry(posting, one.cents(), transaction(one)));
        }
        String batch = tag(
                "Btch",
                tag("PmtInfId", posting.fileId())
                        + tag("NbOfTxs", posting.movements().size()));
        String details = style.layout() == Layout.BATCH_ONLY ? "" : joined(posting.movements(), this::transaction);
        return entry(posting, posting.cents(), batch + details);
    }

    private String entry(Posting posting, long cents, String details) {
        boolean isReturn = posting.movements().get(0).isReturn();
        String family =
                tag("Cd", cents < 0 || isReturn ? "ICDT" : "RCDT") + tag("SubFmlyCd", isReturn ? "RRTN" : "ESCT");
        return tag(
                        "Ntry",
                        signed(cents)
                                + tag(style.version() >= WITH_CHOICES ? "Sts/Cd" : "Sts", "BOOK")
                                + tag("BookgDt/Dt", posting.day())
                                + tag("ValDt/Dt", posting.day())
                                + tag("AcctSvcrRef", posting.bankReference())
                                + tag("BkTxCd/Domn", tag("Cd", "PMNT") + tag("Fmly", family))
                                + tag("NtryDtls", details))
                + "\n";
    }

    private String transaction(Movement movement) {
        String side = movement.cents() < 0 || movement.isReturn() ? "Cdtr" : "Dbtr";
        String party = tag(side + (style.version() >= WITH_CHOICES ? "/Pty/Nm" : "/Nm"), movement.name())
                + tag(side + "Acct/Id/IBAN", movement.iban());
        return tag(
                "TxDtls",
                tag("Refs/EndToEndId", movement.reference())
                        + (style.version() >= WITH_AMOUNT
                                ? signed(movement.cents())
                                : tag("AmtDtls/TxAmt", amount(movement.cents())))
                        + tag("RltdPties", party)
                        + tag(
                                "RmtInf/Ustrd",
                                movement.text().replace("&", "&amp;").replace("<", "&lt;"))
                        + (movement.isReturn() ? tag("RtrInf/Rsn/Cd", "AC04") : ""));
    }

    private static String signed(long cents) {
        return amount(cents) + tag("CdtDbtInd", cents < 0 ? "DBIT" : "CRDT");
    }

    private static String amount(long cents) {
        return "<Amt Ccy=\"EUR\">" + BigDecimal.valueOf(Math.abs(cents), 2).toPlainString() + "</Amt>";
    }

    private static <T> String joined(List<T> items, Function<T, String> writer) {
        return items.stream().map(writer).collect(Collectors.joining());
    }

    /** Writes nested elements for a path such as {@code Id/IBAN}. */
    private static String tag(String path, Object content) {
        int slash = path.indexOf('/');
        String name = slash < 0 ? path : path.substring(0, slash);
        return "<" + name + ">" + (slash < 0 ? content : tag(path.substring(slash + 1), content)) + "</" + name + ">";
    }

    private static byte[] document(String schema, String content) {
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <Document xmlns="urn:iso:std:iso:20022:tech:xsd:%s">%s</Document>
                """.formatted(schema, content).getBytes(StandardCharsets.UTF_8);
    }
}
