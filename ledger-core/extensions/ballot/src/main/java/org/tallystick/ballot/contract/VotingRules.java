package org.tallystick.ballot.contract;

import static org.tallystick.ballot.contract.PollChecks.require;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.PollRecords.AlreadyUsed;
import org.tallystick.ballot.contract.PollRecords.Cast;
import org.tallystick.ballot.contract.PollRecords.Close;
import org.tallystick.ballot.contract.PollRecords.CredentialCancelled;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.Invalid;
import org.tallystick.ballot.contract.PollRecords.NotListed;
import org.tallystick.ballot.contract.PollRecords.Numbered;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.PollId;
import org.tallystick.ballot.contract.PollRecords.Result;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TooEarly;
import org.tallystick.ballot.contract.PollRecords.Vote;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.contract.PollRecords.VoterId;
import org.tallystick.ballot.contract.PollRecords.WrongPhase;
import org.tallystick.ballot.contract.TrusteeRecords.Announce;
import org.tallystick.ballot.contract.TrusteeRecords.Awaiting;
import org.tallystick.ballot.contract.TrusteeRecords.Decrypt;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.BallotBox;
import org.tallystick.ballot.contract.internal.Decryptions;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.EncryptedTally;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/** Rules from the first ballot to the result. Any account may send these calls, except a decryption. */
record VotingRules(PollTables tables, CeremonyRules ceremony) {
    /** The poll fails after this many days, so that trustees need not retain their seeds indefinitely. */
    private static final int DAYS_TO_COUNT = 30;

    int cast(Cast call, CallContext context) throws ContractRevert {
        Head head = tables.head(context, call.poll());
        Terms terms = tables.termsOf(context, call.poll());
        require(call.ballot().size() == Election.ballotSize(terms.protocolQuestions()), PollFault.MALFORMED);
        VoterId id = new VoterId(call.poll(), Election.credential(call.ballot()));
        Optional<Voter> voter = tables.voters().get(context, id);
        Optional<Integer> earlier = voter.flatMap(Voter::vote).map(Vote::number);
        if (earlier.flatMap(number -> tables.ballot(context, call.poll(), number))
                .equals(Optional.of(call.ballot()))) {
            return earlier.orElseThrow();
        }
        require(head.phase() == Phase.OPEN, new WrongPhase(head.phase()));
        require(!context.timestamp().isBefore(terms.opens()), new TooEarly(terms.opens()));
        Head open = PollClock.inTime(context, head);
        require(voter.isPresent(), new NotListed());
        require(earlier.isEmpty(), new AlreadyUsed());
        require(voter.flatMap(Voter::cancelled).isEmpty(), new CredentialCancelled());
        BallotBox.Checked checked = new BallotBox(context.group(), election(context, terms)).check(call.ballot());
        if (checked.fault().isPresent()) {
            throw new ContractRevert(new Invalid(checked.fault().orElseThrow()));
        }
        int number = open.turnout() + 1;
        tables.ballots().put(context, new Numbered(call.poll(), number), call.ballot());
        Vote vote = new Vote(number, checked.tracker(), context.timestamp());
        tables.voters().put(context, id, new Voter(Optional.of(vote), Optional.empty()));
        Bytes tally = EncryptedTally.plus(context.group(), tally(context, head), checked.ciphertexts());
        tables.tallies().put(context, new PollId(call.poll()), tally);
        tables.put(
                context,
                open.withBallot().after(open.chain().ballot(checked.tracker()).chain()));
        return number;
    }

    void close(Close call, CallContext context) throws ContractRevert {
        Head head = tables.head(context, call.poll());
        require(!head.phase().isOver(), new WrongPhase(head.phase()));
        Instant deadline = PollClock.deadline(context, head, context.timestamp());
        require(!context.timestamp().isBefore(deadline), new TooEarly(deadline));
        if (head.phase() == Phase.OPEN) {
            endVoting(context, head);
        } else if (head.phase() == Phase.CEREMONY) {
            ceremony.timeOut(context, head);
        } else {
            tables.finish(context, head, Phase.FAILED);
        }
    }

