package org.tallystick.relay;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.ProofRequest;
import org.tallystick.api.ProofResult;
import org.tallystick.api.Retention;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.bridge.BridgeContract.Acceptance;
import org.tallystick.bridge.BridgeContract.Bookmark;
import org.tallystick.bridge.BridgeContract.Client;
import org.tallystick.bridge.BridgeContract.Delivery;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.Proven;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.proof.Claim;
import org.tallystick.proof.Proof;
import org.tallystick.relay.DeliveryOutcome.Kind;
import org.tallystick.relay.RelayStatus.Concern;

/**
 * Scans the source's blocks for the events of a set of routes, and delivers them at least once. Blocking; not thread-safe.
 *
 * <p>Every event up to the position is accepted, parked or dropped. The position advances only once that is known, and the
 * bookmark on the target is never ahead of it, so a crash repeats work but loses none.
 */
final class EventForwarder {
    /** The maximum number of in-flight calls. A round stops reading blocks once it has found this many events. */
    private static final int WINDOW = 64;

    /** The maximum number of blocks per round, and between two bookmarks. */
    private static final int MAX_BLOCKS = 1_000;

    /** The maximum number of blocks between bookmarks if the source node prunes, so that a restart still finds the next block. */
    private static final long MAX_BLOCKS_WHILE_PRUNING = Retention.MIN_BLOCKS / 2;

    /** The genesis block has no events. */
    private static final ChainCursor START = ChainCursor.startAt(1);

    private final RelayTarget target;
    private final RelayStatus status;
    private final ParkedEvents parked = new ParkedEvents();
    private Hash routesId = Hash.ZERO;
    private Optional<Bookmark> saved = Optional.empty();
    private ChainCursor position = START;
    private long firstSkipped = Long.MAX_VALUE; // a later gap must not hide an earlier one from the warning
    private int window = 1; // probe with one call at startup, and after a failure that affects all events

    EventForwarder(RelayTarget target, RelayStatus status) {
        this.target = target;
        this.status = status;
    }

    /**
     * Delivers the parked events that are due, and the events from a batch of new blocks.
     *
     * @param prepare ensures that the target knows the schema of a route's event
     * @return the delay until more work is due, unless a block arrives first
     */
    Duration forward(RelaySource source, List<RelayRoute> routes, Consumer<RelayRoute> prepare) {
        resume(source, routes);
        List<Delivery> events = new ArrayList<>(parked.dueAt(now()));
        int retried = events.size();
        long head = source.height();
        ChainCursor reached = position;
        try {
            while (reached.nextHeight() <= Math.min(head, lastHandled() + MAX_BLOCKS)
                    && events.size() - retried < WINDOW) {
                long next = reached.nextHeight();
                FinalBlock block = source.block(next)
                        .orElseThrow(() -> new LedgerException("block " + next + " of that ledger is not here"));
                Optional<ChainCursor> advanced = reached.advance(block);
                if (advanced.isEmpty()) {
                    position = START; // the source has just reached that height, on a different fork
                    return Duration.ZERO;
                }
                collect(block, routes, events);
                reached = advanced.get();
            }
            events.stream().map(Delivery::route).distinct().map(routes::get).forEach(prepare);
            if (events.size() > retried && target.client().height() < reached.nextHeight() - 1) {
                // Concurrent deliveries must not advance the client, since each would invalidate the links of the
                // others.
                new ClientUpdater(target).advance(source, head);
            }
            deliverAll(source, routes, events);
            position = reached;
            save(events.size() > retried, source.ledger().chain().firstRetained() > 1);
            reportBookmark(source);
        } finally {
            report(head);
        }
        return lastHandled() < head
                ? Duration.ZERO
                : parked.nextAttempt()
                        .map(at -> at.isAfter(now()) ? Duration.between(now(), at) : Duration.ZERO)
                        .orElse(BridgeContract.MAX_TRUSTING_PERIOD);
    }

