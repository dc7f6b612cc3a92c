package org.tallystick.ballot.contract;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;
import org.tallystick.support.Experimental;

/**
 * The records of {@link Poll} for trustees. Trustees are numbered from 1 in the order listed in the terms.
 * Key generation attempts are also numbered from 1.
 */
public final class TrusteeRecords {
    /** The maximum length of a poll id, in bytes. */
    public static final int MAX_ID = 32;

    /** The maximum number of trustees of a poll. */
    public static final int MAX_TRUSTEES = 10;

    /** The maximum number of questions in a poll. */
    public static final int MAX_QUESTIONS = 20;

    /** The maximum number of options in a poll, across all questions. */
    public static final int MAX_OPTIONS = 100;

    /** The number of failed key generation attempts after which a poll fails. */
    public static final int MAX_ATTEMPTS = 5;

    /** The maximum size of an encrypted share, in bytes. */
    public static final int MAX_SHARE = 512;

    private static final int MAX_CHOICES = MAX_OPTIONS + MAX_QUESTIONS; // each question can add a blank choice
    private static final int MAX_KEY_MESSAGE = 512;
    private static final int MAX_DECRYPTION = MAX_CHOICES * 96 + 64;

    private TrusteeRecords() {}

    /**
     * An organisation agrees to be a trustee under exactly these terms. Sent by its governor, or by an order of its office with the
     * role {@link Poll#TRUSTEE}. Until the election is fixed, another consent replaces the account.
     *
     * @param poll the poll id
     * @param terms the hash of the terms, as stored in the head
     * @param organisation one of the terms' trustees
     * @param service the account of the trustee's service
     */
    public record Consent(
            @MaxBytes(MAX_ID) String poll,
            Hash terms,
            @MaxBytes(64) String organisation,
            AccountId service) implements Call<Void> {}

    /** First step of an attempt: the trustee's certificate, from a new seed. Possible once all have consented. */
    @Experimental
    public record Certify(
            @MaxBytes(MAX_ID) String poll,
            int attempt,
            int trustee,
            @MaxBytes(MAX_KEY_MESSAGE) Bytes certificate) implements Call<Void> {}

    /** Second step, after all certificates: the hash of the commitments that {@link Deal} will reveal. */
    @Experimental
    public record Commit(@MaxBytes(MAX_ID) String poll, int attempt, int trustee, Hash promise) implements Call<Void> {}

    /** Third step, after all hashes: the signed commitments to a polynomial, and an encrypted share for each trustee. */
    @Experimental
    public record Deal(
            @MaxBytes(MAX_ID) String poll,
            int attempt,
            int trustee,
            @MaxBytes(MAX_KEY_MESSAGE) Bytes commitments,
            @MaxItems(MAX_TRUSTEES) List<@MaxBytes(MAX_SHARE) Bytes> shares)
            implements Call<Void> {}

    /** Fourth step, after all polynomials: the trustee has verified its shares, and publishes its verification key. */
    @Experimental
    public record Confirm(
            @MaxBytes(MAX_ID) String poll,
            int attempt,
            int trustee,
            @MaxBytes(MAX_KEY_MESSAGE) Bytes verificationKey) implements Call<Void> {}

    /** Aborts an attempt because the share from trustee {@code against} is invalid. A trustee that has lost its seed names itself. */
    @Experimental
    public record Complain(@MaxBytes(MAX_ID) String poll, int attempt, int trustee, int against)
            implements Call<Void> {}

    /**
     * A trustee confirms that the complete on-chain credential list has the hash in the terms. The endorsement that reaches the
     * threshold finalizes the election.
     */
    @Experimental
    public record Endorse(@MaxBytes(MAX_ID) String poll, int trustee, Hash credentials) implements Call<Void> {}

    /**
     * Submits a trustee's partial decryption of the closed tally with a proof of correctness. Allowed once, and only from the
     * trustee's service.
     */
    @Experimental
    public record Decrypt(
            @MaxBytes(MAX_ID) String poll,
            int trustee,
            @MaxBytes(MAX_DECRYPTION) Bytes decryption) implements Call<Void> {}

    /**
     * Announces the result. Any account may send it.
     *
     * @param poll the poll id
     * @param trustees the trustees whose decryptions yield the counts: exactly the threshold number, in ascending order
     * @param counts for each question the blank votes, if it allows them, and then the votes of each option
     */
    @Experimental
    public record Announce(
            @MaxBytes(MAX_ID) String poll,
            @MaxItems(MAX_TRUSTEES) List<Integer> trustees,
            @MaxItems(MAX_CHOICES) List<Integer> counts)
            implements Call<Void> {}

    /** Lists the consents given so far, in trustee order. */
    @Experimental
    public record SeatsOf(@MaxBytes(MAX_ID) String poll) implements Query<List<Seat>> {}

    /** Lists the messages for one step of an attempt, in trustee order. The head identifies the latest attempt. */
    @Experimental
    public record MessagesOf(@MaxBytes(MAX_ID) String poll, int attempt, Step step) implements Query<List<Message>> {}

    /** The consent of a trustee's organisation, with the approving account and the service account. */
    @Experimental
    public record Seat(int trustee, String organisation, AccountId decidedBy, AccountId service) {}

    /** The protocol steps of a trustee, in order. */
    @Experimental
    public enum Step {
        /** From {@link Certify}. */
        CERTIFICATE,
        /** From {@link Commit}. */
        PROMISE,
        /** From {@link Deal}. */
        POLYNOMIAL,
        /** From {@link Confirm}. */
        VERIFICATION_KEY,
        /** From {@link Endorse}. */
        ENDORSEMENT,
        /** From {@link Decrypt}. */
        DECRYPTION
    }

    /** The key of a message. */
    record MessageId(@MaxBytes(MAX_ID) String poll, int attempt, Step step, int trustee) {}

    /** A trustee's message for a step; only a polynomial has shares. */
    @Experimental
    public record Message(int trustee, Bytes body, List<Bytes> shares) {}

    /** An organisation has consented. */
    @Experimental
    public record Consented(
            @MaxBytes(MAX_ID) String poll, @MaxBytes(64) String organisation) implements Event {}

    /** An attempt has failed because of the accused trustees; without a complainant, they timed out. */
    @Experimental
    public record AttemptEnded(
            @MaxBytes(MAX_ID) String poll,
            int attempt,
            Optional<Integer> complainant,
            @MaxItems(MAX_TRUSTEES) List<Integer> accused)
            implements Event {}

    /** The poll has no such trustee, or the sender does not act for it. */
    record NotATrustee() implements Reason {}

    /** The hash does not match the poll's terms or the list that they reference. */
    record OtherTerms() implements Reason {}

    /** The call is not for the current attempt. */
    record OtherAttempt(int attempt) implements Reason {}

    /** A message that this call needs is missing. */
    @Experimental
    public record Awaiting(Step step) implements Reason {}

    /** The trustee has already completed this step. */
    @Experimental
    public record AlreadySent(Step step) implements Reason {}

    /** The commitments do not match the hash that the trustee submitted. */
    @Experimental
    public record BrokenPromise() implements Reason {}
}
