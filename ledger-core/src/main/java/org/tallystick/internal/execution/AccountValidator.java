package org.tallystick.internal.execution;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateKey;
import org.tallystick.internal.state.StateReads;
import org.tallystick.model.AccountId;
import org.tallystick.model.AccountRecord;
import org.tallystick.model.Bytes;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.model.TransactionSignature;

/**
 * Stateful transaction validation: checks the validity period, lane, sequence number and signers at a position in the chain.
 * Signature verification is stateless and happens elsewhere. Thread-safe.
 */
public final class AccountValidator {
    /** The reason why a transaction cannot be included, with the relevant values. */
    public sealed interface Violation {
        /** Returns a human-readable description. */
        String message();

        /** The transaction has expired. */
        record Expired(String message) implements Violation {}

        /** The valid-until time is too far in the future. */
        record ValidTooLong(String message) implements Violation {}

        /** The lane number exceeds the limit. */
        record LaneTooHigh(String message) implements Violation {}

        /** Its resource limit exceeds the maximum. */
        record ResourceLimit(String message) implements Violation {}

        /** The sequence number has already been used. */
        record SequenceUsed(String message) implements Violation {}

        /** The sequence number is ahead of the expected one. */
        record SequenceGap(String message, long expected) implements Violation {}

        /** The block has reached its resource limit. */
        record BlockFull(String message) implements Violation {}

        /**
         * It has no outcome on this node: it threw an Error, which may not occur on other nodes, or it is valid only if it
         * succeeds.
         */
        record ContractError(String message) implements Violation {}

        /** The sender has no write access. */
        record NotAdmitted(String message) implements Violation {}

        /** The transaction exceeds its payer's quota. */
        record OverQuota(String message) implements Violation {}

        /**
         * Its fee cannot be charged.
         *
         * @param isUnfunded true if the payer's balance is insufficient, false if the offer is too low
         */
        record Unpaid(String message, boolean isUnfunded) implements Violation {}

        /** The transaction offers a fee on a ledger without fees. */
        record NeedlessFee(String message) implements Violation {}

        /** The transaction is signed with the wrong keys. */
        record WrongSigners(String message) implements Violation {}
    }

    private final Supplier<Parameters> settings;
    private final boolean membersOnly;
    private final PrivilegedSenders privileged = new PrivilegedSenders();

    /** Creates a validator with fixed parameters. */
    public AccountValidator(Parameters parameters) {
        this(() -> parameters, false);
    }

    /** Creates a validator that uses the parameters active at each check; {@code membersOnly} is for a closed or hybrid network. */
    public AccountValidator(Supplier<Parameters> settings, boolean membersOnly) {
        this.membersOnly = membersOnly;
        this.settings = settings;
    }

    /**
     * Validates a transaction against a state. If several rules are violated, returns the most permanent violation: a
     * {@link Violation.SequenceGap} is reported only for an otherwise valid transaction.
     *
     * @param time the block's timestamp, or the current time for a future block
     * @return empty if the transaction can be executed next
     */
    public Optional<Violation> check(SignedTransaction transaction, StateReads state, long time) {
        Transaction body = transaction.body();
        return check(transaction, HashedKey.of(StateKey.lane(body.sender(), body.lane())), state, time);
    }

    /** Overload for callers that have already hashed the lane's key. */
    Optional<Violation> check(SignedTransaction transaction, HashedKey lane, StateReads state, long time) {
        Transaction body = transaction.body();
        Violation violation = checkLimits(body, time);
        if (violation == null) {
            violation = checkSequence(body, nextSequence(state, lane));
        }
        if (violation == null || violation instanceof Violation.SequenceGap) {
            // A gap may close, so an unauthorized signer takes precedence: it must not be able to occupy a sequence
            // number.
            violation = checkSender(transaction, state).orElse(violation);
        }
        if (violation == null && membersOnly && privileged.isPremature(body, state, time)) {
            violation = new Violation.NotAdmitted("the grace period of the release has not elapsed yet");
        }
        if (violation instanceof Violation.SequenceGap gap
                && body.sequence() > gap.expected() + 1
                && mustSucceed(body, state)
                && !AdmissionRules.isAdmitted(body.sender(), state)) {
            violation = new Violation.NotAdmitted(
                    gap.message() + ", and an account that is not admitted cannot queue calls");
        }
        return Optional.ofNullable(violation);
    }

