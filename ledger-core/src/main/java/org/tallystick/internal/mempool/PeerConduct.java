package org.tallystick.internal.mempool;

import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.NodeId;

/**
 * Stops reading the transactions of peers that send what no block can hold, on a ledger where any node may connect. Safe for
 * use by several threads. Times are milliseconds on a clock that never jumps.
 *
 * <p>An honest peer passes on some transactions that look unpaid here, since its last block is another. So each peer has a
 * budget for those. No honest peer passes on a false signature, so one of those uses up the budget for a minute.
 */
final class PeerConduct {
    /** What is done with a peer's next transaction. */
    enum Treatment {
        READ,
        IGNORE,
        /** Ignore it, and report the peer, which has sent much since it was muted. */
        REPORT
    }

    /** The unpaid transactions of a burst: more than a node holds of one payer. */
    static final int BURST = 2_048;

    /**
     * Ten reports lead to a ban, and a ban to handshakes under a new key. Ignoring is cheaper than those until a peer has sent
     * some twenty thousand.
     */
    static final int IGNORED_PER_REPORT = 2_048;

    private static final long MS_PER_UNPAID = 20;
    private static final int BYTES_PER_UNPAID = 2_048;
    private static final long MUTED_MS = 1_000;
    private static final long FORGER_MUTED_MS = 60_000;
    private static final int MAX_PEERS = 1_024;

    private static final class Conduct {
        long spentUntil = Long.MIN_VALUE; // when the budget is whole again
        long mutedUntil = Long.MIN_VALUE;
        int ignored;
    }

    private final Map<NodeId, Conduct> byPeer = new LinkedHashMap<>(16, 0.75f, /* accessOrder= */ true);

    synchronized void sentUnpaid(NodeId peer, int size, long now) {
        Conduct conduct = conductOf(peer);
        conduct.spentUntil = Math.max(now, conduct.spentUntil) + MS_PER_UNPAID * weightOf(size);
        if (conduct.spentUntil - now > BURST * MS_PER_UNPAID) {
            conduct.mutedUntil = Math.max(conduct.mutedUntil, now + MUTED_MS);
        }
    }

    synchronized void sentForged(NodeId peer, long now) {
        Conduct conduct = conductOf(peer);
        conduct.mutedUntil = now + FORGER_MUTED_MS;
    }

    synchronized Treatment treat(NodeId peer, int size, long now) {
        Conduct conduct = byPeer.get(peer);
        if (conduct == null || now >= conduct.mutedUntil) {
            return Treatment.READ;
        }
        conduct.ignored += weightOf(size);
        if (conduct.ignored < IGNORED_PER_REPORT) {
            return Treatment.IGNORE;
        }
        conduct.ignored = 0;
        return Treatment.REPORT;
    }

    /** A large transaction counts as several, since it costs as much. */
    private static int weightOf(int size) {
        return 1 + size / BYTES_PER_UNPAID;
    }

    private Conduct conductOf(NodeId peer) {
        Conduct conduct = byPeer.computeIfAbsent(peer, none -> new Conduct());
        if (byPeer.size() > MAX_PEERS) {
            byPeer.remove(byPeer.keySet().iterator().next());
        }
        return conduct;
    }
}
