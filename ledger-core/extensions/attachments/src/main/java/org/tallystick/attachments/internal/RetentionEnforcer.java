package org.tallystick.attachments.internal;

import static org.tallystick.attachments.internal.IoFutures.step;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.tallystick.contract.attachments.AttachmentRecords.AnchorLog;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.model.SafeText;
import org.tallystick.spi.attachments.AttachmentLink;
import org.tallystick.support.internal.KeyedRateLimiter;
import org.tallystick.support.internal.RateLimit;

/**
 * Time-based maintenance: orders due erasures, commits past days' access logs on-chain, and deletes old logs. Rounds must not
 * overlap.
 */
final class RetentionEnforcer {

    /**
     * This node pays for the call, so another organisation must not be able to exhaust its quota. An organisation's own nodes
     * activate its orders without a limit; other custodians are only a fallback.
     */
    private static final RateLimit FOREIGN_EXPIRY_LIMIT =
            RateLimit.of(1, Duration.ofMinutes(30)).withBurst(20);

    private final AttachmentLink link;
    private final CustodianRuntime runtime;
    private final AttachmentRegistryClient registry;
    private final CustodianLease lease;
    private final AttachmentAccessLog log;
    private final CustodianClock clock;
    private final ExpiryGuard guard;
    private final KeyedRateLimiter<String> foreignExpiries = new KeyedRateLimiter<>(FOREIGN_EXPIRY_LIMIT);
    private final RestoreGracePeriod gracePeriod;
    private volatile List<String> deferred = List.of(); // organisations whose erasures the last round deferred
    private volatile List<String> early = List.of(); // those whose erasures are due by ledger time only
    private ChainRollbackDetector rollbackDetector;
    private long anchoredDay; // the last day whose root is anchored in that history

    RetentionEnforcer(CustodianContext parts) {
        this.link = parts.link();
        this.runtime = parts.runtime();
        this.registry = parts.registry();
        this.lease = parts.lease();
        this.log = parts.store().log();
        this.clock = parts.clock();
        this.guard = new ExpiryGuard(parts);
        this.rollbackDetector = new ChainRollbackDetector(link);
        this.gracePeriod = new RestoreGracePeriod(runtime::nanoTime);
    }

    /**
     * Activates no erasure for an hour: lost blocks may have contained a cancellation, a legal hold or a retention extension.
     * Thread-safe.
     */
    void startGracePeriod() {
        gracePeriod.grant();
    }

    /** Thread-safe. */
    List<String> warnings() {
        Stream<String> afterRollback = deferred.stream()
                .map(organisation -> "The ledger may have been rolled back, so this node holds back the erasures of "
                        + SafeText.line(organisation)
                        + " that are due, for up to an hour or until the next start. If lost blocks had cancelled one"
                        + " or extended a retention period, use SetHold now, or stop the node and restore a later"
                        + " backup.");
        Stream<String> afterJump = early.stream()
                .map(organisation ->
                        "Ledger time is ahead of the time that this node trusts, so it holds back erasures of "
                                + SafeText.line(organisation)
                                + ". Check the clock: a sole validator trusts a forward jump, or downtime, only after a day. If"
                                + " ledger time has jumped ahead, erasures resume as the clock reaches it, or after you restore"
                                + " a backup from before the jump.");
        return Stream.concat(afterRollback, afterJump).toList();
    }

    CompletableFuture<Void> round() {
        if (!lease.isCurrent()) {
            return IoFutures.done();
        }
        if (!rollbackDetector.isIntact()) {
            rollbackDetector = new ChainRollbackDetector(link);
            anchoredDay = 0;
            startGracePeriod();
        }
        Instant elapsed = clock.elapsed();
        List<String> due = registry.dueOrganisations(elapsed).stream()
                .filter(organisation -> guard.isSafe(organisation, elapsed))
                .toList();
        early = guard.isLedgerAheadOf(elapsed)
                ? registry.dueOrganisations(link.now()).stream()
                        .filter(organisation -> !due.contains(organisation))
                        .toList()
                : List.of();
        boolean isReprieved = gracePeriod.isActive();
        deferred = isReprieved ? due : List.of();
        return IoFutures.inSequence(isReprieved ? List.<String>of() : due, this::expire)
                .thenCompose(step(expired -> anchorPastDays()))
                .thenCompose(step(anchored -> {
                    log.removeOld(CustodianClock.earlier(link.head().timestamp(), elapsed));
                    clock.save();
                    return IoFutures.done();
                }));
    }

    private CompletableFuture<Void> expire(String organisation) {
        boolean isOwn = registry.ownOrganisation().equals(Optional.of(organisation));
        return isOwn || foreignExpiries.tryAcquire(organisation, 1, runtime.nanoTime())
                ? registry.call(new Expire(organisation))
                : IoFutures.done();
    }

    private CompletableFuture<Void> anchorPastDays() throws IOException {
        for (Optional<Long> next = log.pastDayAfter(anchoredDay);
                next.isPresent();
                next = log.pastDayAfter(anchoredDay)) {
            long day = next.get();
            if (!registry.hasLogRoot(day)) {
                return registry.call(new AnchorLog(day, log.root(day))).thenCompose(step(anchored -> {
                    anchoredDay = day;
                    return anchorPastDays();
                }));
            }
            anchoredDay = day;
        }
        return IoFutures.done();
    }
}
