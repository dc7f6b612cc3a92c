package org.tallystick.internal.common.contract;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ApprovalContext;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.Statement;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/**
 * Tracks the last action per kind and subject ({@link ApprovalContext#recordAction}), so that a stale order or proposal cannot undo it.
 * Stored in the library's table of the contract's own state.
 */
public final class ActionTracker {
    /** Maximum remaining validity of a signed statement that could undo a later action. */
    public static final Duration MAX_VALIDITY = Duration.ofMinutes(15);

    private static final int LIBRARY_TABLE = 0;

    /** An index has its table's number in this position. Used signed statements also have 0, but longer keys. */
    private static final int NO_INDEX = 0;

    private static final long NEVER = -1;
    private static final String BY_GOVERNORS = " by the governors";
    private static final String SHORTENING = "shortening";

    /**
     * The last action of a kind on a subject.
     *
     * @param by the id of its decision, or else of its transaction
     * @param otherAt the time of the last action with a different id, so that a decision's own action cannot mask another
     */
    private record LastAction(Hash by, long at, long otherAt) {
        static final LastAction NONE = new LastAction(Hash.ZERO, NEVER, NEVER);

        static LastAction read(StateReader state, Bytes key) {
            return state.get(key).map(LastAction::decode).orElse(NONE);
        }

        private static LastAction decode(Bytes value) {
            try {
                return CanonicalReader.whole(
                        value,
                        "an act",
                        in -> new LastAction(in.hash("its id"), in.i64("its time"), in.i64("the time before")));
            } catch (MalformedException e) {
                throw new IllegalStateException("the contract has written into the library's table", e);
            }
        }

        Bytes encode() {
            return new CanonicalWriter(Hash.SIZE + 2 * Long.BYTES)
                    .hash(by)
                    .i64(at)
                    .i64(otherAt)
                    .toBytes();
        }

        long timeExcluding(Hash decision) {
            return by.equals(decision) ? otherAt : at;
        }
    }

    private ActionTracker() {}

    static void note(DecisionContext context, String kind, Bytes subject) {
        Bytes key = keyOf(kind, subject);
        Hash by = context.decision().map(Decision::id).orElse(context.transactionId());
        long otherAt = LastAction.read(context, key).timeExcluding(by);
        context.put(key, new LastAction(by, context.timestamp().toEpochMilli(), otherAt).encode());
    }

    static Instant lastTime(StateReader state, String kind, Bytes subject) {
        return Instant.ofEpochMilli(LastAction.read(state, keyOf(kind, subject)).at());
    }

    /** Returns the id of the decision or transaction with the last such action; zero if there is none. */
    public static Hash lastId(StateReader state, String kind, Bytes subject) {
        return LastAction.read(state, keyOf(kind, subject)).by();
    }

    /** Whether a proposal has ever {@linkplain #recordWithRank recorded} such an action. */
    public static boolean wasRecordedByGovernors(StateReader state, String kind, Bytes subject) {
        return state.get(keyOf(kind + BY_GOVERNORS, subject)).isPresent();
    }

    /** Records, for metrics, that an organisation has shortened a retention or cancellation period of its attachments. */
    public static void recordShortening(CallContext context, String organisation) {
        context.approvals().recordAction(SHORTENING, Bytes.utf8(organisation));
    }

    /** Returns the time of the last such shortening, from the state of the {@code attachments} contract. */
    public static Optional<Instant> lastShortening(StateReader state, String organisation) {
        return Optional.of(lastTime(state, SHORTENING, Bytes.utf8(organisation)))
                .filter(time -> time.toEpochMilli() != NEVER);
    }

    /** Whether {@link ApprovalContext#requireNotSuperseded} would revert. */
    public static boolean isOvertaken(CallContext context, String kind, Bytes subject) {
        return isOvertaken(context, context, kind, subject);
    }

    private static boolean isOvertaken(CallContext context, StateReader acts, String kind, Bytes subject) {
        Optional<Decision> waited = ((DecisionContext) context)
                .decision()
                .filter(decision -> !decision.id().equals(context.transactionId()));
        if (waited.isEmpty()) {
            return false;
        }
        long last = LastAction.read(acts, keyOf(kind, subject))
                .timeExcluding(waited.get().id());
        return last >= waited.get().preparedAt().toEpochMilli();
    }

    static ContractRevert overtaken() {
        return LibraryReverts.of("overtaken");
    }

    /** Records an action for {@link #requireNotOverruled}. */
    public static void recordWithRank(CallContext context, String kind, Bytes subject) {
        context.approvals().recordAction(kind, subject);
        if (context.sender().equals(SystemAccounts.GOVERNANCE)) {
            context.approvals().recordAction(kind + BY_GOVERNORS, subject);
        }
    }

    /**
     * Like {@link ApprovalContext#requireNotSuperseded}, but only a governance action supersedes a proposal. Otherwise a single
     * gatekeeper, admin or controller could veto it.
     */
    public static void requireNotOverruled(CallContext context, String kind, Bytes subject) throws ContractRevert {
        context.approvals().requireNotSuperseded(overruling(context, kind), subject);
    }

    /** Like {@link #requireNotOverruled}, for an action recorded by another contract. */
    public static void requireNotOverruledIn(ContractId other, CallContext context, String kind, Bytes subject)
            throws ContractRevert {
        if (isOvertaken(
                context, ((DecisionContext) context).readOnlyStateOf(other), overruling(context, kind), subject)) {
            throw overtaken();
        }
    }

    private static String overruling(CallContext context, String kind) {
        return context.sender().equals(SystemAccounts.GOVERNANCE) ? kind + BY_GOVERNORS : kind;
    }

    /** For a call that replaces a value: {@link #requireNotOverruled}, and then {@link #recordWithRank}. */
    public static void replace(CallContext context, String kind, Bytes subject) throws ContractRevert {
        requireNotOverruled(context, kind, subject);
        recordWithRank(context, kind, subject);
    }

    /** Limits how long a relay can withhold a signed statement, which does not contain its signing time. */
    public static void requireShortLived(CallContext context, Statement statement) throws ContractRevert {
        if (statement.validUntil().isAfter(context.timestamp().plus(MAX_VALIDITY))) {
            throw LibraryReverts.of("valid-too-long");
        }
    }

    /**
     * For a signed statement that replaces a value: reverts if one with a later expiry already has, and otherwise records this
     * expiry.
     */
    public static void replaceByStatement(CallContext context, Statement statement, String kind, Bytes subject)
            throws ContractRevert {
        requireShortLived(context, statement);
        Bytes key = keyOf(kind, subject);
        long end = statement.validUntil().toEpochMilli();
        if (end < LastAction.read(context, key).at()) {
            throw LibraryReverts.of("superseded");
        }
        context.put(key, new LastAction(context.transactionId(), end, NEVER).encode());
    }

    /** Returns the key in the library's table for a kind of entry and its subject. */
    public static Bytes keyOf(String kind, Bytes subject) {
        Bytes matter = new CanonicalWriter(2 * Hash.SIZE)
                .hash(Sha256.hash(Bytes.utf8(kind)))
                .hash(Sha256.hash(subject))
                .toBytes();
        return new CanonicalWriter(2 + Hash.SIZE)
                .u8(LIBRARY_TABLE)
                .u8(NO_INDEX)
                .hash(Sha256.hash(matter))
                .toBytes();
    }
}
