package org.tallystick.internal.node.repair;

import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.api.PruneResult;
import org.tallystick.api.Retention;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.model.Genesis;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.spi.storage.Storage;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreCompactor.Effort;
import org.tallystick.spi.storage.StoreCompactor.Progress;

/** Prunes a store that no node has open, also on a full disk. */
public final class OfflinePruner {
    private OfflinePruner() {}

    /**
     * Opens, prunes and closes a store. Blocks until done.
     *
     * @param isCancelled checked between steps
     */
    public static PruneResult prune(
            Storage storage, Genesis genesis, Retention retention, BooleanSupplier isCancelled) {
        PruneResult result = pruneStore(storage, genesis, retention, isCancelled);
        return result.obstacle().isPresent() || isWritable(storage)
                ? result
                : new PruneResult(
                        result.bytesBefore(),
                        result.bytesAfter(),
                        result.firstRetained(),
                        Optional.of(PruneResult.Obstacle.DISK_SPACE));
    }

    /** Returns whether the storage has the space to run a node. May block. */
    public static boolean isWritable(Storage storage) {
        try {
            storage.probe();
            return true;
        } catch (StorageException e) {
            return false;
        }
    }

    private static PruneResult pruneStore(
            Storage storage, Genesis genesis, Retention retention, BooleanSupplier isCancelled) {
        try (LedgerStore store = storage.openForPruning(GenesisCodec.chainId(genesis), FinalChain.SCHEMA_VERSION)) {
            long bytesBefore = store.sizeInBytes();
            PruningRun run = new PruningRun(FinalChain.open(store, genesis, retention), store, retention, Effort.FULL);
            Progress progress = Progress.MORE;
            while (progress == Progress.MORE || progress == Progress.BUSY) {
                if (isCancelled.getAsBoolean()) {
                    throw new LedgerClosedException();
                } else if (run.isDeleting()) {
                    run.delete();
                } else {
                    progress = run.compact();
                }
            }
            return run.result(bytesBefore, store.sizeInBytes());
        }
    }
}
