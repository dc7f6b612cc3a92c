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
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

/**
 * Officers' operations on letters. A code gives access to money, so the printing browser generates it and sends only its
 * account. It works once a colleague approves, and another officer sends the family a separate notice.
 */
public final class LetterOperations {
    /**
     * Finds parents with current rights that no letter has announced or unlocked. Scans 250 households after a cursor, which
     * starts at 0.
     */
    public record FindDueLetters(long after) implements Operation.Read<DueLetters> {}

    /** A page of due letters and the next cursor. */
    public record DueLetters(List<DueLetter> letters, Optional<Long> next) {}

    /** A parent and the id of their current letter. */
    public record DueLetter(Hash household, Parent parent, AccountId letter) {}

    /** A letter request with the account of a new code, used only if the letter has no code yet. */
    public record LetterWish(Hash household, Parent parent, AccountId code) {}

    /** Prepares letters whether or not they are due, skipping those that are blocked or have nothing to announce. */
    public record PrepareLetters(@MaxItems(500) List<LetterWish> letters) implements Operation.Write<PreparedLetters> {}

    /** Prepares a letter with a new code for a parent. Once approved, the old letter and phone stop working. */
    public record ReplaceLetter(Hash household, Parent parent, AccountId code)
            implements Operation.Write<PreparedLetters> {}

    /** The letters to print now, and the runs that the order adopts. */
    public record PreparedLetters(List<DecisionLetter> letters, List<Hash> runs, Draft order) {}

    /** Immediately revokes a parent's letter and phone. */
    public record BlockLetter(Hash household, Parent parent) implements Operation.Write<Void> {}

    /** Shows the notices of an approved run to an officer who has not seen its codes. */
    public record OpenNotices(Hash run) implements Operation.Write<List<DecisionLetter>> {}

    /**
     * The content of a letter.
     *
     * @param letter its id
     * @param date of the decision, from which the six weeks for objections count
     * @param income in percent of the social assistance norm
     * @param hasCode whether the code of the wish belongs on it
     */
    public record DecisionLetter(
            Hash household,
            Parent parent,
            AccountId letter,
            String clientNumber,
            String name,
            Address address,
            LocalDate date,
            LocalDate lastDayToObject,
            int income,
            List<AnnouncedRight> rights,
            boolean hasCode) {}

    /** One person's entitlement in one scheme. */
    public record AnnouncedRight(String member, Offer offer, Quantity granted, LocalDate first, LocalDate last) {}

    /** Returns a page of approved print runs, newest first; pass 0 for the first page. For officers and auditors. */
    public record ListPrintRuns(long before) implements Operation.Read<PrintRuns> {}

    /** Some runs. */
    public record PrintRuns(List<RunView> runs, Optional<Long> next) {}

    /**
     * Who has seen which codes.
     *
     * @param seen the households whose codes the printer has seen
     * @param mayNotify whether the caller can open the notices
     */
    public record RunView(
            Hash run,
            Instant printed,
            Staff printer,
            int letters,
            List<SeenCode> seen,
            Optional<Staff> notifier,
            boolean mayNotify) {}

    /**
     * A code that an officer has seen.
     *
     * @param isEarly whether it was used within 12 hours of its printing, before it could have arrived by post
     */
    public record SeenCode(Hash household, Optional<Instant> used, boolean isEarly) {}

    /** Returns the status of a household's letters. */
    public record LettersOf(Hash household) implements Operation.Read<List<ParentLetter>> {}

    /** A parent's current letter and the officers who have seen its code. */
    public record ParentLetter(
            Parent parent, String name, List<Staff> seenBy, Optional<Instant> used, boolean isBlocked) {}

    private LetterOperations() {}
}
