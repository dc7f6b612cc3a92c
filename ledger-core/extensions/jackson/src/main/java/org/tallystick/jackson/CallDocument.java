package org.tallystick.jackson;

import java.util.List;
import java.util.Optional;
import org.tallystick.api.CallOutcome;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.Event;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.model.Receipt;

/**
 * The JSON form of a {@link CallOutcome}: those members of the gateway's response to a transaction that the result knows.
 *
 * @param id empty if the transaction was rejected
 * @param detail why it has not succeeded
 */
record CallDocument(Optional<Hash> id, String status, Optional<String> detail, Optional<CallReceipt> receipt) {
    /** The part that a final transaction has. */
    record CallReceipt(
            long height,
            int index,
            Optional<Object> result,
            Optional<CallRevert> revert,
            List<CallEvent> events,
            Optional<List<String>> revertPath) {}

    /** The contract that reverted, and the code of its reason. */
    record CallRevert(String contract, String name) {}

    /** An event whose record the application has. */
    record CallEvent(String name, Event value) {}

    static CallDocument of(CallOutcome<?> call) {
        SubmitResult submitted = call.submitted();
        if (submitted instanceof SubmitResult.Rejected rejected) {
            return notFinal(Optional.empty(), "REJECTED", rejected.rejection().message());
        } else if (submitted instanceof SubmitResult.Dropped dropped) {
            return notFinal(Optional.of(dropped.transactionId()), "DROPPED", dropped.reason());
        } else if (submitted instanceof SubmitResult.Indeterminate unknown) {
            return notFinal(Optional.of(unknown.transactionId()), "INDETERMINATE", unknown.reason());
        }
        return ofFinal(call, call.receiptOrThrow());
    }

    private static CallDocument notFinal(Optional<Hash> id, String status, String detail) {
        return new CallDocument(id, status, Optional.of(detail), Optional.empty());
    }

    private static CallDocument ofFinal(CallOutcome<?> call, Receipt receipt) {
        Optional<Object> result = Optional.empty();
        Optional<String> detail = Optional.empty();
        try {
            result = Optional.<Object>ofNullable(call.resultOrThrow())
                    .filter(value -> !(value instanceof BatchContract.Results));
        } catch (LedgerException e) {
            detail = Optional.ofNullable(e.getMessage());
        }
        Optional<CallRevert> revert = receipt.outcome() instanceof Outcome.Reverted reverted
                ? Optional.of(new CallRevert(reverted.contract().name(), reverted.code()))
                : Optional.empty();
        Optional<List<String>> revertPath = receipt.outcome() instanceof Outcome.Reverted reverted
                        && !reverted.path().isEmpty()
                ? Optional.of(reverted.path().stream().map(ContractId::name).toList())
                : Optional.empty();
        List<CallEvent> events = call.events().stream()
                .map(event -> new CallEvent(event.getClass().getSimpleName(), event))
                .toList();
        return new CallDocument(
                Optional.of(receipt.transactionId()),
                statusOf(receipt.outcome()),
                detail,
                Optional.of(new CallReceipt(receipt.height(), receipt.index(), result, revert, events, revertPath)));
    }

    private static String statusOf(Outcome outcome) {
        if (outcome.returnValue().isPresent()) {
            return outcome instanceof Outcome.Repeated ? "REPEATED" : "SUCCEEDED";
        }
        return outcome instanceof Outcome.Reverted ? "REVERTED" : "FAILED";
    }
}
