package org.tallystick.testkit.sim.scenario;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.FaultType;
import org.tallystick.testkit.sim.SimBurst;
import org.tallystick.testkit.sim.SimChecks;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.SimForensics;
import org.tallystick.testkit.sim.SimMachine;
import org.tallystick.testkit.sim.SimNodes;
import org.tallystick.testkit.sim.SimOperators;
import org.tallystick.testkit.sim.SimOutage;
import org.tallystick.testkit.sim.SimProbe;
import org.tallystick.testkit.sim.SimWorkload;
import org.tallystick.testkit.sim.fault.FaultCatalogue;

/**
 * Runs one scenario. First the chain grows under fault injection. Then all faults are healed, and the ledger must resume within
 * the protocol's recovery bound, resolve every transaction, and converge on all nodes. Finally the idle ledger must neither
 * write nor send messages.
 */
public final class SimRun {
    /**
     * The result of a run.
     *
     * @param seed the scenario's seed
     * @param violations the violated invariants; empty on success
     * @param height the chain height
     * @param transactions the number of transactions in the ledger
     * @param simulatedNanos the simulated duration
     * @param steps the number of simulation steps
     * @param events the number of steps that handled a message or a timer
     * @param trace the hash of the event trace
     * @param recoveryNanos the simulated time from healing to the next block
     */
    public record Result(
            long seed,
            List<String> violations,
            long height,
            long transactions,
            long simulatedNanos,
            long steps,
            long events,
            Hash trace,
            long recoveryNanos) {
        /** Whether there were no violations. */
        public boolean passed() {
            return violations.isEmpty();
        }
    }

    private static final long SECOND = 1_000_000_000L;
    private static final long SLACK = 10 * SECOND;

    /** Allows 1.5 s for reconnection and 2 s for retransmission. */
    private static final long RECOVERY_SLACK = 5 * SECOND;

    private static final long SLOW_CLIENT_PAUSE = 2 * SECOND;
    private static final long MALICIOUS_CLIENT_PAUSE = SECOND / 20;
    private static final long QUIET = 3 * SECOND;
    private static final long IDLE = 30 * SECOND;
    private static final long STEPS_OUTSIDE_OUTAGE = 20_000_000;

    /** An outage can last a day, and a node that resends its votes takes about half this many steps. */
    private static final long OUTAGE_STEPS_PER_MACHINE_SECOND = 100;

    private final Scenario scenario;
    private final SimNodes nodes;
    private final SimCluster cluster;
    private final SimWorkload workload;
    private final SimFaultInjector faults;
    private long recovery = -1;

    private SimRun(Scenario scenario, SimCrypto crypto, SimNodes nodes) {
        this.scenario = scenario;
        SplittableRandom random = new SplittableRandom(scenario.seed());
        boolean closed = scenario.faults().stream()
                .anyMatch(planned -> FaultCatalogue.type(planned.fault().name()).scope() == FaultType.Scope.RULES);
        int members = closed ? scenario.accounts() + 1 : 0;
        cluster = scenario.faults().stream()
                        .anyMatch(planned ->
                                FaultCatalogue.type(planned.fault().name()).scope() == FaultType.Scope.CALLS)
                ? SimCluster.withUncheckedContract(scenario.shape(), crypto, nodes, random.nextLong(), members)
                : new SimCluster(scenario.shape(), crypto, nodes, random.nextLong(), members);
        scenario.faults().stream()
                .filter(planned ->
                        planned.fault().name().equals("upgrade-contract") && cluster.isHonest(planned.machine()))
                .forEach(planned -> cluster.machine(planned.machine()).setConsent(false));
        workload = new SimWorkload(cluster, scenario.accounts(), scenario.lanes(), scenario.pause(), random.nextLong());
        if (scenario.maliciousClient()) {
            workload.addMaliciousClient(cluster, MALICIOUS_CLIENT_PAUSE, random.nextLong());
        }
        if (scenario.minDuration() > 0) {
            cluster.setMaxSteps(Long.MAX_VALUE); // bounded by time instead
        } else if (scenario.outage().isPresent()) {
            long machineSeconds = scenario.outage().get().duration()
                    / SECOND
                    * scenario.shape().machines();
            cluster.setMaxSteps(STEPS_OUTSIDE_OUTAGE + machineSeconds * OUTAGE_STEPS_PER_MACHINE_SECOND);
        }
        cluster.setCosts(scenario.costs());
        cluster.network().setUplink(scenario.network().bytesPerSecond());
        faults = new SimFaultInjector(cluster, scenario.faults(), scenario.network(), random.nextLong());
        this.nodes = nodes;
    }

