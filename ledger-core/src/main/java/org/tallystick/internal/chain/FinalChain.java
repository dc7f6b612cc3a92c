package org.tallystick.internal.chain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongConsumer;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.Retention;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.codec.BlockCodec;
import org.tallystick.internal.codec.ConfigCodec;
import org.tallystick.internal.codec.EncodedReceipts;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.crypto.MerkleFrontier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.EpochConfigResolver;
import org.tallystick.internal.execution.Execution;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.internal.state.StateRows;
import org.tallystick.internal.trie.BucketTrie;
import org.tallystick.internal.trie.StateTree;
import org.tallystick.internal.trie.TriePrefix;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.spi.consensus.EpochInfo;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * The chain of final blocks on disk, and the state after the last of them. One thread extends it; any thread reads the
 * head.
 */
public final class FinalChain {
    /** The layout of the records in the store. */
    public static final int SCHEMA_VERSION = 3;

    /** State values that were used lately take a sixteenth of the heap, as far as that is within these bounds. */
    private static final long MIN_CACHED_STATE_BYTES = 16L << 20; // some 100,000 values

    private static final long MAX_CACHED_STATE_BYTES = 64L << 20;

    private final LedgerStore store;
    private final BlockHashes hashes;
    private final Genesis genesis;
    private final Retention retention;
    private volatile StateCache cache;
    private volatile StateRows rows;
    private final Executor helper;
    private final int salt;
    private final ChangeLog changeLog;
    private volatile Pruner pruner;
    private volatile StateHistory oldState;
    private final ReadWriteLock headLock = new ReentrantReadWriteLock();
    private volatile BlockState head;

    private FinalChain(
            LedgerStore store, Genesis genesis, Retention retention, Executor helper, int salt, boolean logsChanges)
            throws MalformedException {
        this.store = store;
        this.hashes = new BlockHashes(store);
        this.genesis = genesis;
        this.retention = retention;
        this.helper = helper;
        this.salt = salt;
        this.changeLog = new ChangeLog(store, logsChanges);
        load();
    }

    /** Takes up what is stored. */
    private void load() throws MalformedException {
        StateCache fresh = new StateCache(store, cachedStateBytes(), salt);
        BlockState last = readHead(fresh);
        fresh.lacking(last.tree()::lacks);
        pruner = new Pruner(store, retention);
        oldState = StateHistory.open(store, retention.oldState(), last.height());
        cache = fresh;
        rows = StateRows.of(store);
        head = last;
    }

    /** {@link #open(LedgerStore, Genesis, Retention)}, keeping everything. */
    public static FinalChain open(LedgerStore store, Genesis genesis) {
        return open(store, genesis, Retention.ARCHIVE);
    }

    /** Reads the chain from the store, or begins it with the genesis block; throws CORRUPT when parts do not fit. */
    public static FinalChain open(LedgerStore store, Genesis genesis, Retention retention) {
        return open(store, genesis, retention, task -> {}, 0, /* logsChanges= */ false);
    }

    /**
     * {@link #open(LedgerStore, Genesis, Retention)}.
     *
     * @param helper may do part of the work on large blocks; see {@link BucketTrie#open(StoreReader, long, Executor)}
     * @param salt of {@link org.tallystick.internal.index.HashIndex}
     * @param logsChanges whether to store what the last blocks changed, for {@link #loggedChanges}
     */
    public static FinalChain open(
            LedgerStore store, Genesis genesis, Retention retention, Executor helper, int salt, boolean logsChanges) {
        Backup.requireFinished(store);
        if (store.get(ColumnFamily.META, Columns.HEAD) == null) {
            begin(store, genesis);
        }
        try {
            byte[] installing = store.get(ColumnFamily.META, Columns.INSTALLING);
            if (installing != null) {
                SnapshotInstall.resume(store, Snapshot.Plan.decode(installing));
            }
            FinalChain chain = new FinalChain(store, genesis, retention, helper, salt, logsChanges);
            if (chain.head.height() > 0) { // else they are of use yet
                new SnapshotStage(store).clear();
            }
            return chain;
        } catch (MalformedException | IllegalArgumentException e) {
            throw ChainReader.corrupt("head", e);
        }
    }

    /** Limits each of the two caches of the state to some bytes, within their usual bounds. Returns what both hold now. */
    public long limitCaches(long maxBytes) {
        StateCache values = cache;
        values.limit(Math.min(maxBytes, cachedStateBytes()));
        return values.bytes() + head.tree().limitCache(Math.min(maxBytes, BucketTrie.DEFAULT_CACHE_BYTES));
    }

