package org.tallystick.examples.municipality.statements;

import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.lists.ColumnMapping;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.agreement.WorkRecords.WorkList;
import org.tallystick.contracts.agreement.WorkRecords.WorkVerdict;
import org.tallystick.examples.municipality.ListFile.ListLayout;
import org.tallystick.examples.municipality.statements.WorkViews.WorkDraft;
import org.tallystick.examples.municipality.statements.WorkViews.WorkForm;
import org.tallystick.examples.municipality.statements.WorkViews.WorkIndex;
import org.tallystick.examples.municipality.statements.WorkViews.WorkPeriodView;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Operations on work statements and credits, for both staff and outside suppliers. See {@code docs/statements.md}. */
public final class WorkOperations {
    private WorkOperations() {}

    /** Lists the periods that have statements, and what waits for the caller. */
    public record ListWork(Optional<Hash> agreement) implements Operation.Read<WorkIndex> {}

    /** Counts the statements that wait for the caller. */
    public record CountWork() implements Operation.Read<Integer> {}

    /** Shows the statements and credits of one period, with their lines. */
    public record ShowWorkPeriod(Hash agreement, YearMonth period) implements Operation.Read<WorkPeriodView> {}

    /** Gives the supplier what a new statement is made from. */
    public record ShowWorkForm(Hash agreement) implements Operation.Read<WorkForm> {}

    /** Shows the first rows of a time registration's export, and suggests its columns. */
    public record InspectHours(Blob file, Optional<Integer> sheet) implements Operation.Read<ListLayout> {}

    /**
     * A row as it was typed.
     *
     * @param number counted from 1, as the form or a spreadsheet shows it
     * @param rate its name; may be empty if the agreement has only one
     * @param day empty for the total of the period
     * @param quantity such as {@code 7,5} or {@code 7:30}
     */
    public record TypedLine(
            int number,
            @MaxBytes(400) String worker,
            @MaxBytes(400) String rate,
            @MaxBytes(60) String day,
            @MaxBytes(60) String quantity) {}

    /** A CSV file or a workbook. By default the sheet and the columns are the suggested ones. */
    public record HoursFile(Blob content, Optional<Integer> sheet, Optional<ColumnMapping> mapping) {}

    /** Previews the work statements for entered rows. Read-only. */
    public record DraftTyped(
            Hash agreement,
            YearMonth period,
            @MaxItems(HoursFiles.MAX_ROWS) List<TypedLine> rows) implements Operation.Read<WorkDraft> {}

    /** Previews the work statements for a file, which is not stored. */
    public record DraftUploaded(Hash agreement, YearMonth period, HoursFile file)
            implements Operation.Read<WorkDraft> {}

    /** The same for a milestone, by its position in the terms. The remark may be empty. */
    public record DraftMilestone(
            Hash agreement,
            YearMonth period,
            int milestone,
            @MaxBytes(2_000) String remark) implements Operation.Read<WorkDraft> {}

    /**
     * The same for a credit on a billed statement.
     *
     * @param quantities one for each item of the statement, empty for none. That of a milestone is in whole percent
     */
    public record DraftCredit(
            Hash work,
            @MaxItems(16) List<String> quantities,
            @MaxBytes(2_000) String reason) implements Operation.Read<WorkDraft> {}

    /** Atomically files the lines for the client and relays their work statements. Returns their ids. */
    public record PrepareStatements(Timesheets lines, Signed<WorkList> signed) implements Operation.Write<List<Hash>> {}

    /**
     * Relays an approval, a withdrawal, an acceptance or a dispute: of all statements or of none.
     *
     * @param note the words of a dispute, whose commitment the verdict names
     */
    public record DecideStatements(Signed<WorkVerdict> signed, Optional<WorkNote> note)
            implements Operation.Write<Void> {}

    /** The client asks its supplier for a credit on a billed statement. It binds neither of them. */
    public record AskForCredit(Hash work, @MaxBytes(4_000) String reason) implements Operation.Write<Void> {}

    /** A file for {@code tallystick check-proof} with all that the ledger has of a statement, such as the time of its notice. */
    public record ProveStatement(Hash work) implements Operation.Read<Blob> {}

    /** Prepares the order that erases this node's lines about the worker of a statement, in all periods of its agreement. */
    public record EraseWorker(Hash work) implements Operation.Write<Draft> {}
}
