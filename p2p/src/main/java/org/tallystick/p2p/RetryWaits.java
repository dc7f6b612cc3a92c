package org.tallystick.p2p;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** The waits between attempts to connect. Up to half of each is random, so that nodes do not try in step. */
final class RetryWaits {
    private static final int BELIEVED_ROUNDS = 6;

    private final TransportTimings timings;
    private final RandomGenerator random;

    RetryWaits(TransportTimings timings, RandomGenerator random) {
        this.timings = timings;
        this.random = random;
    }

    /** The wait after a number of failures in a row, which doubles up to a cap. */
    Duration backoff(int failures) {
        long first = timings.firstRetry().toNanos();
        long last = timings.lastRetry().toNanos();
        int doublings = Math.max(0, Math.min(failures - 1, 30));
        return Duration.ofNanos(jitter(first > last >> doublings ? last : first << doublings));
    }

    /** The wait when trying again soon is pointless. */
    Duration slow() {
        return timings.refusedRetry();
    }

    /** For how many nanoseconds it is believed who is at an address; another may be there by then. */
    long beliefNanos() {
        return jitter(timings.refusedRetry().multipliedBy(BELIEVED_ROUNDS).toNanos());
    }

    private long jitter(long nanos) {
        return (long) (nanos * (0.5 + 0.5 * random.nextDouble()));
    }
}
