package org.tallystick.benchmarks.cold;

import java.util.Locale;

/** A metric of a {@link Scenario} and its target. The lower-case name is its JSON field. */
enum Goal {
    THROUGHPUT_RATIO(Scenario.DEFAULT, "throughput_tps", "50 clients, transfers/s", Direction.AT_LEAST, 2.5),
    FIRST_FINAL_RATIO(Scenario.DEFAULT, "first_final_ms", "first final transfer, ms", Direction.AT_MOST, 0.5),
    LONE_P50_RATIO(Scenario.LONE, "finality_ms.p50", "one client, p50 in ms", Direction.AT_MOST, 0.5),
    BOUND_RATIO_60S(
            Scenario.CROWD, "bound.bare_provider_ratio", "800 clients, part of bound", Direction.AT_LEAST, 0.45),
    TRICKLE_CPU_RATIO(Scenario.TRICKLE, "core_ms_per_tx", "5 calls/s, CPU ms a call", Direction.AT_MOST, 0.5),
    IDLE_CORE_PERCENT(Scenario.IDLE, "idle_core_percent", "idle node, % of a core", Direction.AT_MOST, 0.5);

    private enum Direction {
        AT_LEAST,
        AT_MOST
    }

    private final Scenario scenario;
    private final String path;
    private final String label;
    private final Direction direction;
    private final double target;

    Goal(Scenario scenario, String path, String label, Direction direction, double target) {
        this.scenario = scenario;
        this.path = path;
        this.label = label;
        this.direction = direction;
        this.target = target;
    }

    Scenario scenario() {
        return scenario;
    }

    String label() {
        return label;
    }

    String field() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Whether the target is a ratio to the baseline commit, rather than an absolute value. */
    boolean isRelative() {
        return this != BOUND_RATIO_60S && this != IDLE_CORE_PERCENT;
    }

    double metricOf(ClusterResult result) {
        return result.number(path);
    }

    boolean isMetBy(double value) {
        return direction == Direction.AT_LEAST ? value >= target : value <= target;
    }

    /** The target as text, such as {@code >= 2.5}. */
    String target() {
        return (direction == Direction.AT_LEAST ? ">= " : "<= ") + target;
    }
}
