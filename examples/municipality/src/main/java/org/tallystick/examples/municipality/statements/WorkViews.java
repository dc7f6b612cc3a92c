package org.tallystick.examples.municipality.statements;

import java.time.Instant;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contracts.agreement.TermsRecords.Cycle;
import org.tallystick.contracts.agreement.WorkRecords.PricedItem;
import org.tallystick.contracts.agreement.WorkRecords.WorkDecision;
import org.tallystick.contracts.agreement.WorkRecords.WorkEntry;
import org.tallystick.contracts.agreement.WorkRecords.WorkRow;
import org.tallystick.contracts.agreement.WorkRecords.WorkState;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.agreements.Wording.Codes;
import org.tallystick.examples.municipality.lines.LineFault;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.model.Hash;

/** Response types of {@link WorkOperations}. Amounts are in cents, excluding VAT. */
public final class WorkViews {
    private WorkViews() {}

    /** A user's next action. */
    public enum WorkDuty {
        /** Sign a colleague's prepared work statement on behalf of the supplier. */
        APPROVE,
        /** Accept or dispute on behalf of the client. */
        ACCEPT,
        /** Correct or withdraw a disputed or outdated work statement. */
        CORRECT,
        /** Consider the client's credit request. */
        CREDIT
    }

    /**
     * The work statements of one period that await a user's action, shown at {@code period?agreement=&period=}.
     *
     * @param silenceAt when the first of them is tacitly accepted
     */
    public record WorkTask(
            WorkDuty duty, Hash agreement, YearMonth period, int count, long cents, Optional<Instant> silenceAt) {}

    /** An agreement's list entry, with the counterparty's name. */
    public record WorkHeading(
            Hash agreement, String title, String other, Cycle cycle, boolean isSupplier, boolean takesStatements) {}

    /** Totals of the work statements with a given period and state. Credit amounts are negative. */
    public record PeriodSum(Hash agreement, YearMonth period, WorkState state, int count, long cents) {}

    /** The caller's agreements, their periods (newest first) and pending tasks. */
    public record WorkIndex(List<WorkHeading> agreements, List<PeriodSum> sums, List<WorkTask> tasks) {}

    /** An item with its name. A milestone has no unit. */
    public record ShownItem(PricedItem priced, String name, Optional<Wording.Unit> unit) {}

    /**
     * A remark to show the user before signing.
     *
     * @param row 0 if the remark concerns a worker or all rows
     * @param detail for example a day, another row or another name; may be empty
     */
    public record WorkRemark(int row, String worker, WorkFinding finding, WorkFinding.Weight weight, String detail) {}

    /**
     * The data needed to create a work statement.
     *
     * @param periods the periods that have started, newest first
     * @param suggested the last completed period, or else the current one
     * @param left the remainder of the agreement's maximum
     */
    public record WorkForm(
            WorkHeading heading, WorkBasis basis, List<YearMonth> periods, Optional<YearMonth> suggested, long left) {}

    /** A dossier and its work statements, covered by one signature. */
    public record WorkBatch(Timesheets lines, List<WorkEntry> entries) {}

    /** A preview of one work statement. */
    public record DraftedWork(Timesheet sheet, List<ShownItem> items, long cents, boolean isCorrection) {}

    /**
     * A preview of everything that would be prepared.
     *
     * @param batches empty if there is a blocking remark
     * @param stated the ids of existing work statements with exactly the given lines
     */
    public record WorkDraft(
            List<DraftedWork> works, List<WorkBatch> batches, List<WorkRemark> remarks, List<Hash> stated) {}

    /** Why the caller cannot sign a work statement that is waiting for the caller's side. */
    public enum WorkBar {
        /** The caller prepared it. */
        PREPARER,
        /** It exceeds the caller's mandate. */
        MANDATE,
        /** The caller's job function has no mandate. */
        FUNCTION
    }

    /**
     * A work statement or credit.
     *
     * @param sheet empty if this node does not have its lines
     * @param names the names of this organisation's staff in its audit trail, keyed by pseudonym
     * @param note the dispute text, if readable
     * @param wish the client's reason for requesting a credit
     * @param decisions the decisions that the caller can sign
     */
    public record ShownWork(
            Hash id,
            WorkRow row,
            List<ShownItem> items,
            Optional<Timesheet> sheet,
            Optional<LineFault> fault,
            List<WorkRemark> warnings,
            Map<String, String> names,
            Optional<String> note,
            Optional<String> wish,
            Optional<Instant> silenceAt,
            List<WorkDecision> decisions,
            Optional<WorkBar> bar) {}

    /**
     * One period of an agreement.
     *
     * @param budgetLeft of the client's year; only the client gets it
     * @param mandate the most that the caller signs in this period
     * @param isStopped whether the contract is paused, which suspends the response period
     */
    public record WorkPeriodView(
            WorkHeading heading,
            Codes clientCodes,
            Codes supplierCodes,
            long left,
            Optional<Long> budgetLeft,
            long mandate,
            boolean isStopped,
            boolean mayErase,
            List<ShownWork> works) {}
}
