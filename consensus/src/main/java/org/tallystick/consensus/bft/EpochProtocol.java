package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineContext;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;

/**
 * One validator's or observer's part in the protocol in one epoch. Events change what is known; then every rule looks at
 * what it may do now, until nothing changes. One thread calls it.
 */
final class EpochProtocol {
    private final NodeId self;
    private final Core core;
    private final BftSignatureChecks desk;
    private final BftEquivocationDetector evidence;
    private final Voter voter;
    private final Certifier certifier;
    private final Proposer proposer;
    private final BftFinalizer finalizer;
    private final Fetcher fetcher;
    private final BftCatchUpServer answers;
    private final BftLostJournalGuard guard;
    private final BftMessageValidator messageValidator;
    private final ProposalIntake proposals;
    private final Pacemaker pacemaker;
    private final Resender resender;
    private final Recovery recovery;

    /**
     * Does nothing until it is started.
     *
     * @param requests numbers that answers are known by; shared by all epochs, so that an answer never meets another
     *     epoch's question
     */
    EpochProtocol(EngineContext context, LongSupplier requests) {
        self = context.self();
        core = new Core(context);
        desk = new BftSignatureChecks(core.committee(), core.out(), requests);
        evidence = new BftEquivocationDetector(core.committee(), core.codec(), core.out());
        ParentRule parents = new ParentRule(core);
        voter = new Voter(core, parents);
        certifier = new Certifier(core, voter);
        proposer = new Proposer(core, parents, voter, requests);
        finalizer = new BftFinalizer(core);
        fetcher = new Fetcher(core, finalizer, parents);
        answers = new BftCatchUpServer(core, self);
        guard = new BftLostJournalGuard(core, desk, answers, !context.signers().isEmpty());
        messageValidator = new BftMessageValidator(core, desk, guard, evidence, certifier);
        proposals = new ProposalIntake(core, desk, messageValidator, fetcher);
        voter.countAt(messageValidator);
        pacemaker = new Pacemaker(core, voter, proposer, guard);
        resender = new Resender(core);
        recovery = new Recovery(core, certifier, guard);
    }

    /**
     * The first call.
     *
     * @param vouched whether this node's journal is known to have all its votes up to the epoch before
     * @param over whether this node has voted in a later epoch, so that this one is over for it
     */
    void start(EngineEvent.Start start, boolean vouched, boolean over, Consumer<Effect> effects) {
        core.out().open(effects);
        recovery.start(start, vouched, over);
        messageValidator.completeRestored();
        evidence.keepLastFinal(core.views().peek(core.views().headView()));
        settle();
    }

    /** The last call: the epoch's last block is final. */
    void end(EngineEvent.Finalized last, Consumer<Effect> effects) {
        core.out().open(effects);
        Certificate certificate = BftFinalityVerifier.read(core.codec(), last.certificate());
        if (certificate != null) {
            keepForForks(certificate.view());
        }
    }

    /** Rule: Forks. The views from the head's to a later one are about to be closed. */
    private void keepForForks(long finalView) {
        core.views().range(core.views().headView() + 1, finalView - 1).forEach(evidence::keepUnfinished);
        evidence.keepLastFinal(core.views().peek(finalView));
    }

    void handle(EngineEvent event, Consumer<Effect> effects) {
        core.out().open(effects);
        if (apply(event)) {
            settle();
        }
    }

    /** Whether the next epoch begins after this node came to be, so that it cannot have said anything in it before. */
    boolean vouchesForNext() {
        return guard.vouchesForNext();
    }

    Committee committee() {
        return core.committee();
    }

    long headHeight() {
        return core.views().headHeight();
    }

    /** Whether a peer may be answered once more in this window of time. */
    boolean answers(NodeId peer, Consumer<Effect> effects) {
        core.out().open(effects);
        return answers.allows(peer);
    }

    /** False when nothing has changed that any rule looks at. */
    private boolean apply(EngineEvent event) {
        if (event instanceof EngineEvent.Received received) {
            // The origin of a relayed message is unknown; as if from this node itself, nothing counts of it but
            // signatures.
            return received(received.relayed() ? self : received.from(), received.message());
        } else if (event instanceof EngineEvent.Verified verified) {
            desk.answered(verified.request(), verified.allGood());
        } else if (event instanceof EngineEvent.Checked checked) {
            core.blocks().checked(checked.block(), checked.result());
        } else if (event instanceof EngineEvent.Built built) {
            proposer.built(built);
        } else if (event instanceof EngineEvent.TimerFired fired) {
            fired(fired.timer());
        } else if (event instanceof EngineEvent.PendingTransactions work) {
            core.setReadyTransactions(work.readyTransactions());
            proposer.workChanged();
        } else if (event instanceof EngineEvent.Finalized finalized) {
            finalized(finalized);
        } else if (event instanceof EngineEvent.PeerConnected connected) {
            guard.connected(connected.peer());
            resender.greet(connected.peer());
        }
        return true;
    }

    /** Lets every rule act, until a whole round leaves views and votes as they were. */
    private void settle() {
        long view;
        long decided;
        do {
            view = core.views().current();
            decided = core.views().decided();
            core.blocks().advance();
            voter.finalizeLate();
            voter.notarize();
            proposer.advance();
            finalizer.advance();
        } while (view != core.views().current() || decided != core.views().decided());
        pacemaker.update();
        resender.update();
        fetcher.update();
    }

