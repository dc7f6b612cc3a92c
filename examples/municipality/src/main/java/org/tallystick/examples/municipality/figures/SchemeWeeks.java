package org.tallystick.examples.municipality.figures;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.tallystick.examples.municipality.figures.StatisticsPart.WeekFigures;

/**
 * A scheme's daily activity, grouped into weeks from its first day.
 *
 * @param spent cents spent, net of refunds
 * @param rights rights granted
 * @param activated rights linked to a phone for the first time
 */
record SchemeWeeks(
        LocalDate first,
        LocalDate last,
        NavigableMap<LocalDate, Long> spent,
        NavigableMap<LocalDate, Long> rights,
        NavigableMap<LocalDate, Long> activated) {

    /** Caps the number of columns for schemes that run for decades. */
    private static final int MAX_WEEKS = 530;

    /** Activity before the first day is counted in the first week, and late payments in the last. */
    List<WeekFigures> weeks(LocalDate today, long granted, boolean hasEnded) {
        List<Long> whole = starts().filter(start -> !start.plusWeeks(1).isAfter(today))
                .map(start -> sum(spent.subMap(start, start.plusWeeks(1))))
                .toList();
        Optional<Forecast> forecast = hasEnded ? Optional.empty() : Forecast.of(whole, sum(spent), granted);
        List<WeekFigures> weeks = new ArrayList<>();
        for (LocalDate start : starts().toList()) {
            LocalDate next = start.plusWeeks(1);
            LocalDate end = next.isAfter(last) ? last : next.minusDays(1);
            LocalDate counted = next.isAfter(last) ? LocalDate.MAX : next;
            Function<NavigableMap<LocalDate, Long>, Optional<Long>> soFar =
                    days -> start.isAfter(today) ? Optional.empty() : Optional.of(sum(days.headMap(counted)));
            weeks.add(new WeekFigures(
                    end,
                    soFar.apply(spent),
                    soFar.apply(rights),
                    soFar.apply(activated),
                    forecast.filter(known -> !end.isBefore(today))
                            .map(known -> known.after(ChronoUnit.DAYS.between(today, end)))));
        }
        return weeks;
    }

    private Stream<LocalDate> starts() {
        return Stream.iterate(first, start -> !start.isAfter(last), start -> start.plusWeeks(1))
                .limit(MAX_WEEKS);
    }

    private static long sum(Map<LocalDate, Long> days) {
        return days.values().stream().mapToLong(Long::longValue).sum();
    }
}
