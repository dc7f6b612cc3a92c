package org.tallystick.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.model.SafeText;
import org.tallystick.node.internal.ReadinessAnnouncer;

/** A tenant's name in a running host: its ledger, its last failure, and the lock that every change of it takes. */
final class TenantSlot {
    private static final Logger LOG = LoggerFactory.getLogger(TenantSlot.class);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(1);
    private static final Duration LAST_RETRY = Duration.ofSeconds(30);

    /** An open ledger with its settings. */
    record Open(Ledger ledger, NodeSettings settings, ReadinessAnnouncer announcer) {}

    /** A change of a tenant. */
    interface Step {
        void run(TenantSlot slot) throws IOException;
    }

    final String name;
    final ReentrantLock lock = new ReentrantLock();

    /** Whether a step in the background is waiting or under way. */
    final AtomicBoolean isQueued = new AtomicBoolean();

    private volatile Optional<Open> open = Optional.empty();
    private volatile Optional<String> problem = Optional.empty();
    private volatile long retryAt = System.nanoTime();
    private volatile Duration pause = FIRST_RETRY;

    TenantSlot(String name) {
        this.name = name;
    }

    Optional<Open> open() {
        return open;
    }

    Optional<String> problem() {
        return problem;
    }

    /** The health of the ledger while it is open. If a service of the application throws for it, that is the tenant's problem. */
    Optional<Health> health() {
        try {
            return open.map(tenant -> tenant.ledger().health());
        } catch (RuntimeException | LinkageError e) {
            failed(e);
            return Optional.empty();
        }
    }

    /** Whether the ledger is open, and has no fault that reopening could mend. */
    boolean isSound() {
        return open.filter(tenant -> !tenant.ledger().health().needsRestart()).isPresent();
    }

    void opened(Ledger ledger, NodeSettings settings) {
        open = Optional.of(new Open(ledger, settings, new ReadinessAnnouncer(ledger, settings)));
    }

    /** Returns when the ledger has stopped, and so has cast its last vote. */
    void close() {
        open.ifPresent(tenant -> {
            tenant.ledger().close();
            open = Optional.empty();
            tenant.settings().close();
        });
    }

    /** Whether the pause after the last failure is over. */
    boolean mayRetry(long nowNanos) {
        return nowNanos - retryAt >= 0;
    }

    /** Notes that the ledger is reopened after a fault. If it fails again at once, it must not keep the host busy. */
    void restarts(String why) {
        LOG.warn("the tenant {} is reopened: {}", name, why);
        retryAt = System.nanoTime() + LAST_RETRY.toNanos();
    }

    void retryNow() {
        retryAt = System.nanoTime();
    }

    void succeeded() {
        problem = Optional.empty();
        pause = FIRST_RETRY;
    }

    /** Notes a failure, logs it unless it is the same as the last, and doubles the pause before the next attempt. */
    void failed(Throwable fault) {
        String text = SafeText.line(Objects.requireNonNullElse(fault.getMessage(), fault.toString()));
        if (!problem.equals(Optional.of(text))) {
            LOG.warn("the tenant {} has a problem: {}", name, text);
            LOG.debug("its cause", SafeText.thrown(fault));
        }
        problem = Optional.of(text);
        retryAt = System.nanoTime() + pause.toNanos();
        pause = pause.compareTo(LAST_RETRY.dividedBy(2)) < 0 ? pause.multipliedBy(2) : LAST_RETRY;
    }
}
