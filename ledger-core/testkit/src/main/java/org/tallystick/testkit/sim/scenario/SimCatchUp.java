package org.tallystick.testkit.sim.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Health;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyChange;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Retention;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.AccountId;
import org.tallystick.testkit.sim.FaultInjection;
import org.tallystick.testkit.sim.FaultType;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimDisk;
import org.tallystick.testkit.sim.SimFault;
import org.tallystick.testkit.sim.SimMachine;
import org.tallystick.testkit.sim.SimWorkload;
import org.tallystick.testkit.sim.fault.FaultCatalogue;

/**
 * The final phase of a run with {@code mixed-retention}, {@code long-absence} or {@code late-join}. A node of the converged
 * cluster falls behind, and returns under the scenario's faults. Those are healed, but lying sync peers keep lying. The node must
 * catch up, still serve what it held, and fetch or report the blocks that it skipped.
 */
final class SimCatchUp {
    static final String MIXED_RETENTION = "mixed-retention";
    static final String LONG_ABSENCE = "long-absence";
    static final String LATE_JOIN = "late-join";

    private static final long SECOND = 1_000_000_000L;
    private static final long GROWTH_TIMEOUT = 1_200 * SECOND;
    private static final long TIMEOUT = 180 * SECOND;
    private static final long MAX_FAULT_DELAY = 8 * SECOND; // a snapshot takes about this long
    private static final long MAX_FAULT_DURATION = 5 * SECOND;
    private static final long LIAR_HEAD_START = 2 * SECOND; // longer than a reconnection takes
    private static final int MAX_WRITES_BEFORE_CRASH = 12;
    private static final Retention SHORTEST = Retention.ofBlocks(Retention.MIN_BLOCKS);

    private final Scenario scenario;
    private final SimCluster cluster;
    private final SimWorkload workload;
    private final SplittableRandom random;
    private final List<SimFault> lies;

    SimCatchUp(Scenario scenario, SimCluster cluster, SimWorkload workload, SplittableRandom random) {
        this.scenario = scenario;
        this.cluster = cluster;
        this.workload = workload;
        this.random = random;
        this.lies = scenario.faults().stream()
                .filter(fault -> typeOf(fault).scope() == FaultType.Scope.SYNC
                        && typeOf(fault).costsVotes())
                .toList();
    }

    private static FaultType typeOf(SimFault fault) {
        return FaultCatalogue.type(fault.fault().name());
    }

    private Optional<SimMachine> target(String name) {
        return scenario.faults().stream()
                .filter(fault -> fault.fault().name().equals(name))
                .map(fault -> cluster.machine(fault.machine()))
                .findFirst();
    }

    void run() {
        Optional<SimMachine> target =
                target(LATE_JOIN).or(() -> target(LONG_ABSENCE)).or(() -> target(MIXED_RETENTION));
        if (target.isEmpty() || !toleratesAFault(target.get())) {
            return;
        }
        SimMachine absent = target.get();
        boolean isNew = target(LATE_JOIN).isPresent();
        boolean isMixed = target(MIXED_RETENTION).isPresent();
        long heldUpTo = isNew ? 0 : absent.ledger().head().height();
        List<? extends KeyChange<?>> heldChanges = isNew ? List.of() : keyHistory(absent, heldUpTo);
        boolean expectsWholeHistory = !isMixed
                && LedgerNodes.executesAll(absent.number(), Retention.ALL_BLOCKS)
                && cluster.running().stream()
                        .noneMatch(machine -> balanceHistory(machine).isTruncated());
        absent.setRetention(Retention.ALL_BLOCKS);
        if (isMixed) {
            mixRetention(absent);
        }
        cluster.checks().joinsFromSnapshot(absent.number());
        if (isNew) {
            cluster.wipe(absent.number());
        } else {
            cluster.crash(absent.number());
        }
        if ((isMixed || !isNew) && !outgrowRetention()) {
            return;
        }
        comeBack(absent);
        if (catchesUp(absent, isNew)) {
            checkBlocks(absent, heldUpTo);
            checkKeyHistory(absent, heldUpTo, heldChanges);
            if (expectsWholeHistory && balanceHistory(absent).isTruncated()) {
                violation("SAFETY: n" + absent.number() + " has skipped blocks that its honest peers have" + health());
            }
        }
    }

