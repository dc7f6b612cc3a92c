package org.tallystick.internal.node.mempool;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.tallystick.model.NodeId;

/** Announces pending transactions again, to nodes that may have lost or never received them. Thread-safe. */
public final class TransactionReannouncer {
    private static final int ROUNDS_BETWEEN_ANNOUNCEMENTS = 6;
    private static final int MAX_PER_PAYER = 2_000;

    private final Mempool mempool;
    private final TransactionBroadcaster broadcaster;
    private final AtomicInteger rounds = new AtomicInteger();

    public TransactionReannouncer(Mempool mempool, TransactionBroadcaster broadcaster) {
        this.mempool = mempool;
        this.broadcaster = broadcaster;
    }

    /** Announces periodically. Called twice per second on an observer, which has no engine to trigger this. */
    public void reannounceIfDue(List<NodeId> validators) {
        if (mempool.size() == 0) {
            rounds.set(0);
        } else if (rounds.incrementAndGet() % ROUNDS_BETWEEN_ANNOUNCEMENTS == 0) {
            reannounce(validators);
        }
    }

    /** Announces up to one megabyte of pending transactions to the given nodes. */
    public void reannounce(List<NodeId> to) {
        broadcaster.reannounce(mempool.candidates(MAX_PER_PAYER), to);
    }
}
