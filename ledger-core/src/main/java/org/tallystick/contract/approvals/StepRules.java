package org.tallystick.contract.approvals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.ApprovalContext.ApprovedOrder;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract.NeedsOwnTransaction;
import org.tallystick.contract.approvals.ApprovalsContract.NotAsPrepared;
import org.tallystick.contract.approvals.ApprovalsContract.NotNextStep;
import org.tallystick.contract.approvals.ApprovalsContract.OfficeNotAdmitted;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderState;
import org.tallystick.contract.approvals.ApprovalsContract.Progress;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Step;
import org.tallystick.contract.approvals.ApprovalsContract.StepDone;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailed;
import org.tallystick.contract.approvals.ApprovalsContract.StepFailure;
import org.tallystick.contract.approvals.ApprovalsContract.StepOfOrder;
import org.tallystick.contract.approvals.ApprovalsContract.StepResult;
import org.tallystick.contract.approvals.ApprovalsContract.StepTooLarge;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.contract.batch.BatchContract.Part;
import org.tallystick.internal.common.contract.SystemContext;
import org.tallystick.internal.common.schema.ProtocolRule;
import org.tallystick.internal.common.text.CallLimit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Receipt;

/**
 * Executes the steps of approved orders.
 *
 * <p>A step is consumed only when it succeeds or a contract reverts it. Conditions that the submitter can cause (a low resource
 * limit, an exhausted quota) or wait for (an emergency stop, an index that is being built) abort the whole transaction
 * instead, so the step stays pending.
 */
record StepRules(OrderRepository book, DeviceRules devices, StateMap<StepOfOrder, StepFailure> failures) {
    /** Leaves space in a receipt for 32 length prefixes, and for the rest of a {@link StepResult}. */
    private static final int MAX_RESULT_BYTES = 4_000;

    StepResult run(Run run, CallContext context) throws ContractRevert {
        SystemContext system = (SystemContext) context;
        // Called contracts would see the transaction's attachments, which are not covered by the approval.
        if (!system.isOutermost() || !context.attachments().isEmpty()) {
            throw new ContractRevert(new NeedsOwnTransaction());
        }
        Order order = book.require(context, run.order(), OrderState.APPROVED);
        int left = requireNext(run, order);
        devices.requireSignersAuthorised(context, order);
        AccountId office = order.office().account();
        requireAdmitted(system, office);

        ApprovedOrder approved = new ApprovedOrder(
                run.order(),
                order.preparer().person(),
                order.approver().orElseThrow().person());
        StepResult result = attempt(system, approved, order.preparer().at(), office, run.step());
        book.advance(context, run, order, result.failure().isPresent());
        if (result.failure().isPresent()) {
            failures.put(
                    context,
                    new StepOfOrder(run.order(), run.index()),
                    result.failure().get());
            context.emit(new StepFailed(
                    run.order(), run.index(), left, result.failure().get()));
        } else {
            context.emit(new StepDone(run.order(), run.index(), left, office));
        }
        return result;
    }

    /** Reverts unless this matches the next step byte for byte. Returns the number of steps after it. */
    private static int requireNext(Run run, Order order) throws ContractRevert {
        Progress progress = order.progress();
        if (run.index() != progress.next()) {
            throw new ContractRevert(new NotNextStep(progress.next()));
        }
        int left = order.steps() - progress.next() - 1;
        if (!OrderHashes.link(run.step(), left, run.rest()).equals(progress.rest())) {
            throw new ContractRevert(new NotAsPrepared());
        }
        return left;
    }

    private static void requireAdmitted(SystemContext context, AccountId office) throws ContractRevert {
        if (context.hasCall(Genesis.MEMBERS_CONTRACT.name(), "")
                && context.membership(office).organisation().isEmpty()) {
            throw new ContractRevert(new OfficeNotAdmitted(office));
        }
    }

    private static StepResult attempt(
            SystemContext system, ApprovedOrder order, Instant preparedAt, AccountId office, Step step)
            throws ContractRevert {
        try {
            return new StepResult(
                    system.inOrder(order, preparedAt, inner -> callAll(inner, office, step)), Optional.empty());
        } catch (ContractRevert revert) {
            if (isPaused(revert) || needsUnfinishedIndex(revert, system)) {
                throw revert;
            }
            ContractId contract = revert.contract().orElse(ApprovalsContract.ID);
            StepFailure failure = new StepFailure(
                    revert.call().orElseThrow(),
                    contract.name(),
                    revert.code(),
                    revert.values(),
                    revert.path().stream().map(ContractId::name).toList());
            return new StepResult(List.of(), Optional.of(failure));
        }
    }

    private static boolean isPaused(ContractRevert revert) {
        return revert.contract().equals(Optional.of(AccessContract.ID))
                && revert.code().equals(AccessContract.Stopped.class.getSimpleName());
    }

    /** Below protocol 3, only a contract can have chosen that code. */
    private static boolean needsUnfinishedIndex(ContractRevert revert, SystemContext context) {
        return revert.code().equals(CallLimit.INDEX_NOT_READY.code())
                && ProtocolRule.BUILT_INDEXES.appliesTo(context.config().parameters());
    }

    private static List<Bytes> callAll(SystemContext context, AccountId office, Step step) throws ContractRevert {
        List<Bytes> callResults = new ArrayList<>();
        int resultBytes = 0;
        for (Part part : step.calls()) {
            int place = callResults.size();
            try {
                if (place > 0
                        && isOfMembers(step.calls().get(place - 1))
                        && context.membership(office).organisation().isEmpty()) {
                    throw new ContractRevert(new BatchContract.SenderRemoved()).from(BatchContract.ID);
                }
                Bytes callResult = context.callAs(office, new ContractId(part.contract()), part.call());
                resultBytes += callResult.size();
                if (resultBytes > MAX_RESULT_BYTES || context.eventCount() >= Receipt.MAX_EVENTS) {
                    throw new ContractRevert(new StepTooLarge()); // the step's own event also needs space
                }
                callResults.add(callResult);
            } catch (ContractRevert revert) {
                throw revert.inCall(place);
            }
        }
        return callResults;
    }

    private static boolean isOfMembers(Part call) {
        return call.contract().equals(Genesis.MEMBERS_CONTRACT.name());
    }
}