    private static long cachedStateBytes() {
        long share = Runtime.getRuntime().maxMemory() / 16;
        return Math.max(MIN_CACHED_STATE_BYTES, Math.min(MAX_CACHED_STATE_BYTES, share));
    }

    private BlockState readHead(StateReads state) throws MalformedException {
        Columns.Head last = Columns.Head.decode(store.get(ColumnFamily.META, Columns.HEAD));
        long height = last.height();
        MerkleFrontier history = last.history();
        BlockHeader header = new ChainReader(store)
                .header(height)
                .orElseThrow(() -> new MalformedException("the header of the last block is missing"));
        StateTree tree = BucketTrie.open(store, BucketTrie.DEFAULT_CACHE_BYTES, helper);
        if (!tree.root().equals(header.stateRoot()) || history.size() != height + 1) {
            throw new MalformedException("the state has root " + tree.root() + ", but the last block, " + height
                    + ", has " + header.stateRoot());
        }
        EpochInfo epochInfo = EpochConfigResolver.at(genesis, height, state);
        if (!ConfigCodec.hash(epochInfo.config()).equals(header.nextConfigHash())) {
            throw new MalformedException(
                    "the state's validators and parameters are not those that block " + height + " announces");
        }
        Versions versions = genesis.lists(RegistryContract.ID)
                ? RegistryState.versions(state.of(RegistryContract.ID))
                : Versions.NONE;
        return new BlockState(header, HeaderCodec.hash(header), tree, history, state, epochInfo, versions, hashes::at);
    }

    /**
     * Replaces the state by the downloaded one of a later block; when this returns it is on disk. Views wait meanwhile.
     * After a crash, the next opening completes it.
     */
    public BlockState install(Snapshot snapshot, List<TriePrefix> places) {
        headLock.writeLock().lock();
        try {
            pruner.removeUpTo(head.height()); // blocks below a gap are of use to an archive at most
            SnapshotInstall.run(store, snapshot, places);
            load();
            return head;
        } catch (MalformedException | IllegalArgumentException e) {
            throw ChainReader.corrupt("head", e);
        } finally {
            headLock.writeLock().unlock();
        }
    }

    private static void begin(LedgerStore store, Genesis genesis) {
        BlockHeader header = GenesisState.header(genesis);
        WriteBatch batch = new WriteBatch();
        Map<HashedKey, Optional<Bytes>> state = GenesisState.changes(genesis);
        StateChanges.ofGenesis(state).put(batch, new StateRows(store));
        StateTree none = BucketTrie.open(store, 0);
        none.with(Execution.treeChanges(state)).store(none, batch);
        putBlock(
                batch,
                header,
                HeaderCodec.hash(header),
                BlockCodec.encodeBody(List.of()),
                EncodedReceipts.NONE.bytes());
        HistoryTree.append(batch, MerkleFrontier.EMPTY, BlockState.historyLeaf(HeaderCodec.hash(header)));
        putHead(batch, 0, GenesisState.history(header));
        store.commit(batch);
    }

    /**
     * Makes a block and all its ancestors down to the present head final: when this returns they are on disk.
     *
     * @param target executed, a descendant of the head
     * @param certificate proves that {@code target} is final
     * @return the newly final blocks, oldest first
     */
    public List<BlockState> extend(BlockState target, Bytes certificate) {
        Deque<BlockState> path = new ArrayDeque<>();
        BlockState state = target;
        while (state != null && state.height() > head.height()) {
            path.addFirst(state);
            state = state.parent();
        }
        if (state == null || !state.hash().equals(head.hash())) {
            throw new IllegalStateException("block " + target.height() + " " + target.hash()
                    + " does not descend from the last final block, " + head.height() + " " + head.hash());
        }
        WriteBatch batch = new WriteBatch();
        for (BlockState block : path) {
            putBlock(batch, block.header(), block.hash(), block.body(), block.encodedReceipts());
            HistoryTree.append(batch, block.parent().history(), BlockState.historyLeaf(block.hash()));
            putConfig(batch, block);
        }
        putTransactions(batch, path);
        StateChanges changes = StateChanges.of(path);
        changes.put(batch, rows);
        StateTree.Stored tree = target.tree().store(head.tree(), batch);
        batch.put(ColumnFamily.CERTIFICATES, Columns.height(target.height()), certificate.toArray());
        putHead(batch, target.height(), target.history());
        changeLog.extend(batch, path);
        StateHistory.Step old = oldState.extend(batch, changes, cache, target.height(), keptFrom());
        Runnable pruned = pruner.prune(batch, target.header(), old.removedBytes());
        headLock.writeLock().lock();
        try {
            store.commit(batch);
            tree.committed();
            cache.committed(path.stream().map(BlockState::changes).toList(), target.tree()::lacks);
            pruned.run();
            old.committed().run();
            head = target;
        } finally {
            headLock.writeLock().unlock();
        }
        path.forEach(BlockState::becameFinal);
        return List.copyOf(path);
    }

