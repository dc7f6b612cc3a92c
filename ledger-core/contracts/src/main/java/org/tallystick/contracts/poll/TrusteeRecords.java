package org.tallystick.contracts.poll;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/**
 * The records of {@link Poll} that concern trustees; it inherits them, so write {@code Poll.Consent}. Trustees are numbered from
 * 1 in the order of the terms, and so are the attempts at a key.
 */
public abstract class TrusteeRecords extends RecordContract {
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

    private static final int MAX_CHOICES = MAX_OPTIONS + MAX_QUESTIONS; // each question can have a blank
    private static final int MAX_KEY_MESSAGE = 512;
    private static final int MAX_DECRYPTION = MAX_CHOICES * 96 + 64;

    TrusteeRecords(String id, int version) {
        super(id, version);
    }

    /**
     * An organisation agrees to be a trustee under exactly these terms. Sent by its governor, or by an order of its office with the
     * role {@link Poll#TRUSTEE}. Until the election is fixed, another consent replaces the account.
     *
     * @param poll its id
     * @param terms the hash that the head has
     * @param organisation one of the terms' trustees
     * @param service the account of the trustee's service
     */
    public record Consent(
            @MaxBytes(MAX_ID) String poll,
            Hash terms,
            @MaxBytes(64) String organisation,
            AccountId service) implements Call<Void> {}

    /** First step of an attempt: the trustee's certificate, from a new seed. Possible once all have consented. */
    public record Certify(
            @MaxBytes(MAX_ID) String poll,
            int attempt,
            int trustee,
            @MaxBytes(MAX_KEY_MESSAGE) Bytes certificate) implements Call<Void> {}

    /** Second step, after all certificates: the hash of the commitments that {@link Deal} will show. */
    public record Commit(@MaxBytes(MAX_ID) String poll, int attempt, int trustee, Hash promise) implements Call<Void> {}

    /** Third step, after all hashes: the signed commitments to a polynomial, and an encrypted share for each trustee. */
    public record Deal(
            @MaxBytes(MAX_ID) String poll,
            int attempt,
            int trustee,
            @MaxBytes(MAX_KEY_MESSAGE) Bytes commitments,
            @MaxItems(MAX_TRUSTEES) List<@MaxBytes(MAX_SHARE) Bytes> shares)
            implements Call<Void> {}

    /** Fourth step, after all polynomials: the trustee has verified its shares, and publishes its verification key. */
    public record Confirm(
            @MaxBytes(MAX_ID) String poll,
            int attempt,
            int trustee,
            @MaxBytes(MAX_KEY_MESSAGE) Bytes verificationKey) implements Call<Void> {}

    /** Aborts an attempt because the share from trustee {@code against} is invalid. A trustee that has lost its seed names itself. */
    public record Complain(@MaxBytes(MAX_ID) String poll, int attempt, int trustee, int against)
            implements Call<Void> {}

    /**
     * A trustee confirms that the complete on-chain credential list has the hash in the terms. The endorsement that reaches the
     * threshold finalizes the election.
     */
    public record Endorse(@MaxBytes(MAX_ID) String poll, int trustee, Hash credentials) implements Call<Void> {}

    /** A trustee's partial decryption of the closed tally, with the proof that it is right; once. Only its service may send it. */
    public record Decrypt(
            @MaxBytes(MAX_ID) String poll,
            int trustee,
            @MaxBytes(MAX_DECRYPTION) Bytes decryption) implements Call<Void> {}

    /**
     * States the result. Any account may send it.
     *
     * @param poll its id
     * @param trustees exactly a threshold, ascending, whose decryptions give the counts
     * @param counts for each question the blank votes, if it allows them, and then the votes of each option
     */
    public record Announce(
            @MaxBytes(MAX_ID) String poll,
            @MaxItems(MAX_TRUSTEES) List<Integer> trustees,
            @MaxItems(MAX_CHOICES) List<Integer> counts)
            implements Call<Void> {}

    /** The consents that were given, in the order of the trustees. */
    public record SeatsOf(@MaxBytes(MAX_ID) String poll) implements Query<List<Seat>> {}

    /** What the trustees have sent for one step of an attempt, in their order. The head names the latest attempt. */
    public record MessagesOf(@MaxBytes(MAX_ID) String poll, int attempt, Step step) implements Query<List<Message>> {}

    /** The consent of a trustee's organisation: who decided, and which account acts. */
    public record Seat(int trustee, String organisation, AccountId decidedBy, AccountId service) {}

    /** The protocol steps of a trustee, in order. */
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
    public record MessageId(@MaxBytes(MAX_ID) String poll, int attempt, Step step, int trustee) {}

    /** A trustee's message for a step; only a polynomial has shares. */
    public record Message(int trustee, Bytes body, List<Bytes> shares) {}

    /** An organisation has consented. */
    public record Consented(
            @MaxBytes(MAX_ID) String poll, @MaxBytes(64) String organisation) implements Event {}

    /** An attempt has failed because of the accused trustees; without a complainant, they timed out. */
    public record AttemptEnded(
            @MaxBytes(MAX_ID) String poll,
            int attempt,
            Optional<Integer> complainant,
            @MaxItems(MAX_TRUSTEES) List<Integer> accused)
            implements Event {}

    /** The poll has no such trustee, or the sender does not act for it. */
    public record NotATrustee() implements Reason {}

    /** The hash is not that of the poll's terms, or of the list that they name. */
    public record OtherTerms() implements Reason {}

    /** The call is for another attempt than the present one. */
    public record OtherAttempt(int attempt) implements Reason {}

    /** A message that this call needs is missing. */
    public record Awaiting(Step step) implements Reason {}

    /** The trustee has taken this step before. */
    public record AlreadySent(Step step) implements Reason {}

    /** The commitments are not those whose hash the trustee has sent. */
    public record BrokenPromise() implements Reason {}
}
