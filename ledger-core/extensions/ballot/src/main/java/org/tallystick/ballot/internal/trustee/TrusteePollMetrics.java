package org.tallystick.ballot.internal.trustee;

import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.tallystick.api.Metrics;

/** Per-poll metrics, described in {@link #series}. */
record TrusteePollMetrics(boolean awaitsConsent, boolean hasLostSeed, boolean isFailing, int unaudited) {
    /** Aggregates the metrics of all polls. */
    static List<Metrics.Series> series(List<TrusteePollMetrics> polls) {
        long unaudited = polls.stream()
                .filter(poll -> !poll.hasLostSeed())
                .mapToLong(TrusteePollMetrics::unaudited)
                .sum();
        return List.of(
                gauge("polls", "Unfinished polls that the trustee serves", count(polls, poll -> !poll.awaitsConsent())),
                gauge(
                        "polls_to_approve",
                        "Polls that wait for its organisation's consent",
                        count(polls, TrusteePollMetrics::awaitsConsent)),
                gauge("polls_failing", "Polls whose last step has failed", count(polls, TrusteePollMetrics::isFailing)),
                gauge(
                        "seeds_lost",
                        "Polls for which it has lost its seed",
                        count(polls, TrusteePollMetrics::hasLostSeed)),
                gauge("ballots_to_audit", "Ballots on the ledger that it has yet to check", unaudited));
    }

    private static long count(List<TrusteePollMetrics> polls, Predicate<TrusteePollMetrics> condition) {
        return polls.stream().filter(condition).count();
    }

    private static Metrics.Series gauge(String name, String help, long value) {
        return new Metrics.Series(
                "tallystick_trustee_" + name, Metrics.MetricType.GAUGE, help, "", Map.of(), (double) value);
    }
}
