package org.tallystick.testkit.sim.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.testkit.sim.FaultType;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimCosts;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.SimLatency;
import org.tallystick.testkit.sim.SimOutage;
import org.tallystick.testkit.sim.SimProfile;
import org.tallystick.testkit.sim.byzantine.ByzantineBehaviour;
import org.tallystick.testkit.sim.fault.FaultCatalogue;

/**
 * The complete input of a simulation run. {@link ScenarioText} formats and parses it.
 *
 * @param seed the seed of the other fields, and of all randomness during the run
 * @param shape the cluster
 * @param network the network profile
 * @param accounts number of accounts that transfer tokens
 * @param lanes number of lanes per account
 * @param pause a client's maximum think time, in nanoseconds
 * @param maliciousClient whether an additional, malicious client breaks every rule
 * @param heights the height that the chain must reach before the faults end
 * @param minDuration the minimum duration of the workload, in nanoseconds
 * @param faults ordered by height
 * @param outage an optional outage after the faults
 * @param costs the processor costs of every machine
 */
public record Scenario(
        long seed,
        SimCluster.Shape shape,
        SimProfile network,
        int accounts,
        int lanes,
        long pause,
        boolean maliciousClient,
        long heights,
        long minDuration,
        List<SimFault> faults,
        Optional<SimOutage> outage,
        SimCosts costs) {
    /** The minimum height of a random scenario. */
    public static final int MIN_HEIGHTS = 50;

    /** The minimum number of faults in a random scenario. */
    public static final int MIN_FAULTS = 3;

    /** Maximum fault durations in ms: for most faults, and for one in twelve. */
    private static final int USUAL_MAX_FAULT_MS = 15_000;

    private static final int MAX_FAULT_MS = 200_000;

    /** Copies the list. */
    public Scenario {
        faults = List.copyOf(faults);
    }

    /** A scenario without an outage or processor costs. */
    public Scenario(
            long seed,
            SimCluster.Shape shape,
            SimProfile network,
            int accounts,
            int lanes,
            long pause,
            boolean maliciousClient,
            long heights,
            long minDuration,
            List<SimFault> faults) {
        this(
                seed,
                shape,
                network,
                accounts,
                lanes,
                pause,
                maliciousClient,
                heights,
                minDuration,
                faults,
                Optional.empty(),
                SimCosts.NONE);
    }

    /** Returns a copy with other faults. */
    public Scenario with(List<SimFault> others) {
        return new Scenario(
                seed,
                shape,
                network,
                accounts,
                lanes,
                pause,
                maliciousClient,
                heights,
                minDuration,
                others,
                outage,
                costs);
    }

    /** Returns a copy with another outage, or none. */
    public Scenario with(Optional<SimOutage> other) {
        return new Scenario(
                seed,
                shape,
                network,
                accounts,
                lanes,
                pause,
                maliciousClient,
                heights,
                minDuration,
                faults,
                other,
                costs);
    }

    /** Returns a copy with other processor costs. */
    public Scenario with(SimCosts other) {
        return new Scenario(
                seed,
                shape,
                network,
                accounts,
                lanes,
                pause,
                maliciousClient,
                heights,
                minDuration,
                faults,
                outage,
                other);
    }

    /** How many validators are faulty, have lost their votes, or are dead when an outage ends. */
    public int missing() {
        long struck = faults.stream()
                .filter(fault -> FaultCatalogue.type(fault.fault().name()).costsVotes())
                .map(SimFault::machine)
                .distinct()
                .count();
        return shape.faulty() + (int) struck + outage.map(o -> o.dead().size()).orElse(0);
    }

    /** Returns a copy with another cluster. */
    public Scenario with(SimCluster.Shape other) {
        Optional<SimOutage> there = outage.map(each -> each.among(other.validators()));
        return new Scenario(
                seed,
                other,
                network,
                accounts,
                lanes,
                pause,
                maliciousClient,
                heights,
                minDuration,
                faults,
                there,
                costs);
    }

    /** Returns a copy whose ledger starts on another protocol version. */
    public Scenario withProtocol(int protocol) {
        return with(new SimCluster.Shape(
                shape.validators(),
                shape.observers(),
                shape.twins(),
                shape.byzantine(),
                shape.parameters().toBuilder().protocol(protocol).build(),
                shape.engine()));
    }

    /** Generates a scenario for an engine's {@linkplain SimEngine#of default adapter}. */
    public static Scenario random(long seed, ConsensusEngine engine) {
        return random(seed, SimEngine.of(engine));
    }

    /**
     * Generates a scenario from the seed alone: one of the engine's {@linkplain SimEngine#clusterSizes cluster sizes}, at most
     * f faulty validators, at least 50 heights and at least 3 faults.
     */
    public static Scenario random(long seed, SimEngine engine) {
        Scenario changed = withChanges(withFaults(seed, engine), engine, FaultType.Scope.VALIDATORS, 2);
        changed = withChanges(changed, engine, FaultType.Scope.CALLS, 23);
        changed = withOutage(withChanges(changed, engine, FaultType.Scope.RULES, 5), engine);
        return withRandomProtocol(withSyncFaults(changed, engine));
    }

    /** Starts on an earlier protocol if the scenario raises it, and in every tenth other one; otherwise on the latest. */
    private static Scenario withRandomProtocol(Scenario scenario) {
        SplittableRandom random = randomSource(scenario.seed(), 31);
        boolean raises = scenario.faults().stream()
                .anyMatch(fault -> fault.fault().name().equals("raise-protocol"));
        return scenario.withProtocol(
                raises || random.nextInt(10) == 0
                        ? random.nextInt(1, Parameters.MAX_PROTOCOL)
                        : Parameters.MAX_PROTOCOL);
    }

    /**
     * Adds a node that falls behind, and mostly a peer that lies to it, to every third scenario in which all validators can vote.
     * Only a third of those outgrow the shortest retention, since that takes five times as many blocks as the rest of a run.
     */
    private static Scenario withSyncFaults(Scenario scenario, SimEngine engine) {
        SplittableRandom random = randomSource(scenario.seed(), 30);
        List<FaultType> types = FaultCatalogue.types().stream()
                .filter(type -> type.scope() == FaultType.Scope.SYNC)
                .toList();
        boolean canAllVote = scenario.with(Optional.empty()).missing() == 0
                && scenario.faults().stream()
                        .noneMatch(fault -> fault.fault().name().equals("age"));
        if (!types.stream().allMatch(engine::tolerates) || !canAllVote || random.nextInt(3) != 0) {
            return scenario;
        }
        int machines = scenario.shape().machines();
        int absent = random.nextInt(machines);
        boolean isLong = random.nextInt(3) == 0;
        List<String> names = isLong
                ? List.of(
                        SimCatchUp.MIXED_RETENTION,
                        random.nextInt(4) == 0 ? SimCatchUp.LATE_JOIN : SimCatchUp.LONG_ABSENCE)
                : List.of(SimCatchUp.LATE_JOIN);
        List<SimFault> faults = new ArrayList<>(scenario.faults());
        for (String name : names) {
            faults.add(new SimFault(FaultCatalogue.parse(name), 1, 0, 0, absent, random.nextLong(Long.MAX_VALUE)));
        }
        if (!isLong || random.nextInt(4) != 0) {
            List<FaultType> lies = types.stream().filter(FaultType::costsVotes).toList();
            faults.add(new SimFault(
                    lies.get(random.nextInt(lies.size())).createDefault(),
                    1 + random.nextLong(scenario.heights() - 1),
                    0,
                    (long) (1e6 * Math.pow(USUAL_MAX_FAULT_MS, random.nextDouble())),
                    (absent + 1 + random.nextInt(machines - 1)) % machines,
                    random.nextLong(Long.MAX_VALUE)));
        }
        faults.sort(Comparator.comparingLong(SimFault::atHeight));
        return scenario.with(faults);
    }

    /** Appends an outage to every fourth scenario, if the engine tolerates outages. */
    private static Scenario withOutage(Scenario scenario, SimEngine engine) {
        SplittableRandom random = randomSource(scenario.seed(), 4);
        if (!engine.toleratesOutages() || random.nextInt(4) != 0) {
            return scenario;
        }
        SimCluster.Shape shape = scenario.shape();
        List<Integer> mayDie = new ArrayList<>();
        for (int each = shape.faulty(); each < shape.validators(); each++) {
            mayDie.add(each);
        }
        scenario.faults().stream()
                .filter(fault -> FaultCatalogue.type(fault.fault().name()).costsVotes())
                .forEach(fault -> mayDie.remove((Integer) fault.machine()));
        SimOutage outage = SimOutage.random(
                random, shape.parameters(), mayDie, engine.maxFaulty(shape.validators()) - scenario.missing());
        return scenario.with(new SimCluster.Shape(
                        shape.validators(),
                        shape.observers(),
                        shape.twins(),
                        shape.byzantine(),
                        SimOutage.withLongLifetime(shape.parameters()),
                        shape.engine()))
                .with(Optional.of(outage));
    }

    /**
     * Returns a random scenario with one more Byzantine validator than the protocol tolerates, using twins and all Byzantine
     * behaviours. It omits faults that would incriminate or permanently silence honest validators.
     */
    public static Scenario beyondThreshold(long seed, SimEngine engine) {
        Scenario usual = withFaults(seed, engine);
        SimCluster.Shape shape = usual.shape();
        SplittableRandom random = randomSource(seed, 3);
        int faulty = engine.maxFaulty(shape.validators()) + 1;
        int twins = random.nextInt(4) == 0 ? random.nextInt(faulty) : faulty;
        List<String> byzantine = new ArrayList<>();
        while (twins + byzantine.size() < faulty) {
            byzantine.add(engine.byzantine()
                    .get(random.nextInt(engine.byzantine().size()))
                    .name());
        }
        return usual.with(new SimCluster.Shape(
                        shape.validators(), shape.observers(), twins, byzantine, shape.parameters(), shape.engine()))
                .with(usual.faults().stream()
                        .filter(fault ->
                                !FaultCatalogue.type(fault.fault().name()).costsVotes())
                        .toList());
    }

    /** Adds changes or calls of one kind to every third scenario, if the engine supports them. */
    private static Scenario withChanges(Scenario scenario, SimEngine engine, FaultType.Scope reach, int purpose) {
        SplittableRandom random = randomSource(scenario.seed(), purpose);
        List<FaultType> changes = FaultCatalogue.types().stream()
                .filter(type -> type.scope() == reach && engine.tolerates(type))
                .filter(type -> scenario.shape().faulty() == 0 || engine.toleratesBesideByzantine(type))
                .toList();
        if (changes.isEmpty() || random.nextInt(3) != 0) {
            return scenario;
        }
        SimCluster.Shape shape = scenario.shape();
        int observers = Math.max(shape.observers(), random.nextInt(3));
        List<SimFault> faults = new ArrayList<>(scenario.faults());
        for (int i = random.nextInt(4); i >= 0; i--) {
            faults.add(new SimFault(
                    changes.get(random.nextInt(changes.size())).createDefault(),
                    1 + random.nextLong(scenario.heights() - 1),
                    random.nextLong(30_000_000),
                    1_000_000,
                    random.nextInt(shape.validators()),
                    random.nextLong(Long.MAX_VALUE)));
        }
        faults.sort(Comparator.comparingLong(SimFault::atHeight));
        return scenario.with(new SimCluster.Shape(
                        shape.validators(),
                        observers,
                        shape.twins(),
                        shape.byzantine(),
                        shape.parameters(),
                        shape.engine()))
                .with(faults);
    }

    private static Scenario withFaults(long seed, SimEngine engine) {
        SplittableRandom random = randomSource(seed, 1);
        List<Integer> sizes = engine.clusterSizes();
        int validators = sizes.get(random.nextInt(sizes.size()));
        int maxFaulty = engine.maxFaulty(validators);
        boolean mayBeFaulty = maxFaulty > 0 && !engine.byzantine().isEmpty();
        int faulty = random.nextInt(5) < 2 && mayBeFaulty ? 1 + random.nextInt(maxFaulty) : 0;
        int twins = faulty > 0 && random.nextBoolean() && engine.toleratesTwins() ? faulty : 0;
        List<String> byzantine = new ArrayList<>();
        while (twins + byzantine.size() < faulty) {
            List<ByzantineBehaviour> all = engine.byzantine();
            byzantine.add(all.get(random.nextInt(all.size())).name());
        }
        int observers = random.nextInt(4) == 0 ? 1 : 0;
        int timeout = new int[] {200, 500, 1000}[random.nextInt(3)];
        int maxMillis = timeout * (2 + random.nextInt(9));
        Parameters parameters =
                parameters(timeout, maxMillis, random.nextInt(3) == 0 ? 2 : Parameters.DEFAULT.maxBlockTransactions())
                        .toBuilder()
                        .engineSettings(engine.settingsUnderFaults())
                        .build();
        SimLatency latency = random.nextInt(5) == 0
                ? new SimLatency(random.nextLong(40_000_000), 1 + random.nextLong(20_000_000))
                : new SimLatency(random.nextLong(500_000), 1 + random.nextLong(1_000_000));
        long heights = (long) MIN_HEIGHTS + random.nextInt(10);
        SimCluster.Shape shape =
                new SimCluster.Shape(validators, observers, twins, byzantine, parameters, engine.name());
        return new Scenario(
                seed,
                shape,
                engine.network(latency),
                1 + random.nextInt(3),
                1 + random.nextInt(2),
                1 + (long) (200_000_000 * Math.pow(random.nextDouble(), 4)),
                random.nextInt(3) == 0,
                heights,
                0,
                faults(random, engine, shape, heights, maxFaulty));
    }

    /**
     * Returns a random source for a seed and a purpose. The seed is mixed first; a plain multiple would give neighbouring seeds
     * the same sequence, one step apart.
     */
    static SplittableRandom randomSource(long seed, int purpose) {
        return new SplittableRandom(new SplittableRandom(seed).nextLong() + purpose);
    }

    /** Returns the default parameters with these overrides. */
    public static Parameters parameters(int timeout, int maxMillis, int blockTransactions) {
        Parameters base = Parameters.DEFAULT;
        return base.toBuilder()
                .maxBlockTransactions(blockTransactions)
                .viewTimeout(Duration.ofMillis(timeout), Duration.ofMillis(maxMillis))
                .build();
    }

    private static List<SimFault> faults(
            SplittableRandom random, SimEngine engine, SimCluster.Shape shape, long heights, int maxFaulty) {
        boolean storm = random.nextInt(5) == 0; // many concurrent faults
        int count = MIN_FAULTS + random.nextInt(storm ? 16 : 6);
        long stormHeight = 1 + random.nextLong(heights - 4);
        int mayBeLost = maxFaulty - shape.faulty();
        List<FaultType> types = FaultCatalogue.types().stream()
                .filter(type -> type.scope().isInfrastructure())
                .toList();
        List<SimFault> faults = new ArrayList<>();
        while (faults.size() < count) {
            FaultType type = types.get(random.nextInt(types.size()));
            int machine = random.nextInt(shape.validators() + shape.observers());
            if (!engine.tolerates(type) || (maxFaulty == 0 && type.scope() == FaultType.Scope.CLOCK)) {
                continue;
            }
            if (type.costsVotes()) {
                // a validator that has lost its votes does not vote again, so stay within the fault threshold
                if (mayBeLost == 0 || machine < shape.faulty() || random.nextInt(3) != 0) {
                    continue;
                }
                mayBeLost--;
            }
            if (engine.requiresConfinedFaults() && maxFaulty > 0) {
                int which = random.nextInt(maxFaulty); // the Byzantine validators, plus others up to the threshold
                machine = which < shape.faulty() ? which : shape.validators() - 1 - (which - shape.faulty());
            } else if (type.scope() == FaultType.Scope.CLOCK) {
                machine = shape.validators() - 1 - random.nextInt(maxFaulty); // never more than f clocks are wrong
            }
            faults.add(engine.clamp(new SimFault(
                    type.draw(random),
                    storm ? stormHeight + random.nextInt(3) : 1 + random.nextLong(heights - 1),
                    random.nextLong(storm ? 3_000_000_000L : 30_000_000),
                    (long) (1e6
                            * Math.pow(
                                    random.nextInt(12) == 0 ? MAX_FAULT_MS : USUAL_MAX_FAULT_MS, random.nextDouble())),
                    machine,
                    random.nextLong(Long.MAX_VALUE))));
        }
        faults.sort(Comparator.comparingLong(SimFault::atHeight));
        return faults;
    }
}
