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
import org.tallystick.model.Hash;

/** Response types of {@link WorkOperations}. Amounts are in cents, excluding VAT. */
public final class WorkViews {
    private WorkViews() {}

    /** What a person can do next. */
    public enum WorkDuty {
        /** Sign for the supplier what a colleague has prepared. */
        APPROVE,
        /** Accept or dispute for the client. */
        ACCEPT,
        /** Correct or withdraw what is disputed or outdated. */
        CORRECT,
        /** Consider the client's credit request. */
        CREDIT
    }

    /**
     * Statements of one period that wait for a person. Their screen is {@code period?agreement=&period=}.
     *
     * @param silenceAt when silence accepts the first of them
     */
    public record WorkTask(
            WorkDuty duty, Hash agreement, YearMonth period, int count, long cents, Optional<Instant> silenceAt) {}

    /** An agreement as a list names it, with the name of the other party. */
    public record WorkHeading(
            Hash agreement, String title, String other, Cycle cycle, boolean isSupplier, boolean takesStatements) {}

    /** The statements of one period that are in one state. The cents of credits are negative. */
    public record PeriodSum(Hash agreement, YearMonth period, WorkState state, int count, long cents) {}

    /** The caller's agreements, their periods with the newest first, and what waits. */
    public record WorkIndex(List<WorkHeading> agreements, List<PeriodSum> sums, List<WorkTask> tasks) {}

    /** An item with its name. A milestone has no unit. */
    public record ShownItem(PricedItem priced, String name, Optional<Wording.Unit> unit) {}

    /**
     * Something that a person should know before signing.
     *
     * @param row 0 if it is about a worker, or about all
     * @param detail such as a day, another row or another name; or empty
     */
    public record WorkRemark(int row, String worker, WorkFinding finding, WorkFinding.Weight weight, String detail) {}

    /**
     * What a new statement is made from.
     *
     * @param periods those that have begun, the newest first
     * @param suggested the last one that is over, or else the present one
     * @param left of the agreement's maximum
     */
    public record WorkForm(
            WorkHeading heading, WorkBasis basis, List<YearMonth> periods, Optional<YearMonth> suggested, long left) {}

    /** One dossier and its statements, for one signature. */
    public record WorkBatch(Timesheets lines, List<WorkEntry> entries) {}

    /** A statement that would be prepared. */
    public record DraftedWork(Timesheet sheet, List<ShownItem> items, long cents, boolean isCorrection) {}

    /**
     * What would be prepared.
     *
     * @param batches none if a remark blocks
     * @param stated the ids of the statements that have exactly the given lines already
     */
    public record WorkDraft(
            List<DraftedWork> works, List<WorkBatch> batches, List<WorkRemark> remarks, List<Hash> stated) {}

    /** Why the caller cannot sign a statement that waits for the caller's side. */
    public enum WorkBar {
        /** The caller has prepared it. */
        PREPARER,
        /** It is above the caller's mandate. */
        MANDATE,
        /** The caller's function has no mandate. */
        FUNCTION
    }

    /**
     * A statement or a credit.
     *
     * @param sheet empty if this node does not have its lines
     * @param names of this organisation's persons in its trail, by pseudonym
     * @param note the words of its dispute, if they can be read
     * @param wish the client's reason to ask for a credit
     * @param decisions those that the caller can sign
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
     * @param mandate the most that the caller signs in one statement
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
