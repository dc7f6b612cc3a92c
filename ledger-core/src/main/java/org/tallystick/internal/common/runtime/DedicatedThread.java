package org.tallystick.internal.common.runtime;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.tallystick.support.LogScope;
import org.tallystick.support.Threads;

/**
 * Runs blocking work for the host application on a short-lived dedicated thread. This shields the work from interrupts, and
 * keeps the thread-local data of native libraries off the application's threads, where it would prevent unloading them.
 */
public final class DedicatedThread {
    private static final Duration NO_TIMEOUT = Duration.ofDays(36_500);

    private DedicatedThread() {}

    /**
     * Runs the work and waits uninterruptibly, preserving the interrupt flag. Exceptions are rethrown with the caller's stack
     * trace appended.
     */
    public static <T> T call(String name, Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(
                LogScope.propagate(() -> {
                    try {
                        result.complete(work.get());
                    } catch (RuntimeException | Error e) {
                        result.completeExceptionally(e);
                    }
                }),
                "tallystick-" + name);
        thread.setDaemon(true);
        thread.start();
        Threads.joinAll(List.of(thread), NO_TIMEOUT);
        Throwable thrown = result.handle((value, fault) -> fault).join();
        if (thrown == null) {
            return result.join();
        }
        thrown.setStackTrace(Stream.of(thrown.getStackTrace(), new Throwable().getStackTrace())
                .flatMap(Stream::of)
                .toArray(StackTraceElement[]::new));
        if (thrown instanceof Error error) {
            throw error;
        }
        throw (RuntimeException) thrown;
    }
}
