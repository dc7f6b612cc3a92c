package org.tallystick.api;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.SignedTransaction;

/**
 * A node of a ledger, inside this application. All methods may be called from any thread; none blocks, except
 * {@link #close()}, after which futures fail with {@link LedgerClosedException}.
 *
 * <p>Callbacks on futures and listeners may block without delaying others, up to 1,000 at the same time; one that has not
 * returned for five seconds is named in a warning. Wait for other answers in them with a time limit, or compose futures.
 */
public interface Ledger extends AutoCloseable {
    /** Starts the configuration of a node. */
    static LedgerBuilder builder() {
        return new LedgerBuilder();
    }

    /** The genesis. */
    Genesis genesis();

    /** The chain id: the hash of the genesis. */
    Hash chainId();

    /** The id of this node on the network. */
    NodeId nodeId();

    /**
     * Submits a transaction. The future completes when it is in a final block on this node's disk, when it is rejected, or
     * when this node cannot tell (see {@link SubmitResult.Indeterminate}). Submitting it again is harmless and gives the
     * same outcome. Use {@link #relay} for a transaction that another party has delivered.
     */
    CompletableFuture<SubmitResult> submit(SignedTransaction transaction);

    /**
     * Submits a transaction that a client has delivered, and that may be forged or replayed; otherwise as {@link #submit}.
     * Until its signatures are checked it waits in the client's queue, and takes no room of the sender that it names. A
     * rejection puts a warning into health only if the payer is this node's organisation.
     *
     * @param client any name for the party that delivered it, such as its address. Each name gets its own turn, so a party
     *     must not be able to choose its name; the caller limits how fast all clients together send
     */
    CompletableFuture<SubmitResult> relay(SignedTransaction transaction, String client);

    /**
     * Why this node would reject a transaction now; empty if it would take it, or has it pending. Submits nothing, but counts and
     * warns of a lasting rejection as {@link #relay} does. Verifies the signatures and reads the store on the calling thread.
     */
    Optional<Rejection> check(SignedTransaction transaction);

    /** The last final block of this node. */
    BlockRef head();

    /** The time by which this node judges what is still valid: the host's, unless that is far from the validators'. */
    Instant now();

    /** The validators and parameters in force for the block after this node's head. */
    LedgerConfig config();

    /** Queries a contract's state after the last final block. Fails with {@link RevertedException} when it cannot answer. */
    default <R> CompletableFuture<R> query(Query<R> query) {
        TypedQuery<R> typed = new TypedQuery<>(state(), query);
        return state().query(typed.contract(), typed.request()).thenApply(typed::answer);
    }

    /** The final blocks and their transactions, to read or to follow. */
    LedgerChain chain();

    /** Earlier state, encoded queries, schemas, all entries, and the changes of each block. */
    LedgerState state();

    /**
     * The personal data beside the ledger.
     *
     * @throws LedgerException when the node was opened without {@link LedgerBuilder#attachments}, or is closed
     */
    default LedgerAttachments attachments() {
        return service(LedgerAttachments.class)
                .orElseThrow(
                        () -> new LedgerException(
                                "this node is closed, or has no store for attachments; see LedgerBuilder.attachments."
                                        + " To deposit, it must also be a holder; else send the call through a holder's node or its HTTP gateway"));
    }

    /** The first of this node's services that has a type. */
    <S extends LedgerService> Optional<S> service(Class<S> type);

    /** Creates a proof that anyone can verify offline with a {@link org.tallystick.proof.LightClient}. */
    CompletableFuture<ProofResult> prove(ProofRequest request);

    /** Creates a proof of the answer to a query; see {@link org.tallystick.proof.VerificationResult.Verified#answer}. */
    default CompletableFuture<ProofResult> prove(Query<?> query) {
        ContractCodec codec = state().codec(query.getClass());
        return prove(ProofRequest.answer(codec.id(), codec.encode(query)));
    }

    /**
     * Delivers every event of one type in final blocks, each once and in order; otherwise as {@link
     * LedgerChain#subscribe(FinalEvent.Position, BlockListener)}.
     *
     * @param from where to begin: {@link FinalEvent.Position#START}, or the {@code next()} of the last event that was handled
     */
    default <E extends Event> Subscription subscribe(
            Class<E> type, FinalEvent.Position from, Consumer<FinalEvent<E>> listener) {
        return chain().subscribe(
                        from, new EventFilter<>(state(), state().codec(type).id(), type, from, listener));
    }

    /**
     * Starts making the calls that a contract names as due, while this node is in step.
     *
     * @param account sends them, at most 256 at once
     * @param every the mean pause between two questions to the contract; at least 10 ms
     * @param report receives what became of each call, one after another; may block
     * @throws IllegalArgumentException when this node has no contract with the query
     */
    Keeper keeper(AccountClient account, Duration every, Keeper.Agenda agenda, Consumer<CallResult<?>> report);

    /** Proposals, their previews, and recovery, for governors. */
    LedgerGovernance governance();

    /** Metrics, peers, backup and repair, for operators. */
    LedgerOperations operations();

    /** The health of this node, with the reason for any problem. */
    Health health();

    /**
     * Completes as soon as {@link #health()} is {@link Health.Running}, so that a call can become final. Fails with
     * {@link LedgerException} when the node fails. Has no time limit.
     */
    CompletableFuture<Void> ready();

    /**
     * A client that signs for the account of one key. Cheap: may be asked for in each request.
     *
     * @param signer the account's only key
     */
    default AccountClient account(Signer signer) {
        return account(AccountCodec.idOf(signer.publicKey()), List.of(signer));
    }

    /**
     * A client that signs for an account with several keys.
     *
     * @param signers as many of the account's keys as its threshold asks for, at least one
     */
    AccountClient account(AccountId account, List<Signer> signers);

    /**
     * Stops the node and returns when its ports and files are released. Open submissions complete as indeterminate. Does
     * not wait for callbacks that block. Idempotent; may be called from a callback.
     */
    @Override
    void close();
}
