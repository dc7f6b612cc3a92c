package org.tallystick.examples.municipality.till;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Ends long polls in time, on a thread that ends with the application. The JDK's shared timer would outlive it, and keep its class
 * loader. Safe for use by several threads.
 */
final class LongPolls implements AutoCloseable {
    private static final int CLOSE_TIMEOUT_SECONDS = 10;

    private final Duration length;
    private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, LongPolls::newThread);

    LongPolls(Duration length) {
        this.length = length;
        timer.setRemoveOnCancelPolicy(true);
    }

    private static Thread newThread(Runnable body) {
        Thread thread = new Thread(body, "town-long-polls");
        thread.setDaemon(true);
        return thread;
    }

    /** A future that completes when the poll is over, unless its owner completes it earlier. */
    CompletableFuture<Void> begin() {
        CompletableFuture<Void> poll = new CompletableFuture<>();
        Future<?> end = timer.schedule(() -> poll.complete(null), length.toNanos(), TimeUnit.NANOSECONDS);
        poll.thenRun(() -> end.cancel(false));
        return poll;
    }

    /** Polls that are open stay so: their connections close with the gateway. */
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