    /** Reloads the bookmark if it differs from the last one seen: at startup, and after a recovery of the target. */
    private void resume(RelaySource source, List<RelayRoute> routes) {
        Hash id = idOf(source.ledger().chainId(), routes);
        Optional<Bookmark> stored = target.runQuery(new BridgeContract.BookmarkOf(target.account(), id));
        if (!id.equals(routesId) || !stored.equals(saved)) {
            routesId = id;
            saved = stored;
            position = stored.flatMap(EventForwarder::cursorOf).orElse(START);
            List<Delivery> listed = stored.map(Bookmark::parked).orElse(List.of());
            parked.replaceBy(
                    listed.stream()
                            .filter(event -> event.route() >= 0 && event.route() < routes.size())
                            .toList(),
                    now());
        }
        if (source.hasDiverged(position)) {
            position = START; // a recovery of the source has replaced that block
        }
        reportBookmark(source);
        long firstKept = source.ledger().chain().nextAvailable(position.nextHeight());
        if (position.nextHeight() < firstKept) {
            firstSkipped = Math.min(firstSkipped, position.nextHeight());
            status.warn(
                    Concern.PRUNED,
                    "has skipped blocks " + firstSkipped + " to " + (firstKept - 1) + ", which this node"
                            + " does not keep. Run a relay with another account on a node that keeps them.");
            position = source.cursorBefore(firstKept);
        }
    }

    /** Makes the source node retain the blocks that a restarted relay would read. */
    private void reportBookmark(RelaySource source) {
        String name = "relay:" + target.ledger().chainId().toHex().substring(0, 12) + ":" + target.account();
        long next = saved.flatMap(EventForwarder::cursorOf).orElse(START).nextHeight();
        source.ledger().operations().advanceConsumer(name, next);
    }

    /** Empty for a bookmark without a hash, which could be in any history. Repeating its deliveries is harmless. */
    private static Optional<ChainCursor> cursorOf(Bookmark bookmark) {
        return bookmark.block().equals(Hash.ZERO)
                ? Optional.empty()
                : Optional.of(ChainCursor.after(bookmark.height(), bookmark.block()));
    }

    private static Hash idOf(Hash source, List<RelayRoute> routes) {
        CanonicalWriter out = new CanonicalWriter(256).hash(source);
        for (RelayRoute route : routes) {
            RelayRoute.Names names = route.names();
            out.text(names.emitter().name()).text(names.acceptor().name()).text(names.call());
        }
        return Sha256.hash(out.toBytes());
    }

    private void collect(FinalBlock block, List<RelayRoute> routes, List<Delivery> events) {
        Hash here = target.ledger().chainId();
        for (Receipt receipt : block.receipts()) {
            for (int index = 0; index < receipt.events().size(); index++) {
                for (int route = 0; route < routes.size(); route++) {
                    Delivery event = new Delivery(receipt.transactionId(), index, route);
                    if (routes.get(route).matches(receipt.events().get(index), here) && !parked.contains(event)) {
                        events.add(event);
                    }
                }
            }
        }
    }

    private void deliverAll(RelaySource source, List<RelayRoute> routes, List<Delivery> events) {
        int done = 0;
        while (done < events.size()) {
            Client client = target.client();
            Map<Delivery, CompletableFuture<DeliveryOutcome>> inFlightCalls = new LinkedHashMap<>();
            for (Delivery event : events.subList(done, Math.min(done + window, events.size()))) {
                inFlightCalls.put(event, send(source, client, routes.get(event.route()), event));
            }
            done += window;
            window = 1;
            List<String> blocked = new ArrayList<>();
            inFlightCalls.forEach((event, outcome) -> recordOutcome(event, RelaySource.await(outcome), blocked));
            if (!blocked.isEmpty()) {
                throw new LedgerException(blocked.get(0));
            }
            window = WINDOW;
        }
    }

