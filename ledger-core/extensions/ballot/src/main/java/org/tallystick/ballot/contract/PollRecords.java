package org.tallystick.ballot.contract;

import static org.tallystick.ballot.contract.TrusteeRecords.MAX_ID;
import static org.tallystick.ballot.contract.TrusteeRecords.MAX_OPTIONS;
import static org.tallystick.ballot.contract.TrusteeRecords.MAX_QUESTIONS;
import static org.tallystick.ballot.contract.TrusteeRecords.MAX_TRUSTEES;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.ballot.contract.internal.EventChain;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.ballot.contract.model.Question;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.contract.AllowedWhilePaused;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Unit;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.support.Experimental;

/** The records of {@link Poll} for organisers, voters and auditors. */
public final class PollRecords {
    /** The default minimum turnout, and the lowest that an office can propose without {@link Poll#SMALL_POLLS}. */
    public static final int DEFAULT_MIN_TURNOUT = 20;

    /** The maximum number of voters in a poll. */
    public static final int MAX_VOTERS = 100_000;

    /** The maximum number of credentials in a poll, including the spare ones. */
    public static final int MAX_CREDENTIALS = 102_000;

    /** Cancellations can be approved until this many hours before the deadline, so that a replacement can arrive in time. */
    public static final int REPLACEMENT_HOURS = 72;

    /** The maximum size of the reason for an annulment, in bytes. */
    public static final int MAX_REASON = 500;

    /** The number of credentials in every batch except the last. */
    public static final int BATCH_SIZE = 200;

    /** The maximum size of a ballot, in bytes. */
    public static final int MAX_BALLOT = 36 << 10;

    /** The page size of list queries. */
    public static final int MAX_PAGE = 50;

    static final String CENTS = "EUR/100";

    private PollRecords() {}

    /**
     * A question, whose options are in {@link Terms#options}.
     *
     * @param text the question's text
     * @param min the minimum number of options to choose
     * @param max the maximum number of options to choose
     * @param blank whether a voter may vote blank
     * @param budget if present, the result lists the options that win within it
     */
    public record QuestionTerms(
            @Published @MaxBytes(300) String text,
            int min,
            int max,
            boolean blank,
            @Unit(CENTS) Optional<Amount> budget) {}

    /** An option of the question with a zero-based index. Its cost is zero unless that question has a budget. */
    public record Option(
            int question,
            @Published @MaxBytes(200) String text,
            @Unit(CENTS) Amount cost) {}

    /**
     * A commitment to the eligible voters, made before the list is uploaded.
     *
     * @param size the number of credentials, including the spare ones
     * @param spares how many of them the registrar withholds as replacements; also the limit on cancellations. The list does
     *     not show which they are
     * @param hash of the list as Belenios writes it; the trustees check this
     * @param firstLink the {@link Batch#link} of the first batch; the contract checks this
     */
    public record CredentialList(int size, int spares, Hash hash, Hash firstLink) {
        /** Returns the limit on spare credentials: one for 50 voters, and at least 10. */
        public static int maxSpares(int voters) {
            return Math.max(10, voters / 50);
        }

        /** Returns the number of people who may vote. */
        public int voters() {
            return size - spares;
        }
    }

    /** A batch of 32-byte public credentials in ascending order, with a hash link to the next batch (all zeros in the last). */
    public record Batch(@MaxItems(BATCH_SIZE) List<@MaxBytes(32) Bytes> credentials, Hash next) {
        /** Splits a sorted list into hash-linked batches, each of which commits to all later ones. */
        public static List<Batch> chain(List<Bytes> sorted) {
            List<Batch> batches = new ArrayList<>();
            Hash next = Hash.ZERO;
            for (int place = (sorted.size() + BATCH_SIZE - 1) / BATCH_SIZE - 1; place >= 0; place--) {
                int from = place * BATCH_SIZE;
                Batch batch =
                        new Batch(List.copyOf(sorted.subList(from, Math.min(sorted.size(), from + BATCH_SIZE))), next);
                batches.add(0, batch);
                next = batch.link();
            }
            return batches;
        }

        /** Returns the SHA-256 of the credentials, each with a two-byte length prefix, followed by {@link #next}. */
        public Hash link() {
            CanonicalWriter out = new CanonicalWriter(BATCH_SIZE * 34 + 32);
            for (Bytes credential : credentials) {
                out.bytes16(credential);
            }
            return Sha256.hash(out.hash(next).toBytes());
        }
    }

