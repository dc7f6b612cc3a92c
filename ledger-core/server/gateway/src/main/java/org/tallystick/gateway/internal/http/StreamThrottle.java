package org.tallystick.gateway.internal.http;

import java.time.Duration;
import java.util.function.LongSupplier;

/** Heartbeat and backoff timing of an event stream. Confined to the connection's thread. */
final class StreamThrottle {
    /** An idle stream still sends its position this often, as a keep-alive for proxies and the client. */
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);

    /** Without backoff, all streams of a rate-limited group would retry whenever a little budget is refilled (a thundering herd). */
    private static final Duration RATE_LIMIT_BACKOFF = Duration.ofSeconds(2);

    private final LongSupplier nanoTime;
    private long heartbeatDueAtNanos;
    private long pauseEndsAtNanos;

    /** The first heartbeat is due immediately, so that the client gets its position. */
    StreamThrottle(LongSupplier nanoTime) {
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

    /** Called when the payer had no budget for a chunk's messages. */
    void onThrottled() {
        pauseEndsAtNanos = nanoTime.getAsLong() + RATE_LIMIT_BACKOFF.toNanos();
    }
}