    private CompletableFuture<DeliveryOutcome> send(
            RelaySource source, Client client, RelayRoute route, Delivery event) {
        Acceptance acceptance = new Acceptance(
                route.names().acceptor().account(), client.chainId(), event.transaction(), event.index());
        if (target.runQuery(new BridgeContract.IsAccepted(acceptance))) {
            return CompletableFuture.completedFuture(DeliveryOutcome.of(Kind.REDUNDANT));
        }
        ProofResult result = source.prove(ProofRequest.receipt(event.transaction()), client);
        if (result instanceof ProofResult.Pruned pruned) {
            return settled(Kind.PRUNED, pruned.message());
        } else if (result instanceof ProofResult.Unknown unknown) {
            return settled(Kind.REJECTED, unknown.message()); // this node may be behind the one that parked it
        }
        Proof proof = result.resultOrThrow();
        List<ContractEvent> emitted =
                ((Claim.Ended) proof.claims().get(0)).receipt().events();
        Bytes file = proof.toBytes();
        if (file.size() > Proven.MAX_PROOF) {
            return settled(Kind.REJECTED, "its proof has " + file.size() + " bytes, more than " + Proven.MAX_PROOF);
        } else if (event.index() < 0
                || event.index() >= emitted.size()
                || !route.matches(emitted.get(event.index()), target.ledger().chainId())) {
            return settled(Kind.REDUNDANT, ""); // a newer target version detects that it is addressed to another ledger
        }
        Bytes call = route.encode(target.sourceName(), emitted.get(event.index()), event.index(), file);
        return target.send(route.names().acceptor(), call)
                .thenApply(
                        sent -> DeliveryOutcome.of(sent, target.ledger().state().schemas()));
    }

    private static CompletableFuture<DeliveryOutcome> settled(Kind kind, String problem) {
        return CompletableFuture.completedFuture(new DeliveryOutcome(kind, problem));
    }

    private void recordOutcome(Delivery event, DeliveryOutcome outcome, List<String> blocked) {
        switch (outcome.kind()) {
            case DELIVERED -> {
                parked.remove(event);
                status.countDelivered();
            }
            case REDUNDANT -> parked.remove(event);
            case REJECTED ->
                parked.park(event, outcome.problem(), now())
                        .ifPresent(oldest -> status.countDropped(describe(oldest), "too many events are parked"));
            case PRUNED -> {
                parked.remove(event);
                status.countDropped(describe(event), outcome.problem());
            }
            case BLOCKED -> blocked.add(outcome.problem());
        }
    }

    /** Blocks without events are cheap to re-read, so the cursor is saved only periodically for them. */
    private void save(boolean hasHandledEvents, boolean sourcePrunes) {
        long interval = sourcePrunes ? MAX_BLOCKS_WHILE_PRUNING : MAX_BLOCKS;
        Bookmark bookmark = new Bookmark(lastHandled(), position.hash().orElse(Hash.ZERO), parked.all());
        if (hasHandledEvents
                || !bookmark.parked().equals(saved.map(Bookmark::parked).orElse(List.of()))
                || lastHandled() >= saved.map(Bookmark::height).orElse(0L) + interval) {
            target.call(new BridgeContract.SetBookmark(routesId, bookmark));
            saved = Optional.of(bookmark);
        }
    }

    private long lastHandled() {
        return position.nextHeight() - 1;
    }

    private void report(long head) {
        if (lastHandled() > head) {
            status.warn(
                    Concern.AHEAD,
                    "has handled block " + lastHandled()
                            + ", and waits since this node has fewer. Let the node catch"
                            + " up. If a recovery has removed those blocks, run a relay with another account.");
        } else {
            status.clear(Concern.AHEAD);
        }
        List<Delivery> waiting = parked.all();
        status.setBacklog(Math.max(0, head - lastHandled()), waiting.size());
        if (waiting.isEmpty()) {
            status.clear(Concern.PARKED);
        } else {
            status.warn(
                    Concern.PARKED,
                    "has parked events, " + waiting.size()
                            + " in all, and retries them. Remove the cause. The oldest is "
                            + describe(waiting.get(0)) + ": " + parked.problemOf(waiting.get(0)));
        }
    }

    private static String describe(Delivery event) {
        return "event " + event.index() + " of transaction " + event.transaction();
    }

    private Instant now() {
        return target.ledger().hostTime();
    }
}
