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
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.registry.Versions;
import org.tallystick.internal.codec.ConfigCodec;
import org.tallystick.internal.codec.EncodedReceipts;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.crypto.MerkleFrontier;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.internal.trie.StateTree;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Receipt;
import org.tallystick.spi.consensus.EpochInfo;

/**
 * An executed block and the state after it. States of blocks that are not final hold their changes and look further
 * down their parents; below the last final block the store answers. Safe for use by several threads.
 */
public final class BlockState implements StateReads {
    private final BlockHeader header;
    private final Hash hash;
    private final Bytes body;
    private final List<EncodedTransaction> transactions;
    private final EncodedReceipts receipts;
    private final Map<HashedKey, Optional<Bytes>> changes;
    private final PendingKeyFilter pendingKeys;
    private final StateTree tree;
    private final MerkleFrontier history;
    private final StateReads store;
    private final EpochInfo epochInfo;
    private final Versions versions;
    private final LongFunction<Hash> finalHashes;
    private volatile BlockState parent;

    /** The results of an execution. */
    public record Executed(
            EncodedReceipts receipts, Map<HashedKey, Optional<Bytes>> changes, StateTree tree, EpochInfo epochInfo) {}

    /** A block executed on a parent. */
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
        this.pendingKeys = PendingKeyFilter.of(parent, changes.keySet());
        this.tree = executed.tree();
        this.history = parent.history.append(historyLeaf(hash));
        this.store = parent.store;
        this.epochInfo = executed.epochInfo();
        this.versions = ReleaseActivation.versions(parent, changes);
        this.finalHashes = parent.finalHashes;
    }

    /** The last final block, as found in the store; {@code finalHashes} gives the hash of a final one by height. */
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
        this.pendingKeys = PendingKeyFilter.NONE;
        this.tree = tree;
        this.history = history;
        this.store = store;
        this.epochInfo = epochInfo;
        this.versions = versions;
        this.finalHashes = finalHashes;
    }

    /** The leaf that a block makes in the history tree (RFC 6962). */
    public static Hash historyLeaf(Hash blockHash) {
        return org.tallystick.internal.crypto.MerkleTree.leafHash(blockHash.toBytes());
    }

    @Override
    public Bytes get(HashedKey key) {
        if (pendingKeys.mayHave(key.hash())) {
            for (BlockState state = this; state != null; state = state.parent) {
                Optional<Bytes> change = state.changes.get(key);
                if (change != null) {
                    return change.orElse(null);
                }
            }
        }
        return store.get(key);
    }

    PendingKeyFilter pendingKeys() {
        return pendingKeys;
    }

    /** The hash of this block or of one below it, by height. */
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

    /** The contracts that execute the next block, and those to come; the same object until they change. */
    public Versions versions() {
        return versions;
    }

    /** Whether this block has changed the {@link #versions}. */
    public boolean changesVersions() {
        return ReleaseActivation.changesVersions(changes);
    }

    /** The hash of the configuration that follows a child of this block; mostly this block's own, then nothing is hashed. */
    public Hash configHashOf(EpochInfo next) {
        boolean same = next.config().equals(epochInfo.config());
        return same ? header.nextConfigHash() : ConfigCodec.hash(next.config());
    }

    /** The store now holds this block's state, so the references to its parents are dropped. */
    public void becameFinal() {
        parent = null;
    }

    /** The block's place in the chain, as the application knows it. */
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

    /** The transactions; empty for the block that the store was opened at. */
    public List<EncodedTransaction> transactions() {
        return transactions;
    }

    /** The receipts, in order; empty for the block that the store was opened at. */
    public List<Receipt> receipts() {
        return receipts.receipts();
    }

    public Bytes encodedReceipts() {
        return receipts.bytes();
    }

    public Map<HashedKey, Optional<Bytes>> changes() {
        return changes;
    }

    public StateTree tree() {
        return tree;
    }

    /** The tree over the hashes of all blocks up to and with this one: the history root of its children. */
    public MerkleFrontier history() {
        return history;
    }

    /** The block below, or null when this one is final. */
    public BlockState parent() {
        return parent;
    }

    /** What this block has written in the state of contracts. */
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
