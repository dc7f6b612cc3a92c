package org.tallystick.internal.query;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The application's open futures. All open futures come from here, so that the application's code runs on callback threads
 * only. They complete at the latest when the node is closed. Safe for use by several threads.
 */
public final class CallbackDispatcher {
    private final Executor callbacks;
    private final Map<CompletableFuture<?>, Runnable> open = new LinkedHashMap<>(); // guarded by itself
    private volatile RuntimeException ended;

    /** Completes futures on threads that the application may block. */
    public CallbackDispatcher(Executor callbacks) {
        this.callbacks = callbacks;
    }

    /** Wraps a request in a future for the application, which fails when the node is closed. */
    public <T> CompletableFuture<T> ask(Supplier<CompletableFuture<T>> question) {
        RuntimeException reason = ended;
        return reason == null
                ? give(question.get(), CompletableFuture::completeExceptionally)
                : CompletableFuture.failedFuture(reason);
    }

    /** Answers on the application's own thread. Once the node is closed it throws what the futures fail with, also for a read under way. */
    public <T> T askHere(Supplier<T> question) {
        requireOpen();
        try {
            return question.get();
        } catch (RuntimeException e) {
            requireOpen();
            throw e;
        }
    }

    private void requireOpen() {
        RuntimeException reason = ended;
        if (reason != null) {
            throw reason;
        }
    }

    /** Gives the application what will be found. {@code unknown} completes its future if nothing can be any more. */
    public <T> CompletableFuture<T> give(
            CompletableFuture<T> found, BiConsumer<CompletableFuture<T>, RuntimeException> unknown) {
        if (found.isDone()) {
            return found;
        }
        CompletableFuture<T> answer = new CompletableFuture<>();
        Runnable giveUp = () -> unknown.accept(answer, ended);
        synchronized (open) {
            open.put(answer, giveUp);
        }
        if (ended != null && take(answer)) {
            giveUp.run(); // on this thread, as the application does not have it yet
            return answer;
        }
        found.whenComplete((value, fault) -> {
            if (take(answer)) {
                callbacks.execute(() -> {
                    if (fault == null) {
                        answer.complete(value);
                    } else {
                        answer.completeExceptionally(fault);
                    }
                });
            }
        });
        return answer;
    }

    private boolean take(CompletableFuture<?> answer) {
        synchronized (open) {
            return open.remove(answer) != null;
        }
    }

    /** Fails open futures and all later ones. */
    public void end(RuntimeException reason) {
        ended = reason;
        synchronized (open) {
            open.values().forEach(callbacks::execute);
            open.clear();
        }
    }
}
