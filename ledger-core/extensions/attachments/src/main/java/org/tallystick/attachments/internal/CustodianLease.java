package org.tallystick.attachments.internal;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.tallystick.api.LedgerBusyException;

/**
 * Lease that allows this node to serve attachments and confirm erasures only while it is <em>current</em>: it has executed
 * every erasure order that became final during its last outage.
 *
 * <p>Startup counts as an outage, as does any period in which the node may have missed blocks because it was not running, was
 * frozen, or had its chain replaced. Thread-safe.
 */
final class CustodianLease {

    /** A node that has not checked its lease for longer than this is considered frozen. */
    static final Duration LEASE_DURATION = Duration.ofSeconds(5);

    static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(10);

    private final BooleanSupplier isRunning;
    private final CustodianRuntime runtime;
    private final ChangeSignal renewals;
    private long outages = 1; // guarded by this, as are the fields below
    private long outagesCaughtUp;
    private long lastCheckedAt; // in nanoseconds

    CustodianLease(BooleanSupplier isRunning, CustodianRuntime runtime) {
        this.isRunning = isRunning;
        this.runtime = runtime;
        this.renewals = new ChangeSignal(runtime);
        this.lastCheckedAt = runtime.nanoTime();
    }

    /** Also detects outages, so it must be called more than once per {@link #LEASE_DURATION}. */
    synchronized boolean isCurrent() {
        long now = runtime.nanoTime();
        if (now - lastCheckedAt > LEASE_DURATION.toNanos() || !isRunning.getAsBoolean()) {
            recordOutage();
        }
        lastCheckedAt = now;
        return hasCaughtUp(outages);
    }

    /** Completes when the node is current; fails with {@link LedgerBusyException} if that takes longer than {@link #CATCH_UP_TIMEOUT}. */
    CompletableFuture<Void> whenCurrent() {
        return renewals.await(this::isCurrent, CATCH_UP_TIMEOUT).thenAccept(isCurrent -> {
            if (!isCurrent) {
                throw new LedgerBusyException(
                        "it serves attachments once it is in sync and has executed all erasure orders");
            }
        });
    }

    synchronized void recordOutage() {
        outages++;
    }

    /** Returns the number of the last outage. Read it before catching up, and pass it to {@link #renew} afterwards. */
    synchronized long lastOutage() {
        return outages;
    }

    synchronized boolean hasCaughtUp(long outage) {
        return outagesCaughtUp == outage;
    }

    /** Records that the node has caught up after an outage. If another has started meanwhile, the node is still not current. */
    void renew(long outage) {
        synchronized (this) {
            outagesCaughtUp = outage;
        }
        renewals.signal();
    }
}