    /**
     * The complete definition of a poll. Texts are single lines without control characters.
     *
     * @param poll its id, the {@code uuid} of Belenios: 14 to 32 random characters of Base58
     * @param organiser the scope of the role {@link Poll#ORGANISER}
     * @param name its title
     * @param description may be empty
     * @param questions at least one
     * @param options of all questions, in their order
     * @param opens ballots count from this time on
     * @param closes and before this one, at most a year after the proposal
     * @param minTurnout with fewer ballots nothing is decrypted; from 1 to the number of voters
     * @param trustees their organisations, at least three
     * @param threshold how many of them decrypt: more than half, and not all
     * @param credentials who may vote
     */
    public record Terms(
            @Published @MaxBytes(MAX_ID) String poll,
            @Published @MaxBytes(64) String organiser,
            @Published @MaxBytes(200) String name,
            @Published @MaxBytes(2_000) String description,
            @MaxItems(MAX_QUESTIONS) List<QuestionTerms> questions,
            @MaxItems(MAX_OPTIONS) List<Option> options,
            Instant opens,
            Instant closes,
            int minTurnout,
            @Published @MaxItems(MAX_TRUSTEES) List<@MaxBytes(64) String> trustees,
            int threshold,
            CredentialList credentials) {
        /** Returns the questions in their protocol representation. */
        public List<Question> protocolQuestions() {
            List<Question> asked = new ArrayList<>();
            for (QuestionTerms question : questions) {
                List<String> texts =
                        optionsOf(asked.size()).stream().map(Option::text).toList();
                asked.add(new Question(question.text(), texts, question.min(), question.max(), question.blank()));
            }
            return asked;
        }

        /** Computes each question's result and winners from per-choice counts in ballot order. */
        public List<QuestionResult> resultsOf(List<Integer> counts) {
            return QuestionResults.of(this, counts);
        }

        /** Returns the options of the question with a zero-based index. */
        public List<Option> optionsOf(int question) {
            return options.stream()
                    .filter(option -> option.question() == question)
                    .toList();
        }
    }

    /** Proposes a poll, by an order of an office with the role {@link Poll#ORGANISER}. Returns the hash of the terms. */
    public record Propose(Terms terms) implements Call<Hash> {}

    /** Cancels a poll before voting starts; requires an order like {@link Propose}. */
    @AllowedWhilePaused
    public record Withdraw(@MaxBytes(MAX_ID) String poll) implements Call<Void> {}

    /**
     * Annuls a poll with a public reason; requires an order like {@link Propose}. Until the first decryption this ends the poll,
     * and nothing is decrypted. Later it only marks the poll, so that an organiser cannot suppress a result that it has seen.
     */
    @AllowedWhilePaused
    @Experimental
    public record Annul(
            @MaxBytes(MAX_ID) String poll,
            @Published @MaxBytes(MAX_REASON) String reason) implements Call<Void> {}

    /** Why a voter's code is cancelled. */
    @Experimental
    public enum CancellationGround {
        /** The voter has lost the code, or never received it. */
        LOST,
        /** The code was stolen or copied. */
        STOLEN,
        /** The code went to another address. */
        MISDELIVERED,
        /** The voter has died. The code is not replaced. */
        DIED
    }

    /**
     * A request to cancel a voter's code. It has no credential, since that would show its approvers whether the voter has voted.
     *
     * @param voter a pseudonym that only the registrar can link to a credential
     */
    @Experimental
    public record Cancellation(Hash voter, CancellationGround ground) {}

    /** Permits one {@link CancelCredential}; requires an order like {@link Propose}. Returns its number, from 1. */
    @Experimental
    public record ApproveCancellation(@MaxBytes(MAX_ID) String poll, Cancellation cancellation)
            implements Call<Integer> {}

    /**
     * Executes the next approved cancellation, by the role {@link Poll#CLERK}. The credential must be unused. If the voter has
     * voted, the registrar cancels a spare credential instead, so the ledger shows the same in both cases. A pause does not apply,
     * since a reverted call would publish a credential that the voter can still use.
     */
    @AllowedWhilePaused
    @Experimental
    public record CancelCredential(
            @MaxBytes(MAX_ID) String poll,
            int number,
            @MaxBytes(32) Bytes credential) implements Call<Void> {}

