package org.tallystick.consensus.poa;

import java.util.List;
import java.util.Set;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultType;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;
import org.tallystick.testkit.sim.byzantine.Silent;
import org.tallystick.testkit.sim.fault.FaultCatalogue;

/**
 * The engine {@code poa} in simulations, within what it assumes: the same few authorities stop and come back, are cut off
 * from all others, have wrong clocks or lose their disks; messages come twice, late and in disorder, but among those
 * connected before a backup acts; and nobody lies. Connections between just any two do not break: for the second or so until
 * they are back, others than those few are cut off, and from some only.
 */
public final class PoaSimEngine implements SimEngine {
    private static final Set<String> BEARABLE = Set.of(
            "nondeterministic-call",
            "slow-call",
            "crash",
            "crash-in-sync",
            "crash-in-commit",
            "crash-loop",
            "pause",
            "torn-write",
            "failing-disk",
            "full-disk",
            "clock-freeze",
            "clock-skew",
            "clock-jumps",
            "isolated",
            "duplication",
            "reordering",
            "delay",
            "lost-disk",
            "amnesia",
            "bit-flips",
            "lying-sync");

    /** In ms; several combined delays, including the round trip to fetch a parent, stay below the minimum backup delay. */
    private static final double MAX_DELAY = 5;

    /** Makes one; all are alike. */
    public PoaSimEngine() {}

    @Override
    public String name() {
        return PoaEngine.NAME;
    }

    @Override
    public ConsensusEngine engine() {
        return new PoaEngine();
    }

    @Override
    public ConsensusEngine twin() {
        return engine();
    }

    @Override
    public List<ByzantineBehaviour> byzantine() {
        return List.of(new Silent());
    }

    @Override
    public List<Integer> clusterSizes() {
        return List.of(4, 4, 4, 5, 7);
    }

    @Override
    public boolean tolerates(FaultType fault) {
        return BEARABLE.contains(fault.name());
    }

    @Override
    public SimFault clamp(SimFault drawn) {
        Fault fault = drawn.fault();
        boolean late = fault.name().equals("reordering") || fault.name().equals("delay");
        return late && fault.value() > MAX_DELAY
                ? drawn.with(FaultCatalogue.type(fault.name()).factory().apply(MAX_DELAY))
                : drawn;
    }

    @Override
    public boolean requiresConfinedFaults() {
        return true;
    }

    @Override
    public boolean toleratesTwins() {
        return false;
    }
}