    /** Runs a scenario. */
    public static Result run(Scenario scenario, SimCrypto crypto, SimNodes nodes) {
        return run(scenario, crypto, nodes, null, null);
    }

    /** Runs a scenario, writing every event to a log unless it is null. */
    public static Result run(Scenario scenario, SimCrypto crypto, SimNodes nodes, @Nullable Consumer<String> log) {
        return run(scenario, crypto, nodes, log, null);
    }

    /** Runs a scenario with an event log and a probe; either may be null. */
    public static Result run(
            Scenario scenario,
            SimCrypto crypto,
            SimNodes nodes,
            @Nullable Consumer<String> log,
            @Nullable SimProbe probe) {
        SimRun run = new SimRun(scenario, crypto, nodes);
        run.cluster.trace().logTo(log);
        run.cluster.setProbe(probe);
        run.run();
        SimCluster cluster = run.cluster;
        return new Result(
                scenario.seed(),
                List.copyOf(cluster.checks().violations()),
                cluster.checks().head(),
                run.workload.settled(),
                cluster.scheduler().now(),
                cluster.scheduler().steps(),
                cluster.trace().events(),
                cluster.trace().hash(),
                run.recovery);
    }

    /**
     * Starts the nodes and clients of a scenario, and schedules its faults of height 0. The caller then advances the cluster's time.
     * Safety is checked at every step, but there is no recovery phase and no final audit.
     */
    public static SimCluster start(Scenario scenario, SimCrypto crypto, SimNodes nodes, @Nullable SimProbe probe) {
        SimRun run = new SimRun(scenario, crypto, nodes);
        run.cluster.setProbe(probe);
        run.startLoad();
        run.faults.poll();
        return run.cluster;
    }

    /**
     * The result of a run that exceeds the fault threshold.
     *
     * @param violations the violated invariants; a fork counts only if too few Byzantine validators, or an honest one, were
     *     blamed
     * @param forked whether there was a fork
     * @param culprits the validators proven to have equivocated by the messages that honest nodes received
     * @param height the chain height
     * @param events the number of events handled
     * @param simulatedNanos the simulated duration
     */
    public record Blame(
            List<String> violations,
            boolean forked,
            Set<Integer> culprits,
            long height,
            long events,
            long simulatedNanos) {}

    /**
     * Runs a scenario with at least f + 1 faulty validators until the first fork or its end. After a fork, the messages that
     * honest machines received must together prove equivocation by f + 1 validators. They must never incriminate an honest one.
     * Once the branches are connected, every honest node must report the fork.
     */
    public static Blame blame(Scenario scenario, SimCrypto crypto, SimNodes nodes, SimEngine engine) {
        SimRun run = new SimRun(scenario, crypto, nodes);
        SimCluster cluster = run.cluster;
        SimChecks checks = cluster.checks();
        SimForensics forensics =
                engine.forensics(cluster.genesis(), crypto.verifier()).orElseThrow();
        checks.expectForks(forensics);
        cluster.setProbe(new SimProbe() {
            @Override
            public void event(int machine, long now, EngineEvent event) {
                if (event instanceof EngineEvent.Received received && checks.isHonest(machine)) {
                    forensics.observe(received.message());
                }
            }
        });
        run.faults.start();
        run.workload.start();
        cluster.runUntil(run::hasGrown, run.growthTimeout());
        for (int culprit : forensics.culprits()) {
            if (checks.isHonest(culprit) && !checks.hasLostDisk(culprit)) {
                checks.violation("SAFETY: n" + culprit + " is convicted, which is honest");
            }
        }
        int minCulprits = engine.maxFaulty(scenario.shape().validators()) + 1;
        if (checks.isForked() && forensics.culprits().size() < minCulprits) {
            checks.violation(
                    "SAFETY: a fork, and only " + forensics.culprits() + " of at least " + minCulprits + " convicted");
        }
        if (checks.isForked()) {
            run.connectBranches();
        }
        return new Blame(
                List.copyOf(checks.violations()),
                checks.isForked(),
                Set.copyOf(forensics.culprits()),
                checks.head(),
                cluster.trace().events(),
                cluster.scheduler().now());
    }

