package org.tallystick.relay;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.model.LedgerException;
import org.tallystick.relay.RelayStatus.Concern;

/** One round of a relay's work, which may be repeated or aborted at any point. Blocking; not thread-safe. */
final class RelayRound {
    private static final Duration MAX_DELAY = Duration.ofHours(1);
    private static final Duration MIN_REFRESH_DELAY = Duration.ofSeconds(1);

    private final String sourceName;
    private final RelayTarget target;
    private final List<Function<Ledger, RelayRoute.Names>> routeNames;
    private final RelayStatus status;
    private final ClientUpdater updater;
    private final EventForwarder forwarder;

    RelayRound(
            String sourceName,
            Ledger target,
            AccountClient account,
            List<Function<Ledger, RelayRoute.Names>> routeNames,
            RelayStatus status) {
        this.sourceName = sourceName;
        this.target = new RelayTarget(target, account, sourceName);
        this.routeNames = routeNames;
        this.status = status;
        this.updater = new ClientUpdater(this.target);
        this.forwarder = new EventForwarder(this.target, status);
    }

    long transactionsSent() {
        return target.transactionsSent();
    }

    /**
     * Performs a bounded amount of pending work.
     *
     * @return how long the next round can wait if no block comes
     * @throws LedgerException when something holds up all events, with the remedy
     */
    Duration run(Ledger sourceLedger) {
        RelaySource source = new RelaySource(sourceLedger);
        requireSameLedger(sourceLedger, target.client());
        Client client = updater.update(source);
        warnOfExpiry(client);
        List<RelayRoute> routes = routeNames.stream()
                .map(names -> RelayRoute.of(
                        names.apply(target.ledger()), target.ledger().state().schemas()))
                .toList();
        Duration pause = client.trustingPeriod().dividedBy(10);
        pause = pause.compareTo(MIN_REFRESH_DELAY) < 0 ? MIN_REFRESH_DELAY : shorter(pause, MAX_DELAY);
        if (!routes.isEmpty()) {
            pause = shorter(pause, forwarder.forward(source, routes, route -> updater.proveForm(source, route)));
        }
        return pause;
    }

    private void requireSameLedger(Ledger source, Client client) {
        if (!client.chainId().equals(source.chainId())) {
            throw new LedgerException("the governors have registered the chain " + client.chainId() + " as "
                    + sourceName + ", but the relay was given the chain " + source.chainId());
        }
        String engine = target.ledger().genesis().engine();
        if (!source.genesis().engine().equals(engine)) {
            throw new LedgerException("that ledger has the engine "
                    + source.genesis().engine() + ", and this one can verify only certificates of " + engine);
        }
    }

    private void warnOfExpiry(Client client) {
        status.setTrustedUntil(client.trustedUntil());
        Duration left = Duration.between(target.ledger().now(), client.trustedUntil());
        if (left.compareTo(client.trustingPeriod().dividedBy(3)) < 0) {
            status.warn(
                    Concern.EXPIRING,
                    "has no recent block to renew the trust with, which ends at " + client.trustedUntil()
                            + ". Make any call on that ledger, and give it a heartbeat.");
        } else {
            status.clear(Concern.EXPIRING);
        }
    }

    private static Duration shorter(Duration first, Duration second) {
        return first.compareTo(second) < 0 ? first : second;
    }
}