    /** Nothing that comes from the network throws; what cannot be read is ignored. */
    private boolean received(NodeId from, Bytes message) {
        Envelope envelope;
        try {
            envelope = core.codec().decode(message, messageValidator::isKnown);
        } catch (MalformedException e) {
            return false; // not a message of this chain and epoch; the transport sees to senders of noise
        }
        boolean changed = envelope.repeat();
        for (Item item : envelope.items()) {
            changed |= dispatch(item, from);
        }
        if (envelope.repeat()) {
            answers.repeated(envelope.items(), from);
        }
        return changed;
    }

    private boolean dispatch(Item item, NodeId from) {
        if (item instanceof Vote vote) {
            return messageValidator.vote(vote, from);
        } else if (item instanceof Certificate certificate) {
            messageValidator.certificate(certificate, from);
        } else if (item instanceof BftProposal proposal) {
            proposals.proposal(proposal, from);
        } else if (item instanceof Item.BlockReply reply) {
            proposals.reply(reply.block());
        } else if (item instanceof Item.BlockRequest request) {
            answers.block(request, from);
        } else if (item instanceof Item.CertificateRequest request) {
            answers.certificates(request, from);
        } else if (item instanceof Item.VoteQuery query) {
            guard.queried(query, from);
        } else if (item instanceof Item.VoteReport report) {
            guard.reported(report, from);
        } else if (item instanceof Item.EpochQuery) {
            guard.askedForEpoch(from);
        } else if (item instanceof Item.EpochReport) {
            guard.epochReported(from);
        }
        return true;
    }

    private void fired(int timer) {
        switch (timer) {
            case Timers.VIEW -> pacemaker.viewFired();
            case Timers.RESEND -> {
                proposer.workChanged();
                resender.fired();
            }
            case Timers.GATHER -> proposer.gatherFired();
            case Timers.EMPTY -> pacemaker.emptyFired();
            case Timers.HEARTBEAT -> pacemaker.heartbeatFired();
            case Timers.QUERY -> guard.ask();
            case Timers.ANSWER -> answers.fired();
            case Timers.FETCH -> fetcher.fired();
            case Timers.RECHECK -> core.blocks().unpark();
            default -> throw new IllegalArgumentException("timer " + timer + " was never set");
        }
    }

    /** A block is final and on disk: everything of earlier views and heights is over. */
    private void finalized(EngineEvent.Finalized event) {
        BlockHeader head = event.head();
        Hash hash = event.hash();
        ViewTable views = core.views();
        if (head.height() <= views.headHeight()) {
            return;
        }
        Certificate certificate = BftFinalityVerifier.read(core.codec(), event.certificate());
        long view = certificate == null ? views.viewOf(hash) : certificate.view();
        if (certificate != null) {
            guard.trusted(certificate);
            certifier.record(certificate);
        }
        keepForForks(view);
        views.setHead(hash, head.height(), head.timestamp(), view);
        core.blocks().setHeadEpochInfo(event.epochInfo());
        if (view >= views.current()) {
            certifier.enter(view + 1);
        }
        views.prune().forEach(evidence::archive);
        core.journal().raiseFloor(views.headView());
        core.blocks().prune();
        core.blocks().unpark();
        proposer.becameFinal(head.transactionCount());
    }

    EngineStatus status() {
        ViewTable views = core.views();
        ViewSlot slot = views.peek(views.current());
        boolean proposed = slot != null && slot.proposal() != null;
        boolean waiting = core.readyTransactions() > 0
                || views.hasUnfinal()
                || proposed
                || core.isEpochEnding()
                || finalizer.target() != null;
        List<String> silent = new ArrayList<>();
        if (waiting) {
            for (int i = 0; i < core.committee().size(); i++) {
                if (i != core.committee().self() && !isHeard(i)) {
                    silent.add(core.committee().name(i));
                }
            }
        }
        return new EngineStatus(
                core.committee().epoch(),
                views.current(),
                core.role(),
                waiting,
                silent,
                detail(),
                finalHeight(),
                guard.vouchesForNext());
    }

    private long finalHeight() {
        Certificate ahead = finalizer.target();
        return ahead == null ? core.views().headHeight() : ahead.subject().height();
    }

    private boolean isHeard(int validator) {
        ViewTable views = core.views();
        for (ViewSlot slot : views.above(Math.max(views.decided(), views.current() - 2))) {
            if (slot.heardOf(validator)) {
                return true;
            }
        }
        return false;
    }

    private String detail() {
        ViewTable views = core.views();
        String leader = core.committee().name(core.committee().leader(views.current()));
        return switch (core.role()) {
            case CONFIRMING -> "other validators have not confirmed yet that they hold no later vote of it";
            case LOST_JOURNAL ->
                core.committee().size() > 1
                        ? "its record of earlier votes is incomplete"
                        : "its record of earlier votes is incomplete, and the ledger may have gone on beyond its blocks."
                                + " If it is the only validator again, see \"Restore\" in backup-and-upgrade.md";
            default ->
                views.hasUnfinal()
                        ? "view " + views.current() + ", led by " + leader + "; the block of view "
                                + views.topNotarized() + " is notarized but not final"
                        : "view " + views.current() + ", led by " + leader;
        };
    }
}
