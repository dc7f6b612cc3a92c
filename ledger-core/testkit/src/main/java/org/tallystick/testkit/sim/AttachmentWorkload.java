package org.tallystick.testkit.sim;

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
import org.tallystick.contract.attachments.AttachmentRecords.DutiesOf;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.model.Hash;

/**
 * Deposits, reads and erases through random nodes, replaces holders, and adds the faults that only attachments have. It slows
 * down with each action, so that it lasts as long as the faults do and a long run stays cheap.
 */
final class AttachmentWorkload {

    /** The number of holders that the class names. */
    static final int HOLDERS = 3;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(150);
    private static final double SLOWDOWN = 1.12;
    private static final Duration LONGEST_FAULT = Duration.ofSeconds(4);

    /** An erasure this soon after the registration meets the copies that are still under way. */
    private static final Duration HASTY_ERASURE = Duration.ofMillis(30);

    private static final Duration READ_AFTER_START = Duration.ofMillis(20);
    private static final int READINGS_AFTER_START = 3;
    private static final int WANTED_LIVE = 3;
    private static final int SMALL_SCAN = 100;
    private static final int SCAN_OF_TWO_CHUNKS = 66_000;
    private static final int MAX_WRITES_BEFORE_CRASH = 8;

    /**
     * A document that a node has delivered.
     *
     * @param machine at which it was read
     * @param commitment its id
     * @param knownHeight when the reading began, the reader's node or else every holder had to obey the orders up to this height
     */
    record Delivery(int machine, Hash commitment, long knownHeight) {}

    private final SimHolders holders;
    private final SimCluster cluster;
    private final SplittableRandom chance;
    private final Map<Hash, String> names = new HashMap<>();
    private final List<Hash> live = new ArrayList<>();
    private final List<Hash> ordered = new ArrayList<>();
    private final List<Delivery> deliveries = new ArrayList<>();
    private final Set<Integer> everNamed = new TreeSet<>();
    private List<Integer> named = List.of();
    private double pauseNanos = (double) FIRST_PAUSE.toNanos();
    private int documents;
    private boolean mayLoseData = true; // custody by two holders bears the loss of one
    private boolean running;

    AttachmentWorkload(SimHolders holders, long seed) {
        this.holders = holders;
        this.cluster = holders.cluster();
        this.chance = new SplittableRandom(seed);
    }

    /** Makes the class, and begins to act. */
    void begin() {
        named = drawHolders();
        holders.found(named);
        holders.onStart(this::readAfterStart);
        running = true;
        act();
    }

    /** Begins nothing further, and takes its faults away. */
    void stop() {
        running = false;
        for (SimHolder holder : holders.all()) {
            holder.volume().heal();
            holder.setHostFailing(false);
        }
    }

    List<Delivery> deliveries() {
        return deliveries;
    }

    /** The responsible organisation's node, and two other honest validators. */
    private List<Integer> drawHolders() {
        List<Integer> candidates = new ArrayList<>(
                IntStream.range(cluster.shape().faulty(), cluster.shape().validators())
                        .boxed()
                        .toList());
        while (candidates.size() > HOLDERS) {
            candidates.remove(1 + chance.nextInt(candidates.size() - 1));
        }
        everNamed.addAll(candidates);
        return candidates;
    }

    private void act() {
        if (!running) {
            return;
        }
        cluster.scheduler().after(1 + chance.nextLong(2 * (long) pauseNanos), this::act);
        pauseNanos *= SLOWDOWN;
        if (live.size() < WANTED_LIVE) {
            atRandomNode(named, this::deposit);
        } else {
            erase(pick(live));
        }
        List<Hash> readable = chance.nextBoolean() ? live : ordered;
        if (!readable.isEmpty()) {
            Hash commitment = pick(readable);
            atRandomNode(allMachines(), machine -> read(machine, commitment));
        }
        if (chance.nextInt(4) == 0) {
            disturb(holders.on(pick(named)));
        }
    }

    private <T> T pick(List<T> choices) {
        return choices.get(chance.nextInt(choices.size()));
    }

    private List<Integer> allMachines() {
        return holders.all().stream().map(SimHolder::machine).toList();
    }

