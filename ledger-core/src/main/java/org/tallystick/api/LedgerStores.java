package org.tallystick.api;

import java.nio.file.Path;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.lifecycle.HostEnvironment;
import org.tallystick.internal.node.NodeFactory;
import org.tallystick.internal.repair.BackupService;
import org.tallystick.internal.runtime.DedicatedThread;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.storage.Storage;

/** Offline restore and verification of stores. */
public final class LedgerStores {
    private LedgerStores() {}

    /**
     * Restores a backup into empty storage. The vote journal is not restored, so a validator does not vote until it has
     * caught up with its {@linkplain LedgerBuilder#watermarks(Path) signing watermark}. Blocks on disk I/O.
     *
     * @throws LedgerException if the file is unreadable, corrupt or from another ledger, or the storage is not empty
     */
    public static void restore(Path file, Storage storage, Genesis genesis) {
        HostEnvironment.open(() -> DedicatedThread.call(
                "restore", () -> BackupService.restore(file, storage, GenesisCodec.chainId(genesis))));
    }

    /**
     * Verifies a store without modifying it. Blocks until done.
     *
     * @param full whether to check every record, or only the last block and that the state's hashes lead to its root
     * @throws org.tallystick.spi.storage.StorageException when the store cannot be read, or a node has it open
     */
    public static StoreReport verify(Storage storage, Genesis genesis, boolean full) {
        return HostEnvironment.open(
                () -> DedicatedThread.call("verify", () -> NodeFactory.verify(storage, genesis, full)));
    }
}
