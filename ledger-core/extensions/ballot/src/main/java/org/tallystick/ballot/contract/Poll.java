package org.tallystick.ballot.contract;

import static org.tallystick.ballot.contract.PollRecords.MAX_PAGE;

import java.time.Instant;
import org.tallystick.ballot.contract.PollRecords.AllPolls;
import org.tallystick.ballot.contract.PollRecords.Annul;
import org.tallystick.ballot.contract.PollRecords.ApproveCancellation;
import org.tallystick.ballot.contract.PollRecords.BallotOf;
import org.tallystick.ballot.contract.PollRecords.BallotsOf;
import org.tallystick.ballot.contract.PollRecords.Batch;
import org.tallystick.ballot.contract.PollRecords.BatchOf;
import org.tallystick.ballot.contract.PollRecords.CancelCredential;
import org.tallystick.ballot.contract.PollRecords.Cancellation;
import org.tallystick.ballot.contract.PollRecords.CancellationOf;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.DeadlineOf;
import org.tallystick.ballot.contract.PollRecords.Due;
import org.tallystick.ballot.contract.PollRecords.ElectionOf;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.FlawedTerms;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.HeadOf;
import org.tallystick.ballot.contract.PollRecords.ListCredentials;
import org.tallystick.ballot.contract.PollRecords.Numbered;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.PollId;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.TallyOf;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsOf;
import org.tallystick.ballot.contract.PollRecords.Unfinished;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterId;
import org.tallystick.ballot.contract.PollRecords.VoterOf;
import org.tallystick.ballot.contract.PollRecords.Withdraw;
import org.tallystick.ballot.contract.TrusteeRecords.Announce;
import org.tallystick.ballot.contract.TrusteeRecords.Certify;
import org.tallystick.ballot.contract.TrusteeRecords.Commit;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Confirm;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.ballot.contract.TrusteeRecords.Deal;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.TrusteeRecords.Endorse;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.MessageId;
import org.tallystick.ballot.contract.TrusteeRecords.MessagesOf;
import org.tallystick.ballot.contract.TrusteeRecords.Seat;
import org.tallystick.ballot.contract.TrusteeRecords.SeatsOf;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.RecordGroups;
import org.tallystick.contract.StateMap;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.support.Experimental;

/**
 * A smart contract for secret ballots: the bulletin board of Belenios, protocol version 1. The state is the complete public
 * record of each poll, and has passed every public check of the protocol.
 *
 * <p>The records are defined in {@link PollRecords} and {@link TrusteeRecords}. Stateless and thread-safe.
 */
@RecordGroups({PollRecords.class, TrusteeRecords.class})
public final class Poll extends RecordContract {
    /**
     * The role that proposes, withdraws and annuls polls and approves cancellations, scoped to {@link Terms#organiser}. Effective
     * only in an order with four-eyes approval. Each poll uses 1 of its amount.
     */
    public static final String ORGANISER = "organiser";

    /**
     * The role that lets an office propose a minimum turnout below {@link PollRecords#DEFAULT_MIN_TURNOUT}, scoped to
     * {@link Terms#organiser}. A governance proposal does not need it.
     */
    public static final String SMALL_POLLS = "small-polls";

    /** The role of the registrar's service, which executes approved cancellations. Scoped to {@link Terms#organiser}. */
    public static final String CLERK = "clerk";

    /** The role that lets an office consent for its organisation (the role's scope). Governors do not need it. */
    public static final String TRUSTEE = "trustee";

    private final PollTables tables = new PollTables( // the order of the tables is part of the encoding
            table("heads", PollId.class, Head.class),
            unorderedTable("terms", PollId.class, Terms.class),
            unorderedTable("elections", PollId.class, FixedElection.class),
            unorderedTable("voters", VoterId.class, Voter.class),
            unorderedTable("ballots", Numbered.class, Bytes.class),
            unorderedTable("batches", Numbered.class, Batch.class),
            unorderedTable("tallies", PollId.class, Bytes.class),
            unorderedTable("seats", Numbered.class, Seat.class),
            unorderedTable("messages", MessageId.class, Message.class),
            table("unfinished", PollId.class, Phase.class),
            unorderedTable("mandates", AccountId.class, Long.class),
            unorderedTable("cancellations", Numbered.class, Cancellation.class));

