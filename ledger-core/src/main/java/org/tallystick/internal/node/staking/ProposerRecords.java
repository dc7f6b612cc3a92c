package org.tallystick.internal.node.staking;

import org.tallystick.contract.StateMap;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.PendingBlock;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.Genesis;
import org.tallystick.model.PublicKey;

/** Records each validator's latest block in the state, from which the {@code staking} contract derives uptime and rewards. */
public final class ProposerRecords {
    private ProposerRecords() {}

    /** Records the proposer of a block's parent. Does nothing without staking, or after a genesis or recovery block. */
    public static void recordParent(PendingBlock block) {
        PublicKey proposer = block.parent().header().proposer();
        if (block.contracts().has(Genesis.STAKING_CONTRACT)
                && block.config().validators().indexOf(proposer).isPresent()) {
            StateMap<PublicKey, Long> lastBlocks = BuiltInContracts.staking().lastBlocks();
            HashedKey key = HashedKey.of(StateKey.of(Genesis.STAKING_CONTRACT, lastBlocks.stateKey(proposer)));
            block.state().put(key, lastBlocks.encode(block.parent().height()));
        }
    }
}
