package org.tallystick.node.internal;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.model.PublicKey;
import org.tallystick.node.NodeSettings;

/** Lets a validator that the governors have approved take its seat, by stating that it has caught up. */
public final class ReadinessAnnouncer {
    private static final Duration VALIDITY = Duration.ofMinutes(10);
    private static final Duration RETRY = Duration.ofSeconds(20);
    private static final Duration RENEWAL = Duration.ofMinutes(5);

    private final Ledger ledger;
    private final NodeSettings settings;
    private volatile Instant next = Instant.MIN;
    private CompletableFuture<?> underWay = CompletableFuture.completedFuture(null);

    /** For one open node, whose account the settings name. */
    public ReadinessAnnouncer(Ledger ledger, NodeSettings settings) {
        this.ledger = ledger;
        this.settings = settings;
    }

    /** Call it every few seconds, from one thread. It neither waits for the ledger nor throws. */
    public void check() {
        try {
            if (underWay.isDone()
                    && ledger.genesis().governance().isPresent()
                    && !ledger.now().isBefore(next)) {
                ledger.governance()
                        .readiness(VALIDITY)
                        .filter(ready -> ledger.health().isRunning())
                        .ifPresent(this::announceIfAwaited);
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            warn(e);
        }
    }

    private void announceIfAwaited(Readiness ready) {
        underWay = ledger.governance()
                .status()
                .thenCompose(status ->
                        isAwaited(status, ready.key()) ? announce(ready) : CompletableFuture.completedFuture(null))
                .exceptionally(ReadinessAnnouncer::warn);
    }

    private CompletableFuture<Void> announce(Readiness ready) {
        next = ledger.now().plus(RETRY); // stays if the call fails
        return settings.client(ledger).call(new GovernanceContract.Ready(ready)).thenAccept(result -> {
            result.resultOrThrow();
            next = ledger.now().plus(RENEWAL);
        });
    }

    private static Void warn(Throwable fault) {
        LoggerFactory.getLogger(ReadinessAnnouncer.class)
                .warn("this node cannot state that it is ready to validate: {}", fault.getMessage());
        return null;
    }

    /** Whether an approved proposal makes a key that of a validator. */
    private boolean isAwaited(Optional<GovernanceStatus> status, PublicKey key) {
        return status.orElseThrow().open().stream()
                .filter(open -> open.isApproved(status.get().governance()))
                .filter(open -> open.proposal().isAlive(ledger.config().epoch(), ledger.now()))
                .flatMap(open -> open.proposal().changes().stream())
                .anyMatch(change -> givesSeatTo(change, key));
    }

    private static boolean givesSeatTo(Change change, PublicKey key) {
        if (change instanceof Change.AddValidator add) {
            return add.validator().key().equals(key);
        }
        return change instanceof Change.ReplaceValidator replace
                && replace.by().key().equals(key);
    }
}
