package org.tallystick.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs blocking work that the host asks for on a thread that ends with it. An interrupt of the host's thread does not reach
 * it, and what native libraries keep for a thread does not stay on one of the host's, where it would hold them in memory.
 */
public final class OwnThread {
    private static final Duration ALWAYS = Duration.ofDays(36_500);

    private OwnThread() {}

    /**
     * Runs the work and waits for its end, however long that takes; the interrupt flag stays as it is. What the work throws is
     * thrown here, with the caller's stack below its own.
     */
    public static <T> T call(String name, Supplier<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Thread thread = new Thread(
                () -> {
                    try {
                        result.complete(work.get());
                    } catch (RuntimeException | Error e) {
                        result.completeExceptionally(e);
                    }
                },
                "tallystick-" + name);
        thread.setDaemon(true);
        thread.start();
        SystemRuntime.joinAll(List.of(thread), ALWAYS);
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
