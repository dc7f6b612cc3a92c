package org.tallystick.api;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.StateMap;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.Receipt;
import org.tallystick.model.SignedTransaction;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import org.tallystick.support.Experimental;

/**
 * What an application does with a ledger: calls, queries, event subscriptions and proofs. An embedded {@link Ledger} implements
 * it, and so does the remote client of the artifact {@code tallystick-client}. Code that uses only this interface runs with both.
 *
 * <p>Thread-safe. Methods do not block unless documented otherwise. A read sees every call whose result this client has
 * reported. After {@link #close()}, futures fail with {@link LedgerClosedException}.
 */
public interface LedgerClient extends AutoCloseable {
    /** The genesis. That of a remote client has the hashes of the contracts' code, but not the code. */
    Genesis genesis();

    /** The chain id: the hash of the genesis. */
    Hash chainId();

    /** Returns the parameters for the next block. A remote client has those of the latest block that it has verified, unless it trusts its gateways. */
    Parameters parameters();

    /**
     * Returns a client for a single-key account. Cheap enough to call per request.
     *
     * @param signer the account's only key
     */
    default AccountClient account(Signer signer) {
        return account(AccountCodec.idOf(signer.publicKey()), List.of(signer));
    }

    /**
     * Returns a client for a multi-signature account.
     *
     * @param signers enough of the account's keys to meet its threshold; at least one
     */
    AccountClient account(AccountId account, List<Signer> signers);

    /**
     * Returns the append-only log with a name, which need not exist yet. To write, add an account with {@link AppendOnlyLog#as},
     * unless this client has one of its own. The ledger must have the built-in contract {@code log}.
     *
     * @param name 1 to 120 ASCII letters, digits, '.', '_', '-' and '/'
     * @throws IllegalArgumentException if the name is invalid
     */
    default AppendOnlyLog log(String name) {
        return new AppendOnlyLog(this, name);
    }

    /** Returns the key-value store with a name; otherwise as {@link #log}, with the built-in contract {@code kv}. */
    default KeyValueStore keyValueStore(String name) {
        return new KeyValueStore(this, name);
    }

    /**
     * Submits a signed transaction. Idempotent: a transaction is executed at most once, however often it is submitted.
     *
     * <p>It may have been submitted before, so a refusal is {@link SubmitResult.Rejected} only if the transaction is invalid on
     * every node, or final blocks show that it cannot run. Any other is {@link SubmitResult.Indeterminate}, with the reason in
     * {@link SubmitResult#refusal()}. If that is {@linkplain Rejection#isTransient transient}, submit the same transaction later.
     *
     * @return the receipt, once the transaction is final and has succeeded; otherwise fails as {@link AccountClient#call} does
     */
    default CompletableFuture<Receipt> submit(SignedTransaction transaction) {
        return submitForOutcome(transaction).thenApply(result -> {
            Receipt receipt = result.receiptOrThrow();
            RevertedException.requireSuccess(receipt, Optional.empty(), codecs());
            return receipt;
        });
    }

    /** Like {@link #submit}, but a revert, a rejection or an indeterminate outcome completes the future normally. */
    CompletableFuture<SubmitResult> submitForOutcome(SignedTransaction transaction);

    /** Returns the status of a transaction. Use it to resolve an indeterminate outcome. */
    CompletableFuture<TransactionStatus> status(Hash transactionId);

    /** Returns the latest final block. To receive only later events, subscribe {@linkplain ChainCursor#after after} it. */
    CompletableFuture<BlockRef> latestBlock();

    /** Returns the lowest height at which a subscription can {@linkplain ChainCursor#startAt start}. A remote client asks one gateway. */
    CompletableFuture<Long> firstRetainedHeight();

    /**
     * Waits until this client's reads include every block that was final on any node when this method was called, like etcd's
     * read index. It costs a round trip to a quorum of validators, which concurrent calls share, and writes no block.
     *
     * @return a block that is at least that recent. Fails with {@link UnsupportedOperationException} unless the consensus engine
     *     has a read barrier, as {@code bft} does. Without a quorum, a node fails it with {@link LedgerBusyException} after 10
     *     to 20 seconds, and a remote client like any request that no gateway serves
     */
    CompletableFuture<BlockRef> readBarrier();

    /**
     * Returns this client's read position, for another client's {@link #awaitPosition}. It includes everything that this client
     * has read, and every write whose result it has reported.
     *
     * @return an opaque string of at most 150 URL-safe characters. It names the ledger and a block, and is not a secret
     */
    CompletableFuture<String> positionToken();

    /**
     * Waits until this client's reads are at least as recent as another client's {@link #positionToken}. Works with every
     * consensus engine. A forged token makes only this call fail.
     *
     * @return fails with {@link LedgerBusyException} if the block is not reached within 10 seconds, or a remote client's
     *     timeout; with {@link HistoryMismatchException} if the ledger has another block at that height, or the node has
     *     skipped it with a snapshot and cannot compare it
     * @throws IllegalArgumentException if the token is malformed, or belongs to another ledger
     */
    CompletableFuture<Void> awaitPosition(String token);