    /** The governors may have removed so many validators that the ledger needs all the rest. */
    private boolean toleratesAFault(SimMachine machine) {
        return machine.ledger().config().validators().maxFaulty() > 0;
    }

    /** In every second run all peers prune early, so that the absent node has the last copies of its blocks. */
    private void mixRetention(SimMachine absent) {
        boolean allPrune = random.nextBoolean();
        for (SimMachine machine : cluster.machines()) {
            machine.setRetention(allPrune && machine != absent ? SHORTEST : drawRetention());
            cluster.checks().joinsFromSnapshot(machine.number());
            cluster.crash(machine.number());
        }
        cluster.startAll();
    }

    private Retention drawRetention() {
        return switch (random.nextInt(5)) {
            case 0 -> SHORTEST;
            case 1 -> Retention.ofBlocks(Retention.MIN_BLOCKS + random.nextInt(100));
            case 2 -> Retention.ofAge(Duration.ofSeconds(1 + random.nextInt(200)));
            case 3 -> Retention.ofAge(Duration.ofDays(7 * 365));
            default -> Retention.ALL_BLOCKS;
        };
    }

    private boolean outgrowRetention() {
        long height = cluster.checks().head() + Retention.MIN_BLOCKS + 2 + random.nextInt(30);
        workload.resumeOneClient(0);
        return require(() -> cluster.checks().head() >= height, GROWTH_TIMEOUT, "the chain does not grow");
    }

    private void comeBack(SimMachine absent) {
        workload.stop();
        if (random.nextBoolean()) {
            workload.resumeOneClient(4 * SECOND);
        }
        for (SimFault lie : lies) {
            lie.fault().start(new FaultInjection(cluster, lie.machine(), TIMEOUT, lie.seed(), () -> true, () -> {}));
        }
        SimFaultInjector faults =
                new SimFaultInjector(cluster, repeatedFaults(), scenario.network(), random.nextLong());
        faults.start();
        faults.poll();
        cluster.crashDuring(absent.number(), SimDisk.Target.COMMIT, random.nextInt(MAX_WRITES_BEFORE_CRASH));
        if (random.nextInt(4) != 0) {
            blockHonestPeers(absent, true);
            cluster.scheduler().after(LIAR_HEAD_START, () -> blockHonestPeers(absent, false));
        }
        cluster.run(MAX_FAULT_DELAY + MAX_FAULT_DURATION);
        faults.healAll();
    }

    private void blockHonestPeers(SimMachine node, boolean isBlocked) {
        cluster.machines().stream()
                .filter(this::isTruthful)
                .forEach(peer ->
                        cluster.network().link(peer.number(), node.number()).setBlocked(isBlocked));
        cluster.network().linksChanged(true);
    }

    private boolean isTruthful(SimMachine machine) {
        return lies.stream().noneMatch(lie -> lie.machine() == machine.number());
    }

    /** A random half of the scenario's faults of single machines, none of which loses data. */
    private List<SimFault> repeatedFaults() {
        return scenario.faults().stream()
                .filter(fault -> typeOf(fault).scope() == FaultType.Scope.MACHINE
                        && !typeOf(fault).costsVotes()
                        && random.nextBoolean())
                .map(fault -> new SimFault(
                        fault.fault(),
                        0,
                        random.nextLong(MAX_FAULT_DELAY),
                        Math.min(fault.duration(), MAX_FAULT_DURATION),
                        fault.machine(),
                        fault.seed()))
                .toList();
    }

    /** A validator that has lost its disk follows the chain, but may not vote. */
    private boolean catchesUp(SimMachine node, boolean isNew) {
        int number = node.number();
        long height = cluster.checks().head();
        if (!require(() -> cluster.checks().persisted(number) >= height, TIMEOUT, "a node does not catch up")) {
            return false;
        }
        workload.stop();
        return require(
                () -> cluster.checks().quietFor() > 3 * SECOND
                        && cluster.checks().persisted(number)
                                == cluster.checks().head()
                        && (isNew || node.ledger().health().isRunning()),
                TIMEOUT,
                "a node that has caught up does not follow the chain");
    }

