package org.tallystick.internal.block;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.AccountId;

/**
 * The senders who have had a call stopped by the brake lately. Such a call is in no block and costs its sender nothing, so
 * without this an account could keep a leader busy for free. A sponsor stands in for the sender. For one thread.
 */
public final class Probation {
    static final Duration LENGTH = Duration.ofMinutes(1);

    /** Beyond this the oldest is let off. Each entry has cost the node a whole stop, so few fit into {@link #LENGTH}. */
    static final int MAX_SENDERS = 10_000;

    private final Map<AccountId, Long> since = new LinkedHashMap<>(); // the oldest first

    /** Begins a sender's probation; one that runs is not extended. */
    void begin(AccountId sender, long nanoTime) {
        since.putIfAbsent(sender, nanoTime);
        if (since.size() > MAX_SENDERS) {
            since.remove(since.keySet().iterator().next());
        }
    }

    boolean holds(AccountId sender, long nanoTime) {
        Long began = since.isEmpty() ? null : since.get(sender);
        if (began != null && nanoTime - began >= LENGTH.toNanos()) {
            since.remove(sender);
            return false;
        }
        return began != null;
    }
}
