package org.tallystick.internal.block;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.AccountId;

/**
 * Tracks senders whose calls the execution limiter recently aborted. An aborted call enters no block and costs nothing, so an
 * account could otherwise keep a leader busy for free. Sponsored calls are tracked by sponsor. Not thread-safe.
 */
public final class SenderProbation {
    static final Duration DURATION = Duration.ofMinutes(1);

    /**
     * Above this size the oldest entry is evicted. Each entry costs a full aborted execution, so few arise within
     * {@link #DURATION}.
     */
    static final int MAX_SENDERS = 10_000;

    private final Map<AccountId, Long> since = new LinkedHashMap<>(); // the oldest first

    /** Starts a sender's probation. An active probation is not extended. */
    void start(AccountId sender, long nanoTime) {
        since.putIfAbsent(sender, nanoTime);
        if (since.size() > MAX_SENDERS) {
            since.remove(since.keySet().iterator().next());
        }
    }

    boolean isActive(AccountId sender, long nanoTime) {
        Long startedAt = since.isEmpty() ? null : since.get(sender);
        if (startedAt != null && nanoTime - startedAt >= DURATION.toNanos()) {
            since.remove(sender);
            return false;
        }
        return startedAt != null;
    }
}
