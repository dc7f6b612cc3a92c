package org.tallystick.api;

import java.nio.file.Path;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.internal.lifecycle.HostEnvironment;
import org.tallystick.internal.node.NodeFactory;
import org.tallystick.internal.repair.BackupService;
import org.tallystick.internal.runtime.OwnThread;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.storage.Storage;

/** Restores and verifies stores that no node has open. */
public final class LedgerStores {
    private LedgerStores() {}

    /**
     * Reads a backup into an empty storage. A validator opened on it has lost its record of votes, so it does not vote until
     * the others have confirmed that they hold none of it, or until the next epoch. Blocks on the disk.
     *
     * @throws LedgerException when the file cannot be read, is damaged or another ledger's, or the storage is not empty
     */
    public static void restore(Path file, Storage storage, Genesis genesis) {
        HostEnvironment.open(() ->
                OwnThread.call("restore", () -> BackupService.restore(file, storage, GenesisCodec.chainId(genesis))));
    }

    /**
     * Checks a store and changes nothing in it. Blocks until it is done.
     *
     * @param full whether to check every record, or only the last block and that the state's hashes lead to its root
     * @throws org.tallystick.spi.storage.StorageException when the store cannot be read, or a node has it open
     */
    public static StoreReport verify(Storage storage, Genesis genesis, boolean full) {
        return HostEnvironment.open(() -> OwnThread.call("verify", () -> NodeFactory.verify(storage, genesis, full)));
    }
}