    private void atRandomNode(List<Integer> machines, IntConsumer action) {
        List<Integer> up = machines.stream()
                .filter(machine -> cluster.machine(machine).isUp())
                .toList();
        if (running && !up.isEmpty()) {
            action.accept(pick(up));
        }
    }

    private void within(Duration longest, Runnable action) {
        cluster.scheduler().after(1 + chance.nextLong(longest.toNanos()), action);
    }

    private void deposit(int machine) {
        String name = "document " + ++documents;
        int size = chance.nextInt(8) == 0 ? SCAN_OF_TWO_CHUNKS : SMALL_SCAN;
        holders.deposit(machine, SimHolders.SimDocument.of(name, size)).thenAccept(commitment -> {
            names.put(commitment, name);
            live.add(commitment);
            if (chance.nextInt(4) == 0) {
                within(HASTY_ERASURE, () -> erase(commitment));
            }
        });
    }

    private void erase(Hash commitment) {
        atRandomNode(allMachines(), machine -> {
            live.remove(commitment);
            ordered.add(commitment);
            holders.call(machine, new Erase(List.of(commitment)));
            if (chance.nextInt(3) == 0) {
                hinderErasure(holders.on(pick(named)));
            }
        });
    }

    /** Lets a holder miss the coming order, or fail to carry it out. */
    private void hinderErasure(SimHolder holder) {
        if (chance.nextBoolean()) {
            restart(holder);
        } else {
            forAWhile(holder.volume()::setFailing);
        }
    }

    private void read(int machine, Hash commitment) {
        long knownToHolders = everNamed.stream()
                .mapToLong(holder -> holders.on(holder).mustKnowHeight())
                .min()
                .orElseThrow();
        long knownHeight = Math.max(
                knownToHolders, cluster.machine(machine).ledger().head().height());
        holders.read(machine, commitment).thenAccept(document -> {
            deliveries.add(new Delivery(machine, commitment, knownHeight));
            if (!document.name().equals(names.get(commitment))) {
                cluster.checks()
                        .violation("SAFETY: n" + machine + " delivers another document for " + commitment.shortHex());
            }
        });
    }

    /** A node that has just started is the most likely to have missed an order. */
    private void readAfterStart(int machine) {
        for (Hash commitment : ordered.subList(Math.max(0, ordered.size() - READINGS_AFTER_START), ordered.size())) {
            within(READ_AFTER_START, () -> atRandomNode(List.of(machine), started -> read(started, commitment)));
        }
    }

    private void disturb(SimHolder holder) {
        SimVolume volume = holder.volume();
        List<Runnable> disturbances = List.of(
                () -> forAWhile(volume::setFailing),
                () -> forAWhile(isGone -> volume.setMounted(!isGone)),
                () -> forAWhile(holder::setHostFailing),
                () -> volume.crashDuring(chance.nextInt(MAX_WRITES_BEFORE_CRASH), () -> restart(holder)),
                () -> loseData(holder),
                this::replaceHolder);
        pick(disturbances).run();
    }

    private void forAWhile(Consumer<Boolean> fault) {
        fault.accept(true);
        within(LONGEST_FAULT, () -> fault.accept(false));
    }

    private void restart(SimHolder holder) {
        cluster.crash(holder.machine());
        within(LONGEST_FAULT, () -> cluster.start(holder.machine()));
    }

    private void replaceHolder() {
        List<Integer> next = drawHolders();
        atRandomNode(
                allMachines(),
                machine -> holders.call(machine, holders.naming(next)).thenRun(() -> named = next));
    }

    /** Damages one file, or destroys the volume, whose loss the operator then declares. */
    private void loseData(SimHolder holder) {
        if (!mayLoseData || live.isEmpty()) {
            return;
        }
        mayLoseData = false;
        if (chance.nextBoolean()) {
            holder.volume().damage(pick(live));
            return;
        }
        atRandomNode(
                allMachines(),
                machine -> holders.ask(machine, ledger -> ledger.query(new DutiesOf(holder.account())))
                        .thenAccept(duties -> cluster.scheduler().after(1, () -> loseVolume(holder, duties.store()))));
    }

    private void loseVolume(SimHolder holder, StoreMark recorded) {
        if (running && !recorded.equals(StoreMark.NONE)) {
            restart(holder);
            holder.volume().wipe();
            holder.declareLoss(recorded.lossCode());
        }
    }
}
