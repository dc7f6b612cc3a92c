package org.tallystick.testkit.sim;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.proof.Checkpoint;
import org.tallystick.spi.storage.Storage;

/** A simulated machine: a persistent disk and clock, and the node that currently runs on it, if any. */
public final class SimMachine {
    private boolean consents = true;
    private final int number;
    private final int identity;
    private final SimDisk disk;
    private final SimClock clock;
    private Set<String> declaredLosses = Set.of();
    private SimRuntime runtime;
    private Ledger ledger;
    private int startCount;
    private Optional<RuntimeException> startFailure = Optional.empty();
    private Optional<Storage> externalStorage = Optional.empty();
    private Retention retention = Retention.ARCHIVE;
    private Optional<Checkpoint> checkpoint = Optional.empty();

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

    /** The index of this machine's keys: its own number, unless it is another machine's twin. */
    public int identity() {
        return identity;
    }

    /** Its disk. */
    public SimDisk disk() {
        return disk;
    }

    /** Makes later nodes use a store other than the simulated disk. Its writes are not checked, and take no simulated time. */
    public void setExternalStorage(Storage storage, Retention pruning) {
        externalStorage = Optional.of(storage);
        retention = pruning;
    }

    Optional<Storage> externalStorage() {
        return externalStorage;
    }

    /** Sets the retention from the node's next start. With any but {@link Retention#ARCHIVE}, it may use snapshot sync. */
    public void setRetention(Retention value) {
        retention = value;
    }

    Retention retention() {
        return retention;
    }

    /** Sets the checkpoint that the node trusts from its next start. */
    public void setCheckpoint(Optional<Checkpoint> trusted) {
        checkpoint = trusted;
    }

    Optional<Checkpoint> checkpoint() {
        return checkpoint;
    }

    /** Sets the code with which the operator declares a loss, from the node's next start. */
    public void declareLoss(String code) {
        declaredLosses = Set.of(code);
    }

    Set<String> declaredLosses() {
        return declaredLosses;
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
    public @Nullable SimRuntime runtime() {
        return runtime;
    }

    /** The node, or null when it is down or could not be opened. */
    public @Nullable Ledger ledger() {
        return ledger;
    }

    /** Runs a task on the application's thread; the node must be up. */
    public void run(Runnable task) {
        runtime.enter(SimTrace.Kind.TASK, -1, task);
    }

    /** Pauses the node, if any, for the given nanoseconds, simulating a suspended machine. */
    public void pause(long nanos) {
        if (runtime != null) {
            runtime.pause(nanos);
        }
    }

    /** Whether a node is running on this machine. */
    public boolean isUp() {
        return runtime != null && runtime.isAlive() && ledger != null;
    }

    /** The number of node starts on this machine. */
    public int startCount() {
        return startCount;
    }

    void start(SimRuntime incarnation) {
        startCount++;
        startFailure = Optional.empty();
        runtime = incarnation;
        disk.attach(incarnation);
    }

    /** Returns why the node did not open at its last start; empty if it opened. */
    public Optional<RuntimeException> startFailure() {
        return startFailure;
    }

    void failedToOpen(RuntimeException cause) {
        startFailure = Optional.of(cause);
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

    /** Sets whether nodes subsequently started on this machine accept all code that the governors release. */
    public void setConsent(boolean value) {
        consents = value;
    }

    boolean consents() {
        return consents;
    }
}