    /** Adds the next batch to the list. The terms commit to every batch, so any account may send it. */
    public record ListCredentials(@MaxBytes(MAX_ID) String poll, Batch batch) implements Call<Void> {}

    /** Casts a binary ballot, and returns its number, from 1. Idempotent; any account may send it. */
    @Experimental
    public record Cast(
            @MaxBytes(MAX_ID) String poll,
            @MaxBytes(MAX_BALLOT) Bytes ballot) implements Call<Integer> {}

    /** Ends a phase or key generation attempt whose {@linkplain Head#deadline deadline} has passed. Any account may send it. */
    @Experimental
    public record Close(@MaxBytes(MAX_ID) String poll) implements Call<Void> {}

    /** The head of a poll; empty if there is no such poll. */
    public record HeadOf(@MaxBytes(MAX_ID) String poll) implements Query<Optional<Head>> {}

    /** The terms of a poll. Like all queries below that take a poll id, it reverts with {@code UnknownPoll} for an unknown id. */
    @Experimental
    public record TermsOf(@MaxBytes(MAX_ID) String poll) implements Query<Terms> {}

    /** Returns the election; empty until it is finalized. */
    @Experimental
    public record ElectionOf(@MaxBytes(MAX_ID) String poll) implements Query<Optional<FixedElection>> {}

    /** Queries the head, terms and election together, so that one proof covers all three rows. */
    @Experimental
    public record OverviewOf(@MaxBytes(MAX_ID) String poll) implements Query<Overview> {}

    /** The result of {@link OverviewOf}. */
    public record Overview(Head head, Terms terms, Optional<FixedElection> election) {}

    /** Returns the current phase's deadline, extended by all emergency stops up to a time not before the last block's. */
    @Experimental
    public record DeadlineOf(@MaxBytes(MAX_ID) String poll, Instant now) implements Query<Instant> {}

    /** Looks up a credential batch by number (1-based). Empty until it is submitted. */
    @Experimental
    public record BatchOf(@MaxBytes(MAX_ID) String poll, int number) implements Query<Optional<Batch>> {}

    /** The row of a credential; empty if it is not listed. */
    @Experimental
    public record VoterOf(
            @MaxBytes(MAX_ID) String poll, @MaxBytes(32) Bytes credential) implements Query<Optional<Voter>> {}

    /** Looks up an approved cancellation by number (1-based). */
    @Experimental
    public record CancellationOf(@MaxBytes(MAX_ID) String poll, int number) implements Query<Optional<Cancellation>> {}

    /** Looks up a ballot by number (1-based). Empty until it is cast. */
    @Experimental
    public record BallotOf(@MaxBytes(MAX_ID) String poll, int number) implements Query<Optional<Bytes>> {}

    /** Lists up to {@link #MAX_PAGE} ballots in order, skipping the first {@code after}. */
    @Experimental
    public record BallotsOf(@MaxBytes(MAX_ID) String poll, int after) implements Query<List<Bytes>> {}

    /** Returns the encrypted tally so far, as alpha and beta of each choice; empty until the election is finalized. */
    @Experimental
    public record TallyOf(@MaxBytes(MAX_ID) String poll) implements Query<Optional<Bytes>> {}

    /** Up to {@link #MAX_PAGE} heads in id order, after an id; pass the empty id for the first page. */
    @Experimental
    public record AllPolls(@MaxBytes(MAX_ID) String after) implements Query<List<Head>> {}

    /** Lists a page of heads of the polls that are not {@linkplain Phase#isOver over}. */
    @Experimental
    public record Unfinished(@MaxBytes(MAX_ID) String after) implements Query<List<Head>> {}

    /** Lists the polls whose deadline has passed, for a keeper to close. */
    @Experimental
    public record Due(Instant now) implements Query<List<Close>> {}

