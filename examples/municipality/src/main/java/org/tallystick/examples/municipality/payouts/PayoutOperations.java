package org.tallystick.examples.municipality.payouts;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation.Read;
import org.tallystick.application.Operation.Write;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.SignedBy;
import org.tallystick.application.Orders.Summary;
import org.tallystick.application.bank.PaymentFile.PainVersion;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Operations on amounts owed and payouts, and their responses. All amounts are in cents. */
public final class PayoutOperations {
    private PayoutOperations() {}

    /** Why an amount that is owed stays out of the next period. */
    public enum Hold {
        /** The shop is suspended. */
        SUSPENDED,
        /** The right is blocked. */
        BLOCKED,
        /** No account is known that a SEPA transfer can reach. */
        NO_ACCOUNT,
        /** A task about an earlier payout is open. */
        IN_DOUBT,
        /** The last payout came back from the present account. Two officers can try it again. */
        RETURNED,
        /** An order that was ended half-way has put a payout into the open period. */
        IN_PERIOD
    }

    /** What an approver must know about the account of a payout. */
    public enum Caution {
        /** It was changed in the 45 days before, or since the payee's last payout. */
        CHANGED_LATELY,
        /** It is no longer the payee's. */
        CHANGED_SINCE,
        /** Another shop or family has it too. */
        SHARED,
        /** The payee has had no payout in this scheme yet. */
        FIRST
    }

    /**
     * A shop or a family. The texts are empty after an erasure, and for a family at the auditor's node.
     *
     * @param holder the name on the account
     */
    public record Creditor(boolean isShop, String name, String iban, String holder) {}

    /** Lists all that is owed by or to payees, the largest amount first. For officers. */
    public record ListOwed() implements Read<OwedList> {}

    /**
     * The balances, for the open period.
     *
     * @param waiting the orders to close it that wait for approval
     */
    public record OwedList(long period, List<Owed> owed, List<Hash> waiting) {}

    /** What a payee can be paid, or else must pay back. */
    public record Owed(
            Payee payee, String title, Creditor creditor, long payable, long repayable, Optional<Hold> hold) {}

    /**
     * Prepares the order that pays all that is owed and not held, up to 5,000 payees, and closes the period.
     *
     * @param schemes only these; all if empty
     * @param leftOut payees that must wait
     * @param retried payees that are paid although they are held as {@link Hold#RETURNED}
     */
    public record PreparePeriod(
            @MaxItems(100) List<Scheme> schemes,
            @MaxItems(5_000) List<Payee> leftOut,
            @MaxItems(5_000) List<Payee> retried)
            implements Write<PreparedPeriod> {
        /** For all payees of some schemes. */
        public static PreparePeriod of(Scheme... schemes) {
            return new PreparePeriod(List.of(schemes), List.of(), List.of());
        }
    }

    /** The number of a period, and the order that closes it. */
    public record PreparedPeriod(long period, Draft order) {}

    /** Lists up to 24 closed periods before a number, the latest first. For officers and auditors. */
    public record ListPeriods(Optional<Long> before) implements Read<List<PeriodRow>> {}

    /**
     * A closed period.
     *
     * @param open the payouts about which the bank has said nothing
     * @param undone those that were rejected or have come back
     */
    public record PeriodRow(long period, Instant closed, long payouts, long cents, long open, long undone) {}

    /** Shows a closed period with all its payouts. For officers and auditors. */
    public record ShowPeriod(long period) implements Read<PeriodView> {}

    /**
     * A closed period in full.
     *
     * @param orders those that have ordered its payouts, with both officers
     * @param downloads who has fetched its payment file
     * @param digests of those files, to compare with what the bank shows before it pays
     * @param hashTotal the sum of the last ten digits of all accounts, for the same; empty if this node does not know them all
     * @param notReceived the payouts that their payees have reported
     */
    public record PeriodView(
            PeriodRow row,
            String fileId,
            List<PayoutRow> payouts,
            List<Summary> orders,
            List<SignedBy> downloads,
            List<FileDigest> digests,
            Optional<Long> hashTotal,
            List<PayoutId> notReceived) {}

    /** The SHA-256 of a payment file. */
    public record FileDigest(PainVersion version, Hash sha256) {}

    /** A payout, with the account that was approved for it. */
    public record PayoutRow(
            PayoutId id,
            String title,
            String reference,
            Creditor creditor,
            long cents,
            Settlement settlement,
            Hash order,
            List<Caution> cautions) {}

    /** Fetches the payment file of a period about which the bank has said nothing yet. The journal gets each download. */
    public record DownloadPaymentFile(long period, PainVersion version) implements Write<Download> {}

    /** A file to save. */
    public record Download(String name, Blob content) {}

    /** Prepares the booking of money that a payee has transferred for its counter-claims. A bank entry counts once a scheme. */
    public record BookRepayment(
            Payee payee,
            long cents,
            LocalDate day,
            @MaxBytes(64) String bankReference) implements Write<Draft> {}

    /** Prepares the write-off of all counter-claims on a payee. The beneficiaries are credited from the budget. */
    public record WriteOffClaims(
            Payee payee, @MaxBytes(2_000) String explanation) implements Write<Draft> {}

    /** Prepares another account for a family. */
    public record ChangeFamilyAccount(
            Hash household,
            @MaxBytes(280) String holder,
            @MaxBytes(64) String iban) implements Write<Draft> {}

    /** Returns the account, balances and last 100 payouts of the calling shop or parent. */
    public record OwnPayouts() implements Read<OwnMoney> {}

    /**
     * What a payee sees.
     *
     * @param changed when the account was last changed, if that was lately
     */
    public record OwnMoney(Creditor creditor, Optional<Instant> changed, List<Owed> owed, List<OwnPayout> payouts) {}

    /** A payout, when its period was closed, and whether the payee has reported it as not received. */
    public record OwnPayout(PayoutRow payout, Instant closed, boolean isReported) {}

    /**
     * Reports to the auditor that a debited payout has not reached the calling shop or parent. Officers cannot undo this.
     * Idempotent.
     */
    public record ReportNotReceived(PayoutId payout) implements Write<Void> {}
}