    /** The faulty validators vanish and the clients stop, so the honest nodes must find the fork on an idle ledger. */
    private void connectBranches() {
        workload.stop();
        faults.healAll();
        cluster.machines().stream()
                .map(SimMachine::number)
                .filter(number -> !cluster.isHonest(number))
                .forEach(cluster::crash);
        cluster.healNetwork();
        long bans = Math.max(
                0, cluster.network().lastBanEnds() - cluster.scheduler().now());
        cluster.checkForkIsReported(bans + SLACK);
    }

    private long roundOfTimeouts() {
        return nodes.recoveryBound(scenario.shape());
    }

    private void run() {
        // Any failed assertion below is a violation; the first one ends the run.
        if (grow() && recover() && settle() && survivesBurst() && audit() && nodes.isQuiescentWhenIdle()) {
            idle();
        }
        boolean hasAged = scenario.faults().stream()
                .anyMatch(planned -> planned.fault().name().equals("age"));
        if (hasAged && cluster.checks().violations().isEmpty()) {
            new SimRejoin(cluster, Scenario.randomSource(scenario.seed(), 20)).run();
        }
        if (cluster.checks().violations().isEmpty()) {
            new SimCatchUp(scenario, cluster, workload, Scenario.randomSource(scenario.seed(), 31)).run();
        }
    }

    private long growthTimeout() {
        long timeout = 60 * SECOND + roundOfTimeouts() + scenario.minDuration();
        for (SimFault fault : scenario.faults()) {
            timeout += fault.delay() + fault.duration() + roundOfTimeouts() + SLACK;
        }
        return timeout;
    }

    private void startLoad() {
        if (cluster.probe() != null) {
            cluster.probe().starting(cluster);
        }
        faults.start();
        workload.start();
    }

    private boolean grow() {
        startLoad();
        boolean grown = cluster.runUntil(this::hasGrown, growthTimeout());
        if (cluster.probe() != null) {
            cluster.probe().workloadFinished(cluster);
        }
        return grown
                || violation("LIVENESS: the chain has only got to height "
                        + cluster.checks().head() + health(cluster));
    }

    private boolean hasGrown() {
        faults.poll();
        if (cluster.checks().head() < scenario.heights() || cluster.scheduler().now() < scenario.minDuration()) {
            return false;
        }
        workload.slowDown(SLOW_CLIENT_PAUSE); // high enough; only the remaining faults need to run
        return faults.areOver();
    }

    private boolean violation(String what) {
        if (cluster.checks().violations().isEmpty()) {
            cluster.checks().violation(what);
        }
        return false;
    }

    private boolean recover() {
        cluster.machines().forEach(machine -> SimOperators.install(cluster, machine));
        faults.healAll();
        scenario.outage().ifPresent(this::runOutage);
        long healed = cluster.scheduler().now();
        long height = cluster.checks().head();
        workload.skipPauses();
        long bound = nodes.recoveryBound(scenario.shape(), scenario.missing()) + slowCallDelay() + RECOVERY_SLACK;
        boolean grew = cluster.runUntil(() -> cluster.checks().head() > height, bound);
        recovery = cluster.scheduler().now() - healed;
        cluster.startAll(); // restart the nodes that the outage killed
        return grew
                || violation("LIVENESS: no block since everything was healed, at height " + height + health(cluster));
    }

    /**
     * Healing does not remove a slow call that is pending. By the deadlines in {@code contract-code.md}, it can occupy a validator
     * that the quorum needs for T in that validator's own build or dry run, 2 T in the proposal of each other validator, and 2 s of
     * warm-up.
     */
    private long slowCallDelay() {
        long slowCalls = scenario.faults().stream()
                .filter(planned -> planned.fault().name().equals("slow-call"))
                .count();
        long deadline = Math.max(SECOND, scenario.shape().parameters().viewTimeoutMs() * 1_000_000L);
        return slowCalls * (deadline + 2 * deadline * (scenario.shape().validators() - 1) + 2 * SECOND);
    }

