package org.tallystick.testkit.sim;

import java.util.function.Consumer;
import org.tallystick.api.Ledger;

/** A simulated machine: a persistent disk and clock, and the node that currently runs on it, if any. */
public final class SimMachine {
    private boolean consents = true;
    private final int number;
    private final int identity;
    private final SimDisk disk;
    private final SimClock clock;
    private SimRuntime runtime;
    private Ledger ledger;
    private int startCount;

    SimMachine(int number, int identity, SimDisk disk, SimClock clock) {
        this.number = number;
        this.identity = identity;
        this.disk = disk;
        this.clock = clock;
    }

    /** Its number. */
    public int number() {
        return number;
    }

    /** The number of the keys that it holds: its own, unless it is the twin of another. */
    public int identity() {
        return identity;
    }

    /** Its disk. */
    public SimDisk disk() {
        return disk;
    }

    /** Its wall clock. */
    public SimClock clock() {
        return clock;
    }

    /** Calls the running node as its application would; no simulated time passes meanwhile. */
    public void asApplication(Consumer<Ledger> calls) {
        runtime().enter(SimTrace.Kind.SUBMIT, 0, () -> calls.accept(ledger()));
    }

    /** The node's runtime, or null when it is down. */
    SimRuntime runtime() {
        return runtime;
    }

    /** The node, or null when it is down or could not be opened. */
    public Ledger ledger() {
        return ledger;
    }

    /** Lets the application do something on its own thread; the node must be up. */
    public void run(Runnable task) {
        runtime.enter(SimTrace.Kind.TASK, -1, task);
    }

    /** Stops the node, if there is one, for some nanoseconds, as a suspended machine does. */
    public void pause(long nanos) {
        if (runtime != null) {
            runtime.pause(nanos);
        }
    }

    /** Whether a node runs here. */
    public boolean isUp() {
        return runtime != null && runtime.isAlive() && ledger != null;
    }

    /** How often a node has been started here. */
    public int startCount() {
        return startCount;
    }

    void start(SimRuntime incarnation) {
        startCount++;
        runtime = incarnation;
        disk.attach(incarnation);
    }

    void opened(SimRuntime incarnation, Ledger opened) {
        if (runtime == incarnation) {
            ledger = opened;
        }
    }

    void stop() {
        if (runtime != null) {
            runtime.kill();
        }
        disk.release();
        runtime = null;
        ledger = null;
    }

    /** Sets whether the nodes that start here from now on accept all code that the governors release. */
    public void setConsent(boolean value) {
        consents = value;
    }

    boolean consents() {
        return consents;
    }
}