    /** The phase of a poll. A poll never returns to an earlier phase. */
    public enum Phase {
        /** Awaiting consent from the trustees' organisations. */
        PROPOSED,
        /** The trustees generate the key. */
        CEREMONY,
        /** The key is generated; the credential list has yet to be completed and endorsed. */
        KEYED,
        /** The election is finalized. Ballots count from {@link Terms#opens} until the deadline. */
        OPEN,
        /** The trustees decrypt the tally. */
        CLOSED,
        /** The result is announced. */
        COUNTED,
        /** Closed below the minimum turnout, and never decrypted. */
        VOID,
        /** Withdrawn before the first ballot. */
        WITHDRAWN,
        /** The poll did not open in time, exhausted its key generation attempts, or had no result 30 days after closing. */
        FAILED,
        /** Annulled before the first decryption, and never decrypted. */
        ANNULLED;

        /** Whether the election has yet to be finalized. */
        public boolean isPreparing() {
            return this == PROPOSED || this == CEREMONY || this == KEYED;
        }

        /** Whether this is a terminal phase. */
        public boolean isOver() {
            return !isPreparing() && this != OPEN && this != CLOSED;
        }
    }

    /**
     * The end of the current phase.
     *
     * @param at as of the head's last change; a later emergency stop extends it
     * @param stoppedMs the contract's total paused time at that change
     */
    public record Deadline(Instant at, long stoppedMs) {}

    /** The zero-based height and hash of the last event in the Belenios record. */
    public record LastEvent(int height, Hash hash) {}

    /** A question's blank votes, the votes per option, and the indexes of the winners within its budget, best first. */
    public record QuestionResult(int blank, List<Integer> votes, List<Integer> winners) {}

    /**
     * The result of a poll.
     *
     * @param questions the result of each
     * @param trustees those whose decryptions give it
     * @param proofs for each of them the proof that its factors are right, which a Belenios record lacks
     */
    public record Result(List<QuestionResult> questions, List<Integer> trustees, List<Bytes> proofs) {}

    /**
     * The mutable state of a poll, in one small row.
     *
     * @param poll its id
     * @param terms SHA-256 of the row of its terms
     * @param phase its current phase
     * @param deadline when {@link Close} becomes possible
     * @param attempt the latest key generation attempt; 0 before all trustees have consented
     * @param listed the number of uploaded credentials
     * @param turnout the number of ballots
     * @param lastEvent present once the election is finalized
     * @param result present once the poll is counted
     * @param interventions cancellations and annulment
     */
    public record Head(
            String poll,
            Hash terms,
            Phase phase,
            Deadline deadline,
            int attempt,
            int listed,
            int turnout,
            Optional<LastEvent> lastEvent,
            Optional<Result> result,
            Interventions interventions) {
        Head in(Phase next, Deadline end) {
            return new Head(poll, terms, next, end, attempt, listed, turnout, lastEvent, result, interventions);
        }

        Head withNextAttempt() {
            return new Head(
                    poll, terms, phase, deadline, attempt + 1, listed, turnout, lastEvent, result, interventions);
        }

        Head withListed(int count) {
            return new Head(poll, terms, phase, deadline, attempt, count, turnout, lastEvent, result, interventions);
        }

        Head withBallot() {
            return new Head(
                    poll, terms, phase, deadline, attempt, listed, turnout + 1, lastEvent, result, interventions);
        }

        EventChain chain() {
            LastEvent last = lastEvent.orElseThrow();
            return new EventChain(last.hash(), last.height() + 1L);
        }

        Head after(EventChain chain) {
            Optional<LastEvent> event = Optional.of(new LastEvent((int) chain.length() - 1, chain.last()));
            return new Head(poll, terms, phase, deadline, attempt, listed, turnout, event, result, interventions);
        }

        Head withResult(Result counted) {
            return new Head(
                    poll,
                    terms,
                    phase,
                    deadline,
                    attempt,
                    listed,
                    turnout,
                    lastEvent,
                    Optional.of(counted),
                    interventions);
        }

        Head with(Interventions next) {
            return new Head(poll, terms, phase, deadline, attempt, listed, turnout, lastEvent, result, next);
        }
    }

    /**
     * What the organiser has done to a poll since its proposal.
     *
     * @param approved the number of approved cancellations, at most {@link CredentialList#spares}
     * @param cancelled the number of cancelled credentials, at most {@code approved}
     * @param annulment in any phase but {@link Phase#ANNULLED} it came after a decryption, and is only a public mark
     */
    public record Interventions(int approved, int cancelled, Optional<Annulment> annulment) {
        /** The state of a new poll. */
        public static Interventions none() {
            return new Interventions(0, 0, Optional.empty());
        }
    }

