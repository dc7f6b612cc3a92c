package org.tallystick.examples.municipality.figures;

import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;

/**
 * Forecasts spending from the average of the last eight complete weeks, with a band from the quietest to the busiest. Ignores
 * seasonality and future grants, and is capped at the amount granted.
 */
public final class Forecast {
    static final int WEEK = 7;
    private static final int MIN_WEEKS = 2;
    private static final int MAX_WEEKS = 8;

    /** The forecast cumulative spending at the end of a day, in cents. */
    public record Expected(long low, long likely, long high) {}

    private final LongSummaryStatistics weeks;
    private final long spent;
    private final long granted;

    private Forecast(LongSummaryStatistics weeks, long spent, long granted) {
        this.weeks = weeks;
        this.spent = spent;
        this.granted = granted;
    }

    /** Returns empty until two weeks have passed. {@code wholeWeeks} holds weekly spending in cents, net of refunds, oldest first. */
    static Optional<Forecast> of(List<Long> wholeWeeks, long spent, long granted) {
        LongSummaryStatistics recent = wholeWeeks.stream()
                .skip(Math.max(0, wholeWeeks.size() - MAX_WEEKS))
                .mapToLong(cents -> Math.max(0, cents))
                .summaryStatistics();
        return recent.getCount() < MIN_WEEKS ? Optional.empty() : Optional.of(new Forecast(recent, spent, granted));
    }

    Expected after(long days) {
        return new Expected(
                at((double) weeks.getMin(), days), at(weeks.getAverage(), days), at((double) weeks.getMax(), days));
    }

    private long at(double weekly, long days) {
        return Math.max(spent, Math.min(granted, spent + Math.round(weekly * days / WEEK)));
    }
}
