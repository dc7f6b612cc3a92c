package org.tallystick.benchmarks.cold;

import java.util.Locale;

/** A figure of a {@link Scenario}, and what it should be. The name in lower case is its field in the JSON. */
enum Goal {
    THROUGHPUT_RATIO(Scenario.DEFAULT, "throughput_tps", "50 clients, transfers/s", Sense.AT_LEAST, 2.5),
    FIRST_FINAL_RATIO(Scenario.DEFAULT, "first_final_ms", "first final transfer, ms", Sense.AT_MOST, 0.5),
    LONE_P50_RATIO(Scenario.LONE, "finality_ms.p50", "one client, p50 in ms", Sense.AT_MOST, 0.5),
    BOUND_RATIO_60S(Scenario.CROWD, "bound.bare_provider_ratio", "800 clients, part of bound", Sense.AT_LEAST, 0.45),
    TRICKLE_CPU_RATIO(Scenario.TRICKLE, "core_ms_per_tx", "5 calls/s, CPU ms a call", Sense.AT_MOST, 0.5),
    IDLE_CORE_PERCENT(Scenario.IDLE, "idle_core_percent", "idle node, % of a core", Sense.AT_MOST, 0.5);

    private enum Sense {
        AT_LEAST,
        AT_MOST
    }

    private final Scenario scenario;
    private final String path;
    private final String label;
    private final Sense sense;
    private final double bar;

    Goal(Scenario scenario, String path, String label, Sense sense, double bar) {
        this.scenario = scenario;
        this.path = path;
        this.label = label;
        this.sense = sense;
        this.bar = bar;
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

    /** Whether the bar is for the figure divided by that of an earlier commit, instead of for the figure itself. */
    boolean isRelative() {
        return this != BOUND_RATIO_60S && this != IDLE_CORE_PERCENT;
    }

    double figureOf(ClusterResult result) {
        return result.number(path);
    }

    boolean isMetBy(double value) {
        return sense == Sense.AT_LEAST ? value >= bar : value <= bar;
    }

    /** The bar for people, such as {@code >= 2.5}. */
    String bar() {
        return (sense == Sense.AT_LEAST ? ">= " : "<= ") + bar;
    }
}
