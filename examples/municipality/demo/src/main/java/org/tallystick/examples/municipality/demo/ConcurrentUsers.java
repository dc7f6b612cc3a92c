package org.tallystick.examples.municipality.demo;

import java.util.Collection;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/** Runs simulated users concurrently. */
public final class ConcurrentUsers {
    /** The number of concurrent users. */
    public static final int COUNT = 24;

    private ConcurrentUsers() {}

    /** Runs a task for each index below {@code count}, each on its own thread. Waits for all and rethrows a failure. */
    public static void runAll(int count, IntConsumer work) {
        CompletableFuture<?>[] lanes = IntStream.range(0, count)
                .mapToObj(lane -> CompletableFuture.runAsync(
                        () -> work.accept(lane), task -> new Thread(task, "lane-" + lane).start()))
                .toArray(CompletableFuture<?>[]::new);
        try {
            CompletableFuture.allOf(lanes).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException fault ? fault : e;
        }
    }

    /** Runs the action for each item, at most {@link #COUNT} concurrently. */
    public static <T> void forEach(Collection<T> items, Consumer<T> work) {
        Queue<T> waiting = new ConcurrentLinkedQueue<>(items);
        runAll(Math.min(COUNT, items.size()), lane -> {
            for (T item = waiting.poll(); item != null; item = waiting.poll()) {
                work.accept(item);
            }
        });
    }
}
