package org.tallystick.p2p;

import java.time.Duration;
import java.util.random.RandomGenerator;
import org.tallystick.support.Backoff;

/** Exponential backoff between connection attempts, with up to 50% jitter so that nodes do not retry in lockstep. */
final class DialBackoff {
    private static final int MAPPING_TTL_ROUNDS = 6;

    private final TransportTimings timings;
    private final RandomGenerator random;
    private final Backoff exponential;
    private final Backoff mappingTtl;

    DialBackoff(TransportTimings timings, RandomGenerator random) {
        this.timings = timings;
        this.random = random;
        this.exponential = new Backoff(timings.firstRetry(), timings.lastRetry());
        this.mappingTtl = Backoff.fixed(timings.refusedRetry().multipliedBy(MAPPING_TTL_ROUNDS));
    }

    /** The delay after a number of consecutive failures; it doubles up to a cap. */
    Duration backoff(int failures) {
        return exponential.jitteredDelay(Math.max(1, failures), random);
    }

    /** The delay after a persistent failure. */
    Duration slow() {
        return timings.refusedRetry();
    }

    /** The lifetime of an address-to-node mapping, in nanoseconds. */
    long mappingTtlNanos() {
        return mappingTtl.jitteredDelay(1, random).toNanos();
    }
}
