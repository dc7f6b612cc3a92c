package org.tallystick.internal.mempool;

import java.util.Optional;
import java.util.function.Supplier;
import org.tallystick.api.Rejection;
import org.tallystick.internal.chain.FinalChain;
import org.tallystick.internal.codec.EncodedTransaction;
import org.tallystick.internal.execution.AccountValidator;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.BuiltInContracts;
import org.tallystick.internal.execution.FeeRules;
import org.tallystick.internal.execution.FeeRules.Charge;
import org.tallystick.internal.execution.FeeRules.Prices;
import org.tallystick.internal.lifecycle.LedgerClock;
import org.tallystick.internal.mempool.PeerSpamLimiter.Treatment;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Transaction;

/**
 * The first and cheapest admission check on a ledger with fees. Rejects transactions that cannot pay after a few state reads,
 * without signature verification, queueing or the mempool's lock. Thread-safe.
 */
final class FeeFilter {
    /** A node whose last block is older than this may lag so far that all new accounts look empty, so it penalizes no peer. */
    private static final long MAX_HEAD_AGE_MS = 5_000;

    private final FeeRules rules;
    private final FinalChain chain;
    private final LedgerClock clock;
    private final PeerNetwork peerNetwork;
    private final PeerSpamLimiter peerLimiter = new PeerSpamLimiter();

    FeeFilter(FeeRules rules, FinalChain chain, LedgerClock clock, PeerNetwork peerNetwork) {
        this.rules = rules;
        this.chain = chain;
        this.clock = clock;
        this.peerNetwork = peerNetwork;
    }

    /** Returns a rejection if a transaction cannot pay. Empty if its sequence number is used, since it may be final and paid. */
    Optional<Rejection> check(Transaction body) {
        BlockState head = chain.head();
        // The call size approximates the transaction size, which would require encoding.
        if (rules.assess(body, body.call().size(), Prices.of(head, clock.now()), head)
                        instanceof Charge.Rejected rejected
                && AccountValidator.nextSequence(head, body.sender(), body.lane()) <= body.sequence()) {
            return Optional.of(new Rejection(
                    MempoolPolicy.reasonOf(rejected.violation()),
                    rejected.violation().message()));
        }
        return Optional.empty();
    }

    /**
     * Returns whether a peer's transaction is worth verifying. One that no block could include counts against the peer; one
     * that is late, early or over capacity does not.
     *
     * @param further the remaining mempool checks, run only if the transaction can pay
     */
    boolean passes(NodeId from, EncodedTransaction transaction, Supplier<Optional<Rejection>> further) {
        BlockState head = chain.head();
        Transaction body = transaction.transaction().body();
        if (!(rules.assess(body, transaction.size(), Prices.of(head, clock.now()), head) instanceof Charge.Rejected)) {
            Optional<Rejection> rejection = further.get();
            if (rejection.isEmpty() || rejection.get().isTransient() || isUntimely(rejection.get())) {
                return rejection.isEmpty();
            }
        }
        onUnpaid(from, transaction);
        return false;
    }

    /** Charges a peer for a transaction that will never pay a fee. */
    void onUnpaid(NodeId from, EncodedTransaction transaction) {
        BlockState head = chain.head();
        if (!isValidator(from) && !isCandidate(from, head)) { // a race staged by an attacker must not mute these
            peerLimiter.recordUnpaid(from, transaction.size(), clock.monotonicMillis());
        }
    }

    /** Any sender can make an honest peer relay these at no cost. */
    private static boolean isUntimely(Rejection rejection) {
        return switch (rejection.reason()) {
            case SEQUENCE_USED, EXPIRED, VALID_TOO_LONG -> true;
            default -> false;
        };
    }

    /** A muted candidate cannot announce its readiness, and would never be elected. */
    private static boolean isCandidate(NodeId peer, BlockState head) {
        return BuiltInContracts.staking().isElectable(head.of(Genesis.STAKING_CONTRACT), peer);
    }

    void onInvalidSignature(NodeId from) {
        peerLimiter.recordInvalidSignature(from, clock.monotonicMillis());
    }

    /** Returns whether to read a peer's next transaction. Penalizes a peer that continues to send while muted. Never blocks. */
    boolean acceptsFrom(NodeId peer, int size) {
        Treatment treatment = peerLimiter.decide(peer, size, clock.monotonicMillis());
        if (treatment == Treatment.REPORT
                && !isValidator(peer)
                && clock.now() - chain.head().header().timestamp() < MAX_HEAD_AGE_MS) {
            peerNetwork.penalize(peer, "a flood of transactions that cannot pay");
        }
        return treatment == Treatment.READ;
    }

    private boolean isValidator(NodeId peer) {
        return chain.head().epochInfo().config().validators().indexOf(peer).isPresent();
    }
}
