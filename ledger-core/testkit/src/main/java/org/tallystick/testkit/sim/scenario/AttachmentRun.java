package org.tallystick.testkit.sim.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.sim.FaultType;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimCustodians;
import org.tallystick.testkit.sim.SimEngine;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.SimWorkload;
import org.tallystick.testkit.sim.fault.FaultCatalogue;

/**
 * Runs a random {@link Scenario} on nodes that store attachments. An {@link AttachmentWorkload} runs during fault injection.
 * Then all faults are healed, the custodians must finish their pending work, and an {@link AttachmentAudit} checks the run.
 *
 * <p>The seed determines everything except keys and nonces, which do not affect the outcome. The scenario's last outage is
 * omitted, since hours of heartbeats are expensive and show nothing new.
 */
public final class AttachmentRun {

    /**
     * The result of a run.
     *
     * @param violations the violated invariants; empty on success
     * @param registered the number of attachments in the register
     * @param erased the number of orders in effect
     * @param delivered the number of successful reads
     * @param steps the number of simulation steps; equal for equal seeds
     */
    public record Result(List<String> violations, int registered, int erased, int delivered, long steps) {}

    /** Scales down the scenario's heights, since blocks dominate the cost of a run. */
    private static final int HEIGHT_DIVISOR = 2;

    /** The maximum pause of the single client whose transfers advance the chain to the heights at which faults start. */
    private static final Duration TRANSFER_PAUSE = Duration.ofMillis(400);

    private static final Duration SLOW_TRANSFER_PAUSE = Duration.ofSeconds(10);
    private static final Duration AUDIT_INTERVAL = Duration.ofSeconds(20);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

    /** Exceeds the combined duration of all faults in a scenario. */
    private static final Duration FAULT_TIMEOUT = Duration.ofHours(2);

    /** Allows for the maximum view timeouts, an offer's one-minute lifetime, and the maximum fetch backoff. */
    private static final Duration TASK_TIMEOUT = Duration.ofMinutes(4);

    private final Scenario scenario;
    private final SimCustodians custodians;
    private final SimCluster cluster;
    private final SimWorkload transfers;
    private final AttachmentWorkload workload;
    private final SimFaultInjector faults;
    private Optional<RegisterSnapshot> register = Optional.empty();

    private AttachmentRun(Scenario scenario, SimEngine engine) {
        SplittableRandom random = new SplittableRandom(scenario.seed());
        this.scenario = scenario;
        this.custodians =
                new SimCustodians(scenario.shape(), engine, hasFaultOf(FaultType.Scope.RULES), random.nextLong());
        this.cluster = custodians.cluster();
        this.transfers = new SimWorkload(cluster, 1, 1, TRANSFER_PAUSE.toNanos(), random.nextLong());
        this.workload = new AttachmentWorkload(custodians, random.nextLong());
        this.faults = new SimFaultInjector(
                cluster,
                scenario.faults().stream().map(AttachmentRun::sooner).toList(),
                scenario.network(),
                random.nextLong());
        custodians.all().forEach(custodian -> custodian.auditEvery(AUDIT_INTERVAL));
    }

    private static SimFault sooner(SimFault drawn) {
        return new SimFault(
                drawn.fault(),
                drawn.atHeight() / HEIGHT_DIVISOR,
                drawn.delay(),
                drawn.duration(),
                drawn.machine(),
                drawn.seed());
    }

    /** Runs the scenario of a seed, with an engine that supports governance. */
    public static Result run(long seed, SimEngine engine) {
        AttachmentRun run = new AttachmentRun(Scenario.random(seed, engine), engine);
        try {
            run.run();
        } catch (AssertionError e) { // one of the simulator's own requests timed out
            run.violation(e.getMessage());
        }
        return new Result(
                List.copyOf(run.cluster.checks().violations()),
                run.register.map(snapshot -> snapshot.entries().size()).orElse(0),
                run.register.map(snapshot -> snapshot.orders().size()).orElse(0),
                run.workload.deliveries().size(),
                run.cluster.scheduler().steps());
    }

    private boolean hasFaultOf(FaultType.Scope reach) {
        return scenario.faults().stream()
                .anyMatch(fault -> FaultCatalogue.type(fault.fault().name()).scope() == reach);
    }

    /** A run ends at its first violation; any later violation is only a consequence. */
    private void violation(String what) {
        if (hasNoViolations()) {
            cluster.checks().violation(what);
        }
    }

    private boolean hasNoViolations() {
        return cluster.checks().violations().isEmpty();
    }

    private void run() {
        faults.start();
        workload.start();
        transfers.start();
        if (!cluster.runUntil(this::areFaultsOver, FAULT_TIMEOUT.toNanos())) {
            violation("LIVENESS: the chain has only got to height "
                    + cluster.checks().head());
            return;
        }
        transfers.stop();
        workload.stop();
        faults.healAll();
        List<String> pendingTasks = settle();
        register.ifPresent(this::audit);
        if (!pendingTasks.isEmpty()) {
            violation("LIVENESS: " + pendingTasks + warnings());
        }
    }

    private boolean areFaultsOver() {
        faults.poll();
        if (cluster.checks().head() < scenario.heights() / HEIGHT_DIVISOR) {
            return false;
        }
        transfers.slowDown(SLOW_TRANSFER_PAUSE.toNanos());
        return faults.areOver();
    }

    /** Advances time until the custodians have finished their work, and returns any that is still pending. */
    private List<String> settle() {
        List<String> open = List.of();
        for (long look = 0; look < TASK_TIMEOUT.dividedBy(POLL_INTERVAL) && hasNoViolations(); look++) {
            cluster.run(POLL_INTERVAL.toNanos());
            register = RegisterSnapshot.take(custodians);
            open = register.map(this::pendingTasks).orElse(List.of("no honest node is idle at the chain head"));
            if (open.isEmpty()) {
                break;
            }
        }
        return open;
    }

    /** A node that is no longer a validator has left its organisation, so the other nodes need not reach it. */
    private List<String> pendingTasks(RegisterSnapshot snapshot) {
        ValidatorSet active =
                cluster.machine(snapshot.machine()).ledger().config().validators();
        boolean hasLostValidator = cluster.genesis().validators().validators().stream()
                .anyMatch(first -> active.indexOf(first.node()).isEmpty());
        return hasLostValidator ? List.of() : new AttachmentAudit(custodians, snapshot).pendingTasks();
    }

    private void audit(RegisterSnapshot snapshot) {
        AttachmentAudit audit = new AttachmentAudit(custodians, snapshot);
        audit.checkNothingIsLost();
        audit.checkNothingErasedWasServed(workload.deliveries());
        if (hasNoViolations()) {
            audit.checkConfirmations();
        }
    }

    private String warnings() {
        return cluster.running().stream()
                .map(machine -> "; n" + machine.number() + " "
                        + machine.ledger().health().describe())
                .collect(Collectors.joining());
    }
}
