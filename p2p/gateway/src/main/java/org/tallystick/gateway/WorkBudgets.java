package org.tallystick.gateway;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** A token bucket of working time for each client. Work is charged afterwards, so a bucket can be in debt. Thread-safe. */
final class WorkBudgets {
    private static final int MAX_CLIENTS = 10_000;
    private static final long SAVED_NANOS = TimeUnit.SECONDS.toNanos(50);

    private final int millisASecond;
    private final LongSupplier nanoTime;
    private final Map<Object, Long> fullAt = new LinkedHashMap<>(16, 0.75f, true);

    WorkBudgets(int millisASecond, LongSupplier nanoTime) {
        this.millisASecond = millisASecond;
        this.nanoTime = nanoTime;
    }

    synchronized boolean allows(Object client) {
        Long full = fullAt.get(client);
        return full == null || full - nanoTime.getAsLong() < SAVED_NANOS;
    }

    void require(Object client) {
        if (!allows(client)) {
            throw new HttpProblem(
                    429,
                    "TOO_MANY_REQUESTS",
                    "a client has " + millisASecond + " ms of work a second, and a request counts at least 1");
        }
    }

    synchronized void charge(Object client, double millis) {
        long now = nanoTime.getAsLong();
        long missing = Math.max(0, fullAt.getOrDefault(client, now) - now) + (long) (millis * 1e9 / millisASecond);
        fullAt.put(client, now + Math.min(missing, 2 * SAVED_NANOS));
        if (fullAt.size() > MAX_CLIENTS) {
            fullAt.remove(fullAt.keySet().iterator().next());
        }
    }

    /** Does work at a client's cost. */
    <T> T spend(Object client, Callable<T> work) throws Exception {
        long began = nanoTime.getAsLong();
        try {
            return work.call();
        } finally {
            charge(client, (nanoTime.getAsLong() - began) / 1e6);
        }
    }
}
