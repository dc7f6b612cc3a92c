package org.tallystick.officefiles.bank;

import static org.tallystick.officefiles.bank.PaymentFile.transliterate;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import java.util.stream.Collectors;
import org.tallystick.officefiles.bank.PaymentFile.Credit;
import org.tallystick.officefiles.bank.PaymentFile.Debtor;
import org.tallystick.officefiles.bank.PaymentFile.PainVersion;

/** Writes pain.001. Every text is checked or transliterated to characters that need no escaping in XML. */
final class PainWriter {
    private static final int MAX_NAME = 70;
    private static final int MAX_TEXT = 140;
    private static final int MAX_POSTCODE = 16;
    private static final int MAX_TOWN = 35;

    private PainWriter() {}

    static byte[] write(PaymentFile file, PainVersion version) {
        boolean isOld = version == PainVersion.V03;
        Debtor debtor = file.debtor();
        String totals = tag("NbOfTxs", Integer.toString(file.transfers().size())) + tag("CtrlSum", euros(file.cents()));
        String name = tag("Nm", transliterate(debtor.name(), MAX_NAME));
        boolean needsAddress = debtor.iban().isOutsideEea()
                || file.transfers().stream()
                        .anyMatch(transfer -> transfer.iban().isOutsideEea());
        String day = file.execution().toString();
        String bank = debtor.bic().isEmpty()
                ? tag("Othr", tag("Id", "NOTPROVIDED"))
                : tag(isOld ? "BIC" : "BICFI", debtor.bic());
        String header = tag("MsgId", file.id())
                + tag("CreDtTm", file.created().truncatedTo(ChronoUnit.SECONDS).toString())
                + totals
                + tag("InitgPty", name);
        String batch = String.join(
                "\n",
                tag("PmtInfId", file.id()) + tag("PmtMtd", "TRF") + tag("BtchBookg", "false") + totals,
                tag("PmtTpInf", tag("SvcLvl", tag("Cd", "SEPA"))) + tag("ReqdExctnDt", isOld ? day : tag("Dt", day)),
                tag("Dbtr", name + (needsAddress ? address(debtor) : "")) + account("DbtrAcct", debtor.iban()),
                tag("DbtrAgt", tag("FinInstnId", bank)) + tag("ChrgBr", "SLEV"),
                file.transfers().stream().map(PainWriter::transfer).collect(Collectors.joining()));
        String document = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"
                + "<Document xmlns=\"urn:iso:std:iso:20022:tech:xsd:pain.001.001." + (isOld ? "03" : "09") + "\">\n"
                + tag("CstmrCdtTrfInitn", tag("GrpHdr", header) + "\n" + tag("PmtInf", batch))
                + "\n</Document>\n";
        return document.getBytes(StandardCharsets.UTF_8);
    }

    private static String address(Debtor debtor) {
        return tag(
                "PstlAdr",
                optional("StrtNm", debtor.street(), MAX_NAME)
                        + optional("PstCd", debtor.postcode(), MAX_POSTCODE)
                        + tag("TwnNm", transliterate(debtor.town(), MAX_TOWN))
                        + tag("Ctry", debtor.country()));
    }

    private static String transfer(Credit transfer) {
        String text = optional("Ustrd", transfer.text(), MAX_TEXT);
        String content = tag("PmtId", tag("EndToEndId", transfer.reference()))
                + tag("Amt", "<InstdAmt Ccy=\"EUR\">" + euros(transfer.cents()) + "</InstdAmt>")
                + tag("Cdtr", tag("Nm", transliterate(transfer.name(), MAX_NAME)))
                + account("CdtrAcct", transfer.iban())
                + (text.isEmpty() ? "" : tag("RmtInf", text));
        return tag("CdtTrfTxInf", content) + "\n";
    }

    private static String optional(String name, String text, int maxLength) {
        return text.isBlank() ? "" : tag(name, transliterate(text, maxLength));
    }

    private static String account(String name, Iban iban) {
        return tag(name, tag("Id", tag("IBAN", iban.value())));
    }

    private static String euros(long cents) {
        return BigDecimal.valueOf(cents, 2).toPlainString();
    }

    private static String tag(String name, String content) {
        return "<" + name + ">" + content + "</" + name + ">";
    }
}
