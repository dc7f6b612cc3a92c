package org.tallystick.internal.node.sync;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.HistoryPage;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.storage.StorageException;

/**
 * Downloads the hashes of the blocks between the node's head and its operator's checkpoint, so that the node executes no block of
 * another branch, which former validators could certify. The checkpoint authenticates its block's header, and that header the pages
 * of hashes below it, newest first. Peers take turns of one round. Confined to the sync thread, except for {@link #isComplete}.
 */
final class CheckpointAncestry {
    /** Between the ids of block sync and those of the {@link BlockFetcher}. Every response authenticates itself. */
    static final long REQUEST_ID = 1L << 61;

    private static final Duration ROUND = Duration.ofSeconds(1);
    private static final int ROUNDS_UNTIL_STALLED = 5;
    private static final int ROUNDS_UNTIL_RETRY = 10;

    /** A request for what was missing after the given number of steps. */
    private record Request(long step, int round) {}

    private final ChainSynchronizer.Dependencies dependencies;
    private final Checkpoint checkpoint;
    private final PeerHeights claims;
    private final BiConsumer<Duration, Runnable> later;
    private final Runnable onChange;
    private final Map<NodeId, Request> requests = new ConcurrentHashMap<>(); // read on I/O threads
    private NodeId current; // has the turn; initially null
    private Hash root; // of the tree over the blocks below `end`; null until the header has arrived
    private long end;
    private long steps;
    private int rounds;
    private int lastStepRound;
    private volatile boolean isComplete;

    CheckpointAncestry(
            ChainSynchronizer.Dependencies dependencies,
            Checkpoint checkpoint,
            PeerHeights claims,
            BiConsumer<Duration, Runnable> later,
            Runnable onChange) {
        this.dependencies = dependencies;
        this.checkpoint = checkpoint;
        this.claims = claims;
        this.later = later;
        this.onChange = onChange;
        this.end = checkpoint.height();
    }

    boolean isComplete() {
        return isComplete;
    }

    /** Returns the number of responses that have advanced the download. */
    long steps() {
        return steps;
    }

    boolean isStalled() {
        return !isComplete && rounds - lastStepRound > ROUNDS_UNTIL_STALLED;
    }

    /** Returns whether a peer may send a response. Thread-safe. */
    boolean awaits(NodeId peer) {
        return requests.containsKey(peer);
    }

    /** Starts the download, unless it has been started. */
    void start() {
        if (rounds == 0) {
            nextRound();
        }
    }

    private void nextRound() {
        if (isComplete || dependencies.chain().head().height() >= checkpoint.height()) {
            requests.clear();
            return;
        }
        rounds++;
        List<NodeId> peers = List.copyOf(claims.atLeast(checkpoint.height()));
        requests.keySet().retainAll(peers);
        current = peers.isEmpty() ? null : peers.get(rounds % peers.size());
        requestNext();
        later.accept(ROUND, () -> {
            nextRound();
            onChange.run();
        });
    }

    private void requestNext() {
        Request last = current == null ? null : requests.get(current);
        if (current == null || (last != null && last.step() == steps && rounds - last.round() < ROUNDS_UNTIL_RETRY)) {
            return;
        }
        requests.put(current, new Request(steps, rounds));
        dependencies
                .sender()
                .request(
                        current,
                        root == null
                                ? SyncCodec.request(REQUEST_ID, end, 1)
                                : SyncCodec.historyRequest(REQUEST_ID, end));
    }

    /** Ignores a response that does not match: its peer may lack the block, or be on another branch. */
    void onResponse(SyncCodec.Response response) throws MalformedException {
        if (root == null
                && response instanceof SyncCodec.BlocksMessage message
                && !message.blocks().isEmpty()) {
            Bytes header = message.blocks().get(0).header();
            if (HeaderCodec.hash(header).equals(checkpoint.block())) {
                advance(HeaderCodec.decode(header).historyRoot(), end);
            }
        } else if (root != null && !isComplete && response instanceof SyncCodec.PartMessage message) {
            message.records().stream().findFirst().flatMap(HistoryPage::decode).ifPresent(this::onPage);
        }
    }

    private void onPage(HistoryPage page) {
        MerkleFrontier tree = page.after();
        if (tree.size() == end && tree.root().equals(root)) {
            page.write(dependencies.stage().store());
            advance(page.before().root(), page.before().size());
        }
    }

    private void advance(Hash nextRoot, long nextEnd) {
        root = nextRoot;
        end = nextEnd;
        steps++;
        lastStepRound = rounds;
        BlockState head = dependencies.chain().head();
        if (end > head.height()) {
            requestNext();
        } else if (head.height() < checkpoint.height()
                && !ancestorAt(head.height()).equals(head.hash())) {
            dependencies
                    .importer()
                    .onFork(Findings.diverged(head.height(), "history", ancestorAt(head.height()), head.hash()));
        } else {
            isComplete = true;
        }
        onChange.run();
    }

    private Hash ancestorAt(long height) {
        return height == checkpoint.height()
                ? checkpoint.block()
                : HistoryPage.storedBlock(dependencies.stage().store(), height)
                        .orElseThrow(() -> new StorageException(
                                StorageException.Kind.CORRUPT, "the hash of block " + height + " is missing"));
    }

    /** Returns false if a range has a block up to the checkpoint's height that does not lead to the checkpoint. */
    boolean admits(Range range) {
        long height = Math.min(range.last(), checkpoint.height());
        return height < range.first()
                || height <= dependencies.chain().head().height()
                || (isComplete
                        && range.blocks()
                                .get((int) (height - range.first()))
                                .hash()
                                .equals(ancestorAt(height)));
    }
}
