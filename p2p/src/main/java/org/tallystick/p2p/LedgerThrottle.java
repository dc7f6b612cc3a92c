package org.tallystick.p2p;

import java.time.Duration;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Charges a ledger CPU time for its traffic, and applies backpressure by delaying credit while the ledger exceeds its fair
 * share of the host. The charge is estimated, because a clock would also count time in which the I/O thread is descheduled. I/O
 * thread only.
 */
final class LedgerThrottle {
    /** The cost of a unit of credit: about 2 µs per segment, and 4 ms per megabyte. */
    private static final int NANOS_PER_UNIT = 4;

    /** Well below the time after which a peer gives up on a channel without credit. */
    private static final long MAX_HOLD_NANOS = 2_000_000_000L;

    private final IoThread io;
    private final NodeRuntime runtime;

    LedgerThrottle(IoThread io, NodeRuntime runtime) {
        this.io = io;
        this.runtime = runtime;
    }

    void charge(int units) {
        runtime.charge((long) units * NANOS_PER_UNIT);
    }

    /** Charges units, and runs a task after a delay and once the ledger is within its share; immediately if possible. */
    void after(int units, long waitNanos, Runnable task) {
        charge(units);
        if (waitNanos > 0) {
            io.schedule(Duration.ofNanos(waitNanos), () -> whenWithinShare(0, task));
        } else {
            whenWithinShare(0, task);
        }
    }

    private void whenWithinShare(long heldNanos, Runnable task) {
        long overdraft = runtime.throttleDelayNanos();
        if (overdraft <= 0 || heldNanos >= MAX_HOLD_NANOS) {
            task.run();
        } else {
            long wait = Math.max(overdraft, 1_000_000);
            io.schedule(Duration.ofNanos(wait), () -> whenWithinShare(heldNanos + wait, task));
        }
    }
}
