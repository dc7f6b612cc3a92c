package org.tallystick.testkit.sim.scenario;

import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.tallystick.api.Health;
import org.tallystick.contract.staking.StakingRecords.CandidateOf;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.SimCaller;
import org.tallystick.testkit.sim.SimChecks;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimForensics;
import org.tallystick.testkit.sim.SimMachine;
import org.tallystick.testkit.sim.SimNodes;
import org.tallystick.testkit.sim.SimProbe;
import org.tallystick.testkit.sim.SimStaking;
import org.tallystick.testkit.sim.SimWorkload;
import org.tallystick.testkit.sim.byzantine.KeyOnly;

/**
 * Runs a {@link StakeScenario} with real nodes and the {@code staking} contract. It applies the checks of a {@link SimRun},
 * except the idle check, because a staked ledger has a heartbeat. In addition, the validator set must follow the stake.
 */
public final class StakeRun {
    private static final long SECOND = 1_000_000_000L;
    private static final long CLIENT_PAUSE = SECOND / 2;

    /** Allows for reconnection and retransmission. */
    private static final long RECOVERY_SLACK = 5 * SECOND;

    /** Long enough to reconnect after a fork and exchange certificates several times. */
    private static final long EVIDENCE_EXCHANGE_TIMEOUT = 15 * SECOND;

    /** The nodes must find the evidence themselves, so no messages are collected. */
    private static final SimForensics NO_FORENSICS = new SimForensics() {
        @Override
        public void observe(Bytes message) {}

        @Override
        public Set<Integer> culprits() {
            return Set.of();
        }
    };

    /**
     * How a run ended.
     *
     * @param run its statistics and violations
     * @param epochs the validators of each epoch that began on an honest node, in order
     * @param evidence after a fork: what one honest node that still runs holds; else none
     */
    public record StakeResult(SimRun.Result run, List<ValidatorSet> epochs, List<Evidence> evidence) {}

    private final StakeScenario scenario;
    private final SplittableRandom random;
    private final SimCluster cluster;
    private final SimChecks checks;
    private final SimWorkload workload;
    private final SimStakers stakers;
    private final SimFaultInjector faults;
    private final NavigableMap<Long, ValidatorSet> epochs = new TreeMap<>();
    private long recovery = -1;

    private StakeRun(StakeScenario scenario, SimNodes nodes, int clients) {
        this.scenario = scenario;
        random = new SplittableRandom(scenario.seed());
        cluster = SimStaking.cluster(
                scenario.shape(), SimCrypto.MOCK, nodes, random.nextLong(), SimStakers.TERMS, scenario.stakes());
        checks = cluster.checks();
        workload = new SimWorkload(cluster, clients, 1, CLIENT_PAUSE, random.nextLong());
        stakers = new SimStakers(cluster, scenario.moves(), random.nextLong());
        faults = new SimFaultInjector(cluster, scenario.faults(), scenario.network(), random.nextLong());
        epochs.put(0L, cluster.genesis().validators());
        cluster.setProbe(new SimProbe() {
            @Override
            public void event(int machine, long now, EngineEvent event) {
                if (event instanceof EngineEvent.Finalized block && checks.isHonest(machine)) {
                    ValidatorSet validators = block.epochInfo().config().validators();
                    epochs.putIfAbsent(validators.epoch(), validators);
                }
            }
        });
    }

    /** Runs a scenario from {@link StakeScenario#random}, which must neither violate an invariant nor stall. */
    public static StakeResult run(StakeScenario scenario, SimNodes nodes) {
        StakeRun run = new StakeRun(scenario, nodes, 1);
        if (run.grow() && run.recover() && run.settle()) {
            run.audit();
        }
        return run.toResult(List.of());
    }

    /**
     * Runs a scenario from {@link StakeScenario#forking}. The twins try to fork the ledger across a partition, and vanish. When the sides
     * meet again, an honest node that still runs must hold evidence against more than a third of one epoch's power, and no node
     * any against an honest validator.
     */
    public static StakeResult fork(StakeScenario scenario, SimNodes nodes) {
        StakeRun run = new StakeRun(scenario, nodes, 3);
        return run.toResult(run.split() ? run.exchangeEvidence() : List.of());
    }

