package org.tallystick.api;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Event;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/**
 * What became of a call that was made with a record.
 *
 * @param submitted whether it is final, and with which receipt
 * @param call the call
 * @param records those of its contract
 * @param others those of contracts and versions that may have reverted it or announced something
 */
public record CallResult<R>(
        SubmitResult submitted,
        Call<R> call,
        ContractCodec records,
        Function<ContractId, Optional<ContractCodec>> others) {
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
                throw RevertedException.of(reverted, records, others);
            }
            return records.answer(call, submitted.resultOrThrow());
        } catch (MalformedException e) {
            throw new LedgerException("the answer to " + call + " cannot be read: " + e.getMessage(), e);
        }
    }

    /** The receipt, also when the contract reverted; throws as {@link SubmitResult#receiptOrThrow}. */
    public Receipt receiptOrThrow() {
        return submitted.receiptOrThrow();
    }

    /** The events of the call that have records, in order; throws as {@link SubmitResult#receiptOrThrow}. */
    public List<Event> events() {
        List<Event> events = new ArrayList<>();
        for (ContractEvent event : receiptOrThrow().events()) {
            knowing(event.contract(), event.name(), records, others).ifPresent(known -> events.add(read(known, event)));
        }
        return events;
    }

    /** The records with an event or a reason: the caller's own, where they have it. */
    static Optional<ContractCodec> knowing(
            ContractId contract, String name, ContractCodec own, Function<ContractId, Optional<ContractCodec>> others) {
        return own.id().equals(contract) && own.knows(name) ? Optional.of(own) : others.apply(contract);
    }

    static Event read(ContractCodec records, ContractEvent event) {
        try {
            return records.event(event);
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
