package org.tallystick.api;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.ContractRecords;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.members.Payer;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.LedgerException;
import org.tallystick.model.NodeId;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;
import org.tallystick.spi.transport.PeerInfo;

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

    /** The status of a transaction on this node. Use it to resolve an indeterminate outcome. */
    CompletableFuture<TransactionStatus> status(Hash transactionId);

    /** The last final block of this node. */
    BlockRef head();

    /** The height of the first block that this node keeps; above 0 after pruning or a snapshot sync. */
    long firstKept();

    /** The time by which this node judges what is still valid: the host's, unless that is far from the validators'. */
    Instant now();

    /** The validators and parameters in force for the block after this node's head. */
    LedgerConfig config();

    /** The final block at a height, or empty when there is none yet. */
    CompletableFuture<Optional<FinalBlock>> block(long height);

    /**
     * The hash of the final block at a height, also of a pruned one. Compare it with the hash that was stored beside a height
     * before trusting that height: a restore or a recovery can lose blocks.
     *
     * @return empty above the head, and for old blocks that this node skipped with a snapshot
     */
    CompletableFuture<Optional<Hash>> blockHash(long height);

    /** The final block with a hash, or empty when this node has none. */
    CompletableFuture<Optional<FinalBlock>> block(Hash hash);

    /** A transaction in a final block, or empty. */
    CompletableFuture<Optional<SignedTransaction>> transaction(Hash transactionId);

    /**
     * Queries a contract's state after the last final block, which the answer names.
     *
     * @param request in the contract's own encoding
     */
    CompletableFuture<QueryResult> query(ContractId contract, Bytes request);

    /**
     * The records of the contract that a call, query or event belongs to.
     *
     * @throws IllegalArgumentException when the ledger lists no such contract
     */
    ContractRecords records(Class<?> type);

    /** The records of the newest version of a contract that this node has; empty when it has none with records. */
    Optional<ContractRecords> records(ContractId contract);

    /** Queries a contract's state after the last final block. Fails with {@link RevertedException} when it cannot answer. */
    default <R> CompletableFuture<R> query(Query<R> query) {
        ContractRecords records = records(query.getClass());
        return query(records.id(), records.encode(query)).thenApply(result -> read(records, query, result));
    }

    /** The same after an earlier block, as {@link #query(ContractId, Bytes, long)}. */
    default <R> CompletableFuture<R> query(Query<R> query, long height) {
        ContractRecords records = records(query.getClass());
        return query(records.id(), records.encode(query), height).thenApply(result -> read(records, query, result));
    }

    private <R> R read(ContractRecords records, Query<R> query, QueryResult result) {
        if (result instanceof QueryResult.Reverted reverted && reverted.reason().isPresent()) {
            throw RevertedException.of(reverted.reason().get(), records, this::records);
        }
        try {
            return records.answer(query, result.resultOrThrow());
        } catch (MalformedException e) {
            throw new LedgerException("the answer to " + query + " cannot be read: " + e.getMessage(), e);
        }
    }

    /**
     * Queries a contract's state after an earlier block, if this node's {@link Retention} keeps it. Such an answer cannot
     * be proven: proofs cover the current state only.
     *
     * @param request in the contract's own encoding
     * @param height from 0
     */
    CompletableFuture<QueryResult> query(ContractId contract, Bytes request, long height);

    /**
     * The value of a state key after a block, as {@link #query(ContractId, Bytes, long)}.
     *
     * @param namespace a contract's name, or empty for the ledger's own keys, see {@link org.tallystick.codec.StateKeys}
     * @param height from 0
     */
    CompletableFuture<StateResult> state(String namespace, Bytes key, long height);

    /** Schemas, all entries, and the changes of each block. */
    LedgerState state();

    /**
     * The personal data beside the ledger.
     *
     * @throws LedgerException when the node was opened without {@link LedgerBuilder#attachments}, or is closed
     */
    default LedgerAttachments attachments() {
        return service(LedgerAttachments.class)
                .orElseThrow(() -> new LedgerException(
                        "this node is closed, or has no store for attachments; see LedgerBuilder.attachments"));
    }

    /** The first of this node's services that has a type. */
    <S extends LedgerService> Optional<S> service(Class<S> type);

    /** Creates a proof that anyone can verify offline with a {@link org.tallystick.proof.LightClient}. */
    CompletableFuture<ProofResult> prove(ProofRequest request);

    /** Creates a proof of the answer to a query; see {@link org.tallystick.proof.VerificationResult.Verified#answer}. */
    default CompletableFuture<ProofResult> prove(Query<?> query) {
        ContractRecords records = records(query.getClass());
        return prove(ProofRequest.answer(records.id(), records.encode(query)));
    }

    /**
     * The sequence number that the ledger expects next in a lane of an account, as of the last final block.
     *
     * @param lane from 0 to 65,535
     */
    CompletableFuture<Long> nextSequence(AccountId account, int lane);

    /**
     * Who would pay for a transaction now, and so whose room it takes. For services that share room of their own by payer.
     * Only the signatures show that a transaction is its sender's, and this does not check them. Reads a few state entries
     * on the caller's thread, as {@link #submit} does.
     *
     * @throws org.tallystick.spi.storage.StorageException when the store cannot be read
     */
    Payer payerOf(Transaction body);

    /**
     * Delivers every final block from a height on, each once and in order. See {@link BlockListener} for threads. To resume
     * after blocks that have been processed, use {@link #subscribe(Announced.Position, BlockListener)}.
     *
     * @param fromHeight at least 0
     * @throws BlocksNotKeptException when this node does not keep that block; names the first height that it keeps
     */
    default Subscription subscribe(long fromHeight, BlockListener listener) {
        return subscribe(Announced.Position.startOf(fromHeight), listener);
    }

    /**
     * Delivers every final block from a position on, provided that the position's block is in this node's chain. If the node
     * has another block there, the subscription ends with {@link HistoryMismatchException} and delivers nothing. While the
     * node has no block there yet, it waits. The node's health names both cases until the subscription is closed.
     *
     * @param from such as {@link Announced.Position#after} the last block that was processed
     * @throws BlocksNotKeptException when this node does not keep the first block to deliver
     */
    Subscription subscribe(Announced.Position from, BlockListener listener);

    /**
     * Delivers every event of one type in final blocks, each once and in order; otherwise as {@link
     * #subscribe(Announced.Position, BlockListener)}.
     *
     * @param from where to begin: {@link Announced.Position#START}, or the {@code next()} of the last event that was handled
     */
    default <E extends Event> Subscription subscribe(
            Class<E> type, Announced.Position from, Consumer<Announced<E>> listener) {
        return subscribe(from, new EventFilter<>(records(type), type, from, listener));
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

    /** Metrics, backup and repair, for operators. */
    LedgerOperations operations();

    /** The health of this node, with the reason for any problem. */
    Health health();

    /**
     * Completes as soon as {@link #health()} is {@link Health.Running}, so that a call can become final. Fails with
     * {@link LedgerException} when the node fails. Has no time limit.
     */
    CompletableFuture<Void> ready();

    /** The peers connected now. */
    Collection<PeerInfo> peers();

    /** The address on which this node accepts peers, such as {@code 127.0.0.1:30303}. */
    String listenAddress();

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
