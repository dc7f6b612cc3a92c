package org.tallystick.examples.municipality.payouts;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.model.Hash;
import org.tallystick.officefiles.bank.PaymentFile.Rejected;
import org.tallystick.officefiles.bank.Reconciliation.Booking;
import org.tallystick.officefiles.bank.Reconciliation.Conclusion;

/**
 * Dossier for an item in a bank file that needs manual review. Its id is derived from the finding, so it is created once. It
 * contains no names or accounts, and the auditor can read it.
 *
 * @param matter a {@link Conclusion}, {@link #REJECTED} or {@link #FILE_REJECTED}
 * @param upload the first file that gave it
 * @param place in that file
 * @param period of the rejected file, or of the payout
 * @param amount as the bank states it; may be empty
 * @param code the bank's reason, such as AC04; may be empty
 */
public record BankTask(
        String matter,
        Hash upload,
        String place,
        Optional<Long> period,
        Optional<PayoutId> payout,
        Booking booking,
        String amount,
        String code,
        boolean isOpen) {
    /** The matter of a transfer that the bank has rejected. */
    public static final String REJECTED = "REJECTED";

    /** The matter of an entire file that the bank has rejected. */
    public static final String FILE_REJECTED = "FILE_REJECTED";

    static final Index<BankTask> BY_OPEN =
            Index.of(BankTask.class, "open", task -> task.isOpen() ? List.of(true) : List.of());

    static final Kind<BankTask> KIND = Kind.of(BankTask.class).listed().with(BY_OPEN);

    /** Whether money may be at stake. False for a file of another account, or one with missing pages. */
    public boolean needsFourEyes() {
        return !is(Conclusion.OTHER_ACCOUNT) && !is(Conclusion.PAGES_MISSING);
    }

    boolean is(Conclusion conclusion) {
        return matter.equals(conclusion.name());
    }

    /** Whether this is incoming money other than a return. Anyone who knows a payout's reference can send such a credit. */
    boolean isPlainCredit() {
        return !amount.isEmpty()
                && !amount.startsWith("-")
                && requestedSettlement().isEmpty()
                && !is(Conclusion.RETURNED_TWICE);
    }

    /** Returns whether the bank rejected a duplicate. The bank then has the original, so this is no reason to pay again. */
    boolean isDuplicate() {
        return (matter.equals(REJECTED) || matter.equals(FILE_REJECTED)) && Rejected.meansDuplicate(code);
    }

    /** Returns the settlement the file calls for, if unambiguous. */
    Optional<Settlement> requestedSettlement() {
        if (matter.equals(REJECTED) || matter.equals(FILE_REJECTED)) {
            return isDuplicate() ? Optional.empty() : Optional.of(Settlement.REJECTED);
        }
        boolean isReturn = is(Conclusion.RETURNED) || is(Conclusion.RETURN_WITHOUT_DEBIT);
        return isReturn ? Optional.of(Settlement.RETURNED) : Optional.empty();
    }

    BankTask closed() {
        return new BankTask(matter, upload, place, period, payout, booking, amount, code, /* isOpen= */ false);
    }
}
