package org.tallystick.consensus.bft;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.EngineStatus.Role;
import org.tallystick.spi.storage.SigningPosition;

/**
 * Double-signing protection: prevents a validator from voting while its vote journal may be incomplete (rule: Lost journal).
 * After each start it queries the other validators first (rule: Startup). If it sees one of its own votes that neither the
 * journal nor the signing watermark accounts for, it abstains for the epoch.
 */
final class BftLostJournalGuard {
    private final Core core;
    private final BftSignatureChecks signatureChecks;
    private final BftCatchUpServer catchUpServer;
    private final Vote[] highest;
    private final long[] highestViews; // their views, from 1; cached, as every vote is compared with them
    private final long[] reportedHeights; // from fresh reports without an unknown vote; Long.MAX_VALUE until then
    private final boolean[] sawOpen;
    private final boolean hasKey;
    private boolean presenceRecorded;
    private boolean hasLostVotes;
    private long nonce;
    private Item.VoteQuery query; // signed on first use
    private final Set<NodeId> queriedPeers = new HashSet<>();
    private long delay = Timers.RESEND_FIRST;

    /** Creates the guard. A node without a voting key never votes and needs no protection. */
    BftLostJournalGuard(Core core, BftSignatureChecks signatureChecks, BftCatchUpServer catchUpServer, boolean hasKey) {
        this.core = core;
        this.hasKey = hasKey;
        sawOpen = new boolean[core.committee().size()];
        this.signatureChecks = signatureChecks;
        this.catchUpServer = catchUpServer;
        highest = new Vote[core.committee().size()];
        highestViews = new long[highest.length];
        reportedHeights = new long[highest.length];
        Arrays.fill(reportedHeights, Long.MAX_VALUE);
    }

    /**
     * Determines this node's role from the replayed journal.
     *
     * @param journalComplete whether the journal and the watermark account for all votes of this epoch
     * @param votedInLaterEpoch whether this node has voted in a later epoch: the records of this one are gone then, and its end was
     *     final, though the store may have lost it since
     */
    void start(
            Journal.Replay replay,
            Certificate headCertificate,
            boolean journalComplete,
            boolean votedInLaterEpoch,
            long startNonce) {
        nonce = startNonce;
        presenceRecorded = replay.presenceRecorded();
        if (!core.committee().isMember()) {
            core.setRole(Role.OBSERVER);
            if (journalComplete && hasKey && !presenceRecorded) {
                recordPresence(); // abstaining in this epoch leaves the journal complete
            }
        } else if (votedInLaterEpoch) {
            core.setRole(Role.LOST_JOURNAL);
        } else if (core.journal().hasLostVotes(replay)) {
            onLostVote(0);
        } else if (!replay.empty()) {
            core.setRole(Role.VALIDATOR);
            if (replay.lost()) {
                core.journal().mark(Journal.Kind.CONFIRMED); // the operator has declared the loss
            }
        } else if (journalComplete) {
            core.setRole(Role.VALIDATOR);
            core.journal().mark(Journal.Kind.CONFIRMED);
            if (core.isStartConfirmed()) {
                checkForRollback();
            }
        } else {
            core.setRole(Role.CONFIRMING);
        }
        if (headCertificate != null) {
            trusted(headCertificate);
        }
        confirmIfEnough();
        sendQueries();
    }

    /** Whether this validator is waiting for vote reports. */
    private boolean isConfirming() {
        return core.role() == Role.CONFIRMING || (core.isVoting() && !core.isStartConfirmed());
    }

    /** The role to report, which includes the temporary reasons for which a validator does not sign. */
    Role effectiveRole() {
        if (core.isVoting() && !core.journal().allowsNullify(core.views().current())) {
            return Role.BELOW_WATERMARK;
        } else if (lacksOwnBlocks()) {
            return Role.LOST_JOURNAL;
        }
        return isConfirming() ? Role.CONFIRMING : core.role();
    }

    /** Whether a sole validator's journal shows final blocks that its database does not have. */
    private boolean lacksOwnBlocks() {
        return core.isVoting()
                && core.committee().size() == 1
                && core.journal().openFrom() > core.views().headView();
    }

