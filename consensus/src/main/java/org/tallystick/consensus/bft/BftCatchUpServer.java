package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * Serves blocks and certificates to lagging validators. Responses are rate-limited per peer with a fixed window, whose timer
 * runs only after a response was sent.
 */
final class BftCatchUpServer {
    private final Core core;
    private final NodeId self;
    private final Map<NodeId, Integer> responseCounts = new HashMap<>();

    BftCatchUpServer(Core core, NodeId self) {
        this.core = core;
        this.self = self;
    }

    /** Starts a new rate limit window. */
    void onTimer() {
        responseCounts.clear();
    }

    /** Whether the rate limit allows another response to a peer. Relayed messages carry this node's own id. */
    boolean allows(NodeId peer) {
        if (peer.equals(self)) {
            return false;
        }
        if (responseCounts.size() >= Limits.MAX_SENDERS && !responseCounts.containsKey(peer)) {
            return false;
        }
        if (responseCounts.isEmpty()) {
            core.out().timer(Timers.RESPONSE, Timers.RESPONSE_WINDOW);
        }
        return responseCounts.merge(peer, 1, Integer::sum) <= Limits.MAX_RESPONSES;
    }

    /** Serves a request for a non-final block. If the block is final locally, responds with its finalization. */
    void block(Item.BlockRequest request, NodeId from) {
        ProposedBlock block =
                core.blocks().holds(request.block()) ? core.blocks().get(request.block()) : null;
        List<Item> response = new ArrayList<>(1);
        if (block != null) {
            response.add(new Item.BlockReply(block));
        } else if (core.views().newestFinalization() != null) {
            response.add(core.views().newestFinalization());
        }
        if (!response.isEmpty() && allows(from)) {
            core.out().send(from, response, false);
        }
    }

    void certificates(Item.CertificateRequest request, NodeId from) {
        sendCertificates(request.from(), request.to(), from);
    }

    /** Handles a retransmission from a stuck sender. If the sender's view or finality lags, sends what it needs to catch up. */
    void onRetransmission(List<Item> items, NodeId from) {
        long view = 1;
        long decided = 0;
        for (Item item : items) {
            if (item instanceof Certificate certificate) {
                view = Math.max(view, certificate.view() + 1);
                decided = certificate.kind() == VoteKind.FINALIZE ? Math.max(decided, certificate.view()) : decided;
            } else if (item instanceof Vote vote) {
                view = Math.max(view, vote.kind() == VoteKind.FINALIZE ? vote.view() + 1 : vote.view());
            } else if (item instanceof BftProposal proposal) {
                view = Math.max(view, proposal.view());
            }
        }
        if (view < core.views().current() || decided < core.views().decided()) {
            sendCertificates(view, core.views().current() - 1, from);
        }
    }

    /** Sends the newest finalization and the certificates of a range, preferring the newest if there are too many. */
    private void sendCertificates(long from, long to, NodeId peer) {
        ViewTable views = core.views();
        List<Item> items = new ArrayList<>();
        Certificate finalization = views.newestFinalization();
        if (finalization != null) {
            items.add(finalization);
        }
        long first = Math.max(from, to - Limits.MAX_RANGE / 2 + 1L);
        for (ViewSlot slot : views.range(first, to)) {
            addIfPresent(items, slot.certificate(VoteKind.NOTARIZE));
            addIfPresent(items, slot.certificate(VoteKind.NULLIFY));
        }
        if (!items.isEmpty() && allows(peer)) {
            core.out().send(peer, items, false);
        }
    }

    private static void addIfPresent(List<Item> items, Certificate certificate) {
        if (certificate != null) {
            items.add(certificate);
        }
    }
}
