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
    private final BftSignatureChecks desk;
    private final BftLostJournalGuard guard;
    private final BftEquivocationDetector evidence;
    private final Certifier certifier;

    BftMessageValidator(
            Core core,
            BftSignatureChecks desk,
            BftLostJournalGuard guard,
            BftEquivocationDetector evidence,
            Certifier certifier) {
        this.core = core;
        this.desk = desk;
        this.guard = guard;
        this.evidence = evidence;
        this.certifier = certifier;
    }

    /**
     * A single vote. Nearly always it waits now for its signature to be checked, or is not needed.
     *
     * @return whether anything has changed that rules look at: this is the first vote of its view
     */
    boolean vote(Vote vote, NodeId from) {
        if (vote.validator() == core.committee().self()) {
            guard.sawOwn(vote, from); // own votes count where they are cast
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
        if (settled || tally.has(vote) || tally.exhausted(vote.validator()) || isUnderWay(vote, from)) {
            return first;
        }
        tally.startCheck(vote);
        boolean started = desk.check(vote, from, good -> {
            tally.endCheck(vote);
            settled(vote, good);
        });
        if (!started) {
            tally.endCheck(vote);
        }
        return first;
    }

    /**
     * Whether a vote's signature is being checked already, perhaps together with others in a false certificate that was
     * sent to suppress it. If the vote comes from its own validator now, it is looked at again should they fail.
     */
    boolean isUnderWay(Vote vote, NodeId from) {
        BftVoteTally tally = core.views().at(vote.view()).tally(vote.kind());
        boolean pending = tally.isPending(vote);
        if (pending && core.committee().node(vote.validator()).equals(from)) {
            tally.askAgain(vote);
        }
        return pending;
    }

    /** Counts a vote that is genuine, and makes a certificate of it and others as soon as they are enough. */
    void count(Vote vote) {
        guard.note(vote);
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
     * Makes the certificates that a crash has kept from the journal. The votes that it restores are a quorum where one or two
     * validators hold that much power, and no further vote need ever come.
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
     * Whether a certificate says nothing that is not known already: its view is over, or has one that says the same; and
     * it does not show a vote in this validator's name of which there is no record.
     */
    boolean isKnown(Subject subject, Bytes signers) {
        int self = core.committee().self();
        boolean names = self >= 0 && (signers.get(self >> 3) >> (self & 7) & 1) != 0;
        return (isOver(subject) || isCertified(subject)) && (!names || guard.accountsFor(subject));
    }

    private boolean isOver(Subject subject) {
        return subject.view() <= core.views().headView()
                && !(subject.kind() == VoteKind.FINALIZE && evidence.isArchived(subject.view()));
    }

    private boolean isCertified(Subject subject) {
        ViewSlot slot = core.views().peek(subject.view());
        Certificate known = slot == null ? null : slot.certificate(subject.kind());
        return known != null && known.subject().equals(subject);
    }

    /** A certificate: only votes that are not known yet, and no more than are needed, have their signatures checked. */
    void certificate(Certificate certificate, NodeId from) {
        Vote own = certificate.of(core.committee().self());
        if (own != null) {
            guard.sawOwn(own, from);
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
            return; // one that says something else is looked at, as it names those who signed both
        }
        // A view far ahead gets a slot in the table only once the certificate has turned out genuine.
        boolean near = certificate.view() <= views.current() + Limits.VOTE_WINDOW;
        ViewSlot slot = near ? views.at(certificate.view()) : new ViewSlot(certificate.view());
        BftVoteTally tally = (known != null ? known : slot).tally(certificate.kind());
        checkLacking(certificate, tally, from);
    }

    private void checkLacking(Certificate certificate, BftVoteTally tally, NodeId from) {
        Committee committee = core.committee();
        List<Vote> fresh = new ArrayList<>();
        long verified = 0;
        long underWay = 0;
        for (Vote vote : certificate.votes()) {
            if (tally.has(vote)) {
                verified += committee.power(vote.validator());
            } else if (tally.isPending(vote)) {
                underWay += committee.power(vote.validator());
            } else {
                fresh.add(vote);
            }
        }
        if (verified >= committee.quorum() && tally.certificate() == null) {
            complete(tally, certificate.subject()); // of votes that the journal restored
            return;
        }
        long lacking = committee.quorum() - verified - underWay;
        if (lacking <= 0) {
            tally.park(from, certificate); // votes under way are likely to make one here
            return;
        }
        int taken = 0;
        while (lacking > 0) {
            lacking -= committee.power(fresh.get(taken++).validator());
        }
        List<Vote> needed = List.copyOf(fresh.subList(0, taken));
        if (underWay > 0) {
            tally.park(from, certificate);
        }
        needed.forEach(tally::startCheck);
        boolean started = desk.check(needed, from, good -> {
            needed.forEach(tally::endCheck);
            if (good) {
                // A certificate may be of any view ahead; verified, it is what takes this node there.
                needed.forEach(this::count);
            } else {
                tally.discard(from, certificate);
                tally.takeAskedAgain()
                        .forEach(vote -> vote(vote, core.committee().node(vote.validator())));
            }
            reconsider(tally);
        });
        if (!started) {
            needed.forEach(tally::endCheck);
        }
    }

    /** A finalization of a view long passed matters only if that view was nullified. */
    private void examineOld(Certificate certificate, NodeId from) {
        if (certificate.kind() == VoteKind.FINALIZE && evidence.isArchived(certificate.view())) {
            desk.check(certificate.votes(), from, good -> {
                if (good) {
                    evidence.examineArchived(certificate);
                }
            });
        }
    }

    /** A vote's signature has been checked, and the tally told that the check has ended. */
    void settled(Vote vote, boolean good) {
        if (good) {
            count(vote);
            return;
        }
        ViewSlot slot = core.views().peek(vote.view());
        if (slot != null) {
            if (slot.refute(vote)) {
                core.blocks().drop(vote.subject().block());
            }
            reconsider(slot.tally(vote.kind()));
        }
    }

    /** The outcome of a check may have left certificates that wait for it short of a vote. */
    private void reconsider(BftVoteTally tally) {
        if (tally.certificate() == null) {
            tally.takeParked().forEach((from, certificate) -> certificate(certificate, from));
        }
    }
}
