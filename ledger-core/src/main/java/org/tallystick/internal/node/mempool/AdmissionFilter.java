package org.tallystick.internal.node.mempool;

import java.util.Optional;
import org.tallystick.api.Rejection;
import org.tallystick.internal.common.codec.EncodedTransaction;
import org.tallystick.model.NodeId;
import org.tallystick.model.Transaction;

/**
 * Strategy for the cheap checks before signature verification. Their cost and value depend on how a ledger charges, like its
 * {@link AdmissionPolicy}. Thread-safe.
 */
public interface AdmissionFilter {
    /** Returns whether anybody can send transactions. The node's own reserved calls then need protection from floods. */
    default boolean isPermissionless() {
        return false;
    }

    /** Checks a local submission on the caller's thread, before it takes a place in any queue. May read the store. */
    default Optional<Rejection> checkBeforeQueueing(Transaction body) {
        return Optional.empty();
    }

    /** Checks a local submission on a worker thread, just before its signatures are verified. May read the store. */
    default Optional<Rejection> checkBeforeVerification(EncodedTransaction transaction) {
        return Optional.empty();
    }

    /** Returns whether to decode a peer's transaction of the given size in bytes. Never blocks, since I/O threads call it. */
    default boolean acceptsFrom(NodeId peer, int size) {
        return true;
    }

    /** Returns whether to verify a peer's transaction. Must include {@link TransactionValidator#checkEnvelope}. */
    boolean isWorthVerifying(NodeId peer, EncodedTransaction transaction);

    /** A peer has sent a call that its contract cannot decode. */
    default void onBadCall(NodeId peer, EncodedTransaction transaction) {}

    /** A peer has sent a transaction with an invalid signature. */
    default void onInvalidSignature(NodeId peer) {}
}
