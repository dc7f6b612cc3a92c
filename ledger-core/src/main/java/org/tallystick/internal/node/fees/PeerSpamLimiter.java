package org.tallystick.internal.node.fees;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.model.NodeId;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * Per-peer rate limiter for invalid transactions on a permissionless network: mutes peers that send transactions which no block
 * can include. Thread-safe. Times are monotonic milliseconds.
 *
 * <p>An honest peer at a different height relays some transactions that look unpaid locally, so each peer has a budget for
 * them. No honest peer relays an invalid signature, so a single one exhausts the budget for a minute.
 */
final class PeerSpamLimiter {
    /** How to handle a peer's next transaction. */
    enum Treatment {
        READ,
        IGNORE,
        /** Ignore it and penalize the peer, which has sent many transactions while muted. */
        REPORT
    }

    /** Burst size for unpaid transactions; exceeds the mempool's per-payer limit. */
    static final int BURST = 2_048;

    /**
     * Ten penalties cause a ban, which invites handshakes under a new key. Ignoring is cheaper until a peer has sent about
     * twenty thousand transactions.
     */
    static final int IGNORED_PER_REPORT = 2_048;

    private static final RateLimit UNPAID_LIMIT = RateLimit.perSecond(50).withBurst(BURST);
    private static final int BYTES_PER_UNPAID = 2_048;
    private static final long MUTED_MS = 1_000;
    private static final long FORGER_MUTED_MS = 60_000;
    private static final int MAX_PEERS = 1_024;

    private static final class PeerState {
        final RateLimiter unpaid = new RateLimiter(UNPAID_LIMIT);
        long mutedUntil = Long.MIN_VALUE;
        int ignored;
    }

    private final Map<NodeId, PeerState> byPeer = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    synchronized void recordUnpaid(NodeId peer, int size, long now) {
        PeerState state = stateOf(peer);
        if (state.unpaid.acquire(weightOf(size), TimeUnit.MILLISECONDS.toNanos(now)) > 0) {
            state.mutedUntil = Math.max(state.mutedUntil, now + MUTED_MS);
        }
    }

    synchronized void recordInvalidSignature(NodeId peer, long now) {
        PeerState state = stateOf(peer);
        state.mutedUntil = now + FORGER_MUTED_MS;
    }

    synchronized Treatment decide(NodeId peer, int size, long now) {
        PeerState state = byPeer.get(peer);
        if (state == null || now >= state.mutedUntil) {
            return Treatment.READ;
        }
        state.ignored += weightOf(size);
        if (state.ignored < IGNORED_PER_REPORT) {
            return Treatment.IGNORE;
        }
        state.ignored = 0;
        return Treatment.REPORT;
    }

    /** Weights a transaction by size, since a large one costs as much as several small ones. */
    private static int weightOf(int size) {
        return 1 + size / BYTES_PER_UNPAID;
    }

    private PeerState stateOf(NodeId peer) {
        PeerState state = byPeer.computeIfAbsent(peer, none -> new PeerState());
        if (byPeer.size() > MAX_PEERS) {
            byPeer.remove(byPeer.keySet().iterator().next());
        }
        return state;
    }
}
