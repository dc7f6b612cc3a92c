package org.tallystick.benchmarks.cold;

import java.util.Locale;

/** A workload on four freshly started nodes. */
enum Scenario {
    /** The defaults of {@code cluster.sh}. */
    DEFAULT("--clients 50 --warmup 20s --duration 30s"),
    LONE("--clients 1 --warmup 60s --duration 10s"),
    SATURATED("--clients 800 --warmup 60s --duration 15s");

    private final String options;

    Scenario(String options) {
        this.options = options;
    }

    /** The options for the {@code cluster} command. */
    String options() {
        return options;
    }

    String field() {
        return name().toLowerCase(Locale.ROOT);
    }
}