    /** Why this validator does not sign; empty if it does, or is an observer. */
    Optional<String> suspension() {
        SigningPosition signed = core.journal().watermarkPosition();
        return switch (effectiveRole()) {
            case OBSERVER, VALIDATOR -> Optional.empty();
            case CONFIRMING ->
                Optional.of(
                        core.isVoting()
                                ? "it is waiting for enough validators to confirm that they hold no later vote"
                                        + " from it, and for their blocks"
                                : missingReports());
            case BELOW_WATERMARK ->
                Optional.of(
                        "its store is older than its signing watermark. It has signed votes up to view " + signed.view()
                                + " of epoch " + signed.epoch() + ", but its store lacks the outcome of view "
                                + core.views().current() + " of epoch "
                                + core.committee().epoch());
            case LOST_JOURNAL ->
                Optional.of(
                        hasLostVotes
                                ? "it has signed votes in epoch "
                                        + core.committee().epoch() + " that neither its"
                                        + " journal nor its signing watermark records, as after a restore on a new"
                                        + " machine. It could contradict them, so it abstains for this epoch"
                                : "its database does not match its vote journal. Connect a node that has the later"
                                        + " blocks, or restore a backup into an empty directory");
        };
    }

    private String missingReports() {
        Committee committee = core.committee();
        List<String> missing = IntStream.range(0, committee.size())
                .filter(i -> i != committee.self() && !hasConfirmed(i))
                .mapToObj(committee::name)
                .toList();
        long lacking = requiredResponses() - committee.validators().powerOf(this::hasConfirmed);
        return "it has no record of its votes in this epoch, and cannot tell a first start from a lost disk. So it does"
                + " not count itself, and needs a report on its votes and on later blocks from "
                + (committee.validators().hasPowers() ? "a further voting power of " + lacking : lacking + " more")
                + " of these validators: " + String.join(", ", missing);
    }

    /** Whether this validator lacks a record of its votes, and would vote if its operator declared them lost. */
    boolean canDeclareLoss() {
        return hasLostVotes || core.role() == Role.CONFIRMING || effectiveRole() == Role.BELOW_WATERMARK;
    }

    /**
     * Whether this node may vote from the start of the next epoch: it existed before that epoch, or its journal holds all its
     * votes (rule: Lost journal).
     */
    boolean mayVoteInNextEpoch() {
        return presenceRecorded || core.role() == Role.VALIDATOR;
    }

    /** Whether this node must confirm that the epoch is still open in order to vote in the next one. */
    private boolean needsPresenceRecord() {
        return hasKey && !presenceRecorded && core.role() != Role.VALIDATOR;
    }

    /** Detects a rolled-back journal that has caught up through the epochs: peers report any vote of this validator in this epoch. */
    private void checkForRollback() {
        for (int i = 0; i < core.committee().size(); i++) {
            if (i != core.committee().self()) {
                core.out().send(core.committee().node(i), List.of(query()), false);
            }
        }
    }

    private Item.VoteQuery query() {
        if (query == null) {
            query = core.committee().signQuery(nonce);
        }
        return query;
    }

    /** Keeps a verified vote, to report it to its validator on request. */
    void recordVote(Vote vote) {
        int validator = vote.validator();
        if (highestViews[validator] <= vote.view()) {
            highestViews[validator] = vote.view();
            highest[validator] = vote;
        }
    }

    /** The highest view in which a vote from the validator has been seen since this node started, or -1. */
    long lastVotedView(int validator) {
        return highest[validator] == null ? -1 : highest[validator].view();
    }

    /**
     * Records the votes in a certificate from the local store. If the journal of a sole validator lacks its vote from that
     * certificate, it was restored from a backup. It may continue, as no other validator can have later votes from it.
     */
    void trusted(Certificate certificate) {
        certificate.votes().forEach(this::recordVote);
        if (core.committee().size() == 1) {
            return;
        }
        Vote own = certificate.of(core.committee().self());
        if (own != null && isGuarding() && !isKnown(own)) {
            onLostVote(own.view());
        }
    }

    /** Handles a vote attributed to this validator. Verification is limited per sender, so forgeries cannot mask a genuine vote. */
    void onOwnVote(Vote vote, NodeId from) {
        if (!isGuarding() || isKnown(vote)) {
            return;
        }
        signatureChecks.check(List.of(vote), from, good -> {
            if (good && isGuarding() && !isKnown(vote)) {
                recordVote(vote);
                onLostVote(vote.view());
            }
        });
    }

