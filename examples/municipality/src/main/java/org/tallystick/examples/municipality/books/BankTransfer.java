package org.tallystick.examples.municipality.books;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.bank.BankStatement;
import org.tallystick.application.bank.BankStatement.Detail;
import org.tallystick.application.bank.BankStatement.Entry;
import org.tallystick.application.bank.BankStatement.Sum;

/**
 * One booked transfer of a bank statement.
 *
 * @param cents negative if it left the account; 0 if it is no whole number of euro cents, or the bank does not say
 * @param bankReference of its entry; may be empty
 * @param references its EndToEndId and InstrId; the ids of the payment file for a batch without details
 * @param creditorAccount may be empty, as may that of the debtor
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

    /** The transfers of a statement. Entries that are pending, or have no date, are left out. */
    static List<BankTransfer> in(BankStatement statement) {
        return statement.entries().stream()
                .filter(entry -> entry.booked() && entry.date().isPresent())
                .flatMap(entry -> of(entry).stream())
                .toList();
    }

    /** A batch that names only its file has one empty transaction, or none. */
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
