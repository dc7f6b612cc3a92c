package org.tallystick.benchmarks.load;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A result of a {@link LoadScenario} and its target. The lower-case name is its JSON field. The target of a ratio between commits
 * bounds a regression.
 */
enum LoadGoal {
    LOG_RATIO(LoadScenario.LOG, Bound.AT_LEAST, 0.85),
    LOG_CLUSTER_RATIO(LoadScenario.LOG_CLUSTER, Bound.AT_LEAST, 0.85),
    KV_RATIO(LoadScenario.KV, Bound.AT_LEAST, 0.85),
    CONTRACT_RATIO(LoadScenario.CONTRACT, Bound.AT_LEAST, 0.85),
    REMOTE_RATIO(LoadScenario.REMOTE, Bound.AT_LEAST, 0.85),
    LONE_P50_RATIO(LoadScenario.LONE, Bound.AT_MOST, 1.1),
    TAIL(LoadScenario.LOG_CLUSTER, Bound.AT_MOST, 4),
    BYTES_PER_ENTRY(LoadScenario.DISK, Bound.AT_MOST, 650),
    LAST_MILLION_RATIO(LoadScenario.VOLUME, Bound.AT_LEAST, 0.5);

    private enum Bound {
        AT_LEAST,
        AT_MOST
    }

    private final LoadScenario scenario;
    private final Bound bound;
    private final double target;

    LoadGoal(LoadScenario scenario, Bound bound, double target) {
        this.scenario = scenario;
        this.bound = bound;
        this.target = target;
    }

    /** Returns the result; empty if a run that it needs is missing. */
    Optional<Double> valueIn(List<LoadRun> runs) {
        Optional<LoadRun> other = find(runs, false);
        return find(runs, true).flatMap(run -> switch (this) {
            case LOG_RATIO, LOG_CLUSTER_RATIO, KV_RATIO, CONTRACT_RATIO, REMOTE_RATIO ->
                other.map(baseline -> run.rate() / baseline.rate());
            case LONE_P50_RATIO -> other.map(baseline -> run.p50() / baseline.p50());
            case TAIL -> Optional.of(run.p99() / run.p50());
            case BYTES_PER_ENTRY -> Optional.of(run.bytesPerWrite());
            // The first million includes the JIT warm-up.
            case LAST_MILLION_RATIO -> Optional.of(run.rate(run.rounds().size() - 1) / run.rate(1));
        });
    }

    private Optional<LoadRun> find(List<LoadRun> runs, boolean ofCheckout) {
        return runs.stream()
                .filter(run -> run.scenario() == scenario && run.isOfCheckout() == ofCheckout)
                .findFirst();
    }

    /** A value that is not finite comes from a run without writes, and misses the target. */
    boolean isMetBy(double value) {
        return Double.isFinite(value) && (bound == Bound.AT_LEAST ? value >= target : value <= target);
    }

    String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The target as text, such as {@code >= 1.5}. */
    String target() {
        return (bound == Bound.AT_LEAST ? ">= " : "<= ") + target;
    }
}
