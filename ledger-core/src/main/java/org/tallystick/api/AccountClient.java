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

/**
 * Calls contracts for one account: signs, submits and retries. A call is executed at most once. Safe for use by several
 * threads.
 *
 * <p>As many calls run at once as the ledger's {@code max_lanes} allows. Up to 10,000 more wait in order; any beyond are
 * rejected with {@code SENDER_LIMIT}. Other processes may sign for the account too.
 *
 * <p>On a ledger with an {@link org.tallystick.model.Economy} it asks for a quote before it signs, and offers enough for twice
 * the base price. The methods that set how it pays change nothing on other ledgers.
 */
public interface AccountClient {
    /** The account. */
    AccountId id();

    /**
     * A client that offers at most an amount for one transaction. A call that needs more is not signed, and is rejected with
     * {@code FEE_TOO_LOW}. The default is {@link org.tallystick.model.Economy#defaultFeeLimit()}.
     */
    AccountClient withFeeLimit(Amount limit);

    /** A client that pays a tip for each unit, to go before lower tips; 0 by default. See {@link org.tallystick.model.Fee}. */
    AccountClient withTip(long tip);

    /**
     * A client whose fees another account pays.
     *
     * @param keys the sponsor's; none if it signs elsewhere. Then hand it the result of {@link #signTransaction}, for
     *     {@link org.tallystick.codec.TransactionCodec#sponsor}
     */
    AccountClient sponsoredBy(AccountId sponsor, Signer... keys);

    /** Calls the contract that a record belongs to, with a validity of 60 seconds. */
    <R> CompletableFuture<CallResult<R>> call(Call<R> call);

    /** Calls the contract that a record belongs to; see {@link #call(ContractId, Bytes, Duration)}. */
    <R> CompletableFuture<CallResult<R>> call(Call<R> call, Duration validFor);

    /** Makes several calls in one transaction, with a validity of 60 seconds; see {@link #callAll(List, Duration)}. */
    CompletableFuture<CallResult<BatchContract.Answers>> callAll(Call<?>... calls);

    /**
     * Makes several calls in one transaction, all or none. They run in order, and each sees the changes of those before it.
     * Their attachments are deposited first. If one reverts, {@link RevertedException#call()} gives its place.
     *
     * @param calls 1 to {@link BatchContract#MAX_CALLS}, of any contracts
     * @param validFor as for {@link #call(ContractId, Bytes, Duration)}
     * @throws IllegalArgumentException when there are too many, or one needs a transaction of its own
     */
    CompletableFuture<CallResult<BatchContract.Answers>> callAll(List<? extends Call<?>> calls, Duration validFor);

    /**
     * Makes calls one after another, each in a transaction of its own, without waiting for each: up to 128 are under way in
     * one lane. This is how the steps of an order are sent.
     *
     * <p>The results end with the first call that does not succeed. Those that were under way behind it may still be executed,
     * so each call must itself check that its turn has come. None is signed a second time.
     *
     * @return fails with {@link SubmitException} when no lane is free in time; earlier calls may have been executed
     */
    <R> CompletableFuture<List<CallResult<R>>> callInOrder(List<? extends Call<R>> calls);

    /** Calls a contract, with a validity of 60 seconds. */
    CompletableFuture<SubmitResult> call(ContractId contract, Bytes call);

    /**
     * Calls a contract. The future completes like {@link Ledger#submit}'s; while the node rejects the call for a reason that
     * passes, it is submitted again until its validity ends.
     *
     * @param validFor counted from now, by the host's clock or the last block's time, whichever is later; at most 7/8 of what
     *     the ledger's parameters allow
     */
    CompletableFuture<SubmitResult> call(ContractId contract, Bytes call, Duration validFor);

    /**
     * Signs a transaction without submitting it, for an application that stores it first. Its lane is kept until it is
     * final, rejected or expired, wherever it was submitted. Fails with {@link SubmitException} when no lane is free in
     * time.
     *
     * @param validFor as for {@link #call(ContractId, Bytes, Duration)}
     */
    CompletableFuture<SignedTransaction> signTransaction(ContractId contract, Bytes call, Duration validFor);
}