    private StakeResult toResult(List<Evidence> evidence) {
        SimRun.Result result = new SimRun.Result(
                scenario.seed(),
                List.copyOf(checks.violations()),
                checks.head(),
                workload.settled(),
                cluster.scheduler().now(),
                cluster.scheduler().steps(),
                cluster.trace().events(),
                cluster.trace().hash(),
                recovery);
        return new StakeResult(result, List.copyOf(epochs.values()), evidence);
    }

    /** k validators with less than a third of the power lead fewer than 5k consecutive views; one more timeout may be running. */
    private long roundOfTimeouts() {
        return (5L * scenario.suspects() + 1) * scenario.shape().parameters().maxViewTimeoutMs() * 1_000_000;
    }

    private boolean grow() {
        faults.start();
        workload.start();
        stakers.start();
        long timeout = 120 * SECOND + StakeScenario.HEIGHTS * roundOfTimeouts();
        return cluster.runUntil(this::hasGrown, timeout) || stall("the chain does not grow, or stake does not move");
    }

    private boolean hasGrown() {
        faults.poll();
        if (checks.head() < StakeScenario.HEIGHTS || !stakers.areDone()) {
            return false;
        }
        workload.slowDown(4 * SECOND); // only the remaining faults need to run
        return faults.areOver();
    }

    private boolean recover() {
        faults.healAll();
        long healed = cluster.scheduler().now();
        long height = checks.head();
        workload.skipPauses();
        boolean grew = cluster.runUntil(() -> checks.head() > height, roundOfTimeouts() + RECOVERY_SLACK);
        recovery = cluster.scheduler().now() - healed;
        return grew || stall("no block since everything was healed");
    }

    private boolean settle() {
        workload.stop();
        long timeout = 60 * SECOND + 8 * roundOfTimeouts();
        return cluster.runUntil(() -> workload.isIdle() && followsStake() && hasConverged(), timeout)
                || stall(followsStake() ? "the nodes do not converge" : "no election follows the stake");
    }

    /** Whether two elections have taken effect, and the latest excludes any validator that has left. */
    private boolean followsStake() {
        ValidatorSet latest = epochs.lastEntry().getValue();
        return latest.epoch() > 1
                && scenario.moves().stream()
                        .filter(move -> move.kind() == StakeScenario.Kind.LEAVE)
                        .allMatch(move ->
                                latest.indexOf(cluster.nodeOf(move.machine())).isEmpty());
    }

    private boolean hasConverged() {
        return checks.hasAllAcknowledgedBlocks()
                && cluster.machines().stream()
                        .filter(machine -> checks.isHonest(machine.number()))
                        .allMatch(machine ->
                                machine.isUp() && machine.ledger().head().height() == checks.head());
    }

    private void audit() {
        cluster.checkHealth();
        for (ValidatorSet validators : epochs.values()) {
            long suspect = validators.powerOf(i -> machineOf(validators, i) < scenario.suspects());
            if (3 * suspect >= validators.totalPower()) {
                checks.violation("the suspects hold a third of the power in " + validators);
            }
        }
        new SimAudit(cluster, workload).run();
        int keyOnly = scenario.shape().byzantine().indexOf(KeyOnly.NAME);
        if (keyOnly >= 0) {
            requireNoRewards(scenario.shape().twins() + keyOnly);
        }
    }

    private void requireNoRewards(int machine) {
        Amount earned = new SimCaller(cluster)
                .query(new CandidateOf(SimStaking.operatorId(cluster.crypto(), machine)))
                .orElseThrow()
                .earned();
        if (!earned.isZero()) {
            checks.violation("SAFETY: n" + machine + " has earned " + earned + " without building a block");
        }
    }

    private int machineOf(ValidatorSet validators, int index) {
        return IntStream.range(0, cluster.machines().size())
                .filter(machine ->
                        cluster.nodeOf(machine).equals(validators.get(index).node()))
                .findFirst()
                .orElseThrow();
    }