    private boolean isGuarding() {
        return core.role() == Role.VALIDATOR || core.role() == Role.CONFIRMING || hasLostVotes;
    }

    private boolean isKnown(Vote vote) {
        return accountsFor(vote.subject());
    }

    /** Whether the journal accounts for a vote: it is recorded, is known to be missing, or may have been pruned. */
    boolean accountsFor(Subject voteSubject) {
        if (core.journal().isKnownMissing(voteSubject)) {
            return true;
        }
        if (voteSubject.view() > core.journal().highestVoted()) {
            return false;
        }
        if (voteSubject.view()
                < Math.max(core.views().headView(), core.journal().openFrom())) {
            return true;
        }
        ViewSlot slot = core.views().peek(voteSubject.view());
        Vote own = slot == null ? null : slot.own(voteSubject.kind());
        if (own != null) {
            return own.subject().equals(voteSubject);
        }
        // A late finalize vote does not raise the watermark. Losing it is safe: a past view is never nullified.
        return voteSubject.kind() == VoteKind.FINALIZE
                && voteSubject.view() < core.journal().highestVoted()
                && (slot == null || slot.own(VoteKind.NULLIFY) == null);
    }

    /** Abstains for the epoch, and finds the highest lost vote, so that one declared loss covers all of them. */
    private void onLostVote(long view) {
        core.journal().raiseLost(view);
        if (hasLostVotes) {
            return;
        }
        hasLostVotes = true;
        core.setRole(Role.LOST_JOURNAL);
        checkForRollback();
        core.journal().mark(Journal.Kind.LOST);
        core.out().cancel(Timers.QUERY);
        sendQueries();
    }

    /** Queries all validators for votes that they have seen, with retries. */
    void sendQueries() {
        if (!isConfirming() && !needsPresenceRecord()) {
            return;
        }
        for (int i = 0; i < reportedHeights.length; i++) {
            if (i != core.committee().self()) {
                core.out().send(core.committee().node(i), pendingQueries(i), false);
            }
        }
        if (core.committee().size() > 1 || !core.committee().isMember()) {
            core.out().timer(Timers.QUERY, delay);
            delay = Math.min(Timers.RESEND_MAX, delay * 2);
        }
    }

    /** Queries a newly connected validator once; its response may reveal a rollback. */
    void connected(NodeId peer) {
        int other = core.committee().indexOf(peer);
        if (other < 0 || other == core.committee().self()) {
            return;
        }
        if (hasLostVotes) {
            core.out().send(peer, List.of(query()), false);
        }
        if (core.role() == Role.VALIDATOR && queriedPeers.add(peer)) {
            core.out().send(peer, List.of(query()), false);
        } else {
            core.out().send(peer, pendingQueries(other), false);
        }
    }

    /** The outstanding queries for a validator. */
    private List<Item> pendingQueries(int validator) {
        List<Item> questions = new ArrayList<>(2);
        if (isConfirming() && !hasConfirmed(validator)) {
            questions.add(query());
        }
        if (needsPresenceRecord() && !sawOpen[validator]) {
            questions.add(new Item.EpochQuery());
        }
        return questions;
    }

    /** Handles an epoch query. This validator considers the epoch open until it has voted finalize for the boundary. */
    void onEpochQuery(NodeId from) {
        if (core.role() != Role.VALIDATOR
                || core.journal().gapThrough() > core.views().headView()) {
            return;
        }
        for (ViewSlot slot : core.views().above(core.views().headView())) {
            Vote vote = slot.own(VoteKind.FINALIZE);
            Hash block = vote == null ? null : vote.subject().block();
            if (block != null
                    && (core.blocks().get(block) == null || core.blocks().isBoundary(block))) {
                return;
            }
        }
        if (catchUpServer.allows(from)) {
            core.out().send(from, List.of(new Item.EpochReport()), false);
        }
    }

