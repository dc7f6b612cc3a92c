package org.tallystick.node;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.model.SafeText;
import org.tallystick.node.internal.JoiningNode;
import org.tallystick.node.internal.ReadinessAnnouncer;
import org.tallystick.support.Backoff;
import org.tallystick.support.LogScope;
import org.tallystick.support.ThrottledLogger;

/** Runtime state of a tenant: its ledger, its last failure, and the lock that serialises changes. */
final class TenantSlot {
    private static final ThrottledLogger LOG = ThrottledLogger.of(TenantSlot.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(30));

    /** An open ledger with its settings. */
    record Open(Ledger ledger, NodeSettings settings, ReadinessAnnouncer announcer) {}

    /** An operation that modifies a tenant. */
    interface Step {
        void run(TenantSlot slot) throws IOException;
    }

    final String name;
    final LogScope logScope;
    final ReentrantLock lock = new ReentrantLock();

    /** Whether a background step is queued or running. */
    final AtomicBoolean isQueued = new AtomicBoolean();

    private volatile Optional<Open> open = Optional.empty();
    private volatile Optional<String> problem = Optional.empty();
    private volatile long retryAt = System.nanoTime();
    private final AtomicInteger failures = new AtomicInteger(); // consecutive

    TenantSlot(String name) {
        this.name = name;
        this.logScope = SystemRuntime.newLogScope(Map.of(LogScope.TENANT, name));
    }

    Optional<Open> open() {
        return open;
    }

    Optional<String> problem() {
        return problem;
    }

    /** Returns the health of the open ledger. */
    Optional<Health> health() {
        return open.map(tenant -> tenant.ledger().health());
    }

    /** Whether the ledger is open and has no failure that reopening could fix. */
    boolean isLive() {
        return open.filter(tenant -> !tenant.ledger().health().needsRestart()).isPresent();
    }

    void opened(Ledger ledger, NodeSettings settings) {
        open = Optional.of(new Open(
                ledger,
                settings,
                new ReadinessAnnouncer(ledger, new JoiningNode(settings::file, settings::identity, settings::client))));
    }

    /** Blocks until the ledger has stopped and can no longer vote. */
    void close() {
        open.ifPresent(tenant -> {
            tenant.ledger().close();
            open = Optional.empty();
            tenant.settings().close();
        });
    }

    /** Whether the backoff after the last failure has elapsed. */
    boolean mayRetry(long nowNanos) {
        return nowNanos - retryAt >= 0;
    }

    /** Records a restart after a failure, so that a crash loop cannot keep the host busy. */
    void recordRestart(String why) {
        LOG.in(logScope).warn("reopening tenant {}: {}", name, why);
        retryAt = System.nanoTime() + BACKOFF.max().toNanos();
    }

    void retryNow() {
        retryAt = System.nanoTime();
    }

    void succeeded() {
        problem = Optional.empty();
        failures.set(0);
    }

    /** Records a failure, logs it, and doubles the backoff. */
    void failed(Throwable failure) {
        String text = SafeText.line(Objects.requireNonNullElse(failure.getMessage(), failure.toString()));
        LOG.in(logScope).warn("the tenant {} has a problem: {}", name, text);
        LOG.in(logScope).debug("tenant failure details", SafeText.thrown(failure));
        problem = Optional.of(text);
        retryAt = System.nanoTime() + BACKOFF.delay(failures.incrementAndGet()).toNanos();
    }
}
