package org.tallystick.examples.municipality.statements;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkViews.WorkRemark;
import org.tallystick.examples.municipality.statements.WorkerNames.ComparedName;

/** Warnings about possible but unusual working time. The preparer and both sides' approvers get the same warnings. */
final class WorkerWarnings {
    // The per-shift and per-week limits of the Dutch Working Hours Act.
    private static final long LONG_DAY = 12 * Timesheet.PARTS;
    private static final long LONG_WEEK = 60 * Timesheet.PARTS;
    private static final long DAYS_PER_WEEK = 7;

    private WorkerWarnings() {}

    /** A worker's lines, with the terms and period of their work statement. */
    record PlacedSheet(Timesheet sheet, WorkBasis basis, YearMonth period, ComparedName name) {
        PlacedSheet(Timesheet sheet, WorkBasis basis, YearMonth period) {
            this(sheet, basis, period, ComparedName.of(sheet.worker()));
        }

        boolean isBeside(PlacedSheet other) {
            return basis.agreement().equals(other.basis.agreement()) && period.equals(other.period);
        }

        WorkedTime time() {
            return WorkedTime.of(sheet, basis);
        }
    }

    /**
     * {@code others} are the supplier's work statements in effect for the same months under any agreement, possibly including
     * this one.
     */
    static List<WorkRemark> of(PlacedSheet placed, List<PlacedSheet> others) {
        String worker = placed.sheet().worker();
        List<WorkRemark> warnings = new ArrayList<>();
        others.stream()
                .filter(other -> other.isBeside(placed) && placed.name().mayBeOneWith(other.name()))
                .limit(3)
                .forEach(other -> warnings.add(
                        WorkFinding.SIMILAR_NAME.about(worker, other.sheet().worker())));
        longDay(placed).ifPresent(day -> warnings.add(WorkFinding.LONG_DAY.about(worker, day)));
        long days = placed.basis().daysIn(placed.period());
        if (placed.time().hours() * DAYS_PER_WEEK > LONG_WEEK * Math.max(days, DAYS_PER_WEEK)) {
            warnings.add(WorkFinding.LONG_WEEKS.about(worker, ""));
        }
        if (isBusyElsewhere(placed, others)) {
            warnings.add(WorkFinding.BUSY_ELSEWHERE.about(worker, ""));
        }
        return warnings;
    }

    private static Optional<LocalDate> longDay(PlacedSheet placed) {
        NavigableMap<LocalDate, Long> hours = new TreeMap<>();
        placed.sheet().lines().stream()
                .filter(line -> placed.basis().unitOf(line.rate()) == Wording.Unit.HOUR)
                .forEach(line -> line.day().ifPresent(day -> hours.merge(day, line.parts(), Long::sum)));
        return hours.keySet().stream().filter(day -> hours.get(day) > LONG_DAY).findFirst();
    }

    /** A total is combined only with totals for the same period, and the long-week limit then applies. */
    private static boolean isBusyElsewhere(PlacedSheet placed, List<PlacedSheet> others) {
        String key = placed.name().key();
        LocalDate end = placed.basis().terms().cycle().endOf(placed.period());
        WorkedTime own = placed.time();
        WorkedTime all = own;
        long hoursOfPeriod = own.hours();
        for (PlacedSheet other : others) {
            if (!other.isBeside(placed) && other.name().key().equals(key)) {
                all = all.plus(other.time());
                boolean isWithin = !other.period().isBefore(placed.period())
                        && !other.basis().terms().cycle().endOf(other.period()).isAfter(end);
                hoursOfPeriod += isWithin ? other.time().hours() : 0;
            }
        }
        long days = ChronoUnit.DAYS.between(placed.period().atDay(1), end) + 1;
        return all.impossibleDays().stream().anyMatch(own.byDay()::containsKey)
                || (hoursOfPeriod > own.hours() && hoursOfPeriod * DAYS_PER_WEEK > LONG_WEEK * days);
    }
}