    /**
     * Handles a report that the epoch was open after this node was created. A quorum of reports proves that the next epoch had
     * not started, since enough honest validators had not voted for the boundary. If the set is too small to tolerate a fault,
     * all other validators must report.
     */
    void onEpochReport(NodeId from) {
        int reporter = core.committee().indexOf(from);
        if (!needsPresenceRecord()
                || reporter < 0
                || reporter == core.committee().self()) {
            return;
        }
        sawOpen[reporter] = true;
        if (hasEnoughResponses(validator -> sawOpen[validator])) {
            recordPresence();
            if (core.role() != Role.CONFIRMING) {
                core.out().cancel(Timers.QUERY);
            }
        }
    }

    /** Whether the respondents hold a quorum, or are all other validators if those hold less. */
    private boolean hasEnoughResponses(IntPredicate responded) {
        return core.committee().validators().powerOf(responded) >= requiredResponses();
    }

    private long requiredResponses() {
        return Math.min(core.committee().quorum(), core.committee().powerOfOthers());
    }

    private void recordPresence() {
        presenceRecorded = true;
        core.journal().mark(Journal.Kind.PRESENCE);
    }

    /** What this node knows of a requester's votes. */
    Item.VoteReport reportFor(Item.VoteQuery request) {
        Optional<Vote> held = Optional.ofNullable(highest[request.validator()]);
        return new Item.VoteReport(
                request.validator(), request.nonce(), core.views().headHeight(), held);
    }

    /** Handles an unsigned report, which is a confirmation only from a validator's own node. */
    void onVoteReport(Item.VoteReport report, NodeId from) {
        int reporter = core.committee().indexOf(from);
        if (examine(report, reporter, from)) {
            count(report, reporter);
        }
    }

    /** Handles a signed report from any peer. The signature covers the vote, so a relay cannot remove it. */
    void onSignedVoteReport(Item.SignedVoteReport signed, NodeId peer) {
        if (examine(signed.report(), signed.reporter(), peer) && isConfirming()) {
            signatureChecks.check(core.committee().signatureCheck(signed), peer, valid -> {
                if (valid) {
                    count(signed.report(), signed.reporter());
                }
            });
        }
    }

    /**
     * Examines the vote in a report, which its own signature authenticates.
     *
     * @return whether the report is a new confirmation if it is authentic; one without this start's nonce never is
     */
    private boolean examine(Item.VoteReport report, int reporter, NodeId from) {
        if (report.about() != core.committee().self()) {
            return false;
        }
        if (report.highest().isPresent() && !isKnown(report.highest().get())) {
            onOwnVote(report.highest().get(), from);
            return false;
        }
        return report.nonce() == nonce
                && reporter >= 0
                && reporter != core.committee().self()
                && report.height() < reportedHeights[reporter];
    }

    private void count(Item.VoteReport report, int reporter) {
        reportedHeights[reporter] = Math.min(reportedHeights[reporter], report.height());
        confirmIfEnough();
    }

    /** A report counts once this node has reached its height, so a false height has the same effect as silence. */
    private boolean hasConfirmed(int validator) {
        return reportedHeights[validator] <= core.views().headHeight();
    }

    /** Lets this validator sign once enough reports count. Its own power counts, unless it has no record of this epoch. */
    void confirmIfEnough() {
        if (!isConfirming()) {
            return;
        }
        Committee committee = core.committee();
        boolean isEnough = core.isVoting()
                ? committee.validators().powerOf(this::hasConfirmed) + committee.power(committee.self())
                        >= committee.quorum()
                : hasEnoughResponses(this::hasConfirmed);
        if (isEnough) {
            core.confirmStart();
            core.out().cancel(Timers.QUERY);
            if (!core.isVoting()) {
                startJournal();
            }
        }
    }

    private void startJournal() {
        core.setRole(Role.VALIDATOR);
        core.journal().raiseFloor(core.views().headView());
        core.journal().mark(Journal.Kind.CONFIRMED);
        for (ViewSlot slot : core.views().above(core.views().headView())) {
            List<Item> known = new ArrayList<>();
            for (VoteKind kind : VoteKind.values()) {
                if (slot.certificate(kind) != null) {
                    known.add(slot.certificate(kind));
                }
            }
            if (!known.isEmpty()) {
                core.journal().write(slot.view(), known);
            }
        }
    }
}
