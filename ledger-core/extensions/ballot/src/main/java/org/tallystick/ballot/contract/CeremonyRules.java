package org.tallystick.ballot.contract;

import static org.tallystick.ballot.contract.PollChecks.require;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.PollRecords.FixedElection;
import org.tallystick.ballot.contract.PollRecords.Head;
import org.tallystick.ballot.contract.PollRecords.ListIncomplete;
import org.tallystick.ballot.contract.PollRecords.Numbered;
import org.tallystick.ballot.contract.PollRecords.Phase;
import org.tallystick.ballot.contract.PollRecords.PollId;
import org.tallystick.ballot.contract.PollRecords.Terms;
import org.tallystick.ballot.contract.PollRecords.TooLate;
import org.tallystick.ballot.contract.TrusteeRecords.AttemptEnded;
import org.tallystick.ballot.contract.TrusteeRecords.Awaiting;
import org.tallystick.ballot.contract.TrusteeRecords.BrokenPromise;
import org.tallystick.ballot.contract.TrusteeRecords.Certify;
import org.tallystick.ballot.contract.TrusteeRecords.Commit;
import org.tallystick.ballot.contract.TrusteeRecords.Complain;
import org.tallystick.ballot.contract.TrusteeRecords.Confirm;
import org.tallystick.ballot.contract.TrusteeRecords.Deal;
import org.tallystick.ballot.contract.TrusteeRecords.Endorse;
import org.tallystick.ballot.contract.TrusteeRecords.Message;
import org.tallystick.ballot.contract.TrusteeRecords.NotATrustee;
import org.tallystick.ballot.contract.TrusteeRecords.OtherAttempt;
import org.tallystick.ballot.contract.TrusteeRecords.OtherTerms;
import org.tallystick.ballot.contract.TrusteeRecords.Seat;
import org.tallystick.ballot.contract.TrusteeRecords.Step;
import org.tallystick.ballot.contract.internal.EncryptedTally;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.internal.KeyCeremony;
import org.tallystick.ballot.contract.internal.RecordJson;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/** Rules for distributed key generation, which needs all trustees, and for the threshold endorsement that finalizes the election. */
record CeremonyRules(PollTables tables) {
    /** Measured from the last certificate. Nothing is at stake before then, so an absent trustee does not consume an attempt. */
    private static final int ATTEMPT_TIMEOUT_MINUTES = 60;

    void certify(Certify call, CallContext context) throws ContractRevert {
        Head head = requireActiveAttempt(context, call.poll(), call.attempt(), call.trustee());
        Terms terms = tables.termsOf(context, call.poll());
        post(context, head, Step.CERTIFICATE, call.trustee(), call.certificate());
        require(ceremony(context, terms).isCertificate(call.trustee(), call.certificate()), PollFault.TRUSTEES);
        if (missing(context, head, terms, Step.CERTIFICATE).isEmpty()) {
            Instant end = context.timestamp().plus(Duration.ofMinutes(ATTEMPT_TIMEOUT_MINUTES));
            tables.put(context, head.in(Phase.CEREMONY, PollClock.until(context, end)));
        }
    }

    void commit(Commit call, CallContext context) throws ContractRevert {
        Head head = requireActiveAttempt(context, call.poll(), call.attempt(), call.trustee());
        ofAll(context, head, tables.termsOf(context, call.poll()), Step.CERTIFICATE);
        post(context, head, Step.PROMISE, call.trustee(), call.promise().toBytes());
    }

    void deal(Deal call, CallContext context) throws ContractRevert {
        Head head = requireActiveAttempt(context, call.poll(), call.attempt(), call.trustee());
        Terms terms = tables.termsOf(context, call.poll());
        Bytes promise = ofAll(context, head, terms, Step.PROMISE).get(call.trustee() - 1);
        tables.post(context, head, Step.POLYNOMIAL, new Message(call.trustee(), call.commitments(), call.shares()));
        require(Sha256.hash(call.commitments()).toBytes().equals(promise), new BrokenPromise());
        require(call.shares().size() == terms.trustees().size(), PollFault.MALFORMED);
        List<Bytes> certificates = tables.bodies(context, head, Step.CERTIFICATE);
        require(
                ceremony(context, terms).areCommitments(call.trustee(), certificates, call.commitments()),
                PollFault.TRUSTEES);
    }

    void confirm(Confirm call, CallContext context) throws ContractRevert {
        Head head = requireActiveAttempt(context, call.poll(), call.attempt(), call.trustee());
        Terms terms = tables.termsOf(context, call.poll());
        List<Bytes> commitments = ofAll(context, head, terms, Step.POLYNOMIAL);
        post(context, head, Step.VERIFICATION_KEY, call.trustee(), call.verificationKey());
        Bytes certificate =
                tables.body(context, head, Step.CERTIFICATE, call.trustee()).orElseThrow();
        KeyCeremony ceremony = ceremony(context, terms);
        require(
                ceremony.isVerificationKey(call.trustee(), certificate, commitments, call.verificationKey()),
                PollFault.TRUSTEES);
        if (missing(context, head, terms, Step.VERIFICATION_KEY).isEmpty()) {
            require(!ceremony.publicKey(commitments).isIdentity(), PollFault.ELECTION_KEY);
            tables.enter(context, head, Phase.KEYED, terms.closes());
        }
    }

    /** The contract cannot decrypt a share, so it assigns no blame. The event identifies both trustees for manual review. */
    void complain(Complain call, CallContext context) throws ContractRevert {
        Head head = requireActiveAttempt(context, call.poll(), call.attempt(), call.trustee());
        Step cause = call.against() == call.trustee() ? Step.CERTIFICATE : Step.POLYNOMIAL;
        require(tables.body(context, head, cause, call.against()).isPresent(), new Awaiting(cause));
        endAttempt(context, head, Optional.of(call.trustee()), List.of(call.against()));
    }

