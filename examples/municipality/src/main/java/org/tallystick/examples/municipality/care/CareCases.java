package org.tallystick.examples.municipality.care;

import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Clerk;
import org.tallystick.application.Dossiers;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Version;
import org.tallystick.application.Kit;
import org.tallystick.application.Operation;
import org.tallystick.contract.Call;
import org.tallystick.contracts.agreement.CareRecords.CareKey;
import org.tallystick.contracts.agreement.CareRecords.NoticeAge;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.Versions;
import org.tallystick.examples.municipality.care.CareCase.Phase;
import org.tallystick.examples.municipality.care.VisitLog.Reminder;
import org.tallystick.model.Hash;

/** Loads cases in their current state. An expired response period takes effect immediately, and is persisted with the next change. */
record CareCases(Kit kit) {
    /** A mother's response period after a reminder. Suspended while the contract is paused. */
    static final Duration RESPONSE_PERIOD = Duration.ofDays(7);

    /** A case, and the version from which it was read. */
    record StoredCase(Version<CareCase> version, CareCase now) {
        Hash id() {
            return version.id();
        }

        /** Files a changed case. */
        StoredCase save(CareCase next, Clerk clerk, Call<?>... with) {
            return next.equals(now) ? this : new StoredCase(clerk.file(version.revise(next), with), next);
        }
    }

    LocalDate today() {
        return Town.day(kit.now());
    }

    StoredCase get(Hash id) {
        return current(kit.dossiers().get(id, CareCase.class));
    }

    List<StoredCase> with(Index<CareCase> index, Object value) {
        return Versions.<CareCase>collectPages(after -> kit.dossiers().lookup(index, value, after, Dossiers.MAX_PAGE))
                .stream()
                .map(this::current)
                .toList();
    }

    List<StoredCase> contestedAndUnsettled() {
        return with(CareCase.CONTESTED, true).stream()
                .filter(kept -> kept.now().course().phase() != Phase.ON_PAPER)
                .toList();
    }

    /** Searches cases by name or number. An empty query returns those in the open or closed phase, and contested ones. */
    List<StoredCase> search(String text, int max) {
        if (text.isBlank()) {
            return Stream.of(
                            contestedAndUnsettled(),
                            with(CareCase.BY_PHASE, Phase.OPEN),
                            with(CareCase.BY_PHASE, Phase.CLOSED))
                    .flatMap(List::stream)
                    .distinct()
                    .toList();
        }
        return kit.dossiers().search(CareCase.class, text, max).stream()
                .map(this::current)
                .toList();
    }

    private StoredCase current(Version<CareCase> version) {
        CareCase kept = version.value();
        VisitLog log =
                kept.log().afterSilence(reminder -> termLeft(kept, reminder).isZero());
        return new StoredCase(version, kept.withLog(log));
    }

    /** Returns the remaining response period of a reminder, according to the ledger. */
    Duration termLeft(CareCase kept, Reminder reminder) {
        Hash notice = CareHashes.notice(reminder.salt(), kept.ids().onLedger(), reminder.quarters());
        Duration left = RESPONSE_PERIOD.minus(ageOf(kit.organisation(), notice));
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** Returns how long a notice has been on the ledger, excluding pauses; zero if it is absent. */
    Duration ageOf(String supplier, Hash notice) {
        return kit.query(new NoticeAge(new CareKey(supplier, notice), kit.now()));
    }

    /** Rejects a second case for the same birth, unless the first was handed over. */
    void requireOnlyCase(Mother mother, Optional<Hash> own) {
        for (StoredCase other : with(CareCase.BY_INSURED, mother.insured())) {
            Operation.require(
                    own.equals(Optional.of(other.id()))
                            || other.now().course().departure().isPresent()
                            || !other.now().mother().hasSameBirth(mother),
                    "CaseExists");
        }
    }
}
