package org.tallystick.benchmarks.cold;

/** A workload on four freshly started nodes. */
enum Scenario {
    /** The defaults of {@code cluster.sh}. */
    DEFAULT("--clients 50 --warmup 20s --duration 30s"),
    LONE("--clients 1 --warmup 60s --duration 10s"),
    CROWD("--clients 800 --warmup 60s --duration 15s"),
    TRICKLE("--rate 5 --warmup 10s --duration 20s"),
    IDLE("--rate 5 --warmup 0s --duration 1s --idle 10s");

    private final String options;

    Scenario(String options) {
        this.options = options;
    }

    /** The options for the {@code cluster} command. */
    String options() {
        return options;
    }
}
