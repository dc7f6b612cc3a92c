package org.tallystick.p2p;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Exponential backoff between connection attempts, with up to 50% jitter so that nodes do not retry in lockstep. */
final class DialBackoff {
    private static final int MAPPING_TTL_ROUNDS = 6;

    private final TransportTimings timings;
    private final RandomGenerator random;

    DialBackoff(TransportTimings timings, RandomGenerator random) {
        this.timings = timings;
        this.random = random;
    }

    /** The delay after a number of consecutive failures; it doubles up to a cap. */
    Duration backoff(int failures) {
        long first = timings.firstRetry().toNanos();
        long last = timings.lastRetry().toNanos();
        int doublings = Math.max(0, Math.min(failures - 1, 30));
        return Duration.ofNanos(jitter(first > last >> doublings ? last : first << doublings));
    }

    /** The delay after a persistent failure. */
    Duration slow() {
        return timings.refusedRetry();
    }

    /** The lifetime of an address-to-node mapping, in nanoseconds. */
    long mappingTtlNanos() {
        return jitter(timings.refusedRetry().multipliedBy(MAPPING_TTL_ROUNDS).toNanos());
    }

    private long jitter(long nanos) {
        return (long) (nanos * (0.5 + 0.5 * random.nextDouble()));
    }
}
