package org.tallystick.benchmarks.load;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.tallystick.benchmarks.load.driver.LoadDriver;

/** What the command {@code load} can measure. */
enum LoadScenario {
    LOG(1_000, 30),
    LOG_CLUSTER(1_000, 50),
    KV(1_000, 30),
    CONTRACT(1_000, 30),
    REMOTE(50, 70),
    LONE(1, 30),
    DISK(1_000, 0),
    VOLUME(1_000, 0),
    SQLITE(1, 10),
    SQLITE_BATCHED(1_000, 10);

    /** The gateways' ports start here for the other commit, and {@link #PORT_DISTANCE} higher for this checkout. */
    private static final int BASE_PORT = 18_700;

    private static final int PORT_DISTANCE = 10;

    private final int inFlight;
    private final int maxWarmupSeconds;

    LoadScenario(int inFlight, int maxWarmupSeconds) {
        this.inFlight = inFlight;
        this.maxWarmupSeconds = maxWarmupSeconds;
    }

    int inFlight() {
        return inFlight;
    }

    Duration maxWarmup() {
        return Duration.ofSeconds(maxWarmupSeconds);
    }

    /** The length of a measurement. A cluster's blocks are larger and less regular, so it needs longer. */
    Duration duration() {
        return Duration.ofSeconds(this == LOG_CLUSTER ? 10 : 5);
    }

    /** Whether it also runs on the other commit. */
    boolean isCompared() {
        return this != SQLITE && this != SQLITE_BATCHED && fills() == 0;
    }

    /** How many times it appends {@code --entries}; 0 if it measures for a duration instead. */
    int fills() {
        return switch (this) {
            case DISK -> 1;
            case VOLUME -> 10;
            default -> 0;
        };
    }

    List<String> jvmFlags() {
        return this == VOLUME ? List.of("-Xmx256m") : List.of();
    }

    /** The arguments with which a {@link LoadDriver} opens the system under load. */
    List<String> system(CommitBuild build) {
        String writers = Integer.toString(inFlight);
        int basePort = BASE_PORT + (build.isCheckout() ? PORT_DISTANCE : 0);
        return switch (this) {
            case LOG, LONE, DISK, VOLUME -> List.of("log");
            case LOG_CLUSTER -> List.of("validators", "4");
            case KV -> List.of("kv");
            case CONTRACT -> List.of("contract");
            case REMOTE -> List.of("remote", build.cli().toString(), Integer.toString(basePort), writers);
            case SQLITE, SQLITE_BATCHED -> List.of("sqlite", writers);
        };
    }

    /** The name on the command line and in the results. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
