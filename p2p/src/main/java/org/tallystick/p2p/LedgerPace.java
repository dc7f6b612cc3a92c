package org.tallystick.p2p;

import java.time.Duration;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Charges a ledger for its traffic, and holds credit back while the ledger has used more than its share of the host. The
 * charge is computed and not measured: a clock would also count the time in which the I/O thread does not run. I/O thread only.
 */
final class LedgerPace {
    /** What a unit of credit costs: a segment some two microseconds, and a megabyte four milliseconds. */
    private static final int NANOS_A_UNIT = 4;

    /** Well below the time after which a peer gives up on a channel without credit. */
    private static final long MAX_HOLD_NANOS = 2_000_000_000L;

    private final IoThread io;
    private final NodeRuntime runtime;

    LedgerPace(IoThread io, NodeRuntime runtime) {
        this.io = io;
        this.runtime = runtime;
    }

    void charge(int units) {
        runtime.charge((long) units * NANOS_A_UNIT);
    }

    /** Charges units, and runs a task after a wait and when the ledger is within its share again; at once if it can. */
    void after(int units, long waitNanos, Runnable task) {
        charge(units);
        if (waitNanos > 0) {
            io.schedule(Duration.ofNanos(waitNanos), () -> whenPaid(0, task));
        } else {
            whenPaid(0, task);
        }
    }

    private void whenPaid(long heldNanos, Runnable task) {
        long overdraft = runtime.overdraftNanos();
        if (overdraft <= 0 || heldNanos >= MAX_HOLD_NANOS) {
            task.run();
        } else {
            long wait = Math.max(overdraft, 1_000_000);
            io.schedule(Duration.ofNanos(wait), () -> whenPaid(heldNanos + wait, task));
        }
    }
}
