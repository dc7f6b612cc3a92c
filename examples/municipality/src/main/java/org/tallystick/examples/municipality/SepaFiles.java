package org.tallystick.examples.municipality;

import static org.tallystick.examples.municipality.TownService.require;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigDecimal;
import java.text.Normalizer;
import java.time.Instant;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.iban4j.IbanUtil;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.w3c.dom.Element;
import org.w3c.dom.Node;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Writes credit transfers (ISO 20022 pain.001.001.09) from the town's account, and reads its statements (camt.053.001.08). */
record SepaFiles(String name, String iban) {
    private static final String CAMT = "urn:iso:std:iso:20022:tech:xsd:camt.053.001.08";
    private static final int MAX_TEXT_LENGTH = 70;
    private static final long UNKNOWN_AMOUNT = -1;

    record CreditTransfer(String reference, String name, String iban, long cents, String text) {}

    /**
     * A booked transaction. If it is neither a debit nor a return, it is another credit or an undone one.
     *
     * @param reference the end-to-end reference of the transfer; empty if the bank gives none
     * @param cents -1 unless it states an amount in euros
     * @param debit money has left the account, and this undoes no earlier booking
     * @param returned money has come back, as a return or a reversal
     * @param booking the bank's date and reference, which tell a second booking from a repeated line
     */
    record StatementLine(String reference, long cents, boolean debit, boolean returned, String booking) {}

    /** The IBAN without spaces; refused if its form or check digits are wrong. */
    static String requireIban(String typed) {
        String iban = typed.replace(" ", "").toUpperCase(Locale.ROOT);
        require(iban.matches("[A-Z0-9]{15,34}") && IbanUtil.isValid(iban), "BadIban");
        return iban;
    }

    /** The same arguments give the same bytes, so the bank knows a file that it gets twice. */
    String write(String id, Instant made, LocalDate execution, List<CreditTransfer> transfers) {
        String totals = "<NbOfTxs>" + transfers.size() + "</NbOfTxs><CtrlSum>"
                + euros(transfers.stream().mapToLong(CreditTransfer::cents).sum()) + "</CtrlSum>";
        return """
    <?xml version="1.0" encoding="UTF-8"?>
    <Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"><CstmrCdtTrfInitn>
    <GrpHdr><MsgId>%1$s</MsgId><CreDtTm>%2$s</CreDtTm>%3$s<InitgPty><Nm>%4$s</Nm></InitgPty></GrpHdr>
    <PmtInf><PmtInfId>%1$s</PmtInfId><PmtMtd>TRF</PmtMtd><BtchBookg>false</BtchBookg>%3$s
    <PmtTpInf><SvcLvl><Cd>SEPA</Cd></SvcLvl></PmtTpInf><ReqdExctnDt><Dt>%5$s</Dt></ReqdExctnDt>
    <Dbtr><Nm>%4$s</Nm></Dbtr><DbtrAcct><Id><IBAN>%6$s</IBAN></Id></DbtrAcct>
    <DbtrAgt><FinInstnId><Othr><Id>NOTPROVIDED</Id></Othr></FinInstnId></DbtrAgt><ChrgBr>SLEV</ChrgBr>
    %7$s</PmtInf></CstmrCdtTrfInitn></Document>
    """.formatted(
                        id,
                        made.truncatedTo(ChronoUnit.SECONDS),
                        totals,
                        latin(name),
                        execution,
                        iban,
                        transfers.stream().map(SepaFiles::element).collect(Collectors.joining()));
    }

    private static String element(CreditTransfer transfer) {
        return """
    <CdtTrfTxInf><PmtId><EndToEndId>%s</EndToEndId></PmtId><Amt><InstdAmt Ccy="EUR">%s</InstdAmt></Amt>
    <Cdtr><Nm>%s</Nm></Cdtr><CdtrAcct><Id><IBAN>%s</IBAN></Id></CdtrAcct><RmtInf><Ustrd>%s</Ustrd></RmtInf></CdtTrfTxInf>
    """.formatted(
                        transfer.reference(),
                        euros(transfer.cents()),
                        latin(transfer.name()),
                        transfer.iban(),
                        latin(transfer.text()));
    }

    private static BigDecimal euros(long cents) {
        return BigDecimal.valueOf(cents, 2);
    }

