package org.tallystick.internal.attachment;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.tallystick.api.LedgerBusyException;

/**
 * Decides whether this node may serve and confirm. It may only while it is <em>current</em>: it has carried out every erasure
 * order that became final during its last absence. A start is an absence, and so is each time at which the node may have missed
 * blocks: it was not running, it was frozen, or its chain was replaced. Thread-safe.
 */
final class HolderLease {

    /** A node that has not looked at its lease for longer counts as frozen. */
    static final Duration TERM = Duration.ofSeconds(5);

    static final Duration PATIENCE = Duration.ofSeconds(10);

    private final BooleanSupplier isRunning;
    private final HolderRuntime runtime;
    private final ChangeSignal renewals;
    private long absences = 1; // guarded by this, as what follows
    private long absencesMadeUp;
    private long lookedAt; // in nanoseconds

    HolderLease(BooleanSupplier isRunning, HolderRuntime runtime) {
        this.isRunning = isRunning;
        this.runtime = runtime;
        this.renewals = new ChangeSignal(runtime);
        this.lookedAt = runtime.nanoTime();
    }

    /** Also notices absences, so it must be called more often than once in a {@link #TERM}. */
    synchronized boolean isCurrent() {
        long now = runtime.nanoTime();
        if (now - lookedAt > TERM.toNanos() || !isRunning.getAsBoolean()) {
            noteAbsence();
        }
        lookedAt = now;
        return hasMadeUp(absences);
    }

    /** Completes when the node is current; fails with {@link LedgerBusyException} if that takes longer than {@link #PATIENCE}. */
    CompletableFuture<Void> whenCurrent() {
        return renewals.await(this::isCurrent, PATIENCE).thenAccept(isCurrent -> {
            if (!isCurrent) {
                throw new LedgerBusyException(
                        "it serves attachments once it is in step and has carried out all erasure orders");
            }
        });
    }

    synchronized void noteAbsence() {
        absences++;
    }

    /** The number of the last absence. Take it before catching up, and hand it to {@link #renew} afterwards. */
    synchronized long lastAbsence() {
        return absences;
    }

    synchronized boolean hasMadeUp(long absence) {
        return absencesMadeUp == absence;
    }

    /** The node has caught up with an absence. If a later one has begun meanwhile, it is still not current. */
    void renew(long absence) {
        synchronized (this) {
            absencesMadeUp = absence;
        }
        renewals.signal();
    }
}
