package org.tallystick.examples.municipality;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Staff;
import org.tallystick.crypto.Sha256;
import org.tallystick.examples.municipality.Households.Addressee;
import org.tallystick.examples.municipality.PrintRun.Envelope;
import org.tallystick.examples.municipality.PrintRun.LetterUse;
import org.tallystick.examples.municipality.PrintRun.Notices;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Audit trail of who has seen which codes, and when they were used. Also works on the auditor's node. Thread-safe. */
public record Printings(Town town) {
    /** The officer who has seen the code of a letter, if it has one. */
    public List<Staff> seenBy(AccountId letter) {
        return town.dossiers().lookup(PrintRun.BY_CODED_LETTER, letter).stream()
                .map(run -> staff(run.value().printer()))
                .toList();
    }

    /** The account of a letter's code; empty until an order has adopted one. */
    public Optional<AccountId> codeOf(AccountId letter) {
        return codedIn(PrintRun.BY_CODED_LETTER, letter)
                .filter(envelope -> envelope.letter().equals(letter))
                .findFirst()
                .flatMap(Envelope::code);
    }

    /** Finds the parent whose current letter's code maps to this account, whether or not it has been used. */
    public Optional<Addressee> addresseeOf(AccountId code) {
        return codedIn(PrintRun.BY_CODE, code)
                .filter(envelope -> envelope.code().equals(Optional.of(code)))
                .findFirst()
                .flatMap(envelope -> town.households().byLetter(envelope.letter()));
    }

    private Stream<Envelope> codedIn(Index<PrintRun> index, AccountId value) {
        return town.dossiers().lookup(index, value).stream().flatMap(run -> run.value().withCodes().stream());
    }

    /** Records for the auditor that a letter's code is being used. Idempotent. */
    public void noteUse(AccountId letter, Clerk clerk) {
        if (useOf(letter).isEmpty()) {
            clerk.file(Edit.create(idOfUse(letter), new LetterUse(town.kit().now())));
        }
    }

    /** Looks up an officer, with the name known to this node. */
    public Staff staff(Hash person) {
        return new Staff(
                person,
                town.dossiers()
                        .find(person, Staff.StaffName.class)
                        .map(known -> known.value().name())
                        .orElse(""));
    }

    public static Hash idOfNotices(Hash run) {
        return Sha256.hash(Bytes.utf8("notices " + run.toHex()));
    }

    public Optional<Hash> notifierOf(Hash run) {
        return town.dossiers()
                .find(idOfNotices(run), Notices.class)
                .map(notices -> notices.value().notifier());
    }

    /** Whether a letter with this decision has been printed. */
    public boolean isAnnounced(Envelope envelope) {
        return town.dossiers().lookup(PrintRun.BY_LETTER, envelope.letter()).stream()
                .flatMap(run -> run.value().envelopes().stream())
                .anyMatch(earlier -> earlier.decision().equals(envelope.decision()));
    }

    /** When a letter's code was first used. */
    public Optional<Instant> useOf(AccountId letter) {
        return town.dossiers()
                .find(idOfUse(letter), LetterUse.class)
                .map(use -> use.value().at());
    }

    private static Hash idOfUse(AccountId letter) {
        return Sha256.hash(Bytes.utf8("letter used " + letter.hash().toHex()));
    }
}