    /** Queries a contract's state as of the latest final block. Fails with {@link RevertedException} if the query reverts. */
    <R> CompletableFuture<R> query(Query<R> query);

    /**
     * Reads the newest changes of a key, at most {@link HistoryQuery#DEFAULT_LIMIT}. See {@link #history(HistoryQuery)}.
     *
     * @param table from any instance of the contract
     */
    default <K, V> CompletableFuture<KeyHistory<V>> history(StateMap<K, V> table, K key) {
        return history(HistoryQuery.of(table, key));
    }

    /**
     * Reads a page of a key's history in final blocks, newest first and across all versions of the contract.
     *
     * @return fails with {@link IllegalArgumentException} for an unknown contract or table, or a malformed key or cursor; with
     *     {@link HistoryMismatchException} if the cursor's block was lost; with {@link LedgerBusyException} if the node has not
     *     reached that block; with {@link HistoryUnavailableException} if the page reaches blocks whose changes the node lacks
     */
    <V> CompletableFuture<KeyHistory<V>> history(HistoryQuery<V> query);

    /**
     * Reads the value that a key had at a height or a time. See {@link #valueAsOf(HistoryQuery, AsOf)}.
     *
     * @param table from any instance of the contract
     */
    default <K, V> CompletableFuture<Optional<V>> valueAsOf(StateMap<K, V> table, K key, AsOf asOf) {
        return valueAsOf(HistoryQuery.of(table, key), asOf);
    }

    /**
     * Reads the value that a key had after a final block, from its history. The cost does not depend on the number of changes.
     * The result has no proof.
     *
     * @param key names the table and the key; its limit and cursor have no effect
     * @return empty only if the key is known to have had no value. Fails with {@link HistoryUnavailableException} if the height or
     *     time is not final yet, or the node lacks the history that decides it; with {@link IllegalArgumentException} for an
     *     unknown contract or table, or a malformed key
     */
    <V> CompletableFuture<Optional<V>> valueAsOf(HistoryQuery<V> key, AsOf asOf);

    /**
     * Delivers each event of the given type from final blocks, once and in order. The listener may block, which delays only
     * this subscription. If the position's block is not in the ledger's history, the subscription
     * {@linkplain Subscription#ended() ends} with {@link HistoryMismatchException} and delivers nothing.
     *
     * @param from the start position: {@link ChainCursor#START}, the {@code next()} of the last event handled, or a
     *     subscription's {@linkplain EventSubscription#position() position}
     * @throws BlocksPrunedException if an embedded node has pruned the first block; a remote subscription ends with it instead
     */
    <E extends Event> EventSubscription subscribe(Class<E> type, ChainCursor from, Consumer<FinalEvent<E>> listener);

    /**
     * Repeats a read, with a backoff, for as long as it fails because the node is busy or no gateway is available. Use it for
     * a listener's reads, so that an outage does not end its subscription.
     *
     * @param read starts one attempt, and must not block
     * @return fails like the read for any other cause, and when this client is closed. Cancelling it stops the attempts
     */
    @Experimental
    default <T> CompletableFuture<T> untilServed(Supplier<CompletableFuture<T>> read) {
        return read.get();
    }

    /** Creates a proof that anyone can verify offline with a {@link LightClient}. Does not verify it. */
    CompletableFuture<ProofResult> prove(ProofRequest request);

    /** Creates a proof of a query result; see {@link VerificationResult.Verified#answer}. */
    default CompletableFuture<ProofResult> prove(Query<?> query) {
        ContractCodec codec = codecs().codec(query.getClass());
        return prove(ProofRequest.answer(codec.id(), codec.encode(query)));
    }

    /**
     * Creates a proof, and verifies that this ledger's validators attest it and that it has the requested subject. The client
     * chooses the request's epoch and links.
     *
     * @return fails with {@link org.tallystick.model.LedgerException} if there is no valid proof; the message gives the reason
     */
    CompletableFuture<VerificationResult.Verified> proveAndVerify(ProofRequest request);

    /** Returns an offline verifier for this ledger's proofs, whoever has created them. It starts from the current {@link #trust}. */
    LightClient lightClient();

    /** Returns the genesis with a node's latest block, or with the latest block that a remote client has verified. */
    default TrustFile trust() {
        return new TrustFile(genesis(), lightClient().trusted());
    }

    /** Returns the encodings of the ledger's contracts, for decoding receipts and for {@link CallOutcome}. */
    ContractCodecs codecs();

    /** Releases all threads, connections and files. In-flight submissions complete as indeterminate. Idempotent. */
    @Override
    void close();
}
