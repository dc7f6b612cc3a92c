package org.tallystick.examples.municipality.care;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Dossiers.Index;
import org.tallystick.application.Dossiers.Kind;
import org.tallystick.application.Operation;
import org.tallystick.application.Secrets;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.care.Indication.Assessment;
import org.tallystick.examples.municipality.care.Indication.ExtraHours;
import org.tallystick.examples.municipality.care.MotherConsent.MoveWish;
import org.tallystick.examples.municipality.care.MotherConsent.UsedLetter;
import org.tallystick.examples.municipality.care.RetainedShifts.Shift;
import org.tallystick.examples.municipality.care.VisitLog.VisitLine;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

/**
 * The dossier of one mother's care week at one organisation. Immutable; methods return an updated copy or reject the operation
 * with a reason. Authorisation is checked in {@code CareSteps} and {@code MotherPhones}.
 */
public record CareCase(
        CaseIds ids,
        Mother mother,
        CareTeam team,
        MotherConsent consent,
        Indication indication,
        VisitLog log,
        Course course) {
    /** Twelve hours. */
    static final int MAX_VISIT_QUARTERS = 48;

    /** After this window, only the office can enter a visit. */
    static final Duration CARER_ENTRY_WINDOW = Duration.ofDays(7);

    static final Index<CareCase> BY_ARRIVAL = Index.unique(
            CareCase.class, "arrival", kept -> kept.ids().arrival().stream().toList());
    static final Index<CareCase> BY_INSURED =
            Index.of(CareCase.class, "insured", kept -> List.of(kept.mother().insured()));
    static final Index<CareCase> BY_PHASE =
            Index.of(CareCase.class, "phase", kept -> List.of(kept.course().phase()));
    static final Index<CareCase> OPEN_BY_PERSON = Index.of(
            CareCase.class, "person", kept -> kept.isOpen() ? kept.team().persons() : List.of());
    static final Index<CareCase> BY_CARER_WEEK = Index.of(
            CareCase.class,
            "carer week",
            kept -> CarerSchedule.weeksOf(Shift.allOf(kept.log().claims())));
    static final Index<CareCase> CONTESTED =
            Index.of(CareCase.class, "is contested", kept -> kept.consent().isContested() ? List.of(true) : List.of());
    static final Kind<CareCase> KIND = Kind.of(CareCase.class)
            .with(BY_ARRIVAL)
            .with(BY_INSURED)
            .with(BY_PHASE)
            .with(OPEN_BY_PERSON)
            .with(BY_CARER_WEEK)
            .with(CONTESTED)
            .searchedBy(kept -> List.of(kept.mother().name(), kept.mother().insured()));

    /**
     * Random values that cannot be derived from the dossier id.
     *
     * @param onLedger the id under which the case is billed
     * @param salt the summary salt, shared with the insurer
     * @param secret the visit secret, not shared with the insurer
     * @param arrival the handover that created the case
     */
    public record CaseIds(Hash onLedger, Hash salt, Hash secret, Optional<Hash> arrival) {
        static CaseIds random(Optional<Hash> arrival) {
            return new CaseIds(Secrets.random(), Secrets.random(), Secrets.random(), arrival);
        }
    }

    /** The pseudonyms of the staff who see the case on their phones. */
    public record CareTeam(@MaxItems(6) List<Hash> carers, Optional<Hash> midwife) {
        List<Hash> persons() {
            return Stream.concat(carers.stream(), midwife.stream()).distinct().toList();
        }
    }

    /** The lifecycle phase of a case. */
    public enum Phase {
        /** Visits can be entered. */
        OPEN,
        /** Ready for billing. */
        CLOSED,
        /** All its hours have been billed. */
        DONE,
        /** Unbilled hours are settled off-chain. */
        ON_PAPER
    }

    /**
     * A handover to another organisation.
     *
     * @param code with which that organisation retrieves the handover
     */
    public record Departure(String to, String code, int quarters, Instant until) {}

    /** The phase and any handover. */
    public record Course(Phase phase, Optional<Departure> departure) {}

    static CareCase create(CaseIds ids, Mother mother, CareTeam team, Indication indication) {
        Course course = new Course(Phase.OPEN, Optional.empty());
        return new CareCase(ids, mother, team, MotherConsent.NONE, indication, VisitLog.EMPTY, course).withTeam(team);
    }

    boolean isOpen() {
        return course.phase() == Phase.OPEN;
    }

    /** Returns the remaining quarter hours. */
    int left() {
        return indication.allowed() - log.claimed();
    }

    LogSummary summary() {
        return LogSummary.of(ids.salt(), ids.secret(), mother, log);
    }

    /** A carer must not be a midwife on the case. */
    CareCase withTeam(CareTeam next) {
        List<Hash> carers = Stream.concat(
                        next.carers().stream(), log.lines().stream().map(VisitLine::carer))
                .toList();
        Stream<Hash> midwives = Stream.concat(
                next.midwife().stream(), indication.extras().stream().map(ExtraHours::midwife));
        Operation.require(midwives.noneMatch(carers::contains), "MidwifeIsCarer");
        return new CareCase(ids, mother, next, consent, indication, log, course);
    }

    /** Without a consent, no response period runs. */
    CareCase withConsent(MotherConsent next) {
        return new CareCase(
                ids, mother, team, next, indication, next.signed().isPresent() ? log : log.withoutTerms(), course);
    }

    /** A new phone ends the old one, and so cancels any running response periods. */
    CareCase withLetter(UsedLetter letter) {
        return withConsent(consent.withLetter(letter, log)).withLog(log.withoutTerms());
    }

    /** Applies an answer of her phone, which cannot accept what an earlier phone has rejected. */
    CareCase answered(Hash line, boolean isAccepted) {
        VisitLog next = log.answered(line, isAccepted);
        Operation.require(
                !isAccepted
                        || !log.overrides(
                                List.of(log.find(line).orElseThrow()),
                                consent.bindingRejections(),
                                indication.allowed()),
                "RejectedOnOtherPhone");
        return withLog(next);
    }

    /** If the change invalidates her signature, the mother must consent again. */
    CareCase withMother(Mother next) {
        CareCase changed = new CareCase(ids, next, team, consent, indication, log, course);
        return changed.summary().equals(summary()) ? changed : changed.withoutConsent();
    }

    CareCase withoutConsent() {
        return withConsent(consent.lapsed());
    }

    CareCase withLog(VisitLog next) {
        return new CareCase(ids, mother, team, consent, indication, next, course);
    }

    CareCase assessed(Assessment assessment, LocalDate born, LocalDate today) {
        Indication next = indication.assessed(assessment, born, mother.due(), today);
        log.claims().forEach(line -> next.requireCareDay(Town.day(line.start())));
        return withIndication(next);
    }

    CareCase withHospital(LocalDate day, boolean isInHospital, LocalDate today) {
        Operation.require(!day.isAfter(today), "CareInFuture");
        Operation.require(
                log.claims().stream().noneMatch(line -> Town.day(line.start()).equals(day)), "CareOnThatDay");
        // Only accepted care reduces the deduction, since an open visit could still be cancelled.
        Indication next = indication.withHospital(day, isInHospital, log.counted());
        Operation.require(
                next.allowed() >= log.claimed(),
                "OpenVisits",
                "count",
                log.open().size());
        return withIndication(next);
    }

    CareCase withExtra(ExtraHours extra) {
        return withIndication(indication.withExtra(extra)).withTeam(team);
    }

    private CareCase withIndication(Indication next) {
        Operation.require(course.departure().isEmpty(), "HandedOver");
        Operation.require(isOpen(), "CaseClosed");
        Operation.require(next.allowed() >= log.claimed(), "BelowGivenHours");
        return new CareCase(ids, mother, team, consent, next, log, course);
    }

    /** Adds a visit or correction. Idempotent. A line entered by the office reopens a closed case. */
    CareCase withLine(VisitLine line) {
        Optional<VisitLine> known = log.find(line.id());
        if (known.isPresent()) {
            Operation.require(isSameVisit(known.get(), line), "VisitDiffers");
            return this;
        }
        Operation.require(isOpen() || (line.byOffice() && course.phase() != Phase.ON_PAPER), "CaseClosed");
        Operation.require(consent.signed().isPresent(), "NoCareConsent");
        boolean isCorrection = !line.visit().equals(line.id());
        Operation.require(isCorrection ? isOwnVisit(line) : team.carers().contains(line.carer()), "OtherCarer");
        Operation.require(
                line.quarters() >= (isCorrection ? 0 : 1) && line.quarters() <= MAX_VISIT_QUARTERS, "BadVisitLength");
        if (line.quarters() > 0) {
            requireFittingTime(line);
        }
        CareCase next = withLog(log.with(line)).in(Phase.OPEN);
        Operation.require(course.departure().stream().allMatch(next::isWithin), "HandedOver");
        Operation.require(next.left() >= 0, "AboveIndication", "hours", left() / 4, "minutes", left() % 4 * 15);
        return next;
    }

    private static boolean isSameVisit(VisitLine one, VisitLine other) {
        return one.visit().equals(other.visit())
                && one.carer().equals(other.carer())
                && one.start().equals(other.start())
                && one.quarters() == other.quarters();
    }

    private boolean isOwnVisit(VisitLine correction) {
        return log.find(correction.visit())
                .filter(first ->
                        first.visit().equals(first.id()) && first.carer().equals(correction.carer()))
                .isPresent();
    }

    private void requireFittingTime(VisitLine line) {
        LocalDate day = Town.day(line.start());
        Operation.require(line.start().toEpochMilli() % VisitLog.QUARTER.toMillis() == 0, "NotQuarterHours");
        indication.requireCareDay(day);
        Operation.require(!indication.isInHospital(day), "InHospital");
        Operation.require(!line.end().isAfter(line.enteredAt().plus(VisitLog.QUARTER)), "CareInFuture");
        Operation.require(
                line.byOffice() || !line.enteredAt().isAfter(line.end().plus(CARER_ENTRY_WINDOW)), "VisitTooLate");
        Operation.require(!line.start().isBefore(indication.earlier().until()), "BeforeHandover");
    }

    private boolean isWithin(Departure departure) {
        return log.claimed() <= departure.quarters() && !log.end().isAfter(departure.until());
    }

    CareCase reminded(Hash salt, Instant now) {
        Operation.require(isOpen(), "CaseClosed");
        Operation.require(consent.signed().isPresent(), "NoCareConsent");
        return withLog(log.reminded(salt, now, indication.allowed()));
    }

    /** Also restores a completed case whose work statement has been credited. */
    CareCase closed() {
        Operation.require(course.phase() != Phase.ON_PAPER, "CaseClosed");
        Operation.require(
                log.open().isEmpty(), "OpenVisits", "count", log.open().size());
        return in(Phase.CLOSED);
    }

    /** Closes the case and freezes the hours that the next organisation deducts. */
    CareCase handedOver(String code) {
        Operation.require(course.departure().isEmpty(), "HandedOver");
        MoveWish wish = consent.move().orElseThrow(() -> Operation.rejection("NoMoveConsent"));
        Optional<Departure> departure = Optional.of(new Departure(wish.to(), code, log.counted(), log.end()));
        Phase phase = isOpen() ? closed().course().phase() : course.phase();
        return new CareCase(ids, mother, team, consent, indication, log, new Course(phase, departure));
    }

    CareCase in(Phase phase) {
        return new CareCase(ids, mother, team, consent, indication, log, new Course(phase, course.departure()));
    }

    /** Omits personal data, which must not be logged. */
    @Override
    public String toString() {
        return "a case of care";
    }
}
