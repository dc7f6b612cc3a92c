package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.node.chain.HistoryPage;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.model.NodeId;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.support.ThrottledLogger;

/**
 * Backfills the hashes of the blocks that a snapshot skips, newest first, so that the node can link its proofs to earlier
 * checkpoints. Each page is verified against the one above it. The node does not need them itself, so the download is bounded in
 * size and time. Peers take turns of one round, so a slow one wastes only its own. Confined to one thread.
 */
final class HistoryDownloader {
    private static final ThrottledLogger LOG = ThrottledLogger.of(HistoryDownloader.class);
    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final int MAX_ROUNDS = 30;
    private static final long MAX_BLOCKS = 1 << 20;
    /** The {@link SnapshotDownloader}'s ids are positive, so its late responses are ignored. */
    private static final long REQUEST_ID = 0;

    private final LedgerStore store;
    private final SnapshotDownloader.Port port;
    private final Runnable onEnd;
    private final long lowest;
    private final Deque<NodeId> peers; // the first has the turn
    private final Map<NodeId, Long> requested = new HashMap<>(); // the end of the page that a peer has yet to send
    private MerkleFrontier remaining;
    private int rounds;
    private boolean ended;

    HistoryDownloader(
            Snapshot snapshot, long ownBlocks, LedgerStore store, SnapshotDownloader.Port port, Runnable onEnd) {
        this.store = store;
        this.port = port;
        this.onEnd = onEnd;
        this.peers = new ArrayDeque<>(port.ahead());
        this.remaining = snapshot.history();
        boolean headersSuffice = remaining.size() - snapshot.below().size() < ownBlocks;
        this.lowest = headersSuffice ? remaining.size() : Math.max(ownBlocks - 1, remaining.size() - MAX_BLOCKS);
    }

    /** Passes the turn to the next peer; repeats every round until the download ends. */
    void run() {
        rounds++;
        peers.retainAll(port.ahead());
        if (!peers.isEmpty()) {
            peers.addLast(peers.removeFirst());
        }
        requestNext();
        if (!ended) {
            port.later(ROUND, this::run);
        }
    }

    /** Ends the download without running its callback. */
    void cancel() {
        ended = true;
    }

    void onResponse(NodeId peer, SyncCodec.PartMessage message) {
        if (ended || message.id() != REQUEST_ID || !requested.containsKey(peer)) {
            return;
        }
        long end = requested.remove(peer);
        if (end == remaining.size()) {
            Optional<HistoryPage> page = message.records().stream()
                    .findFirst()
                    .flatMap(HistoryPage::decode)
                    .filter(received -> received.isLastOf(remaining));
            if (page.isPresent()) {
                page.get().write(store);
                remaining = page.get().before();
            } else {
                peers.remove(peer); // not misbehaviour: it may lack the page, or be on another branch
            }
        }
        requestNext();
    }

    private void requestNext() {
        if (ended) {
            return;
        }
        if (remaining.size() <= lowest || peers.isEmpty() || rounds > MAX_ROUNDS) {
            ended = true;
            if (remaining.size() > lowest) {
                LOG.info("this node cannot link proofs to the blocks that it skips below {}", remaining.size());
            }
            onEnd.run();
        } else if (requested.putIfAbsent(peers.getFirst(), remaining.size()) == null) {
            port.send(peers.getFirst(), SyncCodec.historyRequest(REQUEST_ID, remaining.size()));
        }
    }
}
