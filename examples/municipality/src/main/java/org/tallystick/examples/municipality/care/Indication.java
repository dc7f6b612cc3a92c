package org.tallystick.examples.municipality.care;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.application.Operation;
import org.tallystick.model.Hash;

/**
 * The care to which a mother is entitled. Durations are in quarter hours. Methods reject the operation with a reason.
 *
 * @param born empty until the indication has been assessed again after the birth
 * @param earlier what other organisations have given
 */
public record Indication(
        Assessment assessment,
        Optional<LocalDate> born,
        List<HospitalDay> hospital,
        List<ExtraHours> extras,
        EarlierCare earlier) {
    /** 24 hours. */
    public static final int MIN_QUARTERS = 96;

    /** 80 hours, including any extra hours. */
    public static final int MAX_QUARTERS = 320;

    static final int MAX_EXTRAS = 6;

    private static final int MIN_DAYS = 8;
    private static final int MAX_DAYS = 10;
    private static final int MAX_DAYS_EARLY = 140;
    private static final int MAX_DAYS_LATE = 28;

    /** The feeding method, which determines the base hours. */
    public enum Feeding {
        /** 49 hours, minus 6 per day in hospital. */
        BREAST(196, 24),
        /** 45 hours, minus 5.5 per day in hospital. */
        BOTTLE(180, 22);

        private final int basic;
        private final int daily;

        Feeding(int basic, int daily) {
            this.basic = basic;
            this.daily = daily;
        }

        /** The basic indication over eight days. */
        public Assessment basic() {
            return new Assessment(this, basic, MIN_DAYS);
        }
    }

    /** The indicated hours, spread over a number of days starting on the day of birth. */
    public record Assessment(Feeding feeding, int quarters, int days) {
        Assessment checked() {
            Operation.require(quarters >= MIN_QUARTERS && quarters <= MAX_QUARTERS, "BadIndication");
            Operation.require(days >= MIN_DAYS && days <= MAX_DAYS, "BadCareDays");
            return this;
        }
    }

    /**
     * A full day without home care.
     *
     * @param left the unused balance when the day was entered; caps the deduction, since care already provided cannot be undone
     */
    public record HospitalDay(LocalDate day, int left) {}

    /** A midwife's attestation; 0 quarters means that no extra care is needed. The ledger stores its {@link CareHashes#word}. */
    public record ExtraHours(int quarters, String reason, Hash midwife, Instant at, Hash salt) {}

    /**
     * Care provided before a handover.
     *
     * @param extra how many of the quarter-hours were extra hours granted by midwives
     * @param until when the last visit ended
     */
    public record EarlierCare(int quarters, int extra, Instant until) {
        static final EarlierCare NONE = new EarlierCare(0, 0, Instant.EPOCH);
    }

    static Indication of(Assessment assessment) {
        return new Indication(assessment.checked(), Optional.empty(), List.of(), List.of(), EarlierCare.NONE);
    }

    /** Returns the deduction for days in hospital. */
    int takenOff() {
        return hospital.stream()
                .mapToInt(day -> Math.min(day.left(), assessment.feeding().daily))
                .sum();
    }

    /** The extra hours of this and earlier organisations. */
    int extra() {
        return earlier.extra() + extras.stream().mapToInt(ExtraHours::quarters).sum();
    }

    /** Returns the maximum that this organisation may provide. */
    int allowed() {
        return assessment.quarters() + extra() - takenOff() - earlier.quarters();
    }

    Optional<LocalDate> lastDay() {
        return born.map(day -> day.plusDays(assessment.days() - 1));
    }

    boolean isInHospital(LocalDate day) {
        return hospital.stream().anyMatch(stay -> stay.day().equals(day));
    }

    void requireCareDay(LocalDate day) {
        LocalDate first = born.orElseThrow(() -> Operation.rejection("NotAssessed"));
        LocalDate last = lastDay().orElseThrow();
        Operation.require(!day.isBefore(first) && !day.isAfter(last), "OutsideCareDays", "first", first, "last", last);
    }

    /**
     * Applies the reassessment after the birth. It can add hours only for a change of feeding method; more needs a midwife's
     * attestation.
     */
    Indication assessed(Assessment next, LocalDate birth, LocalDate due, LocalDate today) {
        Operation.require(
                !birth.isAfter(today)
                        && !birth.isBefore(due.minusDays(MAX_DAYS_EARLY))
                        && !birth.isAfter(due.plusDays(MAX_DAYS_LATE)),
                "BadBirthDay");
        Operation.require(earlier.quarters() == 0 || born.equals(Optional.of(birth)), "BadBirthDay");
        int max = assessment.quarters() + next.checked().feeding().basic - assessment.feeding().basic;
        // At the minimum, nothing was deducted for bottle feeding, so switching back must not add anything.
        boolean isAtMinimum = born.isPresent() && assessment.quarters() == MIN_QUARTERS;
        Operation.require(
                next.quarters() <= (isAtMinimum ? MIN_QUARTERS : Math.max(max, MIN_QUARTERS)), "NeedsMidwife");
        Indication changed = new Indication(next, Optional.of(birth), hospital, extras, earlier);
        hospital.forEach(stay -> changed.requireCareDay(stay.day()));
        return changed.withinMaximum();
    }

    /** Records or removes a day in hospital. */
    Indication withHospital(LocalDate day, boolean isInHospital, int used) {
        requireCareDay(day);
        if (isInHospital == isInHospital(day)) {
            return this;
        }
        List<HospitalDay> days = new ArrayList<>(hospital);
        if (isInHospital) {
            days.add(new HospitalDay(day, allowed() - used));
        } else {
            days.removeIf(stay -> stay.day().equals(day));
        }
        return new Indication(assessment, born, List.copyOf(days), extras, earlier);
    }

    Indication withExtra(ExtraHours more) {
        Operation.require(born.isPresent(), "NotAssessed");
        Operation.require(more.quarters() >= 0 && more.quarters() <= MAX_QUARTERS, "AboveEightyHours");
        Operation.require(extras.size() < MAX_EXTRAS, "CareLogFull");
        List<ExtraHours> all = Stream.concat(extras.stream(), Stream.of(more)).toList();
        return new Indication(assessment, born, hospital, all, earlier).withinMaximum();
    }

    /** Returns the indication for the next organisation, without unused extra hours or the midwives' reasons. */
    Indication handedOver(int used, Instant until) {
        int given = earlier.quarters() + used;
        int usedExtra = earlier.extra() + Math.min(extra() - earlier.extra(), used);
        Instant last = until.isAfter(earlier.until()) ? until : earlier.until();
        return new Indication(assessment, born, hospital, List.of(), new EarlierCare(given, usedExtra, last));
    }

    private Indication withinMaximum() {
        Operation.require(assessment.quarters() + extra() <= MAX_QUARTERS, "AboveEightyHours");
        return this;
    }
}
