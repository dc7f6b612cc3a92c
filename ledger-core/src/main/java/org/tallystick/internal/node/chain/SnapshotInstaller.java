package org.tallystick.internal.node.chain;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.api.BlockRange;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.internal.execution.trie.StateChunk;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.proof.EpochTransition;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Replaces the current state with a downloaded snapshot, in atomic steps. The plan is persisted first, so that the installation
 * is redone at startup after a crash. Blocks, receipts, key history and historical state all remain.
 */
final class SnapshotInstaller {
    private static final int DELETES_PER_BATCH = 10_000;
    private static final int STEPS_PER_BATCH = 256;

    private final LedgerStore store;
    private final Snapshot.Plan plan;
    private final StateRows rows; // of the state being installed
    private final long oldHead;
    private StateTree tree;

    private SnapshotInstaller(LedgerStore store, Snapshot.Plan plan) throws MalformedException {
        this.oldHead =
                Columns.Head.decode(store.get(ColumnFamily.META, Columns.HEAD)).height();
        this.store = store;
        this.plan = plan;
        this.rows = new StateRows(store);
        this.tree = BucketTrie.open(store, 0);
    }

    /** Persists the plan, then executes it. */
    static void run(LedgerStore store, Snapshot snapshot, List<TriePrefix> prefixes) throws MalformedException {
        Snapshot.Plan plan = new Snapshot.Plan(snapshot, List.copyOf(prefixes));
        store.commit(new WriteBatch().put(ColumnFamily.META, Columns.INSTALLING, plan.encode()));
        new SnapshotInstaller(store, plan).install();
    }

    /** Executes a plan that was persisted before the node stopped. */
    static void resume(LedgerStore store, Snapshot.Plan plan) throws MalformedException {
        new SnapshotInstaller(store, plan).install();
    }

    private void install() {
        SnapshotStagingArea stage = new SnapshotStagingArea(store);
        StateDiffWriter.write(store, plan, oldHead);
        removeState();
        for (TriePrefix place : plan.prefixes()) {
            add(stage.get(place));
        }
        Snapshot snapshot = plan.snapshot();
        if (!tree.root().equals(snapshot.header().stateRoot())) {
            throw new StorageException(
                    StorageException.Kind.CORRUPT,
                    "the fetched state has root " + tree.root() + ", not "
                            + snapshot.header().stateRoot());
        }
        addSteps(stage, snapshot.stagedSteps());
        finish(snapshot);
        stage.clear();
    }

    private void removeState() {
        List<Hash> keys = keys(ColumnFamily.STATE);
        while (!keys.isEmpty()) {
            change(
                    keys.stream().map(key -> new StateTree.Change(key, null)).toList(),
                    deletes(ColumnFamily.STATE, keys));
            keys = keys(ColumnFamily.STATE);
        }
        for (List<Hash> large = keys(ColumnFamily.LARGE_VALUES);
                !large.isEmpty();
                large = keys(ColumnFamily.LARGE_VALUES)) {
            store.commit(deletes(ColumnFamily.LARGE_VALUES, large));
        }
    }

    private List<Hash> keys(ColumnFamily column) {
        List<Hash> keys = new ArrayList<>();
        store.scan(column, new byte[0], null, (key, value) -> {
            keys.add(Hash.of(key));
            return keys.size() < DELETES_PER_BATCH;
        });
        return keys;
    }

    private static WriteBatch deletes(ColumnFamily column, List<Hash> keys) {
        WriteBatch batch = new WriteBatch();
        keys.forEach(key -> batch.delete(column, key.toArray()));
        return batch;
    }

    private void add(StateChunk chunk) {
        WriteBatch batch = new WriteBatch();
        for (StateChunk.Entry entry : chunk.entries()) {
            rows.put(batch, entry.key(), entry.record());
        }
        change(chunk.changes(), batch);
    }