    private void checkBlocks(SimMachine node, long heldUpTo) {
        for (int round = 0; round < TIMEOUT / SECOND && canBackfill(node); round++) {
            cluster.run(SECOND);
        }
        if (canBackfill(node)) {
            violation("LIVENESS: a node does not fetch skipped blocks that an honest peer has" + health());
        }
        long head = node.ledger().head().height();
        LongStream.rangeClosed(1, head)
                .filter(height -> cluster.checks().mustRetain(node.number(), height))
                .filter(height -> height <= heldUpTo || !isReported(node, height))
                .filter(height -> block(node, height).isEmpty())
                .findFirst()
                .ifPresent(height -> violation("SAFETY: n" + node.number() + " lacks block " + height
                        + ", which its retention covers; it held the blocks up to " + heldUpTo + health()));
        if (heldUpTo > 0 && cluster.checks().mustRetain(node.number(), heldUpTo)) {
            ProofResult proof = cluster.await(
                    node, ledger -> ledger.prove(ProofRequest.block(heldUpTo).linking(head)));
            if (!(proof instanceof ProofResult.Created)) {
                violation("SAFETY: n" + node.number() + " cannot prove a block that it held: " + proof);
            }
        }
    }

    private boolean canBackfill(SimMachine node) {
        long missing = node.ledger().chain().firstRetained() - 1;
        return missing > 0
                && cluster.checks().mustRetain(node.number(), missing)
                && cluster.running().stream()
                        .filter(this::isTruthful)
                        .anyMatch(peer -> block(peer, missing).isPresent());
    }

    private static boolean isReported(SimMachine node, long height) {
        return node.ledger().health().findings(Health.Cause.HISTORY_GAP).stream()
                .map(Health.Finding::details)
                .anyMatch(gap -> Long.parseLong(gap.get("from")) <= height && height <= Long.parseLong(gap.get("to")));
    }

    private Optional<FinalBlock> block(SimMachine node, long height) {
        return cluster.await(node, ledger -> ledger.chain().block(height));
    }

    private void checkKeyHistory(SimMachine node, long heldUpTo, List<? extends KeyChange<?>> held) {
        List<? extends KeyChange<?>> served = keyHistory(node, heldUpTo);
        held.stream()
                .filter(change -> cluster.checks().mustRetain(node.number(), change.height()))
                .filter(change -> !served.contains(change))
                .findFirst()
                .ifPresent(change -> violation("SAFETY: n" + node.number() + " has lost key history: " + change));
    }

    /** The latest changes of one balance up to a height; at most half a page, which leaves room for later changes. */
    private List<? extends KeyChange<?>> keyHistory(SimMachine node, long upTo) {
        return balanceHistory(node).changes().stream()
                .filter(change -> change.height() <= upTo)
                .limit(HistoryQuery.MAX_LIMIT / 2)
                .toList();
    }

    private KeyHistory<?> balanceHistory(SimMachine node) {
        AccountId owner = workload.accounts().get(0);
        var query = HistoryQuery.of(
                        new TokenContract().balances(),
                        new TokenContract.Holding(TokenContract.assetId(owner, "SIM"), owner))
                .limit(HistoryQuery.MAX_LIMIT)
                .allowPartial();
        return cluster.await(node, ledger -> ledger.history(query));
    }

    private boolean require(BooleanSupplier condition, long timeout, String otherwise) {
        boolean holds = cluster.runUntil(condition, timeout);
        if (!holds) {
            violation("LIVENESS: " + otherwise + health());
        }
        return holds;
    }

    private String health() {
        return SimRun.health(cluster);
    }

    private void violation(String what) {
        if (cluster.checks().violations().isEmpty()) {
            cluster.checks().violation(what);
        }
    }
}
