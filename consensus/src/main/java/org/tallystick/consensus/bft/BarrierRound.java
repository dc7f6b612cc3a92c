package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;

/**
 * The requester's half of a read barrier, on a validator or an observer (rule: Read barrier).
 *
 * <p>A quorum has voted finalize for every final block, each voter on a notarization of its view. So every quorum includes an
 * honest validator that reports that view or a later one. A report counts once this node's head is of the reported view or
 * later, so a false view has the same effect as silence.
 */
final class BarrierRound {
    private static final long NO_REPORT = Long.MAX_VALUE;

    private final Core core;
    private final BftSignatureChecks signatureChecks;
    private final BarrierReporter reporter;
    private final long[] reportedViews; // by validator, the lowest that it has reported for the nonce
    private Hash nonce; // null unless a barrier is open
    private Hash completed; // the node may repeat a request before it learns of the completion

    BarrierRound(Core core, BftSignatureChecks signatureChecks, BarrierReporter reporter) {
        this.core = core;
        this.signatureChecks = signatureChecks;
        this.reporter = reporter;
        this.reportedViews = new long[core.committee().size()];
    }

    Optional<Hash> nonce() {
        return Optional.ofNullable(nonce);
    }

    /**
     * Queries the validators whose reports do not count yet. A retransmission goes to all of them, and forwards the highest
     * certificates above the head: few may know a notarization, and all must help to finalize a block on it.
     */
    void query(Hash requested) {
        if (requested.equals(completed)) {
            return;
        }
        Committee committee = core.committee();
        long headView = core.views().headView();
        List<Certificate> forwarded = List.of();
        if (requested.equals(nonce)) {
            forwarded = core.views().highestAbove(headView);
        } else {
            nonce = requested;
            Arrays.fill(reportedViews, NO_REPORT);
        }
        for (int i = 0; i < committee.size(); i++) {
            List<Item> items = new ArrayList<>(forwarded);
            if (!counts(i)) {
                items.add(new Item.BarrierQuery(committee.self(), nonce, headView));
            }
            if (i != committee.self()) {
                core.out().send(committee.node(i), items, false);
            }
        }
    }

    /** Handles a report from any peer. The certificates that come with it are handled like all others. */
    void onReport(Item.BarrierReport report, NodeId peer) {
        if (isNews(report)) {
            signatureChecks.check(core.committee().signatureCheck(report), peer, valid -> {
                if (valid && isNews(report)) {
                    reportedViews[report.reporter()] = report.view();
                }
            });
        }
    }

    private boolean isNews(Item.BarrierReport report) {
        return nonce != null && report.nonces().contains(nonce) && report.view() < reportedViews[report.reporter()];
    }

    /** Completes the barrier once the reports of a quorum count. This validator's own needs no signature. */
    void update() {
        if (nonce == null) {
            return;
        }
        Committee committee = core.committee();
        if (reporter.mayReport() && reportedViews[committee.self()] == NO_REPORT) {
            reportedViews[committee.self()] = core.views().topNotarized();
        }
        if (committee.validators().powerOf(this::counts) >= committee.quorum()) {
            completed = nonce;
            nonce = null;
            core.out().emit(new Effect.CompleteBarrier(completed));
        }
    }

    private boolean counts(int validator) {
        return reportedViews[validator] <= core.views().headView();
    }
}