    /** The organiser's reason for annulling a poll, and the block time. */
    public record Annulment(@Published @MaxBytes(MAX_REASON) String reason, Instant at) {}

    /**
     * The finalized election that ballots are encrypted for. Immutable.
     *
     * @param version of the Belenios protocol
     * @param json the election; its hash is that of these bytes
     * @param key the public key in it
     * @param fixed when the trustees endorsed it: the timestamp of an exported record
     */
    public record FixedElection(int version, Bytes json, Bytes key, Instant fixed) {}

    /** The key of a poll's head, terms, election and tally. */
    @Experimental
    public record PollId(@MaxBytes(MAX_ID) String poll) {}

    /** The key of a poll's batch, ballot, trustee or cancellation. */
    record Numbered(@MaxBytes(MAX_ID) String poll, int number) {}

    /** The key of a credential's row. */
    @Experimental
    public record VoterId(
            @MaxBytes(MAX_ID) String poll, @MaxBytes(32) Bytes credential) {}

    /** A counted ballot: its number, the SHA-256 of its JSON, and its block time. */
    public record Vote(int number, Hash tracker, Instant at) {}

    /** The row of a listed credential: its ballot, or the block time of its cancellation, or neither. */
    public record Voter(Optional<Vote> vote, Optional<Instant> cancelled) {}

    /** A poll is annulled, or marked as annulled. */
    @Experimental
    public record PollAnnulled(
            @MaxBytes(MAX_ID) String poll,
            @Published @MaxBytes(MAX_REASON) String reason) implements Event {}

    /** A poll has entered a phase. */
    @Experimental
    public record PhaseEntered(@MaxBytes(MAX_ID) String poll, Phase phase) implements Event {}

    /** Validation errors in a poll's terms. */
    @Experimental
    public enum TermsFlaw {
        /** See {@link Terms#poll}. */
        ID,
        /** A text is empty or has a control character. */
        TEXT,
        /** Options are out of order, missing, or duplicated within a question. */
        OPTIONS,
        /** The limits violate {@code 0 <= min <= max <= options} or {@code max >= 1}. */
        LIMITS,
        /** A budget of zero, a cost above the budget, or a cost without a budget. */
        BUDGET,
        /** See {@link Terms#closes}. */
        DATES,
        /** See {@link Terms#minTurnout}, {@link #MAX_VOTERS} and {@link CredentialList#maxSpares}. */
        TURNOUT,
        /** See {@link Terms#trustees} and {@link Terms#threshold}. */
        TRUSTEES,
        /** One of the poll's calls would exceed the ledger's transaction limits. */
        TOO_LARGE
    }

    /** The terms failed validation. */
    @Experimental
    public record FlawedTerms(TermsFlaw flaw) implements Reason {}

    /** No poll has this id. */
    record UnknownPoll() implements Reason {}

    /** The poll id has already been used. */
    record KnownPoll() implements Reason {}

    /** The call is not possible in this phase. */
    @Experimental
    public record WrongPhase(Phase phase) implements Reason {}

    /** Voting or closing is not allowed before this time. */
    @Experimental
    public record TooEarly(Instant from) implements Reason {}

    /** The deadline for this call has passed. */
    @Experimental
    public record TooLate(Instant since) implements Reason {}

    /** This is not the next batch of the list that the terms commit to. */
    record WrongBatch(int listed) implements Reason {}

    /** Not all credentials are on the ledger. */
    record ListIncomplete(int listed) implements Reason {}

    /** The ballot's credential is not on the list. */
    @Experimental
    public record NotListed() implements Reason {}

    /** The credential was already used for a different ballot. The first ballot is final. */
    @Experimental
    public record AlreadyUsed() implements Reason {}

    /** The credential is cancelled. */
    @Experimental
    public record CredentialCancelled() implements Reason {}

    /** The poll has had as many cancellations as it has spare credentials. */
    record NoSparesLeft(int spares) implements Reason {}

    /** This is not the number of the next approved cancellation. */
    record WrongCancellation(int approved, int cancelled) implements Reason {}

    /** An annulment and its reason are final. */
    record AlreadyAnnulled() implements Reason {}

    /** A message failed a protocol check. */
    @Experimental
    public record Invalid(PollFault fault) implements Reason {}
}
