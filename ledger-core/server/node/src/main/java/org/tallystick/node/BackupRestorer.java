package org.tallystick.node;

import java.nio.file.Path;
import java.util.Set;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.node.internal.JoinCheckpoint;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.Storage;

/** Restores a backup, verified with the engine, checkpoint and recoveries that a node's settings trust. */
record BackupRestorer(NodeSettings settings) {
    /** Returns the height of the backup's last block. Blocks. */
    long restore(Path backup, Storage target, Genesis genesis) {
        ConsensusEngine engine = settings.engines()
                .find(genesis.engine())
                .orElseThrow(() -> settings.wrong(
                        Setting.ENGINE_JARS, "the ledger runs the engine " + genesis.engine() + "; name its jar"));
        Checkpoint trusted = new NodeTrust(settings).configured().orElseGet(() -> Checkpoint.of(genesis));
        Set<Hash> recoveries = Set.copyOf(settings.each(Setting.RECOVERIES, Hash::fromHex));
        long height = LedgerStores.restore(backup, target, genesis, engine, trusted, recoveries);
        new JoinCheckpoint(settings.path(Setting.DIRECTORY)).delete(); // no peer may have the blocks up to it
        return height;
    }
}
