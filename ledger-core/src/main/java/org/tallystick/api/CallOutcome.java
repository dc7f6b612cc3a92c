package org.tallystick.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;

/**
 * The outcome of a typed call, successful or not; see {@link AccountClient#callForOutcome(Call)}. Immutable.
 *
 * @param <R> the call's return type
 */
public final class CallOutcome<R> {
    private final SubmitResult submitted;
    private final Call<?> call;
    private final ContractCodec codec;
    private final Call<R> requested; // differs from the call in the transaction for a batch
    private final ContractCodecs codecs;

    /**
     * Decodes the result of a transaction. {@link AccountClient} does this automatically for the calls it sends.
     *
     * @param call the call in the transaction
     * @param codecs those of the ledger the transaction was submitted to
     * @throws IllegalArgumentException if no contract on the ledger declares the call
     */
    public CallOutcome(SubmitResult submitted, Call<R> call, ContractCodecs codecs) {
        this.submitted = Objects.requireNonNull(submitted, "submitted");
        this.requested = call;
        this.call = call instanceof CallBatch batch ? BatchContract.Batch.of(batch.calls(), codecs::codec) : call;
        this.codec = codecs.codec(this.call.getClass());
        this.codecs = codecs;
    }

    /** Returns the submission result, with the receipt if the call is final. */
    public SubmitResult submitted() {
        return submitted;
    }

    /** Returns the call, or the {@link BatchContract.Batch} for a {@link CallBatch}. */
    public Call<?> call() {
        return call;
    }

    /**
     * Returns the successful call.
     *
     * @throws RevertedException when the transaction is final, but the contract reverted or failed
     * @throws SubmitException when it is not known to be final; {@link SubmitException#result()} says what is known
     */
    public CallResult<R> orThrow() {
        RevertedException.requireSuccess(receiptOrThrow(), Optional.of(codec), codecs);
        return new CallResult<>(this);
    }

    /** Returns the contract's return value; throws as {@link #orThrow} does. */
    @SuppressWarnings("unchecked") // a batch is a call whose R is Results
    public R resultOrThrow() {
        RevertedException.requireSuccess(receiptOrThrow(), Optional.of(codec), codecs);
        Bytes encoded = submitted.resultOrThrow();
        try {
            return requested instanceof CallBatch batch
                    ? (R) new BatchContract.Results(batch.calls(), codecs::codec, encoded)
                    : codec.decodeResult(requested, encoded);
        } catch (MalformedException e) {
            throw new LedgerException("the result of " + call + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** Returns the receipt, even if the contract reverted; throws as {@link SubmitResult#receiptOrThrow} does. */
    public Receipt receiptOrThrow() {
        return submitted.receiptOrThrow();
    }

    /**
     * Returns, in order, the emitted events for which this application has record classes; throws as
     * {@link SubmitResult#receiptOrThrow} does.
     */
    public List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (ContractEvent event : receiptOrThrow().events()) {
            findCodec(event.contract(), event.name(), Optional.of(codec), codecs)
                    .ifPresent(known -> events.add(read(known, event)));
        }
        return events;
    }

    /** Finds the codec that defines an event or reason, preferring the caller's codec. */
    static Optional<ContractCodec> findCodec(
            ContractId contract, String name, Optional<ContractCodec> own, ContractCodecs codecs) {
        return own.filter(codec -> codec.id().equals(contract) && codec.defines(name))
                .or(() -> codecs.codec(contract).filter(other -> other.defines(name)));
    }

    static Event read(ContractCodec codec, ContractEvent event) {
        try {
            return codec.event(event);
        } catch (MalformedException e) {
            throw new LedgerException(
                    "event " + event.name() + " of " + event.contract() + " cannot be read with the"
                            + " records that this application has: " + e.getMessage(),
                    e);
        }
    }

    @Override
    public String toString() {
        return call + ": "
                + (submitted instanceof SubmitResult.Final ended
                        ? ended.receipt().outcome()
                        : submitted);
    }
}
