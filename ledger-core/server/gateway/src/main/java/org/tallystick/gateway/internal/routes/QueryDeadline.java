package org.tallystick.gateway.internal.routes;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.tallystick.gateway.internal.response.HttpProblem;

/**
 * Applies a timeout to contract code. Java cannot stop code that loops without reading state, so a kind of query that has not
 * returned is not started again: it occupies one of the node's threads, not all. Not thread-safe.
 */
final class QueryDeadline {
    private final Duration timeout;
    private final Map<String, Future<?>> lastByKind = new HashMap<>();

    QueryDeadline(Duration timeout) {
        this.timeout = timeout;
    }

    /**
     * Starts a query and waits for its result.
     *
     * @param kind equal for queries that run the same code
     * @throws HttpProblem on timeout, or if an earlier query of this kind is still running
     */
    <T> T await(String kind, Supplier<Future<T>> start) throws InterruptedException, ExecutionException {
        Future<?> earlier = lastByKind.get(kind);
        if (earlier != null && !earlier.isDone()) {
            throw HttpProblem.busy("an earlier " + kind + " has not returned");
        }
        Future<T> result = start.get();
        lastByKind.put(kind, result);
        try {
            T value = result.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
            lastByKind.remove(kind);
            return value;
        } catch (TimeoutException e) {
            throw HttpProblem.timeout(kind + " did not return within " + timeout.toMillis() + " ms");
        }
    }
}
