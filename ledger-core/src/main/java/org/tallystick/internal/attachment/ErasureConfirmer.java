package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.api.Projection;
import org.tallystick.contract.attachments.AttachmentRecords.Confirm;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.model.SafeText;

/**
 * Confirms erasures on the ledger. It confirms an order only when the {@link ErasureExecutor} has carried it out, and the host's
 * listeners and the projection have deleted what they derived. It has a thread of its own, so a slow host delays no erasure.
 */
final class ErasureConfirmer {

    /** A confirmation covers all earlier orders, so a limit only delays it. */
    private static final int CONFIRMATIONS_AT_ONCE = 500;

    private static final Duration CONFIRMATION_INTERVAL = Duration.ofMinutes(2);

    private final AttachmentLink link;
    private final RegisterClient register;
    private final HolderLease lease;
    private final HolderStore store;
    private final ErasureExecutor executor;
    private final List<Consumer<ErasureOrder>> listeners;
    private final CallAllowance allowance;
    private ChainAnchor history; // in which the two turns count
    private volatile long toldTurn; // the last order that all listeners have had
    private long settledTurn; // the last order that is confirmed or does not name this node

    ErasureConfirmer(HolderParts parts, ErasureExecutor executor, List<Consumer<ErasureOrder>> listeners) {
        this.link = parts.link();
        this.register = parts.register();
        this.lease = parts.lease();
        this.store = parts.store();
        this.executor = executor;
        this.listeners = listeners;
        this.allowance = new CallAllowance(CONFIRMATIONS_AT_ONCE, CONFIRMATION_INTERVAL, parts.runtime()::nanoTime);
        this.history = executor.progress().history();
    }

    /** The number of orders that the node or its listeners have yet to carry out. Never blocks. */
    long openOrders() {
        long carriedOut = Math.min(executor.progress().turn(), toldTurn);
        return Math.max(0, register.lastDuties().totals().turns() - carriedOut);
    }

    CompletableFuture<Void> round() throws IOException {
        ErasureExecutor.Progress erased = executor.progress();
        if (!erased.history().equals(history)) {
            history = erased.history();
            toldTurn = 0;
            settledTurn = 0;
        }
        Optional<Projection.Erased> projection = link.projectedErasures();
        long projectedHeight = projection.map(Projection.Erased::height).orElse(Long.MAX_VALUE);
        Set<String> places = placesOfDerivedData(projection);
        remember(places);
        tellListenersUpTo(erased.turn());
        if (projectedHeight >= 0) { // before that, the projection does not know its database
            store.derived().requireAllIn(places);
        }
        Optional<Long> confirmed = register.lastDuties().confirmed();
        if (confirmed.isEmpty() || !lease.isCurrent()) {
            return Steps.done();
        }
        settledTurn = Math.max(settledTurn, confirmed.get());
        return confirm(ordersReady(projectedHeight));
    }

    private Set<String> placesOfDerivedData(Optional<Projection.Erased> projection) {
        Set<String> places = new TreeSet<>();
        projection.ifPresent(erased -> erased.places().forEach(place -> places.add(SafeText.line(place))));
        for (int number = 1; number <= listeners.size(); number++) {
            places.add("listener " + number + " of onErased");
        }
        return places;
    }

    private void remember(Set<String> places) throws IOException {
        if (!store.derived().knows(places)) {
            store.files().requireVolume();
            store.derived().remember(places);
        }
    }

    private void tellListenersUpTo(long lastTurn) {
        for (long turn = toldTurn + 1;
                turn <= lastTurn && history.equals(executor.progress().history());
                turn++) {
            ErasureOrder order = register.order(turn);
            listeners.forEach(listener -> listener.accept(order));
            toldTurn = turn;
        }
    }

    /**
     * Orders that follow the settled ones, and of which nothing is left at this node.
     *
     * @param lastTurn of these orders; the settled one if there are none
     * @param nameThisNode whether one of them waits for this node's confirmation
     */
    private record ReadyOrders(long lastTurn, boolean nameThisNode) {}

    private ReadyOrders ordersReady(long projectedHeight) {
        long lastTurn = settledTurn;
        boolean nameThisNode = false;
        while (lastTurn < toldTurn) {
            ErasureOrder next = register.order(lastTurn + 1);
            if (next.height() > projectedHeight) {
                break;
            }
            nameThisNode |= next.holders().stream().anyMatch(register::isSelf);
            lastTurn++;
        }
        return new ReadyOrders(lastTurn, nameThisNode);
    }

    private CompletableFuture<Void> confirm(ReadyOrders ready) throws IOException {
        if (!ready.nameThisNode()) {
            settledTurn = ready.lastTurn();
            return Steps.done();
        }
        ErasureOrder last = register.order(ready.lastTurn()); // read first, so that the next check covers it
        if (!history.holds()) {
            return Steps.done();
        }
        store.files().requirePresent();
        if (!allowance.tryTake()) {
            return Steps.done();
        }
        return register.call(new Confirm(last.turn(), last.turnHash())).thenRun(() -> settledTurn = last.turn());
    }
}
