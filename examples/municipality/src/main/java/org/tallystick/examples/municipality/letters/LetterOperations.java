package org.tallystick.examples.municipality.letters;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Staff;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.Address;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

/**
 * What officers do with letters. A code is money, so printing is an order, only its preparer sees the codes, and another officer
 * tells the family by a separate notice that the letter was sent.
 */
public final class LetterOperations {
    /** Counts the parents whose present rights no letter has announced; of the first 250 households after a position, from 0. */
    public record CountDueLetters(long after) implements Operation.Read<DueLetters> {}

    /** How many are due, and where to continue. */
    public record DueLetters(int count, Optional<Long> next) {}

    /** Prepares the printing of the letters that {@link CountDueLetters} counts. */
    public record PrepareDueLetters(long after) implements Operation.Write<PreparedRuns> {}

    /** Prepares the printing of the letters of some households, whether or not they were printed before. */
    public record PrepareLetters(@MaxItems(1_000) List<Hash> households) implements Operation.Write<PreparedRuns> {}

    /** Prepares a new code for a parent, and its printing. Once approved, the old letter and phone stop working. */
    public record ReplaceLetter(Hash household, Parent parent) implements Operation.Write<PreparedRuns> {}

    /** The runs of at most 100 letters that the caller can open once the order is approved. */
    public record PreparedRuns(List<Hash> runs, Draft order) {}

    /** Ends a parent's letter and phone at once. */
    public record BlockLetter(Hash household, Parent parent) implements Operation.Write<Void> {}

    /** Shows the letters of a run to its printer: within 21 days, and for one day from the first time. */
    public record OpenLetters(Hash run) implements Operation.Write<List<DecisionLetter>> {}

    /** Shows the notices of an opened run to an officer who has not seen its codes. */
    public record OpenNotices(Hash run) implements Operation.Write<List<DecisionLetter>> {}

    /**
     * All that a letter says.
     *
     * @param date of the decision, from which the six weeks for objections count
     * @param income in percent of the social assistance norm
     * @param code only for the printer, and only while it is unused
     */
    public record DecisionLetter(
            Hash household,
            Parent parent,
            String clientNumber,
            String name,
            Address address,
            LocalDate date,
            LocalDate lastDayToObject,
            int income,
            List<AnnouncedRight> rights,
            Optional<String> code) {}

    /** What one person gets in one scheme. */
    public record AnnouncedRight(String member, Offer offer, Quantity granted, LocalDate first, LocalDate last) {}

    /** A page of the approved runs, the newest first; from 0. For officers and auditors. */
    public record ListPrintRuns(long before) implements Operation.Read<PrintRuns> {}

    /** Some runs. */
    public record PrintRuns(List<RunView> runs, Optional<Long> next) {}

    /**
     * Who has seen which codes.
     *
     * @param seen the households whose codes the printer has seen
     * @param mayOpen whether the caller can open the letters now
     * @param mayNotify whether the caller can open the notices
     */
    public record RunView(
            Hash run,
            Instant prepared,
            Staff printer,
            int letters,
            Optional<Instant> opened,
            List<SeenCode> seen,
            Optional<Staff> notifier,
            boolean mayOpen,
            boolean mayNotify) {}

    /**
     * A code that an officer has seen.
     *
     * @param isEarly whether it was used within 12 hours of its printing, so before the post could bring it
     */
    public record SeenCode(Hash household, Optional<Instant> used, boolean isEarly) {}

    /** What has become of the letters of a household. */
    public record LettersOf(Hash household) implements Operation.Read<List<ParentLetter>> {}

    /** One parent's present letter, with the officers who have seen its code. */
    public record ParentLetter(
            Parent parent, String name, List<Staff> seenBy, Optional<Instant> used, boolean isBlocked) {}

    private LetterOperations() {}
}