    /** Aborts a timed-out attempt and reports the trustees missing from the first incomplete step. */
    void timeOut(CallContext context, Head head) throws ContractRevert {
        Terms terms = tables.termsOf(context, head.poll());
        List<Integer> silent = List.of();
        for (Step step : List.of(Step.CERTIFICATE, Step.PROMISE, Step.POLYNOMIAL, Step.VERIFICATION_KEY)) {
            silent = silent.isEmpty() ? missing(context, head, terms, step) : silent;
        }
        endAttempt(context, head, Optional.empty(), silent);
    }

    private void endAttempt(CallContext context, Head head, Optional<Integer> complainant, List<Integer> accused)
            throws ContractRevert {
        Instant closes = tables.termsOf(context, head.poll()).closes();
        context.emit(new AttemptEnded(head.poll(), head.attempt(), complainant, accused));
        if (head.attempt() < TrusteeRecords.MAX_ATTEMPTS && context.timestamp().isBefore(closes)) {
            tables.put(context, head.withNextAttempt().in(Phase.CEREMONY, PollClock.until(context, closes)));
        } else {
            tables.finish(context, head, Phase.FAILED);
        }
    }

    void endorse(Endorse call, CallContext context) throws ContractRevert {
        Head head = tables.head(context, call.poll(), Phase.KEYED);
        Terms terms = tables.termsOf(context, call.poll());
        requireOwnService(context, call.poll(), call.trustee());
        require(context.timestamp().isBefore(terms.closes()), new TooLate(terms.closes()));
        require(head.listed() == terms.credentials().size(), new ListIncomplete(head.listed()));
        require(call.credentials().equals(terms.credentials().hash()), new OtherTerms());
        post(context, head, Step.ENDORSEMENT, call.trustee(), call.credentials().toBytes());
        if (tables.bodies(context, head, Step.ENDORSEMENT).size() == terms.threshold()) {
            open(context, head, terms);
        }
    }

    private void open(CallContext context, Head head, Terms terms) {
        KeyCeremony ceremony = ceremony(context, terms);
        List<Bytes> commitments = tables.bodies(context, head, Step.POLYNOMIAL);
        Bytes key = context.group().encode(ceremony.publicKey(commitments));
        Bytes election = Bytes.utf8(
                RecordJson.election(terms.poll(), terms.name(), terms.description(), key, terms.protocolQuestions()));
        String trustees = ceremony.json(
                tables.bodies(context, head, Step.CERTIFICATE),
                commitments,
                tables.bodies(context, head, Step.VERIFICATION_KEY));
        PollId id = new PollId(head.poll());
        tables.elections().put(context, id, new FixedElection(RecordJson.VERSION, election, key, context.timestamp()));
        tables.tallies().put(context, id, EncryptedTally.empty(context.group(), terms.protocolQuestions()));
        EventChain chain = EventChain.setup(
                        Sha256.hash(election),
                        RecordJson.hash(trustees),
                        terms.credentials().hash())
                .chain();
        tables.enter(context, head.after(chain), Phase.OPEN, terms.closes());
    }

    /** Checks that the sender may currently act for the trustee in this attempt, and returns the head. */
    private Head requireActiveAttempt(CallContext context, String poll, int attempt, int trustee)
            throws ContractRevert {
        Head head = tables.head(context, poll, Phase.CEREMONY);
        requireOwnService(context, poll, trustee);
        require(attempt == head.attempt(), new OtherAttempt(head.attempt()));
        return PollClock.inTime(context, head);
    }

    /**
     * Any organisation can admit a service account that its original one removed, and would then control that trustee's key
     * share too. Only the governors and an unscoped gatekeeper can admit to the unnamed organisation.
     */
    private void requireOwnService(CallContext context, String poll, int trustee) throws ContractRevert {
        String organisation = requireService(context, poll, trustee).organisation();
        String present = context.organisation().orElse(organisation);
        require(
                present.equals(organisation)
                        || present.isEmpty()
                        || ProposalRules.isFromGovernor(context, organisation),
                new NotATrustee());
    }

    /** Sufficient for a decryption, whose proof establishes its validity. */
    Seat requireService(CallContext context, String poll, int trustee) throws ContractRevert {
        Optional<Seat> seat = tables.seats().get(context, new Numbered(poll, trustee));
        require(seat.map(Seat::service).equals(Optional.of(context.sender())), new NotATrustee());
        return seat.orElseThrow();
    }

    private void post(CallContext context, Head head, Step step, int trustee, Bytes body) throws ContractRevert {
        tables.post(context, head, step, new Message(trustee, body, List.of()));
    }

    /** Returns every trustee's message for a step. Reverts if any is missing. */
    private List<Bytes> ofAll(CallContext context, Head head, Terms terms, Step step) throws ContractRevert {
        List<Bytes> bodies = tables.bodies(context, head, step);
        require(bodies.size() == terms.trustees().size(), new Awaiting(step));
        return bodies;
    }

    private List<Integer> missing(CallContext context, Head head, Terms terms, Step step) {
        List<Integer> missing = new ArrayList<>();
        for (int trustee = 1; trustee <= terms.trustees().size(); trustee++) {
            if (tables.body(context, head, step, trustee).isEmpty()) {
                missing.add(trustee);
            }
        }
        return missing;
    }

    private static KeyCeremony ceremony(CallContext context, Terms terms) {
        return new KeyCeremony(context.group(), terms.trustees().size(), terms.threshold());
    }
}
