package org.tallystick.internal.node;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.node.chain.AncestryVerifier;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.lifecycle.NodeLifecycle;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.storage.StorageException;

/** Prevents a node from running on a chain that conflicts with its operator's checkpoint. */
record CheckpointGuard(Checkpoint trusted, NodeLifecycle lifecycle) {
    /**
     * Weak subjectivity check: rejects a node whose last block and checkpoint are both older than the trusting period, since
     * their validators may have unbonded. A node that forms a quorum alone is exempt.
     */
    static void requireRecent(SyncLimits limits, BlockState head, NodeId self, long nowMs) {
        ValidatorSet validators = head.epochInfo().config().validators();
        if (limits.trustingPeriod().isEmpty()
                || validators.powerOf(i -> validators.get(i).node().equals(self)) >= validators.quorum()) {
            return;
        }
        Duration period = limits.trustingPeriod().get();
        Instant headTime = Instant.ofEpochMilli(head.header().timestamp());
        Optional<Checkpoint> ahead = limits.checkpoint().filter(given -> given.height() > head.height());
        Instant since =
                ahead.flatMap(Checkpoint::trust).map(Checkpoint.Trust::since).orElse(headTime);
        if (Duration.between(since, Instant.ofEpochMilli(nowMs)).compareTo(period) >= 0) {
            throw new LedgerException("the newest block that this node trusts dates from " + since
                    + ", longer ago than the trusting period of " + period
                    + ", so its validators may have unbonded and signed another history; give the node a recent"
                    + " checkpoint from a member that you trust. If the whole network has been idle or halted"
                    + " since then, open the node once with a longer trusting period (the setting trusting-days)");
        }
    }

    /** Validates the checkpoint against the ledger and, if it has reached that height, the stored chain. */
    void requireConsistent(Genesis genesis, FinalChain chain, ConsensusEngine engine) {
        Hash chainId = chain.head().header().chainId();
        if (!trusted.chainId().equals(chainId)) {
            throw new LedgerException("the checkpoint belongs to ledger " + trusted.chainId() + ", not " + chainId);
        }
        if (!engine.finalityVerifier(trusted.config().parameters()).supportsLightClients()) {
            throw new LedgerException("the engine " + engine.name() + " does not support checkpoints");
        }
        Optional<Hash> stored =
                StorageException.unlessCorrupt(() -> chain.reader().hash(trusted.height()));
        if (trusted.height() > 0 && stored.isPresent() && !stored.get().equals(trusted.block())) {
            throw new LedgerException("block " + trusted.height() + " is " + stored.get() + " in the store, but "
                    + trusted.block() + " in the checkpoint; if the checkpoint is correct, start with an empty store");
        }
        if (chain.head().height() >= trusted.height() && !hasTrustedEpoch(genesis, chain)) {
            throw new LedgerException("the store has reached block " + trusted.height()
                    + ", but not with the validators"
                    + " and governors that epoch " + trusted.config().epoch()
                    + " has in the checkpoint; if the checkpoint is correct, start with an empty store");
        }
        if (trusted.height() > 0
                && chain.head().height() >= trusted.height()
                && !new AncestryVerifier(chain.reader().store())
                        .proves(chain.head().header(), trusted.height(), trusted.block())) {
            throw new LedgerException("the store does not prove that it continues block " + trusted.height()
                    + " in the checkpoint; it is on another branch, or skipped that block with a snapshot."
                    + " Use a recent checkpoint from a member that you trust");
        }
    }

    /**
     * Returns whether the stored chain passes through the checkpoint's configuration. Former validators can sign
     * any history root, and can end their branch with the real next
     * configuration, so above the checkpoint a block must also have been produced under it.
     */
    private boolean hasTrustedEpoch(Genesis genesis, FinalChain chain) {
        LedgerConfig config = trusted.config();
        BlockState head = chain.head();
        if (head.epochInfo().config().epoch() == config.epoch()) {
            boolean hasBlock = head.header().configHash().equals(ConfigCodec.hash(config));
            return head.epochInfo().config().equals(config) && (hasBlock || head.height() == trusted.height());
        } else if (config.epoch() == 0) {
            return genesis.config().equals(config);
        }
        return chain.reader().config(config.epoch()).equals(Optional.of(config));
    }

    /** Checks newly final blocks. An engine may finalize blocks from its journal without receiving any peer message. */
    void finalized(List<BlockState> blocks) {
        for (BlockState block : blocks) {
            if (block.height() == trusted.height() && !block.hash().equals(trusted.block())) {
                lifecycle.fail(Findings.diverged(block.height(), "checkpoint", trusted.block(), block.hash()));
            }
        }
    }
}
