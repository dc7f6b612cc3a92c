package org.tallystick.examples.municipality.payouts;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation.Read;
import org.tallystick.application.Operation.Write;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.SignedBy;
import org.tallystick.contract.Blob;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.examples.municipality.payouts.PayoutOperations.Download;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PayoutRow;
import org.tallystick.examples.municipality.payouts.PayoutOperations.PeriodRow;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Operations on bank statements and status reports, and their responses. */
public final class BankOperations {
    private BankOperations() {}

    /** Imports bank statements (camt.052 to .054) or status reports (pain.002), optionally zipped. Idempotent. */
    public record UploadBankFile(Blob file) implements Write<UploadReport> {}

    /**
     * The result of an import.
     *
     * @param debited the payouts that it has settled
     * @param known the bookings that were known already
     * @param unrelated the entries that are not ours, or not booked yet
     * @param unchecked the statements without both balances
     * @param stillOpen the payouts of all periods about which the bank has still said nothing
     * @param tasks the open tasks that it has given, now or before
     * @param order for its returns and rejections, which count only once a second officer approves
     */
    public record UploadReport(
            Hash upload,
            int debited,
            int known,
            int unrelated,
            int unchecked,
            long stillOpen,
            List<Hash> tasks,
            Optional<Draft> order) {}

    /**
     * Compares bank statements that the auditor obtained from the bank with the approved payouts. Runs only on the auditor's
     * node and stores nothing.
     */
    public record CheckStatement(Blob file) implements Read<StatementCheck> {}

    /**
     * The result of reconciling the bank's own statements with the periods that they reference.
     *
     * @param asOrdered the payouts with the approved amount and account
     * @param amountOnly those with the approved amount, whose account the statement or this node does not have
     */
    public record StatementCheck(List<Long> periods, int asOrdered, int amountOnly, List<Discrepancy> discrepancies) {}

    /**
     * A mismatch between the bank's records and the town's.
     *
     * @param matter a {@code Reconciliation.Conclusion}; or {@code NOT_SHOWN} for a payout that is booked as debited,
     *     and {@code RETURN_NOT_SHOWN} for one that is booked as returned
     */
    public record Discrepancy(String matter, Optional<PayoutRow> payout) {}

    /** Lists up to 200 open tasks, oldest first. For officers and auditors. */
    public record ListBankTasks() implements Read<TaskList> {}

    /**
     * Everything that needs manual review.
     *
     * @param overdue periods with payouts that no statement has shown within a week; only settling these ends such a task
     */
    public record TaskList(List<TaskRow> tasks, boolean hasMore, List<PeriodRow> overdue) {}

    /**
     * An open task.
     *
     * @param payout the related payout, if any
     * @param waiting the pending order that would close it
     */
    public record TaskRow(
            Hash id,
            BankTask task,
            boolean needsTwo,
            Optional<UploadRow> upload,
            Optional<PayoutRow> payout,
            Optional<Hash> waiting) {}

    /** Lists the last 100 files that were uploaded. For officers and auditors. */
    public record ListBankUploads() implements Read<List<UploadRow>> {}

    /**
     * An uploaded file and its first uploader.
     *
     * @param followsOn whether other files end with the balances with which it begins
     */
    public record UploadRow(Hash id, SignedBy uploader, BankUpload upload, boolean followsOn) {}

    /** Fetches an uploaded file. For officers. */
    public record DownloadBankFile(Hash upload) implements Read<Download> {}

    /** Prepares the erasure of an uploaded file. Its settlements and the uploader's identity are retained. */
    public record EraseBankFile(Hash upload) implements Write<Draft> {}

    /**
     * Prepares a manual decision that closes a task, settles payouts, or both.
     *
     * @param settlement applies to all the payouts; empty if there are none
     * @param explanation visible to the auditor, so it must not identify any resident
     */
    public record SettleByHand(
            Optional<Hash> task,
            @MaxItems(5_000) List<PayoutId> payouts,
            Optional<Settlement> settlement,
            @MaxBytes(2_000) String explanation)
            implements Write<Draft> {}

    /** Closes a task with no money at stake. Requires only one officer. */
    public record DismissBankTask(Hash task) implements Write<Void> {}
}
