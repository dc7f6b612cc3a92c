package org.tallystick.api;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;

/**
 * A blockchain node embedded in this application, opened by a {@link org.tallystick.api.bootstrap.LedgerBuilder}.
 * Code that also has to run without a node uses only its {@link LedgerClient} methods.
 * Thread-safe. Methods do not block unless documented otherwise;
 * {@link #close()} does, and futures then fail with {@link LedgerClosedException}.
 *
 * <p>Callbacks and listeners may block, also on the ledger's futures. While 1,000 are blocked, further ones wait; the ledger, its
 * services and the futures that the blocked ones have asked for do not. A warning identifies any that has not returned after five seconds.
 */
public interface Ledger extends LedgerClient {
    /** The id of this node on the network. */
    NodeId nodeId();

    /**
     * Submits a transaction. The future completes when the transaction is in a final block on this node's disk, is rejected, or
     * has an unknown outcome (see {@link SubmitResult.Indeterminate}). Idempotent: resubmitting gives the same outcome. Use
     * {@link #relayForOutcome} for transactions received from third parties.
     */
    @Override
    CompletableFuture<SubmitResult> submitForOutcome(SignedTransaction transaction);

    /**
     * Like {@link #submitForOutcome}, for an untrusted transaction that may be forged or replayed. Until its signatures are verified, it
     * waits in the client's queue and uses none of the claimed sender's capacity. A rejection raises a health finding only if
     * the payer is this node's organisation.
     *
     * @param client identifies the delivering party, for example by address. Clients are served round-robin, so a party must
     *     not be able to choose its identifier. The caller must enforce the overall rate limit
     */
    CompletableFuture<SubmitResult> relayForOutcome(SignedTransaction transaction, String client);

    /**
     * Returns why this node would currently reject a transaction; empty if it is acceptable or already pending. Does not submit
     * it, but counts and warns of a persistent rejection as {@link #relayForOutcome} does. Verifies signatures and reads the store on the
     * calling thread.
     */
    Optional<Rejection> check(SignedTransaction transaction);

    /**
     * Returns this node's latest final block. Its height never decreases while the node is open.
     *
     * @throws LedgerBusyException while the node replaces a corrupt store; its metrics show the progress
     */
    BlockRef head();

    /**
     * Returns ledger time, from which the validity of transactions and statements counts: the later of {@link #hostTime} and the
     * latest block's time. It barely advances after a block that is dated in the future.
     */
    Instant now();

    /**
     * Returns the time for access tokens and delays: the host's time, unless the validators' clocks show that it is ahead. It
     * goes back when the clock is corrected.
     */
    default Instant hostTime() {
        return now();
    }

    /** Returns the validators and parameters in effect for the block after this node's head. */
    LedgerConfig config();

    @Override
    default CompletableFuture<Long> firstRetainedHeight() {
        return CompletableFuture.completedFuture(chain().firstRetained());
    }

    @Override
    default Parameters parameters() {
        return config().parameters();
    }

    @Override
    default CompletableFuture<TransactionStatus> status(Hash transactionId) {
        return chain().status(transactionId);
    }

    @Override
    default ContractCodecs codecs() {
        return state();
    }

    @Override
    default <R> CompletableFuture<R> query(Query<R> query) {
        return state().query(query);
    }

    /** Returns the API for reading and subscribing to final blocks and transactions. */
    LedgerChain chain();

    /** Returns the API for historical state, encoded queries, schemas, state scans and per-block changes. */
    LedgerState state();

    /**
     * Returns the API for off-chain personal data.
     *
     * @throws LedgerException when the node was opened without {@link org.tallystick.api.bootstrap.LedgerBuilder#attachments}, or is closed
     */
    default LedgerAttachments attachments() {
        return service(LedgerAttachments.class)
                .orElseThrow(() -> new LedgerException(
                        "this node is closed, or has no store for attachments; see LedgerBuilder.attachments, which"
                                + " needs the dependency org.tallystick:tallystick-attachments. To deposit,"
                                + " it must also be a custodian; otherwise send the call through a custodian's node"
                                + " or its HTTP gateway"));
    }

    /** Returns this node's first service of the given type. */
    <S extends LedgerService> Optional<S> service(Class<S> type);

    /**
     * Delivers each event of the given type from final blocks, once and in order. Otherwise behaves like
     * {@link LedgerChain#subscribe(ChainCursor, BlockListener)}.
     *
     * @param from the start position: {@link ChainCursor#START}, the {@code next()} of the last event handled, or a
     *     subscription's {@linkplain EventSubscription#position() position}
     */
    @Override
    default <E extends Event> EventSubscription subscribe(
            Class<E> type, ChainCursor from, Consumer<FinalEvent<E>> listener) {
        return new BlockEventSubscription<>(this, type, from, listener);
    }

    /** Returns the governance API: proposals, previews and recovery. */
    LedgerGovernance governance();

    /** Returns the operator API: metrics, peers, backup and repair. */
    LedgerOperations operations();

    /** Returns this node's state, and the cause and remedy of each problem. Does not block. */
    Health health();

    /**
     * Completes as soon as {@link #health()} is {@link Health.State#RUNNING}, so that a call can become final, and the node has the
     * blocks that its peers had then. Fails with {@link LedgerException} when the node fails. Has no time limit.
     */
    CompletableFuture<Void> ready();

    /**
     * Stops the node and returns once its ports and files are released. In-flight submissions complete as indeterminate. Does
     * not wait for blocked callbacks. Idempotent; may be called from a callback.
     */
    @Override
    void close();
}
