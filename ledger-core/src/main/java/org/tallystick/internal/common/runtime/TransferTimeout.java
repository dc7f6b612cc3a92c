package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.tallystick.spi.transport.LinkStatus;

/**
 * A request timeout that restarts while the peer delivers data. On a slow link, a fixed timeout would discard a response that
 * is still in flight, and request it again. It restarts for at most a minute, since the data may be unrelated.
 *
 * @param scheduler runs a task after a delay; the other functions are called from that task
 * @param bytesReceived the peer's {@link LinkStatus#bulkBytesReceived}
 * @param isPending whether the response is still awaited
 */
public record TransferTimeout(
        BiConsumer<Duration, Runnable> scheduler, LongSupplier bytesReceived, BooleanSupplier isPending) {
    private static final Duration MAX_DURATION = Duration.ofMinutes(1);

    /** Runs {@code onTimeout} after the first period without {@linkplain LinkStatus#isProgress progress}. */
    public void start(Duration period, Runnable onTimeout) {
        start(period, () -> 0, onTimeout);
    }

    /** Also times out after a period with fewer than {@code minBytes}. */
    public void start(Duration period, LongSupplier minBytes, Runnable onTimeout) {
        schedule(period, MAX_DURATION.dividedBy(period), minBytes, onTimeout);
    }

    private void schedule(Duration period, long periodsLeft, LongSupplier minBytes, Runnable onTimeout) {
        long before = bytesReceived.getAsLong();
        scheduler.accept(period, () -> {
            if (!isPending.getAsBoolean()) {
                return;
            }
            long bytes = bytesReceived.getAsLong() - before;
            if (periodsLeft > 1 && LinkStatus.isProgress(bytes, period) && bytes >= minBytes.getAsLong()) {
                schedule(period, periodsLeft - 1, minBytes, onTimeout);
            } else {
                onTimeout.run();
            }
        });
    }
}
