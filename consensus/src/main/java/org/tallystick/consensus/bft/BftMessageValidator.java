package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.model.Bytes;
import org.tallystick.model.NodeId;

/**
 * Validates votes and certificates from the network: bounds and relevance first, then signatures; only valid votes count.
 */
final class BftMessageValidator {
    private final Core core;
    private final BftSignatureChecks signatureChecks;
    private final BftLostJournalGuard guard;
    private final BftEquivocationDetector evidence;
    private final Certifier certifier;

    BftMessageValidator(
            Core core,
            BftSignatureChecks signatureChecks,
            BftLostJournalGuard guard,
            BftEquivocationDetector evidence,
            Certifier certifier) {
        this.core = core;
        this.signatureChecks = signatureChecks;
        this.guard = guard;
        this.evidence = evidence;
        this.certifier = certifier;
    }

    /**
     * Handles a single vote, which is usually queued for signature verification or ignored as redundant.
     *
     * @return whether the rules must be re-evaluated, because this is the first vote of its view
     */
    boolean vote(Vote vote, NodeId from) {
        if (vote.validator() == core.committee().self()) {
            guard.onOwnVote(vote, from); // this node's votes are counted when they are cast
            return false;
        }
        ViewTable views = core.views();
        if (vote.view() <= views.headView()
                || vote.view() > views.current() + Limits.VOTE_WINDOW
                || (vote.kind() == VoteKind.FINALIZE && vote.view() <= views.decided())) {
            return false;
        }
        boolean first = views.peek(vote.view()) == null;
        BftVoteTally tally = views.at(vote.view()).tally(vote.kind());
        boolean settled =
                tally.certificate() != null && tally.certificate().subject().equals(vote.subject());
        if (settled || tally.has(vote) || tally.exhausted(vote.validator()) || isBeingVerified(vote, from)) {
            return first;
        }
        tally.startCheck(vote);
        boolean started = signatureChecks.check(vote, from, valid -> {
            tally.endCheck(vote);
            onVerified(vote, valid);
        });
        if (!started) {
            tally.endCheck(vote);
        }
        return first;
    }

    /**
     * Whether a vote's signature is already being verified, possibly in the batch of a forged certificate sent to suppress it.
     * If the vote now arrives from its own validator, it is retried when that batch fails.
     */
    boolean isBeingVerified(Vote vote, NodeId from) {
        BftVoteTally tally = core.views().at(vote.view()).tally(vote.kind());
        boolean pending = tally.isPending(vote);
        if (pending && core.committee().node(vote.validator()).equals(from)) {
            tally.markForRetry(vote);
        }
        return pending;
    }

    /** Counts a verified vote, and assembles a certificate once there is a quorum. */
    void count(Vote vote) {
        guard.recordVote(vote);
        if (vote.view() <= core.views().headView()) {
            return;
        }
        ViewSlot slot = core.views().at(vote.view());
        BftVoteTally tally = slot.tally(vote.kind());
        evidence.examine(slot, vote);
        if (vote.validator() == core.committee().leader(vote.view())) {
            slot.confirm(vote);
        }
        if (tally.add(vote, core.committee().power(vote.validator())) && tally.certificate() == null) {
            complete(tally, vote.subject());
        }
    }

    /**
     * Assembles certificates that were not journaled before a crash. If one or two validators hold a quorum, the restored votes
     * suffice and no further vote may ever arrive.
     */
    void completeRestored() {
        for (ViewSlot slot : List.copyOf(core.views().above(core.views().headView()))) {
            for (VoteKind kind : VoteKind.values()) {
                if (!slot.certified()) {
                    slot.tally(kind).subjects().forEach(subject -> complete(slot.tally(kind), subject));
                }
            }
        }
    }

    private void complete(BftVoteTally tally, Subject subject) {
        if (tally.power(subject) >= core.committee().quorum()) {
            certifier.add(tally.assemble(subject, core.committee()));
        }
    }

    /**
     * Whether a certificate is redundant: its view is closed or has one with the same subject, and it contains no unrecorded
     * vote attributed to this validator.
     */
    boolean isKnown(Subject subject, Bytes signers) {
        int self = core.committee().self();
        boolean names = self >= 0 && (signers.get(self >> 3) >> (self & 7) & 1) != 0;
        return (isViewClosed(subject) || isCertified(subject)) && (!names || guard.accountsFor(subject));
    }

