package org.tallystick.gateway.internal.routes;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.tallystick.gateway.internal.reply.HttpProblem;

/**
 * Waits for a contract's code for a limited time. Java cannot stop code that loops without reading state, so a kind of query
 * that has not returned is not begun again: it occupies one thread of the node, not all. Used on one thread.
 */
final class QueryDeadline {
    private final Duration patience;
    private final Map<String, Future<?>> lastByKind = new HashMap<>();

    QueryDeadline(Duration patience) {
        this.patience = patience;
    }

    /**
     * Begins a query and waits for its answer.
     *
     * @param kind is equal for queries that run the same code
     * @throws HttpProblem when the time is over, or an earlier query of this kind still runs
     */
    <T> T await(String kind, Supplier<Future<T>> begin) throws InterruptedException, ExecutionException {
        Future<?> earlier = lastByKind.get(kind);
        if (earlier != null && !earlier.isDone()) {
            throw HttpProblem.busy("an earlier " + kind + " has not returned");
        }
        Future<T> answer = begin.get();
        lastByKind.put(kind, answer);
        try {
            T value = answer.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            lastByKind.remove(kind);
            return value;
        } catch (TimeoutException e) {
            throw HttpProblem.timeout(kind + " did not return within " + patience.toMillis() + " ms");
        }
    }
}
