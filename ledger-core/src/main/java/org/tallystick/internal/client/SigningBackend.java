package org.tallystick.internal.client;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.api.ContractCodecs;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Attachment;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Fee;
import org.tallystick.model.Hash;
import org.tallystick.model.Parameters;
import org.tallystick.model.SignedTransaction;
import org.tallystick.model.Transaction;

/** What {@link SigningAccountClient} and {@link AccountLanes} need from a ledger, embedded or remote. Thread-safe. */
public interface SigningBackend {
    Hash chainId();

    /** Returns the parameters for the next block, as far as they are known. */
    Parameters parameters();

    ContractCodecs codecs();

    /** Returns the time in Unix milliseconds before which transactions count as expired. */
    long now();

    /** Returns the time in Unix milliseconds from which the validity of a new transaction is measured. */
    long networkTime();

    /** Returns the timestamp, in Unix milliseconds, of a recent block that is certainly final; 0 if none is known. */
    long provenTime();

    /** Returns how many lanes one account may use at a time, if the ledger has that many. */
    int maxLanesInUse();

    /** Reads a lane's next sequence number. A stale number delays a call, but never executes it twice. */
    CompletableFuture<Long> nextSequence(AccountId account, int lane);

    /**
     * Whether a failure of {@link #nextSequence} ends the call. Otherwise the read is repeated until the call expires, and a
     * {@link org.tallystick.api.SubmitException} is then its result.
     */
    boolean isPermanent(Throwable failure);

    CompletableFuture<Optional<Fee.Quote>> quote(AccountId sender, ContractId contract, Bytes call);

    /** Returns what admits a new sender. Only an embedded node does that by itself. */
    default SenderAdmission admission() {
        return SenderAdmission.NONE;
    }

    CompletableFuture<Void> deposit(AccountId sender, Attachment<?> attachment);

    /**
     * Submits a transaction that no other process has had, and passes its outcome through {@link AccountLanes#watch}. A receipt
     * is certainly the ledger's.
     */
    CompletableFuture<SubmitResult> submit(SignedTransaction transaction);

    /** Whether it is certain that another transaction has used the sequence number of one that {@link #submit} has dropped. */
    CompletableFuture<Boolean> isSuperseded(Transaction body, SubmitResult.Dropped dropped);

    /** Whether a refusal means that no node has the transaction. If not, {@link #submit} reports it as indeterminate. */
    boolean trustsRejections();

    /** Whether no later submission can succeed. */
    boolean hasFailed();
}
