package org.tallystick.examples.municipality.statements;

import java.time.LocalDate;
import java.time.YearMonth;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.statements.WorkViews.WorkRemark;
import org.tallystick.examples.municipality.statements.WorkerNames.ComparedName;

/** Remarks about a worker's time, in one work statement and across agreements. The preparer and both sides' approvers get the same warnings. */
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

        /** Whether its period lies within the other's. */
        boolean isWithin(PlacedSheet other) {
            return !period.isBefore(other.period) && !end().isAfter(other.end());
        }

        /** The length of its whole period. */
        long days() {
            return ChronoUnit.DAYS.between(period.atDay(1), end()) + 1;
        }

        private LocalDate end() {
            return basis.terms().cycle().endOf(period);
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
        if (isImpossible(placed, others)) {
            warnings.add(WorkFinding.IMPOSSIBLE_ELSEWHERE.about(worker, ""));
        } else if (isBusyElsewhere(placed, others)) {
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

    /** Whether the worker's time under all agreements exceeds the length of one of these days, or of a period that includes this one. */
    static boolean isImpossible(PlacedSheet placed, List<PlacedSheet> others) {
        List<PlacedSheet> all = ofWorker(placed, others);
        return timeOf(all.stream()).impossibleDays().stream()
                        .anyMatch(placed.time().byDay()::containsKey)
                || all.stream()
                        .filter(placed::isWithin)
                        .anyMatch(span -> timeWithin(span, all).total() > span.days() * WorkedTime.DAY);
    }

    private static boolean isBusyElsewhere(PlacedSheet placed, List<PlacedSheet> others) {
        long hours = timeWithin(placed, ofWorker(placed, others)).hours();
        return hours > placed.time().hours() && hours * DAYS_PER_WEEK > LONG_WEEK * placed.days();
    }

    /** Returns a sheet, and the sheets of its worker under other agreements or for other periods. */
    private static List<PlacedSheet> ofWorker(PlacedSheet placed, List<PlacedSheet> others) {
        String key = placed.name().key();
        return Stream.concat(
                        Stream.of(placed),
                        others.stream()
                                .filter(other -> !other.isBeside(placed)
                                        && other.name().key().equals(key)))
                .toList();
    }

    /** A total has no days, so it counts only towards a period that includes its own. */
    private static WorkedTime timeWithin(PlacedSheet span, List<PlacedSheet> sheets) {
        return timeOf(sheets.stream().filter(sheet -> sheet.isWithin(span)));
    }

    private static WorkedTime timeOf(Stream<PlacedSheet> sheets) {
        return sheets.map(PlacedSheet::time).reduce(WorkedTime::plus).orElseThrow();
    }
}
