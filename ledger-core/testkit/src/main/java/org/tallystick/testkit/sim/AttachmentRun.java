package org.tallystick.testkit.sim;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.sim.fault.FaultCatalogue;
import org.tallystick.testkit.sim.fault.FaultType;

/**
 * Plays a random {@link Scenario} on nodes that keep attachments. An {@link AttachmentWorkload} acts while the faults come and go.
 * Then everything is healed, the holders must finish their duties, and an {@link AttachmentAudit} checks the whole run.
 *
 * <p>The seed decides all but keys and nonces, which decide nothing. The scenario's last outage is left out, since hours of
 * heartbeats cost much and show nothing new.
 */
public final class AttachmentRun {

    /**
     * How a run ended.
     *
     * @param violations what was wrong; empty when all was well
     * @param registered the number of attachments in the register
     * @param erased the number of orders in force
     * @param delivered the number of readings that succeeded
     * @param steps how many things happened; equal for equal seeds
     */
    public record Result(List<String> violations, int registered, int erased, int delivered, long steps) {}

    /** Divides the heights of the scenario, since blocks are most of the cost of a run. */
    private static final int SHORTENING = 2;

    /** The longest pause of the one client whose transfers let the chain grow to the heights at which faults begin. */
    private static final Duration TRANSFER_PAUSE = Duration.ofMillis(400);

    private static final Duration SLOW_TRANSFER_PAUSE = Duration.ofSeconds(10);
    private static final Duration AUDIT_INTERVAL = Duration.ofSeconds(20);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);

    /** More than all faults of a scenario last together. */
    private static final Duration FAULT_PATIENCE = Duration.ofHours(2);

    /** Allows for a view's longest timeouts, an offer's minute, and the longest pause between two fetches. */
    private static final Duration DUTY_PATIENCE = Duration.ofMinutes(4);

    private final Scenario scenario;
    private final SimHolders holders;
    private final SimCluster cluster;
    private final SimWorkload transfers;
    private final AttachmentWorkload workload;
    private final SimFaults faults;
    private Optional<RegisterSnapshot> register = Optional.empty();

    private AttachmentRun(Scenario scenario, SimEngine engine) {
        SplittableRandom chance = new SplittableRandom(scenario.seed());
        this.scenario = scenario;
        this.holders = new SimHolders(scenario.shape(), engine, hasFaultOf(FaultType.Reach.RULES), chance.nextLong());
        this.cluster = holders.cluster();
        this.transfers = new SimWorkload(cluster, 1, 1, TRANSFER_PAUSE.toNanos(), chance.nextLong());
        this.workload = new AttachmentWorkload(holders, chance.nextLong());
        this.faults = new SimFaults(
                cluster,
                scenario.faults().stream().map(AttachmentRun::sooner).toList(),
                scenario.network(),
                chance.nextLong());
        holders.all().forEach(holder -> holder.auditEvery(AUDIT_INTERVAL));
    }

    private static SimFault sooner(SimFault drawn) {
        return new SimFault(
                drawn.fault(),
                drawn.atHeight() / SHORTENING,
                drawn.delay(),
                drawn.duration(),
                drawn.machine(),
                drawn.seed());
    }

    /** Plays the scenario of a seed, with an engine that follows the governors. */
    public static Result play(long seed, SimEngine engine) {
        AttachmentRun run = new AttachmentRun(Scenario.random(seed, engine), engine);
        try {
            run.play();
        } catch (AssertionError e) { // a request of the simulation itself got no answer
            run.violation(e.getMessage());
        }
        return new Result(
                List.copyOf(run.cluster.checks().violations()),
                run.register.map(snapshot -> snapshot.entries().size()).orElse(0),
                run.register.map(snapshot -> snapshot.orders().size()).orElse(0),
                run.workload.deliveries().size(),
                run.cluster.scheduler().steps());
    }

    private boolean hasFaultOf(FaultType.Reach reach) {
        return scenario.faults().stream()
                .anyMatch(fault -> FaultCatalogue.type(fault.fault().name()).reach() == reach);
    }

    /** A run ends at its first violation, so a later one only follows from it. */
    private void violation(String what) {
        if (isGood()) {
            cluster.checks().violation(what);
        }
    }

    private boolean isGood() {
        return cluster.checks().violations().isEmpty();
    }

    private void play() {
        faults.begin();
        workload.begin();
        transfers.begin();
        if (!cluster.runUntil(this::areFaultsOver, FAULT_PATIENCE.toNanos())) {
            violation("LIVENESS: the chain has only got to height "
                    + cluster.checks().head());
            return;
        }
        transfers.stop();
        workload.stop();
        faults.healAll();
        List<String> openDuties = settle();
        register.ifPresent(this::audit);
        if (!openDuties.isEmpty()) {
            violation("LIVENESS: " + openDuties + warnings());
        }
    }

    private boolean areFaultsOver() {
        faults.poll();
        if (cluster.checks().head() < scenario.heights() / SHORTENING) {
            return false;
        }
        transfers.slowDown(SLOW_TRANSFER_PAUSE.toNanos());
        return faults.areOver();
    }

    /** Lets time pass until the holders have done their duties, and returns those that they have not. */
    private List<String> settle() {
        List<String> open = List.of();
        for (long look = 0; look < DUTY_PATIENCE.dividedBy(BETWEEN_LOOKS) && isGood(); look++) {
            cluster.run(BETWEEN_LOOKS.toNanos());
            register = RegisterSnapshot.take(holders);
            open = register.map(this::openDuties).orElse(List.of("no honest node rests at the last block"));
            if (open.isEmpty()) {
                break;
            }
        }
        return open;
    }

    /** A node that is no validator any more has left its organisation, and the others need not reach it. */
    private List<String> openDuties(RegisterSnapshot snapshot) {
        ValidatorSet inForce =
                cluster.machine(snapshot.machine()).ledger().config().validators();
        boolean hasLostValidator = cluster.genesis().validators().validators().stream()
                .anyMatch(first -> inForce.indexOf(first.node()).isEmpty());
        return hasLostValidator ? List.of() : new AttachmentAudit(holders, snapshot).openDuties();
    }

    private void audit(RegisterSnapshot snapshot) {
        AttachmentAudit audit = new AttachmentAudit(holders, snapshot);
        audit.checkNothingIsLost();
        audit.checkNothingErasedWasServed(workload.deliveries());
        if (isGood()) {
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
