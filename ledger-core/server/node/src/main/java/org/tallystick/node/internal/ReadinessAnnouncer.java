package org.tallystick.node.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.PublicKey;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.WallClockDelay;

/**
 * Submits the readiness statement with which an approved validator joins the validator set after catching up. Before that, it
 * applies the operator's {@link JoiningConsent}.
 */
public final class ReadinessAnnouncer {
    private static final Duration VALIDITY = Duration.ofMinutes(10);
    private static final Duration RETRY_INTERVAL = Duration.ofSeconds(20);
    private static final Duration RENEWAL_INTERVAL = Duration.ofMinutes(5);

    private final Ledger ledger;
    private final JoiningNode node;
    private final JoiningConsent consent;
    private volatile WallClockDelay pause = WallClockDelay.NONE;
    private CompletableFuture<?> inFlight = CompletableFuture.completedFuture(null);

    /** Creates an announcer for an open node. */
    public ReadinessAnnouncer(Ledger ledger, JoiningNode node) {
        this.ledger = ledger;
        this.node = node;
        this.consent = new JoiningConsent(ledger, node);
    }

    /** Call every few seconds from a single thread. Never blocks on the ledger or throws. */
    public void check() {
        try {
            if (inFlight.isDone() && ledger.genesis().governance().isPresent()) {
                consent.acceptNext()
                        .ifPresentOrElse(
                                accepted -> inFlight = accepted.exceptionally(ReadinessAnnouncer::warn),
                                this::announceIfReady);
            }
        } catch (RuntimeException | OutOfMemoryError e) {
            warn(e);
        }
    }

    private void announceIfReady() {
        if (pause.hasElapsed(ledger.hostTime())) {
            ledger.governance()
                    .readiness(VALIDITY)
                    .filter(ready -> ledger.health().isRunning())
                    .ifPresent(this::announceIfAwaited);
        }
    }

    private void announceIfAwaited(Readiness ready) {
        inFlight = ledger.governance()
                .status()
                .thenCompose(status ->
                        isAwaited(status, ready.key()) ? announce(ready) : CompletableFuture.completedFuture(null))
                .exceptionally(ReadinessAnnouncer::warn);
    }

    private CompletableFuture<Void> announce(Readiness ready) {
        pause = new WallClockDelay(ledger.hostTime(), RETRY_INTERVAL); // applies if the call fails
        return sender().call(new GovernanceContract.Ready(ready))
                .thenAccept(result -> pause = new WallClockDelay(ledger.hostTime(), RENEWAL_INTERVAL));
    }

    /** The organisation's account may not be admitted before the proposal executes; the node's account is exempt. */
    private AccountClient sender() {
        return hasMembers()
                ? ledger.account(node.identity().get().nodeKey())
                : node.account().apply(ledger);
    }

    private boolean hasMembers() {
        return ledger.genesis().lists(MembersContract.ID);
    }

    private static Void warn(Throwable fault) {
        ThrottledLogger.of(ReadinessAnnouncer.class)
                .warn("cannot submit this node's validator readiness statement: {}", fault.getMessage());
        return null;
    }

    /** Whether an approved proposal adds a validator with this key. With members, its timelock must have elapsed. */
    private boolean isAwaited(Optional<GovernanceStatus> status, PublicKey key) {
        return status.orElseThrow().open().stream()
                .filter(open -> open.isApproved(status.get().governance()))
                .filter(open -> !hasMembers()
                        || open.runsFrom().filter(ledger.now()::isAfter).isPresent())
                .filter(open -> open.proposal().isValidAt(ledger.config().epoch(), ledger.now()))
                .flatMap(open -> open.proposal().changes().stream())
                .anyMatch(change -> addsValidator(change, key));
    }

    private static boolean addsValidator(Change change, PublicKey key) {
        if (change instanceof Change.AddValidator add) {
            return add.validator().key().equals(key);
        }
        return change instanceof Change.ReplaceValidator replace
                && replace.by().key().equals(key);
    }
}
