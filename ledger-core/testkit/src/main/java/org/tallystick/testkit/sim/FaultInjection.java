package org.tallystick.testkit.sim;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** One injection of a fault in one run: its target, duration and random seed. */
public final class FaultInjection {
    private final SimCluster cluster;
    private final int machine;
    private final long duration;
    private final long seed;
    private final BooleanSupplier active;
    private final Runnable relink;
    private boolean[] left;
    private final List<Runnable> undoTasks = new ArrayList<>();

    /**
     * Creates an injection.
     *
     * @param machine the target, if the fault has one
     * @param duration how long it lasts, in nanoseconds
     * @param active whether it has started and not ended
     * @param relink reconfigures all links
     */
    public FaultInjection(
            SimCluster cluster, int machine, long duration, long seed, BooleanSupplier active, Runnable relink) {
        this.cluster = cluster;
        this.machine = machine;
        this.duration = duration;
        this.seed = seed;
        this.active = active;
        this.relink = relink;
    }

    /** Returns the cluster. */
    public SimCluster cluster() {
        return cluster;
    }

    /** Returns the target machine. */
    public SimMachine machine() {
        return cluster.machine(machine);
    }

    /** Returns the target machine's number. */
    public int number() {
        return machine;
    }

    /** The fault's duration in nanoseconds. */
    public long duration() {
        return duration;
    }

    /** Returns a new random source, which yields the same sequence at every call for this injection. */
    public SplittableRandom random() {
        return new SplittableRandom(seed);
    }

    /** Returns a random source that also depends on the current time. */
    public SplittableRandom randomNow() {
        return new SplittableRandom(seed + cluster.scheduler().now());
    }

    /** Whether a machine is on the left side of this injection's partition. */
    public boolean isLeft(int number) {
        if (left == null) {
            SplittableRandom rng = random();
            left = new boolean[cluster.machines().size()];
            for (int i = 0; i < left.length; i++) {
                left[i] = rng.nextBoolean();
            }
        }
        return left[number];
    }

    /** Whether the partition separates two machines. */
    public boolean separates(int a, int b) {
        return isLeft(a) != isLeft(b);
    }

    /** Schedules a task, which runs only if the fault is still active. */
    public void later(long nanos, Runnable task) {
        cluster.scheduler().after(nanos, () -> {
            if (active.getAsBoolean()) {
                task.run();
            }
        });
    }

    /** Registers a task for {@link #undo}. */
    public void onUndo(Runnable task) {
        undoTasks.add(task);
    }

    /** Runs the registered tasks in order. */
    public void undo() {
        undoTasks.forEach(Runnable::run);
    }

    /** Reconfigures all links. */
    public void relink() {
        relink.run();
    }
}
