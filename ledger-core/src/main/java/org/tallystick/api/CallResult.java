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
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/**
 * What became of a call that was made with a record: its answer, its events and its receipt. Immutable.
 *
 * @param <R> the type of the contract's answer
 */
public final class CallResult<R> {
    private final SubmitResult submitted;
    private final Call<?> call;
    private final ContractCodec codec;
    private final AnswerReader<R> answerReader;
    private final LedgerState state;

    private interface AnswerReader<R> {
        R read(ContractCodec codec, Bytes result) throws MalformedException;
    }

    /**
     * Interprets the result of a transaction. {@link AccountClient} does this for the calls that it sends.
     *
     * @param call what the transaction carried
     * @param state of the ledger to which it was submitted
     * @throws IllegalArgumentException when the ledger lists no contract with the call
     */
    public CallResult(SubmitResult submitted, Call<R> call, LedgerState state) {
        this(submitted, call, state, (codec, result) -> codec.answer(call, result));
    }

    private CallResult(SubmitResult submitted, Call<?> call, LedgerState state, AnswerReader<R> answerReader) {
        this.answerReader = answerReader;
        this.submitted = Objects.requireNonNull(submitted, "submitted");
        this.call = call;
        this.codec = state.codec(call.getClass());
        this.state = state;
    }

    /**
     * Interprets the result of a transaction with several calls, as {@link AccountClient#callAll} does.
     *
     * @param calls what its batch carried, in order
     * @param state of the ledger to which it was submitted
     */
    public static CallResult<BatchContract.Answers> ofAll(
            SubmitResult submitted, List<? extends Call<?>> calls, LedgerState state) {
        List<Call<?>> all = List.copyOf(calls);
        return new CallResult<>(
                submitted,
                BatchContract.Batch.of(all, state::codec),
                state,
                (codec, result) -> new BatchContract.Answers(all, state::codec, result));
    }

    /** Whether the call is final, and with which receipt. */
    public SubmitResult submitted() {
        return submitted;
    }

    /** The call; for several calls their {@link BatchContract.Batch}. */
    public Call<?> call() {
        return call;
    }

    /**
     * The contract's answer.
     *
     * @throws RevertedException when the transaction is final, but the contract reverted or failed
     * @throws SubmitException when it is not known to be final; {@link SubmitException#result()} says what is known
     */
    public R resultOrThrow() {
        try {
            if (submitted instanceof SubmitResult.Final ended
                    && ended.receipt().outcome() instanceof Outcome.Reverted reverted) {
                throw RevertedException.of(reverted, codec, state);
            }
            return answerReader.read(codec, submitted.resultOrThrow());
        } catch (MalformedException e) {
            throw new LedgerException("the answer to " + call + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The receipt, also when the contract reverted; throws as {@link SubmitResult#receiptOrThrow}. */
    public Receipt receiptOrThrow() {
        return submitted.receiptOrThrow();
    }

    /** The events of the call whose records this application has, in order; throws as {@link SubmitResult#receiptOrThrow}. */
    public List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (ContractEvent event : receiptOrThrow().events()) {
            knowing(event.contract(), event.name(), codec, state).ifPresent(known -> events.add(read(known, event)));
        }
        return events;
    }

    /** The codec that knows an event or a reason; the caller's own is preferred. */
    static Optional<ContractCodec> knowing(ContractId contract, String name, ContractCodec own, LedgerState state) {
        return own.id().equals(contract) && own.knows(name)
                ? Optional.of(own)
                : state.codec(contract).filter(other -> other.knows(name));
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