    private static void putBlock(WriteBatch batch, BlockHeader header, Hash hash, Bytes body, Bytes receipts) {
        byte[] key = Columns.height(header.height());
        batch.put(ColumnFamily.HEADERS, key, HeaderCodec.encode(header).toArray());
        batch.put(ColumnFamily.BODIES, key, body.toArray());
        batch.put(ColumnFamily.RECEIPTS, key, receipts.toArray());
        batch.put(ColumnFamily.BLOCK_HASHES, hash.toArray(), key);
    }

    /** The last block of an epoch brings the configuration of the next, which is kept for later queries. */
    private static void putConfig(WriteBatch batch, BlockState block) {
        if (!block.header().configHash().equals(block.header().nextConfigHash())) {
            LedgerConfig next = block.epochInfo().config();
            EpochSteps.note(batch, block.header(), next);
            batch.put(
                    ColumnFamily.META,
                    Columns.config(next.epoch()),
                    ConfigCodec.encode(next).toArray());
        }
    }

    /** Says where the transactions of blocks are, in the order of their ids, in which a store takes them in best. */
    private static void putTransactions(WriteBatch batch, Iterable<BlockState> blocks) {
        record Placed(Hash id, Columns.Place place) {}
        List<Placed> all = new ArrayList<>();
        for (BlockState block : blocks) {
            int index = 0;
            for (EncodedTransaction transaction : block.transactions()) {
                all.add(new Placed(transaction.id(), new Columns.Place(block.height(), index++)));
            }
        }
        all.sort(Comparator.comparing(Placed::id));
        all.forEach(placed -> batch.put(
                ColumnFamily.TRANSACTIONS, placed.id().toArray(), placed.place().encode()));
    }

    static void putHead(WriteBatch batch, long height, MerkleFrontier history) {
        batch.put(ColumnFamily.META, Columns.HEAD, new Columns.Head(height, history).encode());
    }

    /** What the last blocks up to the head have changed, as far as the store has that; the oldest first. */
    public List<BlockChanges> loggedChanges() {
        return changeLog.upTo(head.ref());
    }

    public boolean isGoverned() {
        return genesis.governance().isPresent();
    }

    /** The last final block and the state after it. */
    public BlockState head() {
        return head;
    }

    /** A view as of the last final block; to be closed. Waits while a block is being written. */
    public ChainView view() {
        headLock.readLock().lock();
        try {
            return new ChainView(store.snapshot(), head, oldState.lowest(head.height(), keptFrom()));
        } finally {
            headLock.readLock().unlock();
        }
    }

    /** The lowest height of which transactions and receipts are kept. */
    public long keptFrom() {
        return pruner.kept().from();
    }

    /** How many bytes of records below that were removed from the store; it gives the space back little by little. */
    public long removedBytes() {
        return pruner.kept().removedBytes();
    }

    /**
     * Adds a listener for the height of a damaged header, when a contract asked for a block's hash; on the thread that
     * executes, so it must not block.
     */
    public void onDamaged(LongConsumer listener) {
        hashes.onDamaged(listener);
    }

    public BlockRecords records(BlockRecords.Judge judge) {
        return new BlockRecords(store, genesis, () -> head.epochInfo().config(), judge);
    }

    /**
     * Puts back what was damaged of a final block; by the thread that extends the chain. When this returns it is on disk.
     *
     * @param whole whether the block was kept as a whole when it was examined
     */
    public void putBack(long height, boolean whole, WriteBatch changes) {
        if (!whole || height >= keptFrom()) { // else it has been removed meanwhile
            store.commit(changes);
        }
    }

    /** Whether the retention asks for a block as a whole; {@code above} is the header above it, if known. */
    public boolean wants(long height, Optional<BlockHeader> above) {
        return pruner.wants(height, above, head.header());
    }

    /**
     * Adds whole blocks right below the lowest that is kept as a whole; by the thread that extends the chain. When this
     * returns they are on disk.
     *
     * @param from the lowest of them
     * @param below what is kept as a whole begins here
     * @return false, with nothing changed, when it does not any more
     */
    public boolean putBelow(long from, long below, WriteBatch blocks) {
        if (below != keptFrom()) {
            return false;
        }
        Runnable lowered = pruner.lower(blocks, from);
        store.commit(blocks);
        lowered.run();
        return true;
    }

    public HistoryCheck historyCheck() {
        return new HistoryCheck(store, head.header());
    }

    public ChainReader reader() {
        return new ChainReader(store);
    }
}
