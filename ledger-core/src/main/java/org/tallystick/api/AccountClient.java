package org.tallystick.api;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.Call;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.SignedTransaction;
import org.tallystick.support.Experimental;

/**
 * Client that signs, submits and retries smart contract calls for one account. Each call is executed at most once. Thread-safe.
 *
 * <p>Up to the ledger's {@code max_lanes} calls run concurrently. Up to 10,000 more are queued in order; further calls are
 * rejected with {@code SENDER_LIMIT}. Other processes may also sign for the account.
 *
 * <p>On a ledger with an {@link org.tallystick.model.Economy}, the client requests a fee quote before signing, and offers
 * enough for twice the base price. The fee settings have no effect on other ledgers.
 */
public interface AccountClient {
    /** Returns the account id. */
    AccountId id();

    /**
     * Returns a client with a maximum fee per transaction. A call that needs more is not signed, and is rejected with
     * {@code FEE_TOO_LOW}. The default is {@link org.tallystick.model.Economy#defaultFeeLimit()}.
     */
    @Experimental
    AccountClient withFeeLimit(Amount limit);

    /** Returns a client that pays a priority tip per unit; 0 by default. See {@link org.tallystick.model.Fee}. */
    AccountClient withTip(long tip);

    /**
     * Returns a client whose fees are paid by another account.
     *
     * @param keys the sponsor's keys. If the sponsor signs elsewhere, omit them and send it the result of
     *     {@link #signTransaction}, for use with {@link org.tallystick.codec.TransactionCodec#sponsor}
     */
    @Experimental
    AccountClient sponsoredBy(AccountId sponsor, Signer... keys);

    /** Calls the contract that declares the given record. The transaction is valid for 60 seconds. */
    <R> CompletableFuture<CallResult<R>> call(Call<R> call);

    /** Calls the contract that declares the given record; see {@link #call(ContractId, Bytes, Duration)}. */
    <R> CompletableFuture<CallResult<R>> call(Call<R> call, Duration validFor);

    /** Executes several calls atomically, with a validity of 60 seconds; see {@link #callAll(List, Duration)}. */
    CompletableFuture<CallResult<BatchContract.Results>> callAll(Call<?>... calls);

    /**
     * Executes several calls atomically in one transaction. They run in order, and each sees the changes of earlier calls.
     * Their attachments are deposited first. If a call reverts, {@link RevertedException#call()} returns its index.
     *
     * @param calls 1 to {@link BatchContract#MAX_CALLS}, of any contracts
     * @param validFor as for {@link #call(ContractId, Bytes, Duration)}
     * @throws IllegalArgumentException when there are too many, or one needs a transaction of its own
     */
    CompletableFuture<CallResult<BatchContract.Results>> callAll(List<? extends Call<?>> calls, Duration validFor);

    /**
     * Pipelines calls in order, one transaction each, with up to 128 in flight in one lane. Used for the steps of an order.
     * On a ledger with fees only one is in flight, so that each resource limit is estimated on the state that the call will see.
     *
     * <p>The results end with the first unsuccessful call. Later calls that were already in flight may still be executed, so
     * each call must check that it is next in sequence. No call is signed twice.
     *
     * @return a future that fails with {@link SubmitException} if no lane becomes free in time; earlier calls may have been
     *     executed
     */
    <R> CompletableFuture<List<CallResult<R>>> callInOrder(List<? extends Call<R>> calls);

    /** Calls a contract. The transaction is valid for 60 seconds. */
    CompletableFuture<SubmitResult> call(ContractId contract, Bytes call);

    /**
     * Calls a contract. The future completes as for {@link Ledger#submit}. Transient rejections are retried until the
     * transaction expires.
     *
     * @param validFor counted from now, by the host's clock or the last block's time, whichever is later; at most 7/8 of what
     *     the ledger's parameters allow
     */
    CompletableFuture<SubmitResult> call(ContractId contract, Bytes call, Duration validFor);

    /**
     * Signs a transaction without submitting it, so that the application can persist it first. Its lane stays reserved until it
     * is final, rejected or expired, wherever it is submitted. Fails with {@link SubmitException} if no lane becomes free in
     * time.
     *
     * @param validFor as for {@link #call(ContractId, Bytes, Duration)}
     */
    CompletableFuture<SignedTransaction> signTransaction(ContractId contract, Bytes call, Duration validFor);
}
