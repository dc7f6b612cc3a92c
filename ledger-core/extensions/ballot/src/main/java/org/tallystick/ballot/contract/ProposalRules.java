package org.tallystick.ballot.contract;

import static org.tallystick.ballot.contract.PollChecks.require;

import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.PollRecords.Batch;
import org.tallystick.ballot.contract.PollRecords.CredentialList;
import org.tallystick.ballot.contract.PollRecords.Deadline;
import org.tallystick.ballot.contract.PollRecords.FlawedTerms;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.ballot.contract.PollRecords.KnownPoll;
import org.tallystick.ballot.contract.PollRecords.ListCredentials;
import org.tallystick.ballot.contract.PollRecords.Numbered;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.PollId;
import org.tallystick.ballot.contract.PollRecords.Propose;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsFlaw;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterId;
import org.tallystick.ballot.contract.PollRecords.Withdraw;
import org.tallystick.ballot.contract.PollRecords.WrongBatch;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.TrusteeRecords.Consent;
import org.tallystick.ballot.contract.TrusteeRecords.Consented;
import org.tallystick.ballot.contract.TrusteeRecords.NotATrustee;
import org.tallystick.ballot.contract.TrusteeRecords.OtherTerms;
import org.tallystick.ballot.contract.TrusteeRecords.Seat;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.GovernanceStatus;
import org.tallystick.contract.governance.ScheduledChange;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;

/** Rules for proposing, consenting to and withdrawing a poll, and for uploading its credential list. */
record ProposalRules(PollTables tables) {
    private static final String CONSENT = "consent";

    Hash propose(Propose call, CallContext context) throws ContractRevert {
        Terms terms = call.terms();
        PollTermsValidator.check(terms, context.timestamp());
        long proposed = tables.mandates().get(context, context.sender()).orElse(0L) + 1;
        requireOrder(context, terms, Amount.of(proposed));
        if (terms.minTurnout() < PollRecords.DEFAULT_MIN_TURNOUT
                && context.approvals().order().isPresent()) {
            context.requireRole(Poll.SMALL_POLLS, terms.organiser(), Amount.ZERO);
        }
        require(tables.heads().get(context, new PollId(terms.poll())).isEmpty(), new KnownPoll());
        require(new PollCosts(terms).fit(limits(context)), new FlawedTerms(TermsFlaw.TOO_LARGE));
        tables.mandates().put(context, context.sender(), proposed);
        tables.terms().put(context, new PollId(terms.poll()), terms);
        Hash hash = tables.hashOf(terms);
        Deadline end = PollClock.until(context, terms.closes());
        Head head = new Head(
                terms.poll(),
                hash,
                Phase.PROPOSED,
                end,
                0,
                0,
                0,
                Optional.empty(),
                Optional.empty(),
                Interventions.none());
        tables.enter(context, head, Phase.PROPOSED, terms.closes());
        return hash;
    }

    void withdraw(Withdraw call, CallContext context) throws ContractRevert {
        Head head = tables.head(context, call.poll());
        Terms terms = tables.termsOf(context, call.poll());
        requireOrder(context, terms, Amount.ZERO);
        boolean awaitsFirstDay =
                head.phase() == Phase.OPEN && context.timestamp().isBefore(terms.opens());
        require(head.phase().isPreparing() || awaitsFirstDay, new WrongPhase(head.phase()));
        tables.finish(context, head, Phase.WITHDRAWN);
    }

    void consent(Consent call, CallContext context) throws ContractRevert {
        Head head = preparing(context, call.poll());
        Terms terms = tables.termsOf(context, call.poll());
        int trustee = terms.trustees().indexOf(call.organisation()) + 1;
        require(trustee > 0, new NotATrustee());
        requireDecision(context, call.organisation());
        require(call.terms().equals(head.terms()), new OtherTerms());
        Seat seat = new Seat(trustee, call.organisation(), context.sender(), call.service());
        Numbered seatKey = new Numbered(call.poll(), trustee);
        if (!tables.seats().get(context, seatKey).equals(Optional.of(seat))) {
            context.approvals()
                    .requireNotSuperseded(
                            CONSENT,
                            tables.seats().stateKey(seatKey)); // otherwise a replaced service could be reinstated
            context.approvals().recordAction(CONSENT, tables.seats().stateKey(seatKey));
        }
        tables.seats().put(context, seatKey, seat);
        context.emit(new Consented(call.poll(), call.organisation()));
        if (head.phase() == Phase.PROPOSED
                && tables.seatsOf(context, call.poll()).size()
                        == terms.trustees().size()) {
            tables.enter(context, head.withNextAttempt(), Phase.CEREMONY, terms.closes());
        }
    }

    void list(ListCredentials call, CallContext context) throws ContractRevert {
        Head head = preparing(context, call.poll());
        CredentialList list = tables.termsOf(context, call.poll()).credentials();
        List<Bytes> credentials = call.batch().credentials();
        int missing = list.size() - head.listed();
        int number = head.listed() / PollRecords.BATCH_SIZE + 1;
        Optional<Batch> previous = tables.batch(context, call.poll(), number - 1);
        WrongBatch wrong = new WrongBatch(head.listed());
        require(missing > 0 && credentials.size() == Math.min(missing, PollRecords.BATCH_SIZE), wrong);
        require(call.batch().link().equals(previous.map(Batch::next).orElse(list.firstLink())), wrong);
        require(call.batch().next().equals(Hash.ZERO) == (missing == credentials.size()), wrong);
        Bytes last = previous.map(batch -> batch.credentials().get(PollRecords.BATCH_SIZE - 1))
                .orElse(Bytes.EMPTY);
        for (Bytes credential : credentials) {
            boolean ascends = credential.compareTo(last) > 0;
            require(ascends && Words.publicKey(context.group(), credential).isPresent(), PollFault.CREDENTIAL_LIST);
            tables.voters()
                    .put(context, new VoterId(call.poll(), credential), new Voter(Optional.empty(), Optional.empty()));
            last = credential;
        }
        tables.batches().put(context, new Numbered(call.poll(), number), call.batch());
        tables.put(context, head.withListed(head.listed() + credentials.size()));
    }

    private Head preparing(CallContext context, String poll) throws ContractRevert {
        Head head = tables.head(context, poll);
        require(head.phase().isPreparing(), new WrongPhase(head.phase()));
        return head;
    }

    /** Returns the most recently approved governance parameters. */
    private static Parameters limits(CallContext context) throws ContractRevert {
        GovernanceStatus status = context.query(new GovernanceContract.Status());
        return status.scheduled()
                .map(ScheduledChange::config)
                .orElse(status.before())
                .parameters();
    }

    static void requireOrder(CallContext context, Terms terms, Amount amount) throws ContractRevert {
        context.requireRole(Poll.ORGANISER, terms.organiser(), amount);
        context.approvals().requireApproval();
    }

    /** Requires the organisation's own governor or office. The governors' joint account does not qualify. */
    private static void requireDecision(CallContext context, String organisation) throws ContractRevert {
        if (context.approvals().order().isPresent()) {
            context.requireRole(Poll.TRUSTEE, organisation, Amount.ZERO);
            require(context.organisation().orElse(organisation).equals(organisation), new NotATrustee());
            return;
        }
        require(isFromGovernor(context, organisation), new NotATrustee());
    }

    static boolean isFromGovernor(CallContext context, String organisation) throws ContractRevert {
        List<Governor> governors =
                context.query(new GovernanceContract.Status()).governance().governors();
        return governors.stream()
                .anyMatch(governor -> governor.account().equals(context.sender())
                        && governor.name().equals(organisation));
    }
}
