package org.tallystick.internal.execution;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongFunction;
import org.tallystick.api.BlockRef;
import org.tallystick.api.LedgerState.BlockChanges;
import org.tallystick.api.LedgerState.StateEntry;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.common.codec.EncodedReceipts;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.spi.consensus.EpochInfo;

/**
 * An executed block and its post-state. A non-final block holds its own changes; reads fall through to its ancestors, and then
 * to the store. Thread-safe.
 */
public final class BlockState implements StateReads {
    private final BlockHeader header;
    private final Hash hash;
    private final Bytes body;
    private final List<EncodedTransaction> transactions;
    private final EncodedReceipts receipts;
    private final Map<HashedKey, Optional<Bytes>> changes;
    private final List<KeyWrite> writes;
    private final PendingKeyFilter pendingKeys;
    private final StateTree tree;
    private final MerkleFrontier history;
    private final StateReads store;
    private final EpochInfo epochInfo;
    private final Versions versions;
    private final LongFunction<Hash> finalHashes;
    private final MemberCache memberCache;
    private volatile BlockState parent;

    /** The results of an execution; {@code writes} are in the order of execution. */
    public record Executed(
            EncodedReceipts receipts,
            Map<HashedKey, Optional<Bytes>> changes,
            StateTree tree,
            EpochInfo epochInfo,
            List<KeyWrite> writes) {
        /** Creates the results of a block whose changes belong to no transaction. */
        public Executed(
                EncodedReceipts receipts,
                Map<HashedKey, Optional<Bytes>> changes,
                StateTree tree,
                EpochInfo epochInfo) {
            this(
                    receipts,
                    changes,
                    tree,
                    epochInfo,
                    KeyWrite.allOf(changes, receipts.receipts().size()));
        }
    }

    /** Creates the state of a block executed on top of a parent. */
    public BlockState(
            BlockState parent,
            BlockHeader header,
            Hash hash,
            Bytes body,
            List<EncodedTransaction> transactions,
            Executed executed) {
        this.parent = parent;
        this.header = header;
        this.hash = hash;
        this.body = body;
        this.transactions = transactions;
        this.receipts = executed.receipts();
        this.changes = executed.changes();
        this.writes = executed.writes();
        this.pendingKeys = PendingKeyFilter.of(parent, changes.keySet());
        this.tree = executed.tree();
        this.history = parent.history.append(historyLeaf(hash));
        this.store = parent.store;
        this.epochInfo = executed.epochInfo();
        this.versions = ReleaseActivation.versions(parent, changes);
        this.finalHashes = parent.finalHashes;
        boolean changesMembers = changes.keySet().stream().anyMatch(key -> MemberCache.dependsOn(key.key()));
        this.memberCache = changesMembers ? new MemberCache() : parent.memberCache;
    }

    /** Creates the state of the last final block from the store; {@code finalHashes} maps heights to final block hashes. */
    public BlockState(
            BlockHeader header,
            Hash hash,
            StateTree tree,
            MerkleFrontier history,
            StateReads store,
            EpochInfo epochInfo,
            Versions versions,
            LongFunction<Hash> finalHashes) {
        this.header = header;
        this.hash = hash;
        this.body = Bytes.EMPTY;
        this.transactions = List.of();
        this.receipts = EncodedReceipts.NONE;
        this.changes = Map.of();
        this.writes = List.of();
        this.pendingKeys = PendingKeyFilter.NONE;
        this.tree = tree;
        this.history = history;
        this.store = store;
        this.epochInfo = epochInfo;
        this.versions = versions;
        this.finalHashes = finalHashes;
        this.memberCache = new MemberCache();
    }

    /** Returns a block's leaf hash in the history tree (RFC 6962). */
    public static Hash historyLeaf(Hash blockHash) {
        return org.tallystick.internal.common.merkle.MerkleTree.leafHash(blockHash.toBytes());
    }

    @Override
    public Bytes get(HashedKey key) {
        if (pendingKeys.mightContain(key.hash())) {
            for (BlockState state = this; state != null; state = state.parent) {
                Optional<Bytes> change = state.changes.get(key);
                if (change != null) {
                    return change.orElse(null);
                }
            }
        }
        return store.get(key);
    }

    MemberCache memberCache() {
        return memberCache;
    }

    PendingKeyFilter pendingKeys() {
        return pendingKeys;
    }

    /** Returns the hash of this block or an ancestor, by height. */
    public Hash hashAt(long height) {
        for (BlockState state = this; state != null; state = state.parent) {
            if (state.height() == height) {
                return state.hash;
            }
        }
        return finalHashes.apply(height);
    }

    /** The configuration of the next block, and whether the epoch is ending. */
    public EpochInfo epochInfo() {
        return epochInfo;
    }

    /** Returns the active contract versions for the next block, and the pending ones; the same instance until they change. */
    public Versions versions() {
        return versions;
    }

    /** Whether this block has changed the {@link #versions}. */
    public boolean changesVersions() {
        return ReleaseActivation.changesVersions(changes);
    }

    /**
     * Returns the hash of the configuration that follows a child of this block. Avoids hashing in the usual case that it is
     * unchanged.
     */
    public Hash configHashOf(EpochInfo next) {
        boolean same = next.config().equals(epochInfo.config());
        return same ? header.nextConfigHash() : ConfigCodec.hash(next.config());
    }

    /** Drops the parent references once this block's state is persisted. */
    public void becameFinal() {
        parent = null;
    }

    /** Returns the block's position in the chain, as exposed to the application. */
    public BlockRef ref() {
        return new BlockRef(header.height(), hash, header.stateRoot(), Instant.ofEpochMilli(header.timestamp()));
    }

    public BlockHeader header() {
        return header;
    }

    public Hash hash() {
        return hash;
    }

    public long height() {
        return header.height();
    }

    public Bytes body() {
        return body;
    }

    /** Returns the transactions; empty for the head block loaded when the store was opened. */
    public List<EncodedTransaction> transactions() {
        return transactions;
    }

    /** Returns the receipts in order; empty for the head block loaded when the store was opened. */
    public List<Receipt> receipts() {
        return receipts.receipts();
    }

    public Bytes encodedReceipts() {
        return receipts.bytes();
    }

    public Map<HashedKey, Optional<Bytes>> changes() {
        return changes;
    }

    /** Returns the writes that have a history, in the order of execution. */
    public List<KeyWrite> writes() {
        return writes;
    }

    public StateTree tree() {
        return tree;
    }

    /** Returns the Merkle tree over all block hashes up to and including this one: the history root of its children. */
    public MerkleFrontier history() {
        return history;
    }

    /** Returns the parent, or null if this block is final. */
    public BlockState parent() {
        return parent;
    }

    /** Returns this block's writes to contract state. */
    public BlockChanges contractChanges() {
        List<StateEntry> entries = new ArrayList<>();
        changes().forEach((hashed, value) -> {
            if (!hashed.key().space().equals(StateKeys.LEDGER)) {
                entries.add(new StateEntry(hashed.key().space(), hashed.key().key(), value));
            }
        });
        return new BlockChanges(ref(), header().parent(), List.copyOf(entries));
    }
}
