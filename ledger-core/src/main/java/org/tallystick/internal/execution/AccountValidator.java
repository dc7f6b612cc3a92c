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
 * Whether a transaction may stand at a place in the chain: its time, its lane, its sequence number, its signers. The
 * signatures themselves need no state and are checked elsewhere. Safe for use by several threads.
 */
public final class AccountValidator {
    /** Why a transaction may not be included, with the numbers that show it. */
    public sealed interface Violation {
        /** For people. */
        String message();

        /** Its time is over. */
        record Expired(String message) implements Violation {}

        /** Its valid-until time is too far ahead. */
        record ValidTooLong(String message) implements Violation {}

        /** Its lane is beyond the limit. */
        record LaneTooHigh(String message) implements Violation {}

        /** It asks for too many resources. */
        record ResourceLimit(String message) implements Violation {}

        /** Its sequence number is used. */
        record SequenceUsed(String message) implements Violation {}

        /** Its sequence number is not next yet. */
        record SequenceGap(String message, long expected) implements Violation {}

        /** The block has used all the resources it may. */
        record BlockFull(String message) implements Violation {}

        /**
         * It has no outcome here: it met an Error, which other nodes need not meet, or is valid only if it succeeds.
         *
         * @param isStop whether the Error is a stop by the brake
         */
        record ContractError(String message, boolean isStop) implements Violation {}

        /** Its sender may not write. */
        record NotAdmitted(String message) implements Violation {}

        /** The quota of its payer does not cover it. */
        record OverQuota(String message) implements Violation {}

        /**
         * Its fee cannot be charged.
         *
         * @param isUnfunded whether its payer has too little; else it offers too little
         */
        record Unpaid(String message, boolean isUnfunded) implements Violation {}

        /** It offers a fee on a ledger without fees. */
        record NeedlessFee(String message) implements Violation {}

        /** It is signed by the wrong keys. */
        record WrongSigners(String message) implements Violation {}
    }

    private final Supplier<Parameters> settings;
    private final boolean membersOnly;
    private final PrivilegedSenders privileged = new PrivilegedSenders();

    /** With fixed settings. */
    public AccountValidator(Parameters parameters) {
        this(() -> parameters, false);
    }

    /** With the settings in force at the time of each check; {@code membersOnly} for a closed or hybrid network. */
    public AccountValidator(Supplier<Parameters> settings, boolean membersOnly) {
        this.membersOnly = membersOnly;
        this.settings = settings;
    }

    /**
     * Checks a transaction against a state. Of several violations the most lasting one is returned: a
     * {@link Violation.SequenceGap} is found only in what is right otherwise.
     *
     * @param time the block's timestamp, or the present for a block to come
     * @return empty when it may be next
     */
    public Optional<Violation> check(SignedTransaction transaction, StateReads state, long time) {
        Transaction body = transaction.body();
        return check(transaction, HashedKey.of(StateKey.lane(body.sender(), body.lane())), state, time);
    }

    /** The same for a caller that has hashed the key of the transaction's lane. */
    Optional<Violation> check(SignedTransaction transaction, HashedKey lane, StateReads state, long time) {
        Transaction body = transaction.body();
        Violation found = checkLimits(body, time);
        if (found == null) {
            found = checkSequence(body, nextSequence(state, lane));
        }
        if (found == null || found instanceof Violation.SequenceGap) {
            // A gap may close, so a stranger's signature counts more: who has no right to a number must not hold it.
            found = checkSender(transaction, state).orElse(found);
        }
        if (found instanceof Violation.SequenceGap gap
                && body.sequence() > gap.expected() + 1
                && mustSucceed(body, state)
                && !AdmissionRules.isAdmitted(body.sender(), state)) {
            found = new Violation.NotAdmitted(
                    gap.message() + ", and an account that is not admitted cannot queue calls");
        }
        return Optional.ofNullable(found);
    }

    /** Checks that the sender and any sponsor have signed, and may write. */
    public Optional<Violation> checkSender(SignedTransaction transaction, StateReads state) {
        Transaction body = transaction.body();
        Violation found = checkSigners(body.sender(), transaction.witnesses(), state);
        if (found == null && body.sponsor().isPresent()) {
            found = transaction.sponsorWitnesses().isEmpty()
                    ? new Violation.WrongSigners("the sponsor " + body.feePayer() + " has not signed")
                    : checkSigners(body.feePayer(), transaction.sponsorWitnesses(), state);
        }
        if (found == null && membersOnly) {
            return AdmissionRules.denial(body, state, privileged).map(Violation.NotAdmitted::new);
        }
        return Optional.ofNullable(found);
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
                    "asks for " + body.resourceLimit() + " units, at most " + parameters.maxResourceLimit());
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

    private static Violation checkSigners(AccountId sender, List<TransactionSignature> witnesses, StateReads state) {
        Bytes stored = state.get(HashedKey.of(StateKey.account(sender)));
        if (stored == null) {
            boolean own = witnesses.size() == 1
                    && AccountCodec.idOf(witnesses.get(0).key()).equals(sender);
            return own ? null : new Violation.WrongSigners("account " + sender + " does not belong to the signing key");
        }
        AccountRecord account = decode(stored);
        List<PublicKey> signers =
                witnesses.stream().map(TransactionSignature::key).toList();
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

    /** The sequence number that a lane expects. */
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