    private void change(List<StateTree.Change> changes, WriteBatch batch) {
        StateTree next = tree.with(changes);
        StateTree.Stored stored = next.store(tree, batch);
        store.commit(batch);
        stored.committed();
        tree = next;
    }

    private static void putHeader(WriteBatch batch, BlockHeader header) {
        byte[] height = Columns.height(header.height());
        batch.put(ColumnFamily.HEADERS, height, HeaderCodec.encode(header).toArray());
        batch.put(ColumnFamily.BLOCK_HASHES, HeaderCodec.hash(header).toArray(), height);
    }

    private void addSteps(SnapshotStagingArea stage, Hash last) {
        Hash id = last;
        while (!id.equals(Hash.ZERO)) {
            WriteBatch batch = new WriteBatch();
            for (int i = 0; i < STEPS_PER_BATCH && !id.equals(Hash.ZERO); i++) {
                SnapshotStagingArea.StagedStep staged = stage.step(id);
                putStep(batch, staged.step());
                id = staged.previous();
            }
            store.commit(batch);
        }
    }

    private void putStep(WriteBatch batch, EpochTransition step) {
        if (step.last().height() <= oldHead) {
            return; // the node has executed this block, whereas a proof's header is unconfirmed
        }
        putHeader(batch, step.last());
        batch.put(
                ColumnFamily.CERTIFICATES,
                Columns.height(step.last().height()),
                step.certificate().toArray());
        EpochTransitionStore.put(batch, step.last(), step.next());
    }

    /** If the snapshot's headers reach down to the stored history tree, adds them to it, so that it has no gap. */
    private void extendHistory(WriteBatch batch, List<BlockHeader> below) {
        HistoryTree history = new HistoryTree(store);
        Optional<MerkleFrontier> frontier = Optional.empty();
        for (int i = below.size() - 1; i >= 0; i--) {
            BlockHeader header = below.get(i);
            frontier = frontier.or(() -> StorageException.unlessCorrupt(() -> history.frontierBefore(header)));
            if (frontier.isPresent()) {
                Hash leaf = BlockState.historyLeaf(HeaderCodec.hash(header));
                HistoryTree.append(batch, frontier.get(), leaf);
                frontier = Optional.of(frontier.get().append(leaf));
            }
        }
    }

    /** Makes the snapshot's block the head of the chain. */
    private void finish(Snapshot snapshot) {
        Hash leaf = BlockState.historyLeaf(snapshot.hash());
        WriteBatch batch = new WriteBatch();
        snapshot.below().forEach(header -> putHeader(batch, header));
        snapshot.steps().forEach(step -> putStep(batch, step));
        putHeader(batch, snapshot.header());
        batch.put(
                ColumnFamily.CERTIFICATES,
                Columns.height(snapshot.header().height()),
                snapshot.certificate().toArray());
        batch.put(
                ColumnFamily.META,
                AncestryVerifier.key(snapshot.header().height()),
                snapshot.ancestry().toArray());
        extendHistory(batch, snapshot.below());
        HistoryTree.initialize(batch, snapshot.history());
        HistoryTree.append(batch, snapshot.history(), leaf);
        FinalChain.putHead(batch, snapshot.header().height(), snapshot.history().append(leaf));
        BlockRange skipped = new BlockRange(oldHead + 1, snapshot.header().height());
        Columns.Retained retained = Columns.Retained.read(store);
        batch.put(
                ColumnFamily.META,
                Columns.RETAINED,
                retained.withGaps(retained.gaps().append(skipped)).encode());
        BlockRanges unexecuted = Columns.unexecuted(store)
                .without(
                        0,
                        Math.min(
                                retained.boundary() - 1,
                                StateHistoryExtent.read(store).lowest(0)))
                .append(skipped);
        batch.put(
                ColumnFamily.META,
                Columns.UNEXECUTED,
                unexecuted.write(new CanonicalWriter(64)).toArray());
        batch.delete(ColumnFamily.META, Columns.INSTALLING);
        store.commit(batch);
    }
}