    private boolean stall(String what) {
        if (checks.violations().isEmpty()) {
            StringBuilder text = new StringBuilder("LIVENESS: " + what + "; powers "
                    + epochs.lastEntry().getValue().powers());
            for (SimMachine machine : cluster.running()) {
                text.append("; n%s at %s %s"
                        .formatted(
                                machine.number(),
                                machine.ledger().head().height(),
                                machine.ledger().health()));
            }
            checks.violation(text.toString());
        }
        return false;
    }

    /**
     * Partitions the network at the start of an epoch, since a twin cannot join a later view without its original's votes.
     * Returns false unless both sides then get a block at the same height.
     */
    private boolean split() {
        checks.expectForks(NO_FORENSICS);
        int machines = cluster.machines().size();
        int validators = scenario.shape().validators();
        int twins = scenario.shape().twins();
        connectAll();
        IntStream.range(twins, machines)
                .forEach(cluster::start); // start the copies first: all other nodes must confirm their journals
        cluster.run(3 * SECOND);
        IntStream.range(validators, machines).forEach(cluster::crash);
        IntStream.range(0, twins).forEach(cluster::start);
        stakers.start();
        boolean waitsForElection = random.nextBoolean();
        if (waitsForElection && !cluster.runUntil(() -> epochs.size() > 1 && hasConverged(), 120 * SECOND)) {
            return stall("the chain does not grow");
        }
        cluster.partition(
                true,
                IntStream.range(0, validators)
                        .filter(i -> i < twins || i % 2 == 0)
                        .toArray(),
                IntStream.range(twins, machines)
                        .filter(i -> i >= validators || i % 2 == 1)
                        .toArray());
        cluster.startAll(); // the copies, which catch up on their side
        workload.start();
        return cluster.runUntil(checks::isForked, 20 * SECOND);
    }

    private void connectAll() {
        cluster.healNetwork();
        for (SimMachine from : cluster.machines()) {
            for (SimMachine to : cluster.machines()) {
                scenario.network()
                        .apply(cluster.network().link(from.number(), to.number()), from.number(), to.number());
            }
        }
    }

    /** The twins may abandon one side immediately and continue into the next epoch. Returns a survivor's best evidence. */
    private List<Evidence> exchangeEvidence() {
        int twins = scenario.shape().twins();
        int[] firstOfSide = {0, scenario.shape().validators()};
        if (random.nextBoolean()) {
            int abandoned = firstOfSide[random.nextInt(2)];
            IntStream.range(abandoned, abandoned + twins).forEach(cluster::crash);
        }
        if (random.nextBoolean()) {
            int known = epochs.size();
            cluster.scheduler().runUntil(() -> epochs.size() > known, 20 * SECOND);
            cluster.scheduler().run(random.nextLong(2 * SECOND));
        }
        for (int first : firstOfSide) {
            IntStream.range(first, first + twins).forEach(cluster::crash);
        }
        workload.stop();
        connectAll();
        cluster.checkForkIsReported(EVIDENCE_EXCHANGE_TIMEOUT);
        for (SimMachine machine : cluster.running()) {
            List<Evidence> evidence = machine.ledger().governance().evidence();
            if (machine.ledger().health().state() != Health.State.FAILED && convictsAThird(evidence)) {
                return evidence;
            }
        }
        checks.violation("SAFETY: a fork, and no node that runs holds evidence against a third of the power");
        return List.of();
    }

    private boolean convictsAThird(List<Evidence> evidence) {
        for (ValidatorSet validators : epochs.values()) {
            Set<Integer> guilty = new TreeSet<>();
            evidence.stream()
                    .filter(proof -> proof.epoch() == validators.epoch())
                    .forEach(proof -> validators.indexOf(proof.validator()).ifPresent(guilty::add));
            if (3 * validators.powerOf(guilty::contains) > validators.totalPower()) {
                return true;
            }
        }
        return false;
    }
}
