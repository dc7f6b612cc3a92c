package org.tallystick.consensus.bft;

import java.util.List;
import org.tallystick.model.NodeId;

/**
 * Requests the notarization that another validator's finalize vote implies, if this node does not soon assemble it from votes
 * (rule: Certificates). Sending it with every finalize vote would make a view's traffic cubic in the number of validators.
 *
 * <p>A vote counts here without verification, but only from its validator's own node, and only for one request to that node. So
 * a Byzantine validator can neither displace a request to an honest one, nor keep the timer running without sending.
 */
final class NotarizationFetcher {
    private final Core core;
    private final long[] announced; // by validator, the highest view of its finalize votes since the last request; or 0
    private long highest;
    private boolean isArmed;

    NotarizationFetcher(Core core) {
        this.core = core;
        this.announced = new long[core.committee().size()];
    }

    /** Notes a vote from the network, however far ahead its view is. */
    void onVote(Vote vote, NodeId from) {
        int validator = vote.validator();
        if (vote.kind() == VoteKind.FINALIZE
                && vote.view() >= core.views().current()
                && validator != core.committee().self()
                && core.committee().node(validator).equals(from)) {
            announced[validator] = Math.max(announced[validator], vote.view());
            highest = Math.max(highest, vote.view());
            update();
        }
    }

    /** Runs the timer while an announced notarization would advance the view. */
    void update() {
        boolean isNeeded = highest >= core.views().current();
        if (isNeeded && !isArmed) {
            core.out().timer(Timers.NOTARIZATION, Timers.FETCH_FIRST);
        } else if (!isNeeded && isArmed) {
            core.out().cancel(Timers.NOTARIZATION);
        }
        isArmed = isNeeded;
    }

    /** Sends the requests. If one is lost, the validator that voted retransmits the notarization. */
    void onTimer() {
        isArmed = false;
        highest = 0;
        for (int validator = 0; validator < announced.length; validator++) {
            long view = announced[validator];
            announced[validator] = 0;
            if (view >= core.views().current()) {
                core.out()
                        .send(
                                core.committee().node(validator),
                                List.of(new Item.CertificateRequest(view, view)),
                                false);
            }
        }
    }
}