    /** Checks that the sender and any sponsor have signed and have write access. */
    public Optional<Violation> checkSender(SignedTransaction transaction, StateReads state) {
        Transaction body = transaction.body();
        Violation violation = checkSigners(body.sender(), transaction.signatures(), state);
        if (violation == null && body.sponsor().isPresent()) {
            violation = transaction.sponsorSignatures().isEmpty()
                    ? new Violation.WrongSigners("the sponsor " + body.feePayer() + " has not signed")
                    : checkSigners(body.feePayer(), transaction.sponsorSignatures(), state);
        }
        if (violation == null && membersOnly) {
            return AdmissionRules.denial(body, state, privileged).map(Violation.NotAdmitted::new);
        }
        return Optional.ofNullable(violation);
    }

    /** Whether a transaction is valid only if it succeeds; see {@link AdmissionRules}. */
    boolean mustSucceed(Transaction body, StateReads state) {
        return membersOnly && AdmissionRules.isSingleUse(body, state);
    }

    private Violation checkLimits(Transaction body, long time) {
        Parameters parameters = settings.get();
        if (body.validUntil() < time) {
            return new Violation.Expired("valid until " + body.validUntil() + ", but the ledger's time is " + time);
        }
        if (body.validUntil() - time > parameters.maxTransactionLifetimeMs()) {
            return new Violation.ValidTooLong("valid for " + (body.validUntil() - time) + " ms, at most "
                    + parameters.maxTransactionLifetimeMs());
        }
        if (body.lane() >= parameters.maxLanes()) {
            return new Violation.LaneTooHigh("lane " + body.lane() + ", at most " + (parameters.maxLanes() - 1));
        }
        if (body.resourceLimit() > parameters.maxResourceLimit()) {
            return new Violation.ResourceLimit(
                    "requests " + body.resourceLimit() + " units, at most " + parameters.maxResourceLimit());
        }
        return null;
    }

    private static Violation checkSequence(Transaction body, long expected) {
        if (body.sequence() < expected) {
            return new Violation.SequenceUsed(
                    "sequence " + body.sequence() + " of lane " + body.lane() + " is used; the next is " + expected);
        }
        if (body.sequence() > expected) {
            return new Violation.SequenceGap(
                    "sequence " + body.sequence() + " of lane " + body.lane() + " is early; the next is " + expected,
                    expected);
        }
        return null;
    }

    private static Violation checkSigners(AccountId sender, List<TransactionSignature> signatures, StateReads state) {
        Bytes stored = state.get(HashedKey.of(StateKey.account(sender)));
        if (stored == null) {
            boolean own = signatures.size() == 1
                    && AccountCodec.idOf(signatures.get(0).key()).equals(sender);
            return own ? null : new Violation.WrongSigners("account " + sender + " does not belong to the signing key");
        }
        AccountRecord account = decode(stored);
        List<PublicKey> signers =
                signatures.stream().map(TransactionSignature::key).toList();
        if (!account.keys().containsAll(signers)) {
            return new Violation.WrongSigners("signed with a key that account " + sender + " does not have");
        }
        return signers.size() >= account.threshold()
                ? null
                : new Violation.WrongSigners(
                        signers.size() + " of the " + account.threshold() + " signatures that the account requires");
    }

    static AccountRecord decode(Bytes stored) {
        try {
            return AccountCodec.decode(stored);
        } catch (MalformedException e) {
            throw new IllegalStateException("the state holds an account that cannot be read", e);
        }
    }

    /** Returns a lane's next expected sequence number. */
    public static long nextSequence(StateReads state, AccountId account, int lane) {
        return nextSequence(state, HashedKey.of(StateKey.lane(account, lane)));
    }

    private static long nextSequence(StateReads state, HashedKey lane) {
        Bytes stored = state.get(lane);
        if (stored == null) {
            return 0;
        }
        try {
            return CanonicalReader.of(stored).u64("sequence");
        } catch (MalformedException e) {
            throw new IllegalStateException("the state holds a sequence number that cannot be read", e);
        }
    }

    static Bytes encodeSequence(long sequence) {
        return new CanonicalWriter(8).u64(sequence).toBytes();
    }
}
