package org.tallystick.internal.execution;

import java.util.Optional;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceState;
import org.tallystick.contract.governance.ScheduledChange;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.model.Genesis;
import org.tallystick.model.LedgerConfig;
import org.tallystick.spi.consensus.EpochInfo;

/**
 * Resolves the active validators and parameters from the state. The genesis configuration applies until governance schedules
 * another, which takes effect in the block after its epoch boundary. Stateless.
 */
public final class EpochConfigResolver {
    private static final HashedKey SCHEDULED =
            HashedKey.of(StateKey.of(GovernanceContract.ID, GovernanceState.SCHEDULED));

    private EpochConfigResolver() {}

    /** Returns the epoch information after a block whose transactions have been executed. */
    static EpochInfo after(PendingBlock block) {
        EpochInfo before = block.parent().epochInfo();
        StateOverlay state = block.state();
        long height = block.height();
        boolean isGoverned = block.contracts().has(GovernanceContract.ID);
        if (!isGoverned || (!before.isEnding() && !state.changes().containsKey(SCHEDULED))) {
            return before;
        }
        Optional<ScheduledChange> scheduled = GovernanceState.scheduled(reader(state));
        if (scheduled.isEmpty() || scheduled.get().boundary() < height) {
            return before;
        }
        return scheduled.get().boundary() == height
                ? new EpochInfo(scheduled.get().config(), 0)
                : new EpochInfo(before.config(), scheduled.get().boundary());
    }

    /** Returns the epoch information after a block, from its post-state alone. */
    public static EpochInfo at(Genesis genesis, long height, StateReads state) {
        if (genesis.governance().isEmpty()) {
            return new EpochInfo(genesis.config(), 0);
        }
        LedgerConfig config = GovernanceState.activeConfig(reader(state), height + 1);
        long boundary = GovernanceState.scheduled(reader(state))
                .map(ScheduledChange::boundary)
                .orElse(0L);
        return new EpochInfo(config, boundary > height ? boundary : 0);
    }

    /** Returns a reader for the governance contract's state. */
    public static StateReader reader(StateReads state) {
        return state.of(GovernanceContract.ID);
    }
}
