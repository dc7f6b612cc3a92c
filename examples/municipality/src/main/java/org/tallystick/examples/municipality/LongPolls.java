package org.tallystick.examples.municipality;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Times out long polls on a thread that stops with the application. The JDK's shared timer would outlive it and leak its class
 * loader. Thread-safe.
 */
public final class LongPolls implements AutoCloseable {
    private static final int CLOSE_TIMEOUT_SECONDS = 10;

    private final Duration length;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, LongPolls::newThread);

    /** Creates a timer for polls of the given length. Its thread starts with the first poll. */
    public LongPolls(Duration length) {
        this.length = length;
        timer.setRemoveOnCancelPolicy(true);
    }

    private static Thread newThread(Runnable body) {
        Thread thread = new Thread(body, "town-long-polls");
        thread.setDaemon(true);
        return thread;
    }

    /** Returns a future that completes when the poll times out, unless the caller completes it first. */
    public CompletableFuture<Void> start() {
        CompletableFuture<Void> poll = new CompletableFuture<>();
        Future<?> end = timer.schedule(() -> poll.complete(null), length.toNanos(), TimeUnit.NANOSECONDS);
        poll.thenRun(() -> end.cancel(false));
        return poll;
    }

    /** Pending polls are left open: their connections close with the gateway. */
    @Override
    public void close() {
        timer.shutdownNow();
        try {
            timer.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
