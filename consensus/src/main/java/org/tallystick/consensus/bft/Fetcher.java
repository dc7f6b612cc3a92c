package org.tallystick.consensus.bft;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.tallystick.consensus.bft.BftBlockTree.Missing;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;

/**
 * Fetches missing certified blocks and the certificates of skipped views (rule: Retransmission). It waits briefly, since they
 * are usually in flight, then queries the validators round-robin.
 */
final class Fetcher {
    private final Core core;
    private final BftFinalizer finalizer;
    private final ParentRule parents;
    private Set<Hash> blocks = Set.of();
    private Item.CertificateRequest views;
    private NodeId viewsHolder; // null unless a particular validator must have those certificates
    private Certificate catchUp;
    private Certificate finalMissing;
    private boolean armed;
    private long delay = Timers.FETCH_FIRST;
    private int attempt;
    private int failedAttempts;

    Fetcher(Core core, BftFinalizer finalizer, ParentRule parents) {
        this.core = core;
        this.parents = parents;
        this.finalizer = finalizer;
    }

    /** Whether the node is waiting for a block. */
    boolean wants(Hash block) {
        return blocks.contains(block);
    }

    /** Recomputes the missing items; the timer runs while there are any. */
    void update() {
        Set<Hash> before = blocks;
        Item.CertificateRequest rangeBefore = views;
        findMissing();
        boolean needed = !blocks.isEmpty() || views != null || catchUp != null;
        if (!needed) {
            if (armed) {
                armed = false;
                core.out().cancel(Timers.FETCH);
            }
            delay = Timers.FETCH_FIRST;
            return;
        }
        boolean changed = !blocks.equals(before) || !java.util.Objects.equals(views, rangeBefore);
        if (changed) {
            failedAttempts = 0;
        }
        if (changed && delay > Timers.FETCH_FIRST) {
            delay = Timers.FETCH_FIRST;
            armed = false;
        }
        if (!armed) {
            armed = true;
            core.out().timer(Timers.FETCH, delay);
        }
    }

    /** Sends the requests. */
    void onTimer() {
        armed = false;
        delay = Math.min(Timers.RESEND_MAX, delay * 2);
        attempt++;
        // Peers' engines drop a block once it is final on disk; after that only block sync can fetch it.
        if (finalMissing != null && failedAttempts++ > 0) {
            catchUp = finalMissing;
        }
        if (catchUp != null) {
            NodeId who = target(catchUp);
            if (who != null) {
                core.out().emit(new Effect.CatchUp(who, catchUp.subject().height()));
            }
        }
        for (Hash block : blocks) {
            NodeId who = target(supporters(block));
            if (who != null) {
                core.out().send(who, List.of(new Item.BlockRequest(block)), false);
            }
        }
        NodeId anyone = viewsHolder != null ? viewsHolder : target(null);
        if (views != null && anyone != null) {
            core.out().send(anyone, List.of(views), false);
        }
    }

    private void findMissing() {
        blocks = Set.of();
        views = null;
        viewsHolder = null;
        catchUp = null;
        finalMissing = null;
        Certificate target = finalizer.target();
        if (target != null) {
            Subject subject = target.subject();
            Missing missing = core.blocks().firstUnready(subject.block(), subject.height());
            if (core.blocks().isUnreproduced(subject.block())) {
                catchUp = target; // block sync starts the rejoin
            } else if (missing != null && !missing.held()) {
                finalMissing = target;
                if (missing.height() - core.views().headHeight() > Limits.MISSING_BEFORE_CATCH_UP) {
                    catchUp = target;
                } else {
                    want(missing.block());
                }
            }
        }
        if (core.views().hasUnfinal()) {
            findUnfinal();
        }
        findViews();
    }

