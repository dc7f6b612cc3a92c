package org.tallystick.api.bootstrap;

import java.nio.file.Path;
import java.util.Set;
import org.tallystick.api.PruneResult;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreReport;
import org.tallystick.internal.common.runtime.DedicatedThread;
import org.tallystick.internal.node.NodeFactory;
import org.tallystick.internal.node.lifecycle.HostEnvironment;
import org.tallystick.internal.node.repair.BackupService;
import org.tallystick.internal.node.repair.OfflinePruner;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.Storage;

/** Offline restore, pruning and verification of stores. */
public final class LedgerStores {
    private LedgerStores() {}

    /**
     * Restores a backup into empty storage. The vote journal is not restored, so a validator does not vote until it has
     * caught up with its {@linkplain LedgerBuilder#watermarks(Path) signing watermark}. Blocks on disk I/O.
     *
     * <p>The file is not trusted: its headers must be certified from the genesis on, and its blocks, indexes and states must match
     * them. After a failure the storage has no data, and opens only after a successful restore. The operator's consent to
     * code is not taken from the file; the node retains it in the watermark's directory. The history of keys is retained only
     * by the node that wrote the backup, which verifies its own signature; any other node
     * {@linkplain org.tallystick.api.LedgerOperations#rebuildHistory rebuilds} it on request.
     *
     * @param engine the ledger's engine, which verifies the certificates
     * @return the height of the backup's last block
     * @throws LedgerException if the file is unreadable, corrupt, modified or from another ledger, or the storage is not empty;
     *     also if the backup contains a recovery, which only the other overload can accept
     */
    public static long restore(Path file, Storage storage, Genesis genesis, ConsensusEngine engine) {
        return restore(file, storage, genesis, engine, HostEnvironment.open(() -> Checkpoint.of(genesis)), Set.of());
    }

    /**
     * Restores a backup, and also rejects one that does not prove the block of a trusted checkpoint, or ends before its epoch.
     *
     * @param trusted a checkpoint, or {@link Checkpoint#of} the genesis
     * @param recoveries the ids of the recoveries after the checkpoint that the backup may contain, as the current governors
     *     confirm them
     * @return the height of the backup's last block
     */
    public static long restore(
            Path file,
            Storage storage,
            Genesis genesis,
            ConsensusEngine engine,
            Checkpoint trusted,
            Set<Hash> recoveries) {
        return HostEnvironment.open(() -> DedicatedThread.call(
                "restore", () -> BackupService.restore(file, storage, genesis, engine, trusted, recoveries)));
    }

    /**
     * Deletes the blocks and historical state that a policy does not retain, and returns their space to the file system. Works on
     * a full disk. Retains the blocks that the node's consumers still needed when it stopped, within the policy's grace.
     * Blocks until done; after a
     * crash or a failure the store is intact, and the call can be repeated.
     *
     * @throws org.tallystick.spi.storage.StorageException when the store cannot be written, or a node has it open
     */
    public static PruneResult prune(Storage storage, Genesis genesis, Retention retention) {
        return HostEnvironment.open(() ->
                DedicatedThread.call("prune", () -> OfflinePruner.prune(storage, genesis, retention, () -> false)));
    }

    /**
     * Verifies a store and its logs without changing any file. Blocks until done.
     *
     * @param full whether to check every record, or only the last block and that the state's hashes lead to its root
     * @throws org.tallystick.spi.storage.StorageException when the store is missing or cannot be read, or a node has it open
     */
    public static StoreReport verify(Storage storage, Genesis genesis, boolean full) {
        return HostEnvironment.open(
                () -> DedicatedThread.call("verify", () -> NodeFactory.verify(storage, genesis, full)));
    }
}
