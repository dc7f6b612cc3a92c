package org.tallystick.attachments.internal;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** Helpers that let {@link CompletableFuture} stages throw {@link IOException}. A thrown exception fails the future. */
final class IoFutures {

    private IoFutures() {}

    /** An operation that starts immediately and may complete asynchronously. */
    interface AsyncOperation<R> {
        CompletableFuture<R> begin() throws IOException;
    }

    /** A function that may fail with a disk or network error. */
    interface IoFunction<T, R> {
        R apply(T value) throws IOException;
    }

    static CompletableFuture<Void> done() {
        return CompletableFuture.completedFuture(null);
    }

    /** Starts an operation on this thread. Never throws. */
    static <R> CompletableFuture<R> start(AsyncOperation<R> work) {
        try {
            return work.begin();
        } catch (IOException | RuntimeException | Error e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    /** Adapts a function for {@code thenCompose} and {@code exceptionallyCompose}. */
    static <T, R> Function<T, CompletableFuture<R>> step(IoFunction<T, CompletableFuture<R>> next) {
        return value -> start(() -> next.apply(value));
    }

    /** For {@code thenApply}. */
    static <T, R> Function<T, R> compute(IoFunction<T, R> function) {
        return value -> {
            try {
                return function.apply(value);
            } catch (IOException e) {
                throw new CompletionException(e);
            }
        };
    }

    /** For {@code exceptionallyCompose}: handles failures of one type and propagates all others. */
    static <E extends Throwable, R> Function<Throwable, CompletableFuture<R>> catching(
            Class<E> type, IoFunction<E, CompletableFuture<R>> handler) {
        return failure -> type.isInstance(causeOf(failure))
                ? start(() -> handler.apply(type.cast(causeOf(failure))))
                : CompletableFuture.failedFuture(failure);
    }

    /** Runs a step for each item sequentially, stopping at the first failure. Intended for steps that complete asynchronously. */
    static <T> CompletableFuture<Void> inSequence(Iterable<T> items, IoFunction<T, CompletableFuture<Void>> action) {
        CompletableFuture<Void> last = done();
        for (T item : items) {
            last = last.thenCompose(previous -> start(() -> action.apply(item)));
        }
        return last;
    }

    /** Unwraps a {@link CompletionException} to the exception that the step threw. */
    static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Completes a future with another future's result, as reported by {@code whenComplete}. */
    static <T> void settle(CompletableFuture<T> future, T value, Throwable failure) {
        if (failure == null) {
            future.complete(value);
        } else {
            future.completeExceptionally(causeOf(failure));
        }
    }
}