    private void endVoting(CallContext context, Head head) throws ContractRevert {
        Terms terms = tables.termsOf(context, head.poll());
        String tally = RecordJson.tally(terms.protocolQuestions(), tally(context, head));
        Head closed = head.after(head.chain()
                .endBallots()
                .chain()
                .tally(tally, head.turnout(), head.turnout())
                .chain());
        if (head.turnout() < terms.minTurnout()) {
            tables.finish(context, closed, Phase.VOID);
        } else {
            tables.enter(context, closed, Phase.CLOSED, context.timestamp().plus(Duration.ofDays(DAYS_TO_COUNT)));
        }
    }

    /** All decryptions are stored, but only those used in the announcement are added to the record. */
    void decrypt(Decrypt call, CallContext context) throws ContractRevert {
        Head head = tables.head(context, call.poll(), Phase.CLOSED);
        ceremony.requireService(context, call.poll(), call.trustee());
        Bytes key = tables.body(context, head, Step.VERIFICATION_KEY, call.trustee())
                .orElseThrow();
        tables.post(context, head, Step.DECRYPTION, new Message(call.trustee(), call.decryption(), List.of()));
        Decryptions decryptions = decryptions(context, head, tables.termsOf(context, call.poll()));
        require(decryptions.isSound(key, call.decryption()), PollFault.DECRYPTION);
    }

    void announce(Announce call, CallContext context) throws ContractRevert {
        Head head = tables.head(context, call.poll(), Phase.CLOSED);
        Terms terms = tables.termsOf(context, call.poll());
        List<Bytes> parts = decryptionsOf(context, head, call.trustees(), terms.threshold());
        require(call.counts().stream().allMatch(count -> count >= 0 && count <= head.turnout()), PollFault.RESULT);
        List<Long> counts = call.counts().stream().map(count -> (long) count).toList();
        Decryptions decryptions = decryptions(context, head, terms);
        require(decryptions.yieldCounts(decryptions.interpolate(call.trustees(), parts), counts), PollFault.RESULT);
        EventChain chain = head.chain();
        for (int place = 0; place < parts.size(); place++) {
            chain = chain.decryption(call.trustees().get(place), decryptions.json(parts.get(place)))
                    .chain();
        }
        chain = chain.result(RecordJson.result(terms.protocolQuestions(), counts))
                .chain();
        List<Bytes> proofs = parts.stream().map(Decryptions::proofOfClaim).toList();
        Result result = new Result(QuestionResults.of(terms, call.counts()), call.trustees(), proofs);
        tables.finish(context, head.after(chain).withResult(result), Phase.COUNTED);
    }

    private List<Bytes> decryptionsOf(CallContext context, Head head, List<Integer> trustees, int threshold)
            throws ContractRevert {
        require(trustees.size() >= threshold, PollFault.TOO_FEW_DECRYPTIONS);
        require(trustees.size() == threshold, PollFault.MALFORMED);
        List<Bytes> parts = new ArrayList<>();
        int previous = 0;
        for (int trustee : trustees) {
            require(trustee > previous, PollFault.MALFORMED);
            Optional<Bytes> part = tables.body(context, head, Step.DECRYPTION, trustee);
            require(part.isPresent(), new Awaiting(Step.DECRYPTION));
            parts.add(part.orElseThrow());
            previous = trustee;
        }
        return parts;
    }

    private Election election(CallContext context, Terms terms) {
        FixedElection fixed =
                tables.elections().get(context, new PollId(terms.poll())).orElseThrow();
        return new Election(terms.poll(), Sha256.hash(fixed.json()), fixed.key(), terms.protocolQuestions());
    }

    private Bytes tally(CallContext context, Head head) {
        return tables.tallies().get(context, new PollId(head.poll())).orElseThrow();
    }

    private Decryptions decryptions(CallContext context, Head head, Terms terms) {
        return new Decryptions(context.group(), election(context, terms), tally(context, head));
    }
}
