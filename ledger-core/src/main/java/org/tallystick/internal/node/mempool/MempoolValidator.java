package org.tallystick.internal.node.mempool;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.tallystick.api.Rejection.Reason;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.PayerResolver;
import org.tallystick.internal.execution.Violation;
import org.tallystick.internal.execution.WritePermissions;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.node.mempool.AdmissionPolicy.Offer;
import org.tallystick.internal.node.mempool.AdmissionPolicy.Verdict;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * Decides whether a transaction may enter the mempool: first by the rules of every ledger, and then by the
 * {@link AdmissionPolicy}. Never changes the mempool's content. Guarded by the mempool.
 */
final class MempoolValidator {
    private static final int MAX_EXCLUDED = 10_000;

    private final int maxAhead;
    private final AccountValidator accountValidator;
    private final PayerResolver payers;
    private final MempoolFairShares shares;
    private final AdmissionPolicy policy;
    private final Map<Hash, String> excluded = new LinkedHashMap<>(); // reasons by id, oldest first

    MempoolValidator(
            MempoolLimits limits,
            AccountValidator accountValidator,
            PayerResolver payers,
            MempoolFairShares shares,
            AdmissionPolicy policy) {
        this.maxAhead = limits.maxAhead();
        this.accountValidator = accountValidator;
        this.payers = payers;
        this.shares = shares;
        this.policy = policy;
    }

    /** @param knownLane null if the mempool has no transaction in that lane */
    Verdict check(
            EncodedTransaction transaction,
            PendingLane knownLane,
            boolean isLocal,
            StateReads state,
            long now,
            long monotonicMillis) {
        shares.divideAmong(payers.organisations(state));
        Transaction body = transaction.transaction().body();
        long expected = body.sequence();
        Violation violation =
                accountValidator.check(transaction.transaction(), state, now).orElse(null);
        if (violation instanceof Violation.SequenceGap gap && body.sequence() - gap.expected() <= maxAhead) {
            expected = gap.expected();
        } else if (violation != null) {
            return new Verdict.Rejected(violation.toRejection());
        }
        if (excluded.containsKey(transaction.id())) {
            return new Verdict.Rejected(Reason.BAD_CALL, excluded.get(transaction.id()));
        }
        PendingLane lane = knownLane == null ? new PendingLane(expected) : knownLane;
        Optional<MempoolEntry> replaced = Optional.ofNullable(lane.get(body.sequence()));
        if (replaced.isPresent() && !policy.mayReplace(body, replaced.get())) {
            return new Verdict.Rejected(
                    Reason.SEQUENCE_TAKEN,
                    "another transaction with sequence " + body.sequence() + " of lane " + body.lane() + " is pending");
        }
        return policy.check(new Offer(transaction, lane, replaced, isLocal, state, now, monotonicMillis));
    }

    /** Returns whether a pending transaction's signers may still send it, if the given accounts have changed. */
    boolean isStillAuthorized(MempoolEntry entry, Predicate<AccountId> changed, StateReads state) {
        return !WritePermissions.mayHaveChanged(entry.body(), entry.payer(), changed)
                || accountValidator
                        .checkSender(entry.transaction().transaction(), state)
                        .isEmpty();
    }

    /** Rejects a transaction from now on, for as long as its id is among the most recent ones. */
    void exclude(Hash id, String reason) {
        excluded.put(id, reason);
        if (excluded.size() > MAX_EXCLUDED) {
            excluded.remove(excluded.keySet().iterator().next());
        }
    }
}
