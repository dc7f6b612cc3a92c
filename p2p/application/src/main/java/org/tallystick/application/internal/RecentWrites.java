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
 * The writes that run or ran a moment ago, so that a repetition gets the same answer and starts nothing. What drops out of it is
 * still covered by its mark on the ledger. Safe for use by several threads.
 */
final class RecentWrites {
    static final int MAX_WRITES = 50_000;
    static final int MAX_ANSWER_BYTES = 16 << 20;

    private static final class Known {
        final Intent intent;
        CompletableFuture<Bytes> answer;
        int bytes;

        Known(Intent intent, CompletableFuture<Bytes> answer) {
            this.intent = intent;
            this.answer = answer;
        }
    }

    /** A caller can give all its numbers one hash code. The map then needs an order, or it searches them one by one. */
    private record OrderedId(IntentId id) implements Comparable<OrderedId> {
        @Override
        public int compareTo(OrderedId other) {
            int byKey = id.key().compareTo(other.id.key());
            return byKey != 0 ? byKey : Long.compare(id.number(), other.id.number());
        }
    }

    private final Map<OrderedId, Known> writes = new LinkedHashMap<>(); // the oldest first
    private long answerBytes;

    /** The answer of an earlier arrival; refuses another request under the same number. */
    synchronized Optional<CompletableFuture<Bytes>> find(IntentId id, Intent intent) {
        Known known = writes.get(new OrderedId(id));
        Operation.require(known == null || known.intent.equals(intent), "NumberUsed");
        return Optional.ofNullable(known).map(found -> found.answer.copy());
    }

    /** Runs a write on this thread unless it is known. One that ends as busy is forgotten, so that it can be tried again. */
    CompletableFuture<Bytes> once(IntentId id, Intent intent, Supplier<Bytes> write) {
        CompletableFuture<Bytes> answer = new CompletableFuture<>();
        OrderedId key = new OrderedId(id);
        Known own = new Known(intent, answer);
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
            answer.complete(json);
        } catch (RuntimeException | Error e) {
            if (e instanceof LedgerBusyException) {
                remove(key);
            }
            answer.completeExceptionally(e);
        }
        return answer.copy();
    }

    private synchronized void weigh(OrderedId id, Known known, int bytes) {
        if (writes.containsKey(id)) {
            known.bytes = bytes;
            answerBytes += bytes;
        }
        trim();
    }

    private synchronized void remove(OrderedId id) {
        Known known = writes.remove(id);
        answerBytes -= known == null ? 0 : known.bytes;
    }

    /** Forgets the writes whose time is over, and the oldest beyond the bounds. */
    synchronized void expire(Instant now) {
        writes.entrySet().stream()
                .filter(write -> write.getValue().answer.isDone()
                        && write.getValue().intent.validUntil().isBefore(now))
                .map(Map.Entry::getKey)
                .toList()
                .forEach(this::remove);
        trim();
    }

    private void trim() {
        while (writes.size() > MAX_WRITES || answerBytes > MAX_ANSWER_BYTES) {
            remove(writes.keySet().iterator().next());
        }
    }

    /** Drops all answers, also those that are yet to come, since they may have personal data. The writes stay known. */
    synchronized void forgetAnswers() {
        CompletableFuture<Bytes> gone = CompletableFuture.failedFuture(Operation.refusal("AlreadyReceived"));
        writes.values().forEach(known -> known.answer = gone);
    }
}
