package org.tallystick.ballot.internal.trustee;

import java.util.List;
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
                Metrics.Series.of(
                        "tallystick_trustee_polls",
                        "Unfinished polls that the trustee serves",
                        count(polls, poll -> !poll.awaitsConsent())),
                Metrics.Series.of(
                        "tallystick_trustee_polls_to_approve",
                        "Polls that wait for the organisation's consent",
                        count(polls, TrusteePollMetrics::awaitsConsent)),
                Metrics.Series.of(
                        "tallystick_trustee_polls_failing",
                        "Polls whose last step has failed",
                        count(polls, TrusteePollMetrics::isFailing)),
                Metrics.Series.of(
                        "tallystick_trustee_seeds_lost",
                        "Polls for which the trustee has lost its seed",
                        count(polls, TrusteePollMetrics::hasLostSeed)),
                Metrics.Series.of(
                        "tallystick_trustee_ballots_to_audit",
                        "Ballots on the ledger that the trustee has yet to check",
                        unaudited));
    }

    private static long count(List<TrusteePollMetrics> polls, Predicate<TrusteePollMetrics> condition) {
        return polls.stream().filter(condition).count();
    }
}