    /** Version 1. */
    public Poll() {
        super("poll", 1);
        labels("en", PollLabels.ENGLISH);
        labels("nl", PollLabels.DUTCH);
        registerCalls();
        registerQueries();
    }

    private void registerCalls() {
        ProposalRules proposals = new ProposalRules(tables);
        call(Propose.class, proposals::propose);
        voidCall(Withdraw.class, proposals::withdraw);
        voidCall(Consent.class, proposals::consent);
        voidCall(ListCredentials.class, proposals::list);
        CeremonyRules ceremony = new CeremonyRules(tables);
        voidCall(Certify.class, ceremony::certify);
        voidCall(Commit.class, ceremony::commit);
        voidCall(Deal.class, ceremony::deal);
        voidCall(Confirm.class, ceremony::confirm);
        voidCall(Complain.class, ceremony::complain);
        voidCall(Endorse.class, ceremony::endorse);
        VotingRules voting = new VotingRules(tables, ceremony);
        call(Cast.class, voting::cast);
        voidCall(Close.class, voting::close);
        voidCall(Decrypt.class, voting::decrypt);
        voidCall(Announce.class, voting::announce);
        InterventionRules interventions = new InterventionRules(tables);
        call(ApproveCancellation.class, interventions::approve);
        voidCall(CancelCredential.class, interventions::cancel);
        voidCall(Annul.class, interventions::annul);
    }

    private void registerQueries() {
        query(HeadOf.class, (of, state) -> tables.heads().get(state, new PollId(of.poll())));
        query(TermsOf.class, (of, state) -> tables.termsOf(state, of.poll()));
        query(
                ElectionOf.class,
                (of, state) -> tables.elections().get(state, new PollId(tables.known(state, of.poll()))));
        query(DeadlineOf.class, (of, state) -> PollClock.deadline(state, tables.head(state, of.poll()), of.now()));
        query(BatchOf.class, (of, state) -> tables.batch(state, tables.known(state, of.poll()), of.number()));
        query(VoterOf.class, (of, state) -> tables.voter(state, tables.known(state, of.poll()), of.credential()));
        query(
                CancellationOf.class,
                (of, state) -> tables.cancellation(state, tables.known(state, of.poll()), of.number()));
        query(OverviewOf.class, (of, state) -> tables.overview(state, of.poll()));
        query(BallotOf.class, (of, state) -> tables.ballot(state, tables.known(state, of.poll()), of.number()));
        query(BallotsOf.class, (of, state) -> tables.ballotsAfter(state, of.poll(), of.after()));
        query(TallyOf.class, (of, state) -> tables.tallies().get(state, new PollId(tables.known(state, of.poll()))));
        query(SeatsOf.class, (of, state) -> tables.seatsOf(state, tables.known(state, of.poll())));
        query(
                MessagesOf.class,
                (of, state) -> tables.sent(state, tables.known(state, of.poll()), of.attempt(), of.step()));
        query(AllPolls.class, (all, state) -> tables.headsAfter(state, all.after()));
        query(Unfinished.class, (all, state) -> tables.unfinishedAfter(state, all.after(), MAX_PAGE));
        query(Due.class, (due, state) -> tables.due(state, due.now()));
    }

    /** Returns the {@code heads} table, for proving only a head. Other rows are proved through their queries. */
    @Experimental
    public StateMap<PollId, Head> heads() {
        return tables.heads();
    }

    /** Returns the hash that identifies the terms in a head and in a {@link Consent}. */
    public Hash hashOf(Terms terms) {
        return tables.hashOf(terms);
    }

    /**
     * Throws the {@link FlawedTerms} that {@link Propose} would for malformed terms, so that a service can validate before
     * requesting approval.
     */
    public static void checkForm(Terms terms, Instant now) throws ContractRevert {
        PollTermsValidator.check(terms, now);
    }

    /** Returns whether all of a poll's calls fit within the given transaction limits, as {@link Propose} requires. */
    public static boolean fits(Terms terms, Parameters limits) {
        return new PollCosts(terms).fit(limits);
    }
}
