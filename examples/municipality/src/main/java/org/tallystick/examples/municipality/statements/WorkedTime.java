package org.tallystick.examples.municipality.statements;

import java.time.LocalDate;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.tallystick.examples.municipality.agreements.Wording;
import org.tallystick.examples.municipality.lines.Timesheet;
import org.tallystick.examples.municipality.lines.Timesheet.TimeLine;

/**
 * The calendar time that a worker's lines account for, in seconds. Hours and days count at their full length; pieces and
 * kilometres count as zero.
 *
 * @param byDay the time per day, for lines that specify a day
 * @param total the time of all lines
 * @param hours the time of all lines with an hourly rate
 */
record WorkedTime(NavigableMap<LocalDate, Long> byDay, long total, long hours) {
    static final long HOURS_PER_DAY = 24;
    static final long DAY = HOURS_PER_DAY * Timesheet.PARTS;

    static WorkedTime of(Timesheet sheet, WorkBasis basis) {
        NavigableMap<LocalDate, Long> byDay = new TreeMap<>();
        long total = 0;
        long hours = 0;
        for (TimeLine line : sheet.lines()) {
            long seconds = switch (basis.unitOf(line.rate())) {
                case HOUR -> line.parts();
                case DAY -> line.parts() * HOURS_PER_DAY;
                default -> 0;
            };
            line.day().ifPresent(day -> byDay.merge(day, seconds, Long::sum));
            total += seconds;
            hours += basis.unitOf(line.rate()) == Wording.Unit.HOUR ? seconds : 0;
        }
        return new WorkedTime(byDay, total, hours);
    }

    WorkedTime plus(WorkedTime other) {
        NavigableMap<LocalDate, Long> both = new TreeMap<>(byDay);
        other.byDay.forEach((day, seconds) -> both.merge(day, seconds, Long::sum));
        return new WorkedTime(both, total + other.total, hours + other.hours);
    }

    /** The days with more than 24 hours recorded. */
    List<LocalDate> impossibleDays() {
        return byDay.keySet().stream().filter(day -> byDay.get(day) > DAY).toList();
    }

    boolean isPossibleIn(long days) {
        return impossibleDays().isEmpty() && total <= days * DAY;
    }
}
