package org.tallystick.internal.client;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.batch.BatchContract;

/**
 * Advances the {@linkplain SigningBackend#provenTime proven block time}, so that a {@link LanePin} can end. An idle ledger writes
 * no block, so the probe is a call without effect, whose receipt proves the time of its block. The host's clock only decides when
 * to send one. A gateway can run a probe and hide its receipt, so the minimum pause doubles, which bounds the fees. Thread-safe.
 */
final class BlockTimeProbe {
    /** Always the same, so that the probes of an account leave one record at most. */
    private static final String IDEMPOTENCY_KEY = "tallystick:block-time";

    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final long FIRST_BACKOFF_MILLIS = 2_000;

    /** The longest pause for a proven time that lags behind, since a probe may have failed to advance it. */
    private static final long MAX_LAG_MILLIS = 30_000;

    private final SigningBackend backend;
    private final RetryDelays retryDelays;
    private CompletableFuture<Void> inFlight = CompletableFuture.completedFuture(null); // guarded by this

    BlockTimeProbe(SigningBackend backend, RetryDelays retryDelays) {
        this.backend = backend;
        this.retryDelays = retryDelays;
    }

    /** Sends probes once a pin should have expired, until it has, or the round that waits for it no longer does. */
    void sendWhileWaiting(SigningAccountClient client, LanePin pin, CompletableFuture<?> waiting) {
        poll(client, pin, waiting, pin.validUntil(), FIRST_BACKOFF_MILLIS);
    }

    private void poll(
            SigningAccountClient client, LanePin pin, CompletableFuture<?> waiting, long dueAfter, long backoffMillis) {
        var unused = retryDelays.after(POLL_INTERVAL).thenAccept(isOpen -> {
            if (!isOpen || waiting.isDone() || pin.hasExpired(backend.provenTime())) {
                return;
            } else if (backend.now() <= dueAfter) {
                poll(client, pin, waiting, dueAfter, backoffMillis);
                return;
            }
            var unusedProbe = send(client).thenRun(() -> {
                long lag = Math.min(pin.validUntil() - backend.provenTime(), MAX_LAG_MILLIS);
                poll(client, pin, waiting, backend.now() + Math.max(lag, backoffMillis), 2 * backoffMillis);
            });
        });
    }

    /** Sends a probe, unless one is in flight. Completes normally when that has ended, whatever its outcome. */
    CompletableFuture<Void> send(SigningAccountClient client) {
        CompletableFuture<Void> ended = new CompletableFuture<>();
        synchronized (this) {
            if (!inFlight.isDone()) {
                return inFlight;
            }
            inFlight = ended;
        }
        var unused = CompletableFuture.completedFuture(new BatchContract.CloseKey())
                .thenCompose(call -> client.withIdempotencyKey(IDEMPOTENCY_KEY).callForOutcome(call))
                .whenComplete((outcome, failure) -> ended.complete(null));
        return ended;
    }
}
