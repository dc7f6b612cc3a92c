package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.tallystick.model.NodeId;

/**
 * Responds to vote queries (rule: Startup). A response always goes to the requester's own node.
 *
 * <p>Only a relayed query gets a signed report, since signing may block on an HSM. Anyone who has seen a query can replay it. So
 * a requester gets one signature per window, and its highest waiting nonce, which is that of its latest start, gets the next. Recent
 * reports are kept, so that replays do not displace a start whose clock was set back either.
 */
final class VoteReportServer {
    private final Core core;
    private final BftSignatureChecks signatureChecks;
    private final BftCatchUpServer catchUpServer;
    private final BftLostJournalGuard journalGuard;
    private final Map<Integer, Map<Long, Item.SignedVoteReport>> reports = new HashMap<>(); // by requester and nonce
    private final Set<Integer> signedFor = new HashSet<>(); // the requesters in this rate limit window
    private final Set<Item.SignedVoteReport> sent = new HashSet<>(); // in this window
    private final Map<Integer, Item.VoteQuery> deferred =
            new TreeMap<>(); // by requester; verified, for the next window

    VoteReportServer(
            Core core,
            BftSignatureChecks signatureChecks,
            BftCatchUpServer catchUpServer,
            BftLostJournalGuard journalGuard) {
        this.core = core;
        this.signatureChecks = signatureChecks;
        this.catchUpServer = catchUpServer;
        this.journalGuard = journalGuard;
    }

    /**
     * Handles a validator's query for its own votes.
     *
     * @param from the author as the connection authenticates it; this node if the query was relayed
     * @param peer the node that delivered it, to which the signature check is charged
     */
    void onQuery(Item.VoteQuery query, NodeId from, NodeId peer) {
        Committee committee = core.committee();
        if (query.validator() == committee.self()) {
            return;
        }
        if (committee.node(query.validator()).equals(from)) {
            if (catchUpServer.allows(from)) {
                send(query.validator(), journalGuard.reportFor(query));
            }
        } else if (reportsTo(query.validator()).containsKey(query.nonce())) {
            sendSigned(query);
        } else if (committee.isMember() && isAheadOfDeferred(query)) {
            signatureChecks.check(committee.signatureCheck(query), peer, valid -> {
                if (valid) {
                    sendSigned(query);
                }
            });
        }
    }

    private boolean isAheadOfDeferred(Item.VoteQuery query) {
        Item.VoteQuery waiting = deferred.get(query.validator());
        return waiting == null || query.nonce() > waiting.nonce();
    }

    /** Starts a new rate limit window. */
    void onTimer() {
        signedFor.clear();
        sent.clear();
        List<Item.VoteQuery> due = List.copyOf(deferred.values());
        deferred.clear();
        due.forEach(this::sendSigned);
    }

    private void sendSigned(Item.VoteQuery query) {
        Map<Long, Item.SignedVoteReport> byNonce = reportsTo(query.validator());
        if (!byNonce.containsKey(query.nonce()) && signedFor.add(query.validator())) {
            if (byNonce.size() == Limits.MAX_SIGNED_REPORTS) {
                byNonce.remove(byNonce.keySet().iterator().next());
            }
            byNonce.put(query.nonce(), core.committee().sign(journalGuard.reportFor(query)));
        }
        Item.SignedVoteReport report = byNonce.get(query.nonce());
        if (report == null && isAheadOfDeferred(query)) {
            deferred.put(query.validator(), query);
        } else if (report != null && sent.add(report)) {
            if (sent.size() == 1) {
                core.out().timer(Timers.REPORT, Timers.REPORT_WINDOW);
            }
            send(query.validator(), report);
        }
    }

    /** The signed reports to a requester, oldest first. */
    private Map<Long, Item.SignedVoteReport> reportsTo(int requester) {
        return reports.computeIfAbsent(requester, unused -> new LinkedHashMap<>());
    }

    private void send(int requester, Item report) {
        List<Item> response = new ArrayList<>(List.of(report));
        ViewSlot last = core.views().peek(core.views().current() - 1);
        if (last != null && last.nullified()) {
            response.add(last.certificate(VoteKind.NULLIFY)); // block sync does not lead to the current view
        }
        core.out().send(core.committee().node(requester), response, false);
    }
}
