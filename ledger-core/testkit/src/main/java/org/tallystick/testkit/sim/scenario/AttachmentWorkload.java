package org.tallystick.testkit.sim.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.model.Hash;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimCustodian;
import org.tallystick.testkit.sim.SimCustodians;
import org.tallystick.testkit.sim.SimVolume;

/**
 * Deposits, reads and erases through random nodes, replaces custodians, and injects attachment-specific faults. It slows down
 * with each action, so that it lasts as long as the faults do and a long run stays cheap.
 */
final class AttachmentWorkload {

    /** The number of custodians in the retention class. */
    static final int CUSTODIANS = 3;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(150);
    private static final double SLOWDOWN = 1.12;
    private static final Duration MAX_FAULT_DURATION = Duration.ofSeconds(4);

    /** An erasure this soon after registration races with replication. */
    private static final Duration EARLY_ERASURE_DELAY = Duration.ofMillis(30);

    private static final Duration READ_AFTER_START = Duration.ofMillis(20);
    private static final int READS_AFTER_START = 3;
    private static final int WANTED_LIVE = 3;
    private static final int SMALL_SCAN = 100;
    private static final int SCAN_OF_TWO_CHUNKS = 66_000;
    private static final int MAX_WRITES_BEFORE_CRASH = 8;

    /**
     * A document that a node has delivered.
     *
     * @param machine at which it was read
     * @param commitment its id
     * @param knownHeight when the read started, the reader's node or else every custodian had to obey the orders up to this height
     */
    record Delivery(int machine, Hash commitment, long knownHeight) {}

    private final SimCustodians custodians;
    private final SimCluster cluster;
    private final SplittableRandom random;
    private final Map<Hash, String> names = new HashMap<>();
    private final List<Hash> live = new ArrayList<>();
    private final List<Hash> ordered = new ArrayList<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    private final Set<Integer> everNamed = new TreeSet<>();
    private List<Integer> named = List.of();
    private double pauseNanos = (double) FIRST_PAUSE.toNanos();
    private int documents;
    private boolean mayLoseData = true; // two custodians tolerate the loss of one copy
    private boolean running;

    AttachmentWorkload(SimCustodians custodians, long seed) {
        this.custodians = custodians;
        this.cluster = custodians.cluster();
        this.random = new SplittableRandom(seed);
    }

    /** Creates the retention class, and starts the workload. */
    void start() {
        named = pickCustodians();
        custodians.createClass(named);
        custodians.onStart(this::readAfterStart);
        running = true;
        act();
    }

    /** Stops the workload and heals its faults. */
    void stop() {
        running = false;
        for (SimCustodian custodian : custodians.all()) {
            custodian.volume().heal();
            custodian.setHostFailing(false);
        }
    }

    List<Delivery> deliveries() {
        return deliveries;
    }

    /** The responsible organisation's node, and two other honest validators. */
    private List<Integer> pickCustodians() {
        List<Integer> candidates = new ArrayList<>(
                IntStream.range(cluster.shape().faulty(), cluster.shape().validators())
                        .boxed()
                        .toList());
        while (candidates.size() > CUSTODIANS) {
            candidates.remove(1 + random.nextInt(candidates.size() - 1));
        }
        everNamed.addAll(candidates);
        return candidates;
    }