    /** Finds notarized blocks above the decided block; they are needed to extend them or to vote on their children. */
    private void findUnfinal() {
        ViewSlot slot = core.views().peek(core.views().topNotarized());
        Subject subject = slot == null ? null : slot.notarized();
        if (subject == null || subject.height() <= core.views().headHeight()) {
            return;
        }
        Missing missing = core.blocks().firstUnready(subject.block(), subject.height());
        if (missing == null || missing.held()) {
            return;
        }
        want(missing.block()); // possibly no node is ahead of this one, and the remaining blocks are only notarized
        if (missing.height() - core.views().headHeight() > Limits.MISSING_BEFORE_CATCH_UP + 1L) {
            // Or peers have finalized further; their response contains a finalization to catch up to.
            request(core.views().decided() + 1, slot.view());
        }
    }

    private void want(Hash block) {
        blocks = blocks.isEmpty() ? new LinkedHashSet<>() : blocks;
        blocks.add(block);
    }

    private void findViews() {
        ViewTable table = core.views();
        if (!(table.reachesAbove(table.current()) && findViewsAhead(table))) {
            findViewsBehind(table);
        }
    }

    /** Whether peers are ahead; if so, requests the certificates that lead to their view. */
    private boolean findViewsAhead(ViewTable table) {
        for (long v = table.current() + Limits.PROPOSAL_WINDOW; v > table.current(); v--) {
            ViewSlot ahead = table.peek(v);
            boolean proposed = ahead != null && ahead.proposal() != null && ahead.proposalVerified();
            if (proposed) {
                request(table.current(), v - 1);
                return true;
            }
        }
        for (ViewSlot ahead : table.above(table.current())) {
            // More than f power is in that view, so a certificate leads to it.
            if (ahead.hasHonestVote(core.committee())) {
                request(table.current(), ahead.view() - 1);
                return true;
            }
        }
        return false;
    }

    private void findViewsBehind(ViewTable table) {
        ViewSlot now = table.peek(table.current());
        if (now != null && now.proposal() != null && now.proposalVerified() && now.own(VoteKind.NOTARIZE) == null) {
            long missing = parents.missing(now.view(), now.proposal().block());
            if (missing > 0) {
                request(Math.max(now.proposal().parentView(), missing - Limits.MAX_RANGE / 4), missing);
                return;
            }
            long parentView = now.proposal().parentView();
            if (missing == ParentRule.NEVER && parentView > table.decided() && table.notarized(parentView) == null) {
                // The parent's view is nullified too, so its notarization leaves no gap. The leader may be alone in
                // having it.
                request(parentView, parentView);
                viewsHolder = core.committee().node(core.committee().leader(now.view()));
                return;
            }
        }
        long gap = table.gapBelow(table.current());
        if (gap > 0 && (table.hasUnfinal() || core.readyTransactions() > 0)) {
            request(gap - Limits.MAX_RANGE + 1L, gap);
        }
    }

    private void request(long from, long to) {
        long first = Math.min(to, Math.max(Math.max(0, from), to - Limits.MAX_RANGE + 1L));
        views = new Item.CertificateRequest(first, to);
    }

    private Certificate supporters(Hash block) {
        long view = core.views().viewOf(block);
        ViewSlot slot = view < 0 ? null : core.views().peek(view);
        if (slot == null) {
            return finalizer.target();
        }
        Certificate notarization = slot.certificate(VoteKind.NOTARIZE);
        return notarization != null ? notarization : slot.certificate(VoteKind.FINALIZE);
    }

    /** The next validator to query, round-robin among a certificate's signers or among all validators. */
    private NodeId target(Certificate certificate) {
        Committee committee = core.committee();
        int count = certificate == null ? committee.size() : certificate.votes().size();
        for (int i = 0; i < count; i++) {
            int turn = Math.floorMod(attempt + i, count);
            int validator =
                    certificate == null ? turn : certificate.votes().get(turn).validator();
            if (validator != committee.self()) {
                return committee.node(validator);
            }
        }
        return null;
    }
}
