package org.tallystick.officefiles.bank;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.tallystick.officefiles.UnreadableFileException;
import org.tallystick.officefiles.bank.BankStatement.Detail;
import org.tallystick.officefiles.bank.BankStatement.Entry;
import org.tallystick.officefiles.bank.BankStatement.Sum;
import org.tallystick.officefiles.internal.XmlElement;

/** Parses a bank statement entry, handling the layouts of different camt versions and banks. */
final class CamtEntries {
    private static final Pattern AMOUNT = Pattern.compile("\\+?(\\d{1,24}(\\.\\d{0,10})?|\\.\\d{1,10})");
    private static final Pattern PLACEHOLDER = Pattern.compile("(?i)NOT ?PROVIDED|NONREF|N/?A");

    /** ISO's codes for a returned, automatically returned, cancelled or unpaid transfer. */
    private static final List<String> RETURN_CODES = List.of("RRTN", "ARET", "RPCR", "UPDD");

    /** German banks write the business transaction code 159 for a returned transfer. */
    private static final Pattern GERMAN_RETURN = Pattern.compile("N\\w{3}\\+159(\\+.*)?");

    private CamtEntries() {}

    static Entry entry(XmlElement entry) throws UnreadableFileException {
        entry.requireShort("AcctSvcrRef", "NtryDtls/TxDtls/RtrInf/Rsn/Cd", "NtryDtls/TxDtls/RtrInf/Rsn/Prtry");
        boolean isDebit = isDebit(entry);
        Sum amount = sum(entry.required("Amt"), isDebit);
        String status = entry.textAt("Sts/Cd", "Sts/Prtry", "Sts");
        if (status.isEmpty()) {
            throw entry.missing("Sts");
        }
        List<XmlElement> transactions = entry.all("NtryDtls/TxDtls");
        List<Detail> details = new ArrayList<>();
        for (XmlElement transaction : transactions) {
            // A single transaction may repeat the direction of the payment that the entry reverses.
            boolean hasOwnDirection =
                    transactions.size() > 1 && transaction.first("CdtDbtInd").isPresent();
            details.add(detail(transaction, hasOwnDirection ? isDebit(transaction) : isDebit, amount.currency()));
        }
        List<String> batchIds = references(
                entry,
                "NtryDtls/Btch/PmtInfId",
                "NtryDtls/Btch/MsgId",
                "NtryDtls/TxDtls/Refs/PmtInfId",
                "NtryDtls/TxDtls/Refs/MsgId");
        return new Entry(
                entry.location(),
                amount,
                status.equalsIgnoreCase("BOOK"),
                date(entry),
                references(entry, "AcctSvcrRef").stream().findFirst().orElse(""),
                entry.textAt("RvslInd").matches("(?i)true|1") || hasReturnCode(entry),
                charges(entry),
                batchIds,
                count(entry.first("NtryDtls/Btch/NbOfTxs")),
                entry.textAt("AddtlNtryInf"),
                details);
    }

    private static Detail detail(XmlElement transaction, boolean isDebit, String currency)
            throws UnreadableFileException {
        List<Sum> amounts = new ArrayList<>();
        for (String path : List.of(
                "Amt", "AmtDtls/TxAmt/Amt", "AmtDtls/InstdAmt/Amt", "AmtDtls/CntrValAmt/Amt", "AmtDtls/PrtryAmt/Amt")) {
            for (XmlElement amount : transaction.all(path)) {
                amounts.add(sum(amount, isDebit));
            }
        }
        List<String> texts = transaction.textsAt(
                "RmtInf/Ustrd", "RmtInf/Strd/CdtrRefInf/Ref", "RmtInf/Strd/AddtlRmtInf", "AddtlTxInf");
        return new Detail(
                references(transaction, "Refs/EndToEndId", "Refs/InstrId"),
                amounts.stream()
                        .filter(amount -> amount.currency().equals(currency))
                        .findFirst()
                        .or(() -> amounts.stream().findFirst()),
                charges(transaction),
                account(transaction, "RltdPties/CdtrAcct"),
                account(transaction, "RltdPties/DbtrAcct"),
                transaction.all("RtrInf").stream()
                                .anyMatch(info -> !info.children().isEmpty())
                        || hasReturnCode(transaction),
                transaction.textAt("RtrInf/Rsn/Cd", "RtrInf/Rsn/Prtry"),
                String.join(" ", texts));
    }

    private static boolean hasReturnCode(XmlElement element) {
        return RETURN_CODES.contains(element.textAt("BkTxCd/Domn/Fmly/SubFmlyCd"))
                || GERMAN_RETURN.matcher(element.textAt("BkTxCd/Prtry/Cd")).matches();
    }

    private static List<String> references(XmlElement element, String... paths) {
        return element.textsAt(paths).stream()
                .filter(text -> !PLACEHOLDER.matcher(text).matches())
                .distinct()
                .toList();
    }

    /** The stated total, or else the sum of the individual charges in the first charge's currency. */
    private static Optional<Sum> charges(XmlElement element) throws UnreadableFileException {
        for (String path : List.of("Chrgs/TtlChrgsAndTaxAmt", "Chrgs/Rcrd/Amt", "Chrgs/Amt")) {
            List<XmlElement> amounts = element.all(path);
            if (!amounts.isEmpty()) {
                String currency = amounts.get(0).currency();
                BigDecimal total = BigDecimal.ZERO;
                for (XmlElement amount : amounts) {
                    if (amount.currency().equals(currency)) {
                        total = total.add(sum(amount, false).value());
                    }
                }
                return Optional.of(new Sum(total, currency));
            }
        }
        return Optional.empty();
    }

    private static Optional<LocalDate> date(XmlElement entry) throws UnreadableFileException {
        Optional<XmlElement> date = entry.first("BookgDt/Dt", "BookgDt/DtTm", "ValDt/Dt", "ValDt/DtTm");
        try {
            return date.map(element -> LocalDate.parse(element.text().replaceFirst("(?s)(?<=^.{10}).*", "")));
        } catch (DateTimeParseException e) {
            throw date.orElseThrow().badValue();
        }
    }

    static String account(XmlElement parent, String path) {
        return parent.textAt(path + "/Id/IBAN", path + "/Id/Othr/Id")
                .replace(" ", "")
                .toUpperCase(Locale.ROOT);
    }

    static boolean isDebit(XmlElement parent) throws UnreadableFileException {
        XmlElement direction = parent.required("CdtDbtInd");
        if (!direction.text().matches("DBIT|CRDT")) {
            throw direction.badValue();
        }
        return direction.text().equals("DBIT");
    }

    static Sum sum(XmlElement amount, boolean isDebit) throws UnreadableFileException {
        if (!AMOUNT.matcher(amount.text()).matches() || !amount.currency().matches("[A-Z]{3}")) {
            throw amount.badValue();
        }
        BigDecimal value = new BigDecimal(amount.text());
        return new Sum(isDebit ? value.negate() : value, amount.currency());
    }

    /** Zero if the element is absent. */
    static int count(Optional<XmlElement> element) throws UnreadableFileException {
        if (element.isPresent() && !element.get().text().matches("0{0,18}\\d{1,9}")) {
            throw element.get().badValue();
        }
        return element.map(number -> Integer.parseInt(number.text())).orElse(0);
    }
}
