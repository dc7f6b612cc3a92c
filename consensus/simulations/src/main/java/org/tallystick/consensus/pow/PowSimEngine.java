package org.tallystick.consensus.pow;

import java.util.List;
import java.util.Set;
import org.tallystick.model.Bytes;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultType;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.SimLatency;
import org.tallystick.testkit.sim.SimProfile;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;
import org.tallystick.testkit.sim.byzantine.Silent;
import org.tallystick.testkit.sim.byzantine.Withholding;
import org.tallystick.testkit.sim.fault.FaultCatalogue;

/**
 * Simulates {@code pow} within its assumptions: real proofs of work at a tiny difficulty, 200 attempts per second per node, a
 * block every 0.4 s under load, and a comparatively fast network. One miner may withhold blocks while another crashes, loses
 * its disk and returns, so most of the hash power is always honest. Messages are duplicated, slightly delayed and reordered.
 * There are no partitions, since an isolated node could finalise its own fork.
 */
public final class PowSimEngine implements SimEngine {
    private static final PowSettings SETTINGS = PowSettings.of(6, 400, 20_000, 4 * 80);

    /** With one faulty miner against two honest ones, a chain of its own overtakes from 20 behind once in a million. */
    private static final PowSettings DEEP = PowSettings.of(20, 400, 20_000, 4 * 80);

    private static final PowMining RATE = new PowMining(2, 10);

    /** A block interval of this many network delays keeps forks far shorter than the confirmation depth. */
    private static final int DELAYS_PER_INTERVAL = 4;

    private static final Set<String> BEARABLE = Set.of(
            "nondeterministic-call",
            "slow-call",
            "crash",
            "crash-in-sync",
            "crash-in-commit",
            "crash-loop",
            "power-cut",
            "pause",
            "torn-write",
            "failing-disk",
            "full-disk",
            "lost-disk",
            "rolled-back-disk",
            "bit-flips",
            "amnesia",
            "clock-freeze",
            "lying-sync",
            "duplication",
            "reordering",
            "delay");

    /** In ms, against 400 from block to block. */
    private static final double MAX_DELAY = 20;

    /**
     * Faults that eventually isolate a miner. Peers ban a node after ten invalid responses, and each of its blocks is one.
     * Another fault that ends during a global power cut restarts its machine alone. A node with a frozen clock sees all other
     * blocks as being from the future.
     */
    private static final Set<String> ISOLATING_FAULTS = Set.of("lying-sync", "power-cut", "clock-freeze");

    /** In ns; alone for that long and until the others are back, a miner does not get 20 blocks far. */
    private static final long MAX_PARTITION = 5_000_000_000L;

    /** Makes one; all are alike. */
    public PowSimEngine() {}

    @Override
    public String name() {
        return PowEngine.NAME;
    }

    @Override
    public ConsensusEngine engine() {
        return new PowEngine(RATE);
    }

    @Override
    public ConsensusEngine twin() {
        return engine();
    }

    @Override
    public Bytes settings() {
        return SETTINGS.encode();
    }

    /** Sets the difficulty for the miners' combined hash rate, and lengthens the block interval on a slow network. */
    @Override
    public Bytes settingsFor(int validators, long maxDelayNanos) {
        int intervalMs = (int) Math.max(SETTINGS.intervalMs(), DELAYS_PER_INTERVAL * maxDelayNanos / 1_000_000);
        long attempts = (long) validators * RATE.batchSize() * intervalMs / RATE.pauseMs();
        int halfLifeMs = SETTINGS.halfLifeMs() / SETTINGS.intervalMs() * intervalMs;
        return PowSettings.of(SETTINGS.depth(), intervalMs, halfLifeMs, attempts)
                .encode();
    }

    @Override
    public Bytes settingsUnderFaults() {
        return DEEP.encode();
    }

    @Override
    public int maxFaulty(int validators) {
        return 1;
    }

    @Override
    public List<Integer> clusterSizes() {
        return List.of(4, 4, 4, 5, 7);
    }

    @Override
    public boolean requiresConfinedFaults() {
        return true;
    }

    @Override
    public List<ByzantineBehaviour> byzantine() {
        return List.of(new Silent(), new Withholding(), new PrivateMining());
    }

    @Override
    public boolean tolerates(FaultType fault) {
        return BEARABLE.contains(fault.name());
    }

    /** Honest miners do not mine while a call holds them up, so a private miner can have most of the hash power meanwhile. */
    @Override
    public boolean toleratesBesideByzantine(FaultType fault) {
        return !fault.name().equals("slow-call");
    }

    @Override
    public SimFault clamp(SimFault drawn) {
        Fault fault = drawn.fault();
        if (ISOLATING_FAULTS.contains(fault.name())) {
            return drawn.withDuration(Math.min(drawn.duration(), MAX_PARTITION));
        }
        boolean late = fault.name().equals("reordering") || fault.name().equals("delay");
        return late && fault.value() > MAX_DELAY
                ? drawn.with(FaultCatalogue.type(fault.name()).factory().apply(MAX_DELAY))
                : drawn;
    }

    @Override
    public boolean toleratesTwins() {
        return false;
    }

    @Override
    public SimProfile network(SimLatency drawn) {
        return SimLatency.LAN;
    }
}
