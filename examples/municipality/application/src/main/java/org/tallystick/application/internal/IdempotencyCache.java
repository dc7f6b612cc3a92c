package org.tallystick.application.internal;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.DossierContract.Intent;
import org.tallystick.application.DossierContract.IntentId;
import org.tallystick.application.Operation;
import org.tallystick.model.Bytes;

/**
 * Idempotency cache of in-flight and recent writes: a retry gets the same response and is not executed again. Evicted writes
 * are still deduplicated by their marker on the ledger. Thread-safe.
 */
final class IdempotencyCache {
    static final int MAX_WRITES = 50_000;
    static final int MAX_RESPONSE_BYTES = 16 << 20;

    private static final class CachedWrite {
        final Intent intent;
        CompletableFuture<Bytes> response;
        int bytes;

        CachedWrite(Intent intent, CompletableFuture<Bytes> response) {
            this.intent = intent;
            this.response = response;
        }
    }

    /** A caller can choose numbers with colliding hash codes. The map then needs comparable keys to avoid a linear search. */
    private record OrderedId(IntentId id) implements Comparable<OrderedId> {
        @Override
        public int compareTo(OrderedId other) {
            int byKey = id.key().compareTo(other.id.key());
            return byKey != 0 ? byKey : Long.compare(id.number(), other.id.number());
        }
    }

    private final Map<OrderedId, CachedWrite> writes = new LinkedHashMap<>(); // the oldest first
    private long responseBytes;

    /** Returns the response to an earlier attempt; rejects a different request with the same number. */
    synchronized Optional<CompletableFuture<Bytes>> find(IntentId id, Intent intent) {
        CachedWrite cached = writes.get(new OrderedId(id));
        Operation.require(cached == null || cached.intent.equals(intent), "NumberUsed");
        return Optional.ofNullable(cached).map(found -> found.response.copy());
    }

    /** Runs a write on this thread unless it is cached. A write that fails as busy is evicted, so that it can be retried. */
    CompletableFuture<Bytes> runOnce(IntentId id, Intent intent, Supplier<Bytes> write) {
        CompletableFuture<Bytes> response = new CompletableFuture<>();
        OrderedId key = new OrderedId(id);
        CachedWrite own = new CachedWrite(intent, response);
        synchronized (this) {
            Optional<CompletableFuture<Bytes>> earlier = find(id, intent);
            if (earlier.isPresent()) {
                return earlier.get();
            }
            writes.put(key, own);
        }
        try {
            Bytes json = write.get();
            weigh(key, own, json.size());
            response.complete(json);
        } catch (RuntimeException | Error e) {
            if (e instanceof LedgerBusyException) {
                remove(key);
            }
            response.completeExceptionally(e);
        }
        return response.copy();
    }

    private synchronized void weigh(OrderedId id, CachedWrite cached, int bytes) {
        if (writes.containsKey(id)) {
            cached.bytes = bytes;
            responseBytes += bytes;
        }
        trim();
    }

    private synchronized void remove(OrderedId id) {
        CachedWrite cached = writes.remove(id);
        responseBytes -= cached == null ? 0 : cached.bytes;
    }

    /** Evicts expired writes, and the oldest writes above the limits. */
    synchronized void expire(Instant now) {
        writes.entrySet().stream()
                .filter(write -> write.getValue().response.isDone()
                        && write.getValue().intent.validUntil().isBefore(now))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::remove);
        trim();
    }

    private void trim() {
        while (writes.size() > MAX_WRITES || responseBytes > MAX_RESPONSE_BYTES) {
            remove(writes.keySet().iterator().next());
        }
    }

    /** Discards all responses, including pending ones, since they may contain personal data. The writes are still deduplicated. */
    synchronized void discardResponses() {
        CompletableFuture<Bytes> gone = CompletableFuture.failedFuture(Operation.rejection("AlreadyReceived"));
        writes.values().forEach(cached -> cached.response = gone);
    }
}
