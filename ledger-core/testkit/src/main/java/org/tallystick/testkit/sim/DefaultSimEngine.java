package org.tallystick.testkit.sim;

import java.util.List;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;
import org.tallystick.testkit.sim.byzantine.Silent;

/** The adapter of {@link SimEngine#of}, which derives everything from what the engine declares. */
record DefaultSimEngine(ConsensusEngine engine) implements SimEngine {
    /** A failed view may take a timeout in each of three phases, or a block may need three consecutive views. */
    private static final int TIMEOUTS_PER_LEADER = 3;

    @Override
    public String name() {
        return engine.name();
    }

    @Override
    public ConsensusEngine twin() {
        return engine;
    }

    @Override
    public List<ByzantineBehaviour> byzantine() {
        return isByzantine() ? SimEngine.super.byzantine() : List.of(new Silent());
    }

    @Override
    public boolean toleratesTwins() {
        return isByzantine();
    }

    @Override
    public boolean tolerates(FaultType fault) {
        if (fault.scope() == FaultType.Scope.CALLS) {
            return engine.certifiesHonestExecution();
        }
        // forgetting a vote, or proposing a false time, is a Byzantine fault
        boolean isByzantineFault = fault.costsVotes() || fault.scope() == FaultType.Scope.CLOCK;
        return (isByzantine() || !isByzantineFault) && SimEngine.super.tolerates(fault);
    }

    @Override
    public long recoveryBound(SimCluster.Shape shape) {
        return TIMEOUTS_PER_LEADER * SimEngine.super.recoveryBound(shape);
    }

    private boolean isByzantine() {
        return engine.faultModel().isByzantine();
    }
}
