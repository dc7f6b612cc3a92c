package org.tallystick.internal.node.chain;

import java.util.Optional;
import org.tallystick.api.StoreReport;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.merkle.MerkleFrontier;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.ReadOnlyStore;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/**
 * Integrity check of a store: the blocks from the genesis on, receipts, indexes, and the state with its trie. It does not
 * verify certificates, which requires the engine, or re-execute blocks. Not thread-safe; blocks on disk I/O. Use a snapshot if
 * the node is running.
 */
public final class StoreVerifier {

    private final StoreReader store;
    private final StoreFindings findings = new StoreFindings();

    private StoreVerifier(StoreReader store) {
        this.store = store;
    }

    /**
     * Checks the last block and that the state hashes match its root, the minimum a node needs to run. Takes as long as opening
     * the store.
     */
    public static StoreReport quick(StoreReader store, Genesis genesis) {
        return new StoreVerifier(store).run(genesis, false);
    }

    /** Checks every record, with a few thousand in memory at a time. */
    public static StoreReport full(StoreReader store, Genesis genesis) {
        return new StoreVerifier(store).run(genesis, true);
    }

    /** Runs the full or the quick check, and also reports what the storage has found in its logs. */
    public static StoreReport check(ReadOnlyStore store, Genesis genesis, boolean full) {
        StoreVerifier verifier = new StoreVerifier(store.snapshot());
        store.corruption().forEach(what -> verifier.findings.add(new StoreReport.BadLog(what)));
        return verifier.run(genesis, full);
    }

    /** Checks every state record, and adds errors to the findings. */
    public static void state(StoreReader store, Hash root, StoreFindings findings) {
        new StateVerifier(store, findings).run(root, true);
    }

    /** Checks every record of the historical state and of the history of keys, and adds errors to the findings. */
    public static void oldState(StoreReader store, long head, StoreFindings findings) {
        new StateHistoryVerifier(store, findings)
                .run(head, Columns.Retained.read(store).boundary());
        new KeyHistoryVerifier(store, findings, head).run();
    }

    private StoreReport run(Genesis genesis, boolean full) {
        Columns.Head head;
        try {
            byte[] stored = store.get(ColumnFamily.META, Columns.HEAD);
            if (stored == null) {
                findings.head("there is none: the store is empty");
                return findings.report(-1);
            }
            head = Columns.Head.decode(stored);
        } catch (MalformedException | IllegalArgumentException | StorageException e) {
            findings.head(unreadable("it", e));
            return findings.report(-1);
        }
        try {
            Optional<BlockHeader> last = header(head.height());
            if (last.isPresent()) {
                checkHead(head, last.get());
                new StateVerifier(store, findings).run(last.get().stateRoot(), full);
            }
            if (full) {
                checkChain(genesis, head);
            }
            if (full && last.isPresent()) { // otherwise the head's height, which bounds these checks, may be corrupt
                oldState(store, head.height(), findings);
                checkHistory(last.get());
            }
        } catch (StorageException e) {
            findings.head(unreadable("the chain metadata", e));
        }
        return findings.report(head.height());
    }

    private void checkHead(Columns.Head head, BlockHeader header) {
        if (head.history().size() != head.height() + 1) {
            findings.head("the last block is " + head.height() + ", but the history has "
                    + head.history().size() + " blocks");
        }
        if (head.height() > 0 && store.get(ColumnFamily.CERTIFICATES, Columns.height(head.height())) == null) {
            findings.block(head.height(), "the last block has no certificate");
        }
        if (header.height() != head.height()) {
            findings.block(head.height(), "the header belongs to block " + header.height());
        }
    }

    /**
     * Scans all headers upwards. If the node started from a snapshot, the headers of skipped blocks may be missing; the
     * history tree cannot be rebuilt after such a gap.
     */
    private void checkChain(Genesis genesis, Columns.Head head) {
        Columns.Retained retained = Columns.Retained.read(store);
        Optional<MerkleFrontier> history = Optional.of(MerkleFrontier.EMPTY);
        Optional<Hash> parent = Optional.of(Hash.ZERO);
        for (long height = 0; height <= head.height(); height++) {
            if (!retained.contains(height) && store.get(ColumnFamily.HEADERS, Columns.height(height)) == null) {
                long keptFrom = retained.gaps().nextOutside(Math.max(height, retained.boundary()));
                height = Math.min(
                        new ChainReader(store)
                                .first(ColumnFamily.HEADERS, height)
                                .orElse(keptFrom),
                        keptFrom);
                history = Optional.empty();
                parent = Optional.empty();
            }
            Optional<BlockHeader> header = header(height);
            if (header.isEmpty()) {
                return; // later blocks cannot be linked to the chain
            }
            Hash hash = HeaderCodec.hash(header.get());
            checkLinks(header.get(), height, parent, history);
            long at = height;
            BlockHeader here = header.get();
            new BlockRecordChecker(
                            store,
                            genesis,
                            () -> EpochTransitionStore.after(store, here).orElse(genesis.config()),
                            (of, its, certificate) -> Optional.empty())
                    .examine(height, Optional.of(hash), retained.contains(height), Optional.empty())
                    .corrupt()
                    .forEach(what -> findings.block(at, what));
            history = history.map(tree -> tree.append(BlockState.historyLeaf(hash)));
            parent = Optional.of(hash);
            findings.blocks++;
            if (height == 0 && !header.get().equals(GenesisState.header(genesis))) {
                findings.block(0, "the first block does not match the genesis");
            }
        }
        if (history.isPresent() && !history.get().equals(head.history())) {
            findings.head("the history does not match the stored blocks");
        }
    }

    private void checkHistory(BlockHeader last) {
        HistoryCheck check = new HistoryCheck(store, last);
        while (!check.isFinished()) {
            long height = check.height();
            if (!check.next(1).changes().isEmpty()) {
                findings.block(height, "its part of the history is missing or corrupt");
            }
        }
    }

    private Optional<BlockHeader> header(long height) {
        try {
            Optional<BlockHeader> header = new ChainReader(store).header(height);
            if (header.isEmpty()) {
                findings.block(height, "the header is missing");
            }
            return header;
        } catch (StorageException e) {
            findings.block(height, unreadable("the header", e));
            return Optional.empty();
        }
    }

    private void checkLinks(BlockHeader header, long height, Optional<Hash> parent, Optional<MerkleFrontier> history) {
        if (header.height() != height) {
            findings.block(height, "the header belongs to block " + header.height());
        }
        if (parent.isPresent() && !header.parent().equals(parent.get())) {
            findings.block(height, "its parent is " + header.parent() + ", but the block below is " + parent.get());
        }
        if (history.isPresent() && !header.historyRoot().equals(history.get().root())) {
            findings.block(height, "its history root does not match the preceding blocks");
        }
    }

    private static String unreadable(String what, Exception cause) {
        if (cause instanceof StorageException e && e.kind() != StorageException.Kind.CORRUPT) {
            throw e; // an I/O failure does not imply corrupt data
        }
        return what + " cannot be read: " + cause.getMessage();
    }
}
