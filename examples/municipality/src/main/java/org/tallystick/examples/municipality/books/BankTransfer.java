package org.tallystick.examples.municipality.books;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.officefiles.bank.BankStatement;
import org.tallystick.officefiles.bank.BankStatement.Detail;
import org.tallystick.officefiles.bank.BankStatement.Entry;
import org.tallystick.officefiles.bank.BankStatement.Sum;

/**
 * A booked transfer on a bank statement.
 *
 * @param cents negative for a debit; 0 if the amount is missing or not a whole number of euro cents
 * @param bankReference the bank's reference for the entry; may be empty
 * @param references the EndToEndId and InstrId or, for a batch without details, the payment file's ids
 * @param creditorAccount may be empty, like the debtor account
 */
record BankTransfer(
        LocalDate day,
        long cents,
        String bankReference,
        List<String> references,
        String text,
        String creditorAccount,
        String debtorAccount,
        boolean isReturn) {

    /** Extracts the transfers from a bank statement, skipping pending and undated entries. */
    static List<BankTransfer> in(BankStatement statement) {
        return statement.entries().stream()
                .filter(entry -> entry.booked() && entry.date().isPresent())
                .flatMap(entry -> of(entry).stream())
                .toList();
    }

    /** A batch that references only its file has either one empty transaction or none. */
    private static List<BankTransfer> of(Entry entry) {
        if (entry.details().isEmpty()) {
            Detail none = new Detail(List.of(), Optional.empty(), Optional.empty(), "", "", false, "", "");
            return List.of(of(entry, none));
        }
        return entry.details().stream().map(detail -> of(entry, detail)).toList();
    }

    private static BankTransfer of(Entry entry, Detail detail) {
        boolean isAlone = entry.details().size() <= 1;
        Optional<Sum> amount = detail.amount()
                .filter(sum -> !isAlone || detail.charges().or(entry::charges).isPresent())
                .or(() -> Optional.of(entry.amount()).filter(sum -> isAlone));
        return new BankTransfer(
                entry.date().orElseThrow(),
                amount.flatMap(Sum::euroCents).orElse(0L),
                entry.bankReference(),
                isAlone && detail.references().isEmpty() ? entry.batchIds() : detail.references(),
                isAlone && detail.text().isEmpty() ? entry.text() : detail.text(),
                detail.creditorAccount(),
                detail.debtorAccount(),
                entry.reversal() || detail.reversal());
    }
}
