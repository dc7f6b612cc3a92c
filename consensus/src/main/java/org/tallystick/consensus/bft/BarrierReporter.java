package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;

/**
 * A validator's half of a read barrier: reports its highest notarized view (rule: Read barrier).
 *
 * <p>Any peer may ask, and the key may be in an HSM. So one signature covers a batch of queries, is made off the engine's
 * thread, and is followed by a pause. A requester has one query waiting, and requesters are served in order of arrival.
 */
final class BarrierReporter {
    /** The author of a relayed query is unknown, so it never replaces a query that the requester has delivered itself. */
    private record Requester(NodeId node, boolean isRelayed) {}

    private record Batch(long request, Item.BarrierReport report, Map<Requester, Item.BarrierQuery> queries) {}

    private final Core core;
    private final LongSupplier requests;
    private final Map<Requester, Item.BarrierQuery> waiting = new LinkedHashMap<>();
    private Batch signing; // null unless a signature is outstanding
    private boolean isPaused;

    BarrierReporter(Core core, LongSupplier requests) {
        this.core = core;
        this.requests = requests;
    }

    /**
     * Whether this node is a validator that has cast no finalize vote above its highest notarized view. It cannot tell while
     * its journal may be incomplete, or its store is older than its journal.
     */
    boolean mayReport() {
        ViewTable views = core.views();
        Journal journal = core.journal();
        if (!core.isVoting() || !core.isStartConfirmed() || views.topNotarized() < journal.openFrom()) {
            return false;
        }
        long view = views.topNotarized() + 1;
        while (views.nullified(view)) {
            view++; // a nullified view has no final block
        }
        return journal.hasFinalizeVotesFrom(view);
    }

    /** Queues a query, in place of the requester's previous one. */
    void onQuery(Item.BarrierQuery query, NodeId peer, boolean isRelayed) {
        Committee committee = core.committee();
        if (!committee.isMember() || (isRelayed && (query.validator() < 0 || query.validator() == committee.self()))) {
            return;
        }
        Requester requester = new Requester(isRelayed ? committee.node(query.validator()) : peer, isRelayed);
        if (waiting.size() < Limits.MAX_SENDERS || committee.indexOf(requester.node()) >= 0) {
            waiting.put(requester, query);
        }
    }

    /** Requests the signature for the oldest waiting queries, if the rate limit allows it. */
    void update() {
        if (waiting.isEmpty() || signing != null || isPaused || !mayReport()) {
            return;
        }
        Map<Requester, Item.BarrierQuery> queries = new LinkedHashMap<>();
        waiting.entrySet().stream()
                .limit(Limits.MAX_BARRIER_NONCES)
                .forEach(entry -> queries.put(entry.getKey(), entry.getValue()));
        queries.keySet().forEach(waiting::remove);
        List<Hash> nonces =
                queries.values().stream().map(Item.BarrierQuery::nonce).toList();
        Committee committee = core.committee();
        Item.BarrierReport report =
                new Item.BarrierReport(committee.self(), core.views().topNotarized(), nonces, Bytes.EMPTY);
        signing = new Batch(requests.getAsLong(), report, queries);
        core.out().emit(new Effect.Sign(signing.request(), committee.key(committee.self()), committee.message(report)));
    }

    /** Sends the report. If the key was unavailable, the requesters ask again. */
    void onSigned(EngineEvent.Signed event) {
        if (signing == null || signing.request() != event.request()) {
            return;
        }
        Batch batch = signing;
        signing = null;
        isPaused = true;
        core.out().timer(Timers.BARRIER, Timers.BARRIER_PAUSE);
        event.signature().map(batch.report()::withSignature).ifPresent(report -> send(report, batch.queries()));
    }

    private void send(Item.BarrierReport report, Map<Requester, Item.BarrierQuery> queries) {
        queries.forEach((requester, query) -> {
            List<Item> response = new ArrayList<>(List.of(report));
            response.addAll(core.views().highestAbove(query.finalView()));
            core.out().send(requester.node(), response, false);
        });
    }

    /** Ends the pause. */
    void onTimer() {
        isPaused = false;
    }
}
