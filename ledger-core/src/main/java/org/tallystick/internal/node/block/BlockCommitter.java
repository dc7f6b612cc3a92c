package org.tallystick.internal.node.block;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.internal.node.chain.BlockTree;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.chain.Snapshot;
import org.tallystick.internal.node.lifecycle.DurationMeter;
import org.tallystick.internal.node.mempool.LoadShedder;
import org.tallystick.internal.node.mempool.MempoolCoordinator;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.support.ThrottledLogger;

/**
 * Commits final blocks. They are durable before anybody hears of them: a block is written first, and only then are the mempool,
 * the submitters, the consensus engine and the listeners notified, in that order.
 *
 * <p>Confined to the {@code ledger} thread, except for {@link #write} during block sync.
 */
public final class BlockCommitter {
    private static final ThrottledLogger LOG = ThrottledLogger.of(BlockCommitter.class);

    /** Newly finalized blocks, oldest first, and the last block's certificate. */
    public record Step(List<BlockState> blocks, Bytes certificate) {
        public BlockState last() {
            return blocks.get(blocks.size() - 1);
        }

        /** Returns the number of transactions in all blocks. */
        public int transactions() {
            int count = 0;
            for (BlockState block : blocks) {
                count += block.transactions().size();
            }
            return count;
        }

        /** Returns whether any block changes the active or pending contract versions. */
        public boolean changesVersions() {
            for (BlockState block : blocks) {
                if (block.changesVersions()) {
                    return true;
                }
            }
            return false;
        }
    }

    private final FinalChain chain;
    private final BlockTree tree;
    private final MempoolCoordinator coordinator;
    private final LoadShedder loadShedder;
    private final Consumer<EngineEvent> engine;
    private final DurationMeter commits;
    private final List<Consumer<Step>> listeners = new ArrayList<>();
    private final List<Runnable> snapshotListeners = new ArrayList<>();

    public BlockCommitter(
            FinalChain chain,
            BlockTree tree,
            MempoolCoordinator coordinator,
            LoadShedder loadShedder,
            Consumer<EngineEvent> engine,
            DurationMeter commits) {
        this.chain = chain;
        this.tree = tree;
        this.coordinator = coordinator;
        this.loadShedder = loadShedder;
        this.engine = engine;
        this.commits = commits;
    }

    /** Adds a listener that is called on the ledger thread after each commit. Must be called before the node starts. */
    public void addListener(Consumer<Step> listener) {
        listeners.add(listener);
    }

    /** Registers a callback to run on the ledger thread after a snapshot is installed. */
    public void onInstalled(Runnable action) {
        snapshotListeners.add(action);
    }

    /** Finalizes a validated block and its ancestors. Idempotent. */
    public void finalizeBlock(Hash hash, Bytes certificate) {
        toWrite(hash).ifPresent(target -> notifyListeners(write(target, certificate)));
    }

    /** Returns the validated block if it is in memory and not yet final. */
    Optional<BlockState> toWrite(Hash hash) {
        Optional<BlockState> target = tree.find(hash);
        if (target.isEmpty() && chain.reader().heightOf(hash).isEmpty()) {
            LOG.warn("block {} is final but missing on this node; waiting to fetch it", hash);
        }
        return target.filter(block -> block.height() > chain.head().height());
    }

    /** Persists a block and its ancestors. Must run on the ledger thread, or while that thread executes only their descendants. */
    Step write(BlockState target, Bytes certificate) {
        return new Step(commits.time(() -> chain.extend(target, certificate)), certificate);
    }

    /** Notifies everybody of a commit. The mempool is first, or the engine would request a block for final transactions. */
    void notifyListeners(Step step) {
        loadShedder.onFinalized(step.transactions());
        coordinator.onFinalized(step.blocks(), () -> tree.prune(step.last()));
        notifyEngine(step.last(), step.certificate());
        listeners.forEach(listener -> listener.accept(step));
    }

    /** Installs the snapshot of a later block; blocks built on an older one are discarded. */
    void install(Snapshot snapshot, List<TriePrefix> prefixes) {
        BlockState head = chain.install(snapshot, prefixes);
        LOG.info("installed the snapshot of block {}, {}", head.height(), head.hash());
        coordinator.onSnapshot(head, () -> tree.prune(head));
        notifyEngine(head, snapshot.certificate());
        snapshotListeners.forEach(Runnable::run);
    }

    private void notifyEngine(BlockState head, Bytes certificate) {
        engine.accept(new EngineEvent.Finalized(head.header(), head.hash(), certificate, head.epochInfo()));
    }
}