    private boolean isViewClosed(Subject subject) {
        return subject.view() <= core.views().headView()
                && !(subject.kind() == VoteKind.FINALIZE && evidence.isArchived(subject.view()));
    }

    private boolean isCertified(Subject subject) {
        ViewSlot slot = core.views().peek(subject.view());
        Certificate known = slot == null ? null : slot.certificate(subject.kind());
        return known != null && known.subject().equals(subject);
    }

    /** Handles a certificate. Verifies signatures only for new votes, and only as many as are needed. */
    void certificate(Certificate certificate, NodeId from) {
        Vote own = certificate.of(core.committee().self());
        if (own != null) {
            guard.onOwnVote(own, from);
        }
        ViewTable views = core.views();
        if (!certificate.hasQuorum(core.committee().validators())) {
            return;
        }
        if (certificate.view() <= views.headView()
                || (certificate.kind() == VoteKind.FINALIZE && certificate.view() <= views.decided())) {
            examineOld(certificate, from);
            return;
        }
        ViewSlot known = views.peek(certificate.view());
        Certificate same = known == null ? null : known.certificate(certificate.kind());
        if (same != null && same.subject().equals(certificate.subject())) {
            return; // a conflicting one is verified, as it identifies double signers
        }
        // A view far in the future gets a table slot only after its certificate has been verified.
        boolean near = certificate.view() <= views.current() + Limits.VOTE_WINDOW;
        ViewSlot slot = near ? views.at(certificate.view()) : new ViewSlot(certificate.view());
        BftVoteTally tally = (known != null ? known : slot).tally(certificate.kind());
        verifyMissingVotes(certificate, tally, from);
    }

    private void verifyMissingVotes(Certificate certificate, BftVoteTally tally, NodeId from) {
        Committee committee = core.committee();
        List<Vote> fresh = new ArrayList<>();
        long verified = 0;
        long inFlight = 0;
        for (Vote vote : certificate.votes()) {
            if (tally.has(vote)) {
                verified += committee.power(vote.validator());
            } else if (tally.isPending(vote)) {
                inFlight += committee.power(vote.validator());
            } else {
                fresh.add(vote);
            }
        }
        if (verified >= committee.quorum() && tally.certificate() == null) {
            complete(tally, certificate.subject()); // from votes restored from the journal
            return;
        }
        long lacking = committee.quorum() - verified - inFlight;
        if (lacking <= 0) {
            tally.park(from, certificate); // in-flight votes will probably complete one locally
            return;
        }
        int taken = 0;
        while (lacking > 0) {
            lacking -= committee.power(fresh.get(taken++).validator());
        }
        List<Vote> needed = List.copyOf(fresh.subList(0, taken));
        if (inFlight > 0) {
            tally.park(from, certificate);
        }
        needed.forEach(tally::startCheck);
        boolean started = signatureChecks.check(needed, from, valid -> {
            needed.forEach(tally::endCheck);
            if (valid) {
                // A certificate may be for any future view; once verified, it advances this node to that view.
                needed.forEach(this::count);
            } else {
                tally.discard(from, certificate);
                tally.takeRetries().forEach(vote -> vote(vote, core.committee().node(vote.validator())));
            }
            retryParked(tally);
        });
        if (!started) {
            needed.forEach(tally::endCheck);
        }
    }

    /** A finalization of an old view is relevant only if that view was nullified. */
    private void examineOld(Certificate certificate, NodeId from) {
        if (certificate.kind() == VoteKind.FINALIZE && evidence.isArchived(certificate.view())) {
            signatureChecks.check(certificate.votes(), from, valid -> {
                if (valid) {
                    evidence.examineArchived(certificate);
                }
            });
        }
    }

    /** Called after a vote's signature has been verified and the tally notified. */
    void onVerified(Vote vote, boolean valid) {
        if (valid) {
            count(vote);
            return;
        }
        ViewSlot slot = core.views().peek(vote.view());
        if (slot != null) {
            if (slot.rejectProposal(vote)) {
                core.blocks().drop(vote.subject().block());
            }
            retryParked(slot.tally(vote.kind()));
        }
    }

    /** Re-evaluates parked certificates, which a verification result may have left one vote short. */
    private void retryParked(BftVoteTally tally) {
        if (tally.certificate() == null) {
            tally.takeParked().forEach((from, certificate) -> certificate(certificate, from));
        }
    }
}
