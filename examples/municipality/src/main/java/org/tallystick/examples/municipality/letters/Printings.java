package org.tallystick.examples.municipality.letters;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Page;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Request;
import org.tallystick.application.Staff;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.letters.LetterOperations.PrintRuns;
import org.tallystick.examples.municipality.letters.LetterOperations.RunView;
import org.tallystick.examples.municipality.letters.LetterOperations.SeenCode;
import org.tallystick.examples.municipality.letters.PrintRun.Envelope;
import org.tallystick.examples.municipality.letters.PrintRun.LetterUse;
import org.tallystick.examples.municipality.letters.PrintRun.Printing;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Who has seen which codes, and when they were used. Works at the auditor's node too. Safe for use by several threads. */
public record Printings(Town town) {
    private static final Duration TO_OPEN = Duration.ofDays(21);
    private static final Duration TO_OPEN_AGAIN = Duration.ofDays(1);
    private static final Duration FASTEST_POST = Duration.ofHours(12);
    private static final int PAGE = 20;

    /** The officers who have seen the code of a letter. */
    public List<Staff> seenBy(AccountId letter) {
        return town.dossiers().lookup(PrintRun.BY_LETTER, letter).stream()
                .filter(run -> of(run.id())
                        .filter(printing -> printing.value().codes().contains(letter))
                        .isPresent())
                .map(run -> run.value().printer())
                .distinct()
                .map(this::staff)
                .toList();
    }

    /** Files for the auditor that a code which an officer has seen is being used. Harmless to repeat. */
    public void noteUse(AccountId letter, Clerk clerk) {
        if (useOf(letter).isEmpty() && !seenBy(letter).isEmpty()) {
            clerk.file(Edit.create(idOfUse(letter), new LetterUse(town.kit().now())));
        }
    }

    /** An officer with the name that this node knows. */
    public Staff staff(Hash person) {
        return new Staff(
                person,
                town.dossiers()
                        .find(person, Staff.StaffName.class)
                        .map(known -> known.value().name())
                        .orElse(""));
    }

    static Hash idOf(Hash run) {
        return Sha256.hash(Bytes.utf8("printing " + run.toHex()));
    }

    Optional<Version<Printing>> of(Hash run) {
        return town.dossiers().find(idOf(run), Printing.class);
    }

    boolean isOpen(Version<PrintRun> run) {
        Instant end = of(run.id())
                .map(printing -> printing.value().at().plus(TO_OPEN_AGAIN))
                .orElse(run.at().plus(TO_OPEN));
        return town.kit().now().isBefore(end);
    }

    /** Whether a letter with this decision has been printed, or still can be. */
    boolean isAnnounced(Envelope envelope) {
        return town.dossiers().lookup(PrintRun.BY_LETTER, envelope.letter()).stream()
                .filter(run -> of(run.id()).isPresent() || isOpen(run))
                .flatMap(run -> run.value().envelopes().stream())
                .anyMatch(earlier -> earlier.decision().equals(envelope.decision()));
    }

    PrintRuns page(long before, Request request) {
        Optional<Hash> officer = request.staff().map(Staff::person).filter(person -> town.isOperator());
        Page<PrintRun> page = town.dossiers().newest(PrintRun.class, before, PAGE);
        return new PrintRuns(
                page.versions().stream().map(run -> view(run, officer)).toList(), page.next());
    }

    private RunView view(Version<PrintRun> run, Optional<Hash> officer) {
        Optional<Printing> printing = of(run.id()).map(Version::value);
        List<SeenCode> seen = printing.stream()
                .flatMap(known -> run.value().envelopes().stream()
                        .filter(envelope -> known.codes().contains(envelope.letter()))
                        .map(envelope -> seenCode(envelope, known.at())))
                .toList();
        boolean isPrinter = officer.equals(Optional.of(run.value().printer()));
        return new RunView(
                run.id(),
                run.at(),
                staff(run.value().printer()),
                run.value().envelopes().size(),
                printing.map(Printing::at),
                seen,
                printing.flatMap(Printing::notifier).map(this::staff),
                isPrinter && isOpen(run),
                officer.isPresent() && !isPrinter && !seen.isEmpty());
    }

    private SeenCode seenCode(Envelope envelope, Instant printed) {
        Optional<Instant> used = useOf(envelope.letter());
        return new SeenCode(
                envelope.household(),
                used,
                used.filter(printed.plus(FASTEST_POST)::isAfter).isPresent());
    }

    private Optional<Instant> useOf(AccountId letter) {
        return town.dossiers()
                .find(idOfUse(letter), LetterUse.class)
                .map(use -> use.value().at());
    }

    private static Hash idOfUse(AccountId letter) {
        return Sha256.hash(Bytes.utf8("letter used " + letter.hash().toHex()));
    }
}