    private void act() {
        if (!running) {
            return;
        }
        cluster.scheduler().after(1 + random.nextLong(2 * (long) pauseNanos), this::act);
        pauseNanos *= SLOWDOWN;
        if (live.size() < WANTED_LIVE) {
            atRandomNode(named, this::deposit);
        } else {
            erase(pick(live));
        }
        List<Hash> readable = random.nextBoolean() ? live : ordered;
        if (!readable.isEmpty()) {
            Hash commitment = pick(readable);
            atRandomNode(allMachines(), machine -> read(machine, commitment));
        }
        if (random.nextInt(4) == 0) {
            injectFault(custodians.on(pick(named)));
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private List<Integer> allMachines() {
        return custodians.all().stream().map(SimCustodian::machine).toList();
    }

    private void atRandomNode(List<Integer> machines, IntConsumer action) {
        List<Integer> up = machines.stream()
                .filter(machine -> cluster.machine(machine).isUp())
                .toList();
        if (running && !up.isEmpty()) {
            action.accept(pick(up));
        }
    }

    private void within(Duration maxDelay, Runnable action) {
        cluster.scheduler().after(1 + random.nextLong(maxDelay.toNanos()), action);
    }

    private void deposit(int machine) {
        String name = "document " + ++documents;
        int size = random.nextInt(8) == 0 ? SCAN_OF_TWO_CHUNKS : SMALL_SCAN;
        custodians.deposit(machine, SimCustodians.SimDocument.of(name, size)).thenAccept(commitment -> {
            names.put(commitment, name);
            live.add(commitment);
            if (random.nextInt(4) == 0) {
                within(EARLY_ERASURE_DELAY, () -> erase(commitment));
            }
        });
    }

    private void erase(Hash commitment) {
        atRandomNode(allMachines(), machine -> {
            live.remove(commitment);
            ordered.add(commitment);
            custodians.call(machine, new Erase(List.of(commitment)));
            if (random.nextInt(3) == 0) {
                hinderErasure(custodians.on(pick(named)));
            }
        });
    }

    /** Makes a custodian miss the next order, or fail to execute it. */
    private void hinderErasure(SimCustodian custodian) {
        if (random.nextBoolean()) {
            restart(custodian);
        } else {
            temporarily(custodian.volume()::setFailing);
        }
    }

    private void read(int machine, Hash commitment) {
        long knownToCustodians = everNamed.stream()
                .mapToLong(custodian -> custodians.on(custodian).mustKnowHeight())
                .min()
                .orElseThrow();
        long knownHeight = Math.max(
                knownToCustodians, cluster.machine(machine).ledger().head().height());
        custodians.read(machine, commitment).thenAccept(document -> {
            deliveries.add(new Delivery(machine, commitment, knownHeight));
            if (!document.name().equals(names.get(commitment))) {
                cluster.checks()
                        .violation("SAFETY: n" + machine + " delivers another document for " + commitment.shortHex());
            }
        });
    }

    /** A node that has just started is the most likely to have missed an order. */
    private void readAfterStart(int machine) {
        for (Hash commitment : ordered.subList(Math.max(0, ordered.size() - READS_AFTER_START), ordered.size())) {
            within(READ_AFTER_START, () -> atRandomNode(List.of(machine), started -> read(started, commitment)));
        }
    }

    private void injectFault(SimCustodian custodian) {
        SimVolume volume = custodian.volume();
        List<Runnable> disturbances = List.of(
                () -> temporarily(volume::setFailing),
                () -> temporarily(isGone -> volume.setMounted(!isGone)),
                () -> temporarily(custodian::setHostFailing),
                () -> volume.crashDuring(random.nextInt(MAX_WRITES_BEFORE_CRASH), () -> restart(custodian)),
                () -> loseData(custodian),
                this::replaceCustodian);
        pick(disturbances).run();
    }

    private void temporarily(Consumer<Boolean> fault) {
        fault.accept(true);
        within(MAX_FAULT_DURATION, () -> fault.accept(false));
    }

    private void restart(SimCustodian custodian) {
        cluster.crash(custodian.machine());
        within(MAX_FAULT_DURATION, () -> cluster.start(custodian.machine()));
    }

    private void replaceCustodian() {
        List<Integer> next = pickCustodians();
        atRandomNode(
                allMachines(),
                machine -> custodians
                        .call(machine, custodians.setCustodiansCall(next))
                        .thenRun(() -> named = next));
    }

    /** Corrupts one file, or destroys the volume, whose loss the operator then declares. */
    private void loseData(SimCustodian custodian) {
        if (!mayLoseData || live.isEmpty()) {
            return;
        }
        mayLoseData = false;
        if (random.nextBoolean()) {
            custodian.volume().corrupt(pick(live));
            return;
        }
        atRandomNode(
                allMachines(),
                machine -> custodians
                        .request(machine, ledger -> ledger.query(new CustodianTasksOf(custodian.account())))
                        .thenAccept(tasks -> cluster.scheduler().after(1, () -> loseVolume(custodian, tasks.store()))));
    }

    private void loseVolume(SimCustodian custodian, StoreMark recorded) {
        if (running && !recorded.equals(StoreMark.NONE)) {
            restart(custodian);
            custodian.volume().wipe();
            custodian.declareLoss(recorded.lossCode());
        }
    }
}