    /** 1 to 70 of the characters that all SEPA banks take. None of them needs escaping in XML. */
    private static String latin(String text) {
        String plain = Normalizer.normalize(text, Normalizer.Form.NFD)
                .replaceAll("(?<=.)\\p{M}", "")
                .replace('&', '+')
                .replace('ı', 'i')
                .replaceAll("[^A-Za-z0-9/?:().,'+ -]", ".");
        return plain.substring(0, Math.min(MAX_TEXT_LENGTH, plain.length()));
    }

    /** The booked transactions in all statements of the town's account that a file has. */
    List<StatementLine> read(byte[] file) {
        List<Element> statements =
                at(parse(file), "Document/BkToCstmrStmt/Stmt").toList();
        require(!statements.isEmpty(), "BadStatement");
        List<Element> own = statements.stream()
                .filter(statement -> text(statement, "Acct/Id/IBAN").equals(iban))
                .toList();
        require(!own.isEmpty(), "OtherAccount");
        return own.stream()
                .flatMap(statement -> at(statement, "Ntry"))
                .filter(entry -> text(entry, "Sts/Cd").equals("BOOK"))
                .flatMap(SepaFiles::lines)
                .toList();
    }

    /** An entry of a statement can be a batch of several transactions. */
    private static Stream<StatementLine> lines(Element entry) {
        List<Element> transactions = at(entry, "NtryDtls/TxDtls").toList();
        boolean isBatch = transactions.size() > 1;
        return transactions.stream().map(transaction -> line(entry, transaction, isBatch));
    }

    private static StatementLine line(Element entry, Element transaction, boolean isBatch) {
        Optional<Element> amount = at(transaction, "Amt")
                .findFirst()
                .or(() -> at(transaction, "AmtDtls/TxAmt/Amt").findFirst())
                .or(() -> isBatch ? Optional.empty() : at(entry, "Amt").findFirst());
        long cents = amount.map(SepaFiles::cents).orElse(UNKNOWN_AMOUNT);

        String ownDirection = text(transaction, "CdtDbtInd");
        String direction = ownDirection.isEmpty() ? text(entry, "CdtDbtInd") : ownDirection;
        boolean isDebit = direction.startsWith("DBIT");
        boolean isUndoing = at(transaction, "RtrInf").findAny().isPresent()
                || text(entry, "RvslInd").matches("true|1");

        String reference = text(transaction, "Refs/EndToEndId");
        String booking = text(entry, "BookgDt") + text(entry, "AcctSvcrRef");
        return new StatementLine(reference, cents, isDebit && !isUndoing, !isDebit && isUndoing, booking);
    }

    private static long cents(Element amount) {
        String euros = amount.getTextContent().strip();
        boolean isWholeCents = euros.matches("\\d{1,12}(\\.\\d{1,2}0{0,3})?");
        if (!amount.getAttribute("Ccy").equals("EUR") || !isWholeCents) {
            return UNKNOWN_AMOUNT;
        }
        return new BigDecimal(euros).movePointRight(2).longValueExact();
    }

    private static Node parse(byte[] file) {
        try {
            DocumentBuilderFactory factory = DocumentBuilderFactory.newDefaultNSInstance();
            factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
            factory.setAttribute("jdk.xml.maxElementDepth", "50");
            DocumentBuilder builder = factory.newDocumentBuilder();
            builder.setErrorHandler(new DefaultHandler()); // the usual one prints pieces of the file
            return builder.parse(new ByteArrayInputStream(file));
        } catch (IOException | SAXException | ParserConfigurationException e) {
            throw new OperationRejectedException("BadStatement");
        }
    }

    /** The elements at a path of names, such as {@code Acct/Id/IBAN}. */
    private static Stream<Element> at(Node from, String path) {
        String[] steps = path.split("/", 2);
        return Stream.iterate(from.getFirstChild(), Objects::nonNull, Node::getNextSibling)
                .filter(child -> CAMT.equals(child.getNamespaceURI()) && steps[0].equals(child.getLocalName()))
                .flatMap(child -> steps.length == 1 ? Stream.of((Element) child) : at(child, steps[1]));
    }

    private static String text(Node from, String path) {
        return at(from, path)
                .findFirst()
                .map(element -> element.getTextContent().strip())
                .orElse("");
    }
}
