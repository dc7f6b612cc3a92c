package org.tallystick.examples.municipality.care;

import java.time.Duration;
import java.time.LocalDate;
import java.time.YearMonth;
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

/** Reads cases as they stand now: a term that has run out counts at once, and is filed with the next change. */
record CareCases(Kit kit) {
    /** How long a mother has after a reminder. It stands still while the contract is stopped. */
    static final Duration SILENCE = Duration.ofDays(7);

    /** A case, and the version from which it was read. */
    record KeptCase(Version<CareCase> version, CareCase now) {
        Hash id() {
            return version.id();
        }

        /** Files a changed case. */
        KeptCase save(CareCase next, Clerk clerk, Call<?>... with) {
            return next.equals(now) ? this : new KeptCase(clerk.file(version.revise(next), with), next);
        }
    }

    LocalDate today() {
        return Town.day(kit.now());
    }

    KeptCase get(Hash id) {
        return current(kit.dossiers().get(id, CareCase.class));
    }

    List<KeptCase> with(Index<CareCase> index, Object value) {
        return Versions.<CareCase>onEveryPage(after -> kit.dossiers().lookup(index, value, after, Dossiers.MAX_PAGE))
                .stream()
                .map(this::current)
                .toList();
    }

    /** The cases with a name or number; for an empty text those that are open or closed. */
    List<KeptCase> search(String text, int max) {
        if (text.isBlank()) {
            return Stream.of(Phase.OPEN, Phase.CLOSED)
                    .flatMap(phase -> with(CareCase.BY_PHASE, phase).stream())
                    .toList();
        }
        return kit.dossiers().search(CareCase.class, text, max).stream()
                .map(this::current)
                .toList();
    }

    private KeptCase current(Version<CareCase> version) {
        CareCase kept = version.value();
        VisitLog log =
                kept.log().afterSilence(reminder -> termLeft(kept, reminder).isZero());
        return new KeptCase(version, kept.withLog(log));
    }

    /** What remains of a reminder's term, by the ledger's record of it. */
    Duration termLeft(CareCase kept, Reminder reminder) {
        Hash notice = CareHashes.notice(reminder.salt(), kept.ids().onLedger(), reminder.quarters());
        Duration left = SILENCE.minus(ageOf(kit.organisation(), notice));
        return left.isNegative() ? Duration.ZERO : left;
    }

    /** How long a notice has stood on the ledger outside stops; zero if it is not there. */
    Duration ageOf(String supplier, Hash notice) {
        return kit.query(new NoticeAge(new CareKey(supplier, notice), kit.now()));
    }

    /** Refuses a second case of one birth, unless the first has moved away. */
    void requireOnlyCase(Mother mother, Optional<Hash> own) {
        for (KeptCase other : with(CareCase.BY_INSURED, mother.insured())) {
            Mother known = other.now().mother();
            Operation.require(
                    own.equals(Optional.of(other.id()))
                            || other.now().course().departure().isPresent()
                            || !known.insurer().equals(mother.insurer())
                            || !Mother.isSameBirth(YearMonth.from(known.due()), YearMonth.from(mother.due())),
                    "CaseExists");
        }
    }
}
