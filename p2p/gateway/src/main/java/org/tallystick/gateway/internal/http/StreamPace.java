package org.tallystick.gateway.internal.http;

import java.time.Duration;
import java.util.function.LongSupplier;

/** When a stream may ask for its next piece. Only on the connection's thread. */
final class StreamPace {
    /** A stream without news still gets its position this often, so that proxies and the client see that it is alive. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    /** Without a pause, all streams of a busy group would ask whenever a little of its budget is back, nearly all in vain. */
    private static final Duration PAUSE_WITHOUT_BUDGET = Duration.ofSeconds(2);

    private final LongSupplier nanoTime;
    private long heartbeatDueAtNanos;
    private long pauseEndsAtNanos;

    /** The first heartbeat is due at once, so that a client gets its position. */
    StreamPace(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.heartbeatDueAtNanos = nanoTime.getAsLong();
        this.pauseEndsAtNanos = heartbeatDueAtNanos;
    }

    boolean isHeartbeatDue() {
        return nanoTime.getAsLong() - heartbeatDueAtNanos >= 0;
    }

    boolean isPaused() {
        return nanoTime.getAsLong() - pauseEndsAtNanos < 0;
    }

    void onWritten() {
        heartbeatDueAtNanos = nanoTime.getAsLong() + HEARTBEAT_INTERVAL.toNanos();
    }

    /** The payer had no budget for the messages of a piece. */
    void onWithheld() {
        pauseEndsAtNanos = nanoTime.getAsLong() + PAUSE_WITHOUT_BUDGET.toNanos();
    }
}
