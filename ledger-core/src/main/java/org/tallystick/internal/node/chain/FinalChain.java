package org.tallystick.internal.node.chain;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.tallystick.api.BlockRange;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.Retention;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.registry.RegistryState;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.common.codec.BlockCodec;
import org.tallystick.internal.common.codec.EncodedReceipts;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.index.BlockRanges;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.common.runtime.CacheSizes;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.EpochConfigResolver;
import org.tallystick.internal.execution.KeyWrite;
import org.tallystick.internal.execution.TreeChanges;
import org.tallystick.internal.execution.WritePermissions;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.internal.execution.trie.TriePrefix;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.spi.consensus.EpochInfo;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * The finalized blockchain on disk, and its latest state.
 *
 * <p>{@link #extend} writes blocks, receipts, indexes, state and certificate in one atomic batch, so after a crash the store is
 * always at a block boundary. The head moves only once that batch is durable. One thread at a time extends the chain. Any thread
 * may read the {@link #head}, or take a consistent {@link #view}.
 */
public final class FinalChain {
    /** The version of the store's record layout. */
    public static final int SCHEMA_VERSION = 6;

    private static final long STATE_CACHE_BYTES = CacheSizes.scaled(64L << 20); // at least some 100,000 values

    private static final long TRIE_CACHE_BYTES = CacheSizes.scaled(BucketTrie.DEFAULT_CACHE_BYTES);

    private final LedgerStore store;
    private final BlockHashes hashes;
    private final Genesis genesis;
    private final Retention retention;
    private volatile StateCache cache;
    private volatile StateRows rows;
    private final Executor helper;
    private final int salt;
    private final ChangeLog changeLog;
    private final ConsumerCursors consumers;
    private volatile Pruner pruner;
    private volatile LongSupplier hostTime = () -> Long.MAX_VALUE;
    private volatile StateHistory stateHistory;
    private final ReadWriteLock headLock = new ReentrantReadWriteLock();
    private volatile BlockState head;
    private volatile long permissionsHeight;
    private volatile BlockRanges missingKeyHistory;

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
        this.consumers = new ConsumerCursors(store);
        load();
    }

    /** Loads the stored chain. */
    private void load() throws MalformedException {
        StateCache fresh = new StateCache(store, STATE_CACHE_BYTES, salt);
        BlockState last = readHead(fresh);
        fresh.setAbsenceFilter(last.tree()::lacks);
        KeyHistoryStore.removeAbove(store, last.height());
        pruner = new Pruner(store, retention, consumers, () -> hostTime.getAsLong());
        stateHistory = StateHistory.open(store, retention.oldState(), last.height());
        cache = fresh;
        rows = StateRows.of(store);
        boolean isFromSnapshot = retainedFrom() > last.height();
        if (isFromSnapshot) { // if the block ends an epoch, only its state has the next configuration
            WriteBatch batch = new WriteBatch();
            putConfig(batch, last);
            if (!batch.changes().isEmpty()) {
                store.commit(batch);
            }
        }
        permissionsHeight = last.height();
        missingKeyHistory = StorageException.unlessCorrupt(
                        () -> Optional.of(KeyHistoryStore.missing(store, last.height())))
                .orElse(BlockRanges.NONE);
        head = last;
    }

    /** Calls {@link #open(LedgerStore, Genesis, Retention)} with pruning disabled. */
    public static FinalChain open(LedgerStore store, Genesis genesis) {
        return open(store, genesis, Retention.ARCHIVE);
    }

    /** Loads the chain from the store, or initialises it with the genesis block. Throws CORRUPT if the records are inconsistent. */
    public static FinalChain open(LedgerStore store, Genesis genesis, Retention retention) {
        return open(store, genesis, retention, task -> {}, 0, /* logsChanges= */ false);
    }

    /**
     * Like {@link #open(LedgerStore, Genesis, Retention)}, with additional options.
     *
     * @param helper an executor that may share the work on large blocks; see
     *     {@link BucketTrie#open(StoreReader, long, Executor)}
     * @param salt the salt for {@link org.tallystick.internal.common.index.HashIndex}
     * @param logsChanges whether to store the state changes of recent blocks, for {@link #loggedChanges}
     */
    public static FinalChain open(
            LedgerStore store, Genesis genesis, Retention retention, Executor helper, int salt, boolean logsChanges) {
        Backup.requireFinished(store);
        if (store.get(ColumnFamily.META, Columns.HEAD) == null) {
            initialize(store, genesis);
        }
        try {
            byte[] installing = store.get(ColumnFamily.META, Columns.INSTALLING);
            if (installing != null) {
                SnapshotInstaller.resume(store, Snapshot.Plan.decode(installing));
            }
            FinalChain chain = new FinalChain(store, genesis, retention, helper, salt, logsChanges);
            SnapshotStagingArea stage = new SnapshotStagingArea(store);
            if (!stage.isJoining(chain.head.height())) { // otherwise snapshot sync may still reuse the staged chunks
                stage.clear();
            }
            return chain;
        } catch (MalformedException | IllegalArgumentException e) {
            throw ChainReader.corrupt("head", e);
        }
    }

    /** Limits the size of each of the two state caches, within their usual bounds. Returns their combined current size in bytes. */
    public long limitCaches(long maxBytes) {
        StateCache values = cache;
        values.limit(Math.min(maxBytes, STATE_CACHE_BYTES));
        return values.bytes() + head.tree().limitCache(Math.min(maxBytes, TRIE_CACHE_BYTES));
    }

    private BlockState readHead(StateReads state) throws MalformedException {
        Columns.Head last = Columns.Head.decode(store.get(ColumnFamily.META, Columns.HEAD));
        long height = last.height();
        MerkleFrontier history = last.history();
        BlockHeader header = new ChainReader(store)
                .header(height)
                .orElseThrow(() -> new MalformedException("the header of the last block is missing"));
        StateTree tree = BucketTrie.open(store, TRIE_CACHE_BYTES, helper);
        if (!tree.root().equals(header.stateRoot()) || history.size() != height + 1) {
            throw new MalformedException("the state has root " + tree.root() + ", but the last block, " + height
                    + ", has " + header.stateRoot());
        }
        EpochInfo epochInfo = decodeState(tree, state, reads -> EpochConfigResolver.at(genesis, height, reads));
        if (!ConfigCodec.hash(epochInfo.config()).equals(header.nextConfigHash())) {
            throw new MalformedException(
                    "the state's validators and parameters differ from those that block " + height + " announces");
        }
        Versions versions = genesis.lists(RegistryContract.ID)
                ? decodeState(tree, state, reads -> RegistryState.versions(reads.of(RegistryContract.ID)))
                : Versions.NONE;
        return new BlockState(header, HeaderCodec.hash(header), tree, history, state, epochInfo, versions, hashes::at);
    }

    /**
     * Decodes values of the state. If that fails, the trie decides whether they are corrupt: an intact value that another version
     * has written must not lead to quarantine.
     */
    private <T> T decodeState(StateTree tree, StateReads state, Function<StateReads, T> decoder) {
        List<Hash> keys = new ArrayList<>();
        try {
            return decoder.apply(key -> {
                keys.add(key.hash());
                return state.get(key);
            });
        } catch (IllegalStateException e) {
            keys.forEach(key -> tree.prove(key, store)); // throws CORRUPT unless the stored values give the root
            throw e;
        }
    }

    /**
     * Replaces the state with a downloaded snapshot of a later block; durable on return. Views block during the installation.
     * After a crash, it is completed at the next startup. No history is removed, and the skipped blocks become a {@linkplain #gaps gap}.
     */
    public BlockState install(Snapshot snapshot, List<TriePrefix> prefixes) {
        headLock.writeLock().lock();
        try {
            SnapshotInstaller.run(store, snapshot, prefixes);
            load();
            return head;
        } catch (MalformedException | IllegalArgumentException e) {
            throw ChainReader.corrupt("head", e);
        } finally {
            headLock.writeLock().unlock();
        }
    }

    /** Returns the snapshot's ancestor at the head's height, if its headers or the downloaded block hashes reach that far. */
    public Optional<Hash> ancestorAtHead(Snapshot snapshot) {
        long depth = snapshot.header().height() - head.height() - 1;
        return depth < snapshot.below().size()
                ? Optional.of(HeaderCodec.hash(snapshot.below().get((int) depth)))
                : HistoryPage.blockIn(store, snapshot.history(), head.height());
    }

    private static void initialize(LedgerStore store, Genesis genesis) {
        BlockHeader header = GenesisState.header(genesis);
        WriteBatch batch = new WriteBatch();
        Map<HashedKey, Optional<Bytes>> state = GenesisState.changes(genesis);
        StateChanges.ofGenesis(state).put(batch, new StateRows(store));
        KeyHistoryStore.put(batch, 0, KeyWrite.allOf(state, 0));
        StateTree empty = BucketTrie.open(store, 0);
        empty.with(TreeChanges.of(state)).store(empty, batch);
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
     * Finalizes a block and its ancestors above the current head. They are durable when this method returns.
     *
     * @param target executed, a descendant of the head
     * @param certificate proves that {@code target} is final
     * @return the newly final blocks, oldest first
     */
    public List<BlockState> extend(BlockState target, Bytes certificate) {
        Deque<BlockState> path = pathFromHead(target);
        WriteBatch batch = KeyHistoryStore.startBatch(store, path);
        for (BlockState block : path) {
            putBlock(batch, block.header(), block.hash(), block.body(), block.encodedReceipts());
            HistoryTree.append(batch, block.parent().history(), BlockState.historyLeaf(block.hash()));
            putConfig(batch, block);
        }
        if (RecoveryBlock.isRecovery(target.header())) {
            RecoveryBlock.putOverwritten(batch, target.parent(), certificate);
        }
        putTransactions(batch, path);
        StateChanges changes = StateChanges.of(path);
        changes.put(batch, rows);
        StateTree.Stored tree = target.tree().store(head.tree(), batch);
        batch.put(ColumnFamily.CERTIFICATES, Columns.height(target.height()), certificate.toArray());
        putHead(batch, target.height(), target.history());
        changeLog.extend(batch, path);
        StateHistory.Step historyStep = stateHistory.extend(batch, changes, cache, target.height(), pruningBoundary());
        Runnable pruned = pruner.prune(batch, target.header(), historyStep.removedBytes());
        // The lock makes the store, the caches and the head change together for anybody who takes a view.
        boolean changesPermissions = path.stream().anyMatch(WritePermissions::changesPermissions);
        headLock.writeLock().lock();
        try {
            store.commit(batch);
            tree.committed();
            cache.committed(changes, target.tree()::lacks);
            pruned.run();
            historyStep.committed().run();
            if (changesPermissions) {
                permissionsHeight = target.height();
            }
            head = target;
        } finally {
            headLock.writeLock().unlock();
        }
        path.forEach(BlockState::becameFinal);
        return List.copyOf(path);
    }

    /** Returns the blocks above the head up to a descendant of it, oldest first. */
    private Deque<BlockState> pathFromHead(BlockState target) {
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
        return path;
    }

    private static void putBlock(WriteBatch batch, BlockHeader header, Hash hash, Bytes body, Bytes receipts) {
        byte[] key = Columns.height(header.height());
        batch.put(ColumnFamily.HEADERS, key, HeaderCodec.encode(header).toArray());
        batch.put(ColumnFamily.BODIES, key, body.toArray());
        batch.put(ColumnFamily.RECEIPTS, key, receipts.toArray());
        batch.put(ColumnFamily.BLOCK_HASHES, hash.toArray(), key);
    }

    /** Stores the next configuration with the last block of an epoch, for later queries. */
    private static void putConfig(WriteBatch batch, BlockState block) {
        if (!block.header().configHash().equals(block.header().nextConfigHash())) {
            LedgerConfig next = block.epochInfo().config();
            EpochTransitionStore.put(batch, block.header(), next);
            batch.put(
                    ColumnFamily.META,
                    Columns.config(next.epoch()),
                    ConfigCodec.encode(next).toArray());
        }
    }

    /** Indexes the transaction locations, sorted by id for efficient insertion. */
    private static void putTransactions(WriteBatch batch, Iterable<BlockState> blocks) {
        record Located(Hash id, Columns.Location location) {}
        List<Located> all = new ArrayList<>();
        for (BlockState block : blocks) {
            int index = 0;
            for (EncodedTransaction transaction : block.transactions()) {
                all.add(new Located(transaction.id(), new Columns.Location(block.height(), index++)));
            }
        }
        all.sort((located, other) -> located.id().compareTo(other.id()));
        for (Located located : all) {
            batch.put(
                    ColumnFamily.TRANSACTIONS,
                    located.id().toArray(),
                    located.location().encode());
        }
    }

    static void putHead(WriteBatch batch, long height, MerkleFrontier history) {
        batch.put(ColumnFamily.META, Columns.HEAD, new Columns.Head(height, history).encode());
    }

    /** Returns the stored write sets of the most recent blocks up to the head, oldest first. */
    public List<BlockChanges> loggedChanges() {
        return changeLog.upTo(head.ref());
    }

    /** Returns whether the ledger has governors. */
    public boolean isGoverned() {
        return genesis.governance().isPresent();
    }

    /** Implements {@link org.tallystick.api.LedgerState#permissionsHeight}. */
    public long permissionsHeight() {
        return permissionsHeight;
    }

    /** Returns the last final block and its post-state. */
    public BlockState head() {
        return head;
    }

    /** Returns a view as of the last final block, which the caller must close. Blocks while a block is being written. */
    public ChainView view() {
        headLock.readLock().lock();
        try {
            return new ChainView(store.snapshot(), head, stateHistory.lowest(head.height(), pruningBoundary()));
        } finally {
            headLock.readLock().unlock();
        }
    }

    /** Returns the lowest height from which all transactions and receipts are stored. Older ones may be, below a gap. */
    public long retainedFrom() {
        return pruner.retained().contiguousFrom();
    }

    /** Returns the height below which retention has deleted all blocks. */
    public long pruningBoundary() {
        return pruner.retained().boundary();
    }

    /** Returns false if a block is pruned or in a gap. */
    public boolean retains(long height) {
        return pruner.retained().contains(height);
    }

    /** Returns the blocks that snapshots have skipped, and that are neither backfilled nor pruned yet; lowest first. */
    public List<BlockRange> gaps() {
        return pruner.retained().gaps().list();
    }

    /** Returns the blocks whose key history this node lacks. Those that it has pruned since its start may be omitted. */
    public BlockRanges missingKeyHistory() {
        return missingKeyHistory;
    }

    /** Stores the rebuilt key history of old blocks; durable on return. May be called while the chain is extended. */
    void commitKeyHistory(WriteBatch batch) {
        headLock.readLock().lock(); // excludes the installation of a snapshot
        try {
            store.commit(batch);
            missingKeyHistory = KeyHistoryStore.missing(store, head.height());
        } finally {
            headLock.readLock().unlock();
        }
    }

    /** Returns the pruned blocks and the selected {@linkplain #gaps gaps}, as of one moment. */
    public BlockRanges prunedAndGaps(Predicate<BlockRange> isSelected) {
        Columns.Retained retained = pruner.retained();
        BlockRanges ranges = BlockRanges.NONE;
        if (retained.boundary() > 0) {
            ranges = ranges.append(new BlockRange(0, retained.boundary() - 1));
        }
        for (BlockRange gap : retained.gaps().list()) {
            if (isSelected.test(gap)) {
                ranges = ranges.append(gap);
            }
        }
        return ranges;
    }

    /** Returns the number of bytes pruned. The store reclaims the disk space gradually. */
    public long removedBytes() {
        return pruner.retained().removedBytes();
    }

    /**
     * Returns what a policy does not retain as of the current head. Must be called by the thread that extends the chain.
     *
     * @param isExhaustive whether to scan the historical state even if little of it has expired
     */
    public PruningBacklog backlog(Retention policy, boolean isExhaustive) {
        return new PruningBacklog(this, store, policy, isExhaustive);
    }

    /** Returns whether the store has any historical state, even expired. */
    public boolean hasHistoricalState() {
        return stateHistory.hasRows();
    }

    /** Returns the consumers for which pruning waits. */
    public ConsumerCursors consumers() {
        return consumers;
    }

    /** Moves a consumer. It misses the blocks of a gap that it passes, even if backfill fetches them later. */
    public void advanceConsumer(String name, long next) {
        consumers.advance(name, next, head.height(), prunedAndGaps(gap -> true));
    }

    /** Lets blocks age no further than a clock, in Unix milliseconds, so that a block from the future prunes nothing early. */
    public void limitAgeBy(LongSupplier clock) {
        hostTime = clock;
    }

    Pruner pruner() {
        return pruner;
    }

    StateHistory stateHistory() {
        return stateHistory;
    }

    /** Runs a change to the store and to its bounds in memory, so that a view sees both or neither. */
    void excludingViews(Runnable change) {
        headLock.writeLock().lock();
        try {
            change.run();
        } finally {
            headLock.writeLock().unlock();
        }
    }

    /**
     * Adds a listener for the height of a corrupt header found when a contract requests a block hash. It runs on the execution
     * thread and must not block.
     */
    public void onCorruption(LongConsumer listener) {
        hashes.onCorruption(listener);
    }

    /** Returns a checker for the stored records of single blocks. */
    public BlockRecordChecker records(BlockRecordChecker.CertificateCheck certificateCheck) {
        return new BlockRecordChecker(store, genesis, () -> head.epochInfo().config(), certificateCheck);
    }

    /**
     * Commits the repaired records of a final block; durable on return. Must be called by the thread that extends the chain.
     *
     * @param withBody whether the block was unpruned when it was checked
     */
    public void commitRepair(long height, boolean withBody, WriteBatch changes) {
        if (!withBody || retains(height)) { // otherwise it was pruned in the meantime
            store.commit(changes);
        }
    }

    /** Returns whether the retention policy or a consumer requires the full block; {@code above} is its child's header, if known. */
    public boolean shouldRetain(long height, Optional<BlockHeader> above) {
        return pruner.shouldRetain(retention, height, above, head.header())
                || pruner.isHeld(retention, height, head.header());
    }

    /**
     * Stores the verified blocks of a part of a gap; durable on return. Must be called by the thread that extends the chain.
     *
     * @return false, without changes, if pruning has reached them in the meantime
     */
    public boolean backfill(BlockRange range, WriteBatch blocks) {
        Columns.Retained before = pruner.retained();
        if (range.from() < before.boundary()) {
            return false;
        }
        new HistoryTree(store).completeAbove(blocks, range, head.height() + 1);
        Runnable filled = pruner.update(blocks, before.withGaps(before.gaps().without(range.from(), range.to() + 1)));
        store.commit(blocks);
        filled.run();
        return true;
    }

    /** Returns a check of the stored history tree against the current head. */
    public HistoryCheck historyCheck() {
        return new HistoryCheck(store, head.header());
    }

    /** Returns a reader of the live store; use {@link #view} if several reads must agree. */
    public ChainReader reader() {
        return new ChainReader(store);
    }
}
