package org.tallystick.internal.node.block;

import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Verifies signatures in parallel and reports the combined result once, on the last thread to finish. */
public record ParallelSignatureVerifier(Executor workers, int parallelism) {
    /** Smaller batches are not worth a separate task. */
    private static final int MIN_SIZE = 8;

    /** Larger batches gain little. */
    private static final int MAX_SIZE = 64;

    /**
     * Verifies all items in batches. After a batch fails, the rest may be skipped. If a check throws, which fails the node, there is no
     * result: running out of memory does not make a signature invalid.
     */
    public <T> void checkAll(List<T> items, Predicate<List<T>> allGood, Consumer<Boolean> result) {
        if (items.isEmpty()) {
            result.accept(true);
            return;
        }
        int share = (items.size() + parallelism - 1) / parallelism;
        int size = Math.min(MAX_SIZE, Math.max(MIN_SIZE, share));
        int parts = (items.size() + size - 1) / size;
        AtomicBoolean soFar = new AtomicBoolean(true);
        AtomicInteger left = new AtomicInteger(parts);
        for (int from = 0; from < items.size(); from += size) {
            List<T> part = items.subList(from, Math.min(items.size(), from + size));
            workers.execute(() -> {
                if (soFar.get() && !allGood.test(part)) {
                    soFar.set(false);
                }
                if (left.decrementAndGet() == 0) {
                    result.accept(soFar.get());
                }
            });
        }
    }
}
