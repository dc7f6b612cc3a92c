package org.tallystick.benchmarks.cold;

import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** A metric of a {@link Scenario} and its target. The lower-case name is its JSON field. */
enum Goal {
    THROUGHPUT_RATIO(Scenario.DEFAULT, Goal::throughput, "50 clients, transfers/s", Direction.AT_LEAST, 2),
    LONE_P50_RATIO(
            Scenario.LONE, run -> run.number("finality_ms.p50"), "one client, p50 in ms", Direction.AT_MOST, 0.5),
    FIRST_FINAL_RATIO(
            Scenario.DEFAULT, run -> run.number("first_final_ms"), "first final transfer, ms", Direction.AT_MOST, 0.6),
    SATURATED_RATIO(Scenario.SATURATED, Goal::throughput, "800 clients, transfers/s", Direction.AT_LEAST, 1.4),
    RSS_RATIO(Scenario.DEFAULT, run -> run.mean("rss_mb_per_node"), "50 clients, MB per node", Direction.AT_MOST, 0.7),
    LONE_VOLUNTARY_SWITCHES(Scenario.LONE, Goal::switchesPerCall, "one client, switches/call", Direction.AT_MOST, 12);

    private enum Direction {
        AT_LEAST,
        AT_MOST
    }

    private final Scenario scenario;

    @SuppressWarnings("ImmutableEnumChecker") // the functions have no state
    private final ToDoubleFunction<ClusterResult> metric;

    private final String label;
    private final Direction direction;
    private final double target;

    Goal(Scenario scenario, ToDoubleFunction<ClusterResult> metric, String label, Direction direction, double target) {
        this.scenario = scenario;
        this.metric = metric;
        this.label = label;
        this.direction = direction;
        this.target = target;
    }

    private static double throughput(ClusterResult run) {
        return run.number("throughput_tps");
    }

    /** The mean of the nodes, over all their threads. Not a number if the platform does not count them, which misses the goal. */
    private static double switchesPerCall(ClusterResult run) {
        String path = "per_block.voluntary_switches";
        return run.has(path) ? run.number(path) / run.number("per_block.transactions") : Double.NaN;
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
        return this != LONE_VOLUNTARY_SWITCHES;
    }

    double metricOf(ClusterResult result) {
        return metric.applyAsDouble(result);
    }

    boolean isMetBy(double value) {
        return direction == Direction.AT_LEAST ? value >= target : value <= target;
    }

    /** The target as text, such as {@code >= 2.5}. */
    String target() {
        return (direction == Direction.AT_LEAST ? ">= " : "<= ") + target;
    }
}
