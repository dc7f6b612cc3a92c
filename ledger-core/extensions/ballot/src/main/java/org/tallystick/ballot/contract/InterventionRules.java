package org.tallystick.ballot.contract;

import static org.tallystick.ballot.contract.PollChecks.require;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.tallystick.ballot.contract.PollRecords.AlreadyAnnulled;
import org.tallystick.ballot.contract.PollRecords.AlreadyUsed;
import org.tallystick.ballot.contract.PollRecords.Annul;
import org.tallystick.ballot.contract.PollRecords.Annulment;
import org.tallystick.ballot.contract.PollRecords.ApproveCancellation;
import org.tallystick.ballot.contract.PollRecords.CancelCredential;
import org.tallystick.ballot.contract.PollRecords.CredentialCancelled;
import org.tallystick.ballot.contract.PollRecords.FlawedTerms;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Interventions;
import org.tallystick.ballot.contract.PollRecords.NoSparesLeft;
import org.tallystick.ballot.contract.PollRecords.NotListed;
import org.tallystick.ballot.contract.PollRecords.Numbered;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.PollAnnulled;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TermsFlaw;
import org.tallystick.ballot.contract.PollRecords.TooLate;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterId;
import org.tallystick.ballot.contract.PollRecords.WrongCancellation;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.model.Amount;

/** Rules for cancelling credentials and annulling a poll. None removes a ballot or changes the Belenios record. */
record InterventionRules(PollTables tables) {
    int approve(ApproveCancellation call, CallContext context) throws ContractRevert {
        Head head = tables.head(context, call.poll(), Phase.OPEN);
        Terms terms = tables.termsOf(context, call.poll());
        ProposalRules.requireOrder(context, terms, Amount.ZERO);
        Instant end = PollClock.deadline(context, head, context.timestamp())
                .minus(Duration.ofHours(PollRecords.REPLACEMENT_HOURS));
        require(context.timestamp().isBefore(end), new TooLate(end));
        Interventions before = head.interventions();
        int spares = terms.credentials().spares();
        require(before.approved() < spares, new NoSparesLeft(spares));
        int number = before.approved() + 1;
        tables.cancellations().put(context, new Numbered(call.poll(), number), call.cancellation());
        tables.put(context, head.with(new Interventions(number, before.cancelled(), before.annulment())));
        return number;
    }

    void cancel(CancelCredential call, CallContext context) throws ContractRevert {
        Head head = tables.head(context, call.poll(), Phase.OPEN);
        context.requireRole(Poll.CLERK, tables.termsOf(context, call.poll()).organiser(), Amount.ZERO);
        Interventions before = head.interventions();
        require(
                call.number() == before.cancelled() + 1 && call.number() <= before.approved(),
                new WrongCancellation(before.approved(), before.cancelled()));
        VoterId id = new VoterId(call.poll(), call.credential());
        Voter voter = tables.voters().get(context, id).orElseThrow(() -> new ContractRevert(new NotListed()));
        require(voter.vote().isEmpty(), new AlreadyUsed());
        require(voter.cancelled().isEmpty(), new CredentialCancelled());
        tables.voters().put(context, id, new Voter(Optional.empty(), Optional.of(context.timestamp())));
        tables.put(context, head.with(new Interventions(before.approved(), call.number(), before.annulment())));
    }

    void annul(Annul call, CallContext context) throws ContractRevert {
        Head head = tables.head(context, call.poll());
        ProposalRules.requireOrder(context, tables.termsOf(context, call.poll()), Amount.ZERO);
        require(PollTermsValidator.isText(call.reason()), new FlawedTerms(TermsFlaw.TEXT));
        Interventions before = head.interventions();
        require(before.annulment().isEmpty(), new AlreadyAnnulled());
        require(!head.phase().isOver() || head.phase() == Phase.COUNTED, new WrongPhase(head.phase()));
        Annulment annulment = new Annulment(call.reason(), context.timestamp());
        Head marked = head.with(new Interventions(before.approved(), before.cancelled(), Optional.of(annulment)));
        context.emit(new PollAnnulled(call.poll(), call.reason()));
        if (tables.bodies(context, head, Step.DECRYPTION).isEmpty()) {
            tables.finish(context, marked, Phase.ANNULLED);
        } else {
            tables.put(context, marked);
        }
    }
}