    private void runOutage(SimOutage outage) {
        workload.stopMaliciousClients();
        workload.skipPauses();
        faults.runOutage(outage);
        workload.submitNow();
    }

    private boolean settle() {
        workload.stop();
        // a block that only waits for its proposer arrives within this time
        long quiet = Math.max(QUIET, roundOfTimeouts());
        long timeout = 4 * (roundOfTimeouts() + SLACK) + cluster.pendingGoals() * (roundOfTimeouts() + 2 * SLACK);
        return cluster.runUntil(
                        () -> cluster.checks().quietFor() > quiet
                                && workload.isIdle()
                                && cluster.checks().hasAllAcknowledgedBlocks()
                                && cluster.areGoalsReached()
                                && sameHead(),
                        timeout)
                || violation("LIVENESS: " + cluster.running().size() + " nodes do not converge: " + heads()
                        + (workload.isIdle() ? "" : ", transactions without an outcome")
                        + (cluster.areGoalsReached() ? "" : ", approved proposals that do not take effect"));
    }

    /** Repeats a scenario's slow links in isolation, since other faults and Byzantine nodes also cost time and traffic. */
    private boolean survivesBurst() {
        Optional<SimFault> slowLinks = scenario.faults().stream()
                .filter(planned -> planned.fault().name().equals("slow-links"))
                .findFirst();
        if (slowLinks.isEmpty() || scenario.shape().faulty() > 0) {
            return true;
        }
        return SimBurst.check(
                        cluster,
                        slowLinks.get().machine(),
                        slowLinks.get().fault().value(),
                        roundOfTimeouts())
                .map(this::violation)
                .orElseGet(this::settle);
    }

    private boolean sameHead() {
        for (SimMachine machine : cluster.machines()) {
            if (cluster.checks().isHonest(machine.number())
                    && (!machine.isUp()
                            || cluster.checks().persisted(machine.number())
                                    != cluster.checks().head())) {
                return false;
            }
        }
        return true;
    }

    static String health(SimCluster cluster) {
        StringBuilder text = new StringBuilder();
        for (SimMachine machine : cluster.machines()) {
            text.append("; n").append(machine.number()).append(machine.isUp() ? " " : " down");
            machine.startFailure()
                    .ifPresent(cause -> text.append(", as it could not open: ").append(cause));
            if (machine.isUp()) {
                text.append("at ").append(machine.ledger().head().height());
                text.append(' ').append(machine.ledger().health());
            }
        }
        return text.toString();
    }

    private String heads() {
        StringBuilder text = new StringBuilder();
        for (SimMachine machine : cluster.machines()) {
            text.append(" n").append(machine.number()).append(machine.isUp() ? ":" : " down:");
            text.append(cluster.checks().persisted(machine.number()));
        }
        return text.toString();
    }

    private boolean audit() {
        cluster.checkHealth();
        new SimAudit(cluster, workload).run();
        return cluster.checks().violations().isEmpty();
    }

    private void idle() {
        long bans = Math.max(
                0, cluster.network().lastBanEnds() - cluster.scheduler().now());
        cluster.run(bans + roundOfTimeouts() + SLACK); // final handshakes and retransmissions
        long writes = cluster.checks().writes();
        long messages = messagesOfHonest();
        cluster.run(IDLE);
        if (cluster.checks().writes() != writes && scenario.shape().faulty() == 0) {
            violation("an idle ledger writes to its disks");
        }
        if (messagesOfHonest() != messages && scenario.shape().faulty() == 0) {
            violation("the validators of an idle ledger sent " + (messagesOfHonest() - messages) + " messages");
        }
        cluster.checkHealth();
    }

    private long messagesOfHonest() {
        return cluster.machines().stream()
                .filter(machine -> cluster.checks().isHonest(machine.number()))
                .mapToLong(machine -> cluster.network().consensusMessages(machine.number()))
                .sum();
    }
}
