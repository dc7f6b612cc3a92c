package org.tallystick.internal.node;

import java.util.List;
import org.tallystick.api.Health.Failure;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.lifecycle.NodeLifecycle;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.StorageException;

/** Keeps a node from running on a chain that contradicts its operator's checkpoint. */
record CheckpointGuard(Checkpoint trusted, NodeLifecycle lifeCycle) {
    /** Checks the checkpoint against the ledger, and against the stored block of its height if there is one. */
    void requireFits(FinalChain chain, ConsensusEngine engine) {
        Hash chainId = chain.head().header().chainId();
        if (!trusted.chainId().equals(chainId)) {
            throw new LedgerException("the checkpoint is of the ledger " + trusted.chainId() + ", not " + chainId);
        }
        if (!engine.finalityVerifier(trusted.config().parameters()).supportsLightClients()) {
            throw new LedgerException("the engine " + engine.name() + " does not support checkpoints");
        }
        Hash stored = StorageException.unlessCorrupt(() -> chain.reader().header(trusted.height()))
                .map(HeaderCodec::hash)
                .orElse(trusted.block());
        if (trusted.height() > 0 && !stored.equals(trusted.block())) {
            throw new LedgerException("block " + trusted.height() + " is " + stored + " in the store, but "
                    + trusted.block() + " by the checkpoint; if that is right, begin with an empty store");
        }
    }

    /** Blocks have become final. Consensus may bring them, although the node downloads none below the checkpoint. */
    void finalized(List<BlockState> blocks) {
        for (BlockState block : blocks) {
            if (block.height() == trusted.height() && !block.hash().equals(trusted.block())) {
                lifeCycle.fail(new Failure.Diverged(block.height(), "checkpoint", trusted.block(), block.hash()));
            }
        }
    }
}
