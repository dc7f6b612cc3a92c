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
import org.tallystick.internal.mempool.PeerConduct.Treatment;
import org.tallystick.internal.peers.PeerNetwork;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Transaction;

/**
 * The first and cheapest check on a ledger with fees. It turns away what cannot pay after a few reads of the state: without a
 * signature, a queue or the mempool's lock. Safe for use by several threads.
 */
final class FeeScreen {
    /** A node whose last block is older may be far behind, so that all new accounts look empty. It reports no peer then. */
    private static final long CURRENT_MS = 5_000;

    private final FeeRules rules;
    private final FinalChain chain;
    private final LedgerClock clock;
    private final PeerNetwork peerNetwork;
    private final PeerConduct conduct = new PeerConduct();

    FeeScreen(FeeRules rules, FinalChain chain, LedgerClock clock, PeerNetwork peerNetwork) {
        this.rules = rules;
        this.chain = chain;
        this.clock = clock;
        this.peerNetwork = peerNetwork;
    }

    /** Why a transaction cannot pay. Empty also if its sequence number is used: it may be final, and have paid. */
    Optional<Rejection> check(Transaction body) {
        BlockState head = chain.head();
        // Its call stands for its size, which only encoding would tell.
        if (rules.assess(body, body.call().size(), Prices.of(head, clock.now()), head) instanceof Charge.Refused refused
                && AccountValidator.nextSequence(head, body.sender(), body.lane()) <= body.sequence()) {
            return Optional.of(new Rejection(
                    MempoolGate.reasonOf(refused.violation()),
                    refused.violation().message()));
        }
        return Optional.empty();
    }

    /**
     * Whether a peer's transaction is worth verifying. One that no block could hold counts against the peer; one that comes
     * late or early, or finds no room, does not.
     *
     * @param further the mempool's other checks, made only if it can pay
     */
    boolean passes(NodeId from, EncodedTransaction transaction, Supplier<Optional<Rejection>> further) {
        BlockState head = chain.head();
        Transaction body = transaction.transaction().body();
        if (!(rules.assess(body, transaction.size(), Prices.of(head, clock.now()), head) instanceof Charge.Refused)) {
            Optional<Rejection> objection = further.get();
            if (objection.isEmpty() || objection.get().isTransient() || isUntimely(objection.get())) {
                return objection.isEmpty();
            }
        }
        if (!isValidator(from) && !isCandidate(from, head)) { // a race that an attacker stages must not cut these off
            conduct.sentUnpaid(from, transaction.size(), clock.steady());
        }
        return false;
    }

    /** Any sender can have an honest peer pass these on, and pay nothing. */
    private static boolean isUntimely(Rejection objection) {
        return switch (objection.reason()) {
            case SEQUENCE_USED, EXPIRED, VALID_TOO_LONG -> true;
            default -> false;
        };
    }

    /** A candidate whose transactions are not read cannot sign a round, and is never elected. */
    private static boolean isCandidate(NodeId peer, BlockState head) {
        return BuiltInContracts.staking().isElectable(head.of(Genesis.STAKING_CONTRACT), peer);
    }

    void sentForged(NodeId from) {
        conduct.sentForged(from, clock.steady());
    }

    /** Whether to read a peer's next transaction. Reports a peer that keeps sending while it is muted. Never blocks. */
    boolean listensTo(NodeId peer, int size) {
        Treatment treatment = conduct.treat(peer, size, clock.steady());
        if (treatment == Treatment.REPORT
                && !isValidator(peer)
                && clock.now() - chain.head().header().timestamp() < CURRENT_MS) {
            peerNetwork.penalize(peer, "a flood of transactions that cannot pay");
        }
        return treatment == Treatment.READ;
    }

    private boolean isValidator(NodeId peer) {
        return chain.head().epochInfo().config().validators().indexOf(peer).isPresent();
    }
}
