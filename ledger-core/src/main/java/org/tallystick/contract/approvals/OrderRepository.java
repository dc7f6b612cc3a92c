package org.tallystick.contract.approvals;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.approvals.ApprovalsContract.Order;
import org.tallystick.contract.approvals.ApprovalsContract.OrderExpired;
import org.tallystick.contract.approvals.ApprovalsContract.OrderState;
import org.tallystick.contract.approvals.ApprovalsContract.PrepareOrder;
import org.tallystick.contract.approvals.ApprovalsContract.Progress;
import org.tallystick.contract.approvals.ApprovalsContract.Run;
import org.tallystick.contract.approvals.ApprovalsContract.Signatory;
import org.tallystick.contract.approvals.ApprovalsContract.TooManyOrders;
import org.tallystick.contract.approvals.ApprovalsContract.UnknownOrder;
import org.tallystick.contract.approvals.ApprovalsContract.WrongOrderState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Stores orders, and enforces the limits on open orders.
 *
 * @param open the preparer of each order that has not ended. One that has expired stays until the office's next order
 */
record OrderRepository(StateMap<Hash, Order> orders, StateMap<Slot, Hash> open) {
    /** Maximum number of expired slots that one new order frees, which bounds its cost. */
    private static final int MAX_FREED = 8;

    /** Key of an open order within its office, sorted by expiry. */
    record Slot(AccountId office, Instant expiresAt, Hash order) {
        static Slot of(Hash id, Order order) {
            return new Slot(order.office().account(), order.expiresAt(), id);
        }
    }

    /** Reverts unless the order is in one of the given states and has not expired. */
    Order require(CallContext context, Hash id, OrderState... states) throws ContractRevert {
        Order order = orders.get(context, id).orElseThrow(() -> new ContractRevert(new UnknownOrder(id)));
        if (!List.of(states).contains(order.state())) {
            throw new ContractRevert(new WrongOrderState(order.state()));
        }
        if (!order.isOpenAt(context.timestamp())) {
            throw new ContractRevert(new OrderExpired(order.expiresAt()));
        }
        return order;
    }

    void add(CallContext context, Hash id, PrepareOrder prepared, Signatory preparer) throws ContractRevert {
        Order order = new Order(
                prepared.office(),
                prepared.kind(),
                prepared.hash(),
                prepared.steps(),
                prepared.expiresAt(),
                OrderState.PREPARED,
                preparer,
                Optional.empty(),
                Optional.empty(),
                new Progress(0, 0, prepared.hash(), context.timestamp()));
        Slot slot = Slot.of(id, order);
        ensureCapacity(context, slot.office(), preparer.person());
        open.put(context, slot, preparer.person());
        orders.put(context, id, order);
    }

    private void ensureCapacity(CallContext context, AccountId office, Hash person) throws ContractRevert {
        int ofOffice = 0;
        int ofPerson = 0;
        int freed = 0;
        for (StateMap.Entry<Slot, Hash> slot :
                open.entries(context).under(office).first(ApprovalsContract.MAX_OPEN_OF_OFFICE)) {
            if (context.timestamp().isBefore(slot.key().expiresAt())) {
                ofOffice++;
                ofPerson += slot.value().equals(person) ? 1 : 0;
            } else if (freed < MAX_FREED) {
                open.remove(context, slot.key());
                freed++;
            }
        }
        if (ofPerson >= ApprovalsContract.MAX_OPEN_OF_PERSON) {
            throw new ContractRevert(new TooManyOrders(ApprovalsContract.MAX_OPEN_OF_PERSON));
        }
        if (ofOffice >= ApprovalsContract.MAX_OPEN_OF_OFFICE) {
            throw new ContractRevert(new TooManyOrders(ApprovalsContract.MAX_OPEN_OF_OFFICE));
        }
    }

    void approve(CallContext context, Hash id, Order order, Signatory approver) {
        Order signed = withSignatories(order, Optional.of(approver), Optional.empty());
        store(context, id, signed, OrderState.APPROVED, touched(order.progress(), context));
    }

    void reject(CallContext context, Hash id, Order order, Signatory rejecter) {
        Order signed = withSignatories(order, order.approver(), Optional.of(rejecter));
        store(context, id, signed, OrderState.REJECTED, touched(order.progress(), context));
    }

    /** Records a step as executed. */
    void advance(CallContext context, Run run, Order order, boolean hasFailed) {
        Progress before = order.progress();
        Progress after = hasFailed
                ? new Progress(before.done(), before.failed() + 1, run.rest(), context.timestamp())
                : new Progress(before.done() + 1, before.failed(), run.rest(), context.timestamp());
        store(
                context,
                run.order(),
                order,
                after.next() == order.steps() ? OrderState.DONE : OrderState.APPROVED,
                after);
    }

    private static Progress touched(Progress progress, CallContext context) {
        return new Progress(progress.done(), progress.failed(), progress.rest(), context.timestamp());
    }

    private static Order withSignatories(Order order, Optional<Signatory> approver, Optional<Signatory> rejecter) {
        return new Order(
                order.office(),
                order.kind(),
                order.hash(),
                order.steps(),
                order.expiresAt(),
                order.state(),
                order.preparer(),
                approver,
                rejecter,
                order.progress());
    }

    private void store(CallContext context, Hash id, Order order, OrderState state, Progress progress) {
        Order next = new Order(
                order.office(),
                order.kind(),
                order.hash(),
                order.steps(),
                order.expiresAt(),
                state,
                order.preparer(),
                order.approver(),
                order.rejecter(),
                progress);
        orders.put(context, id, next);
        if (!next.isOpenAt(context.timestamp())) {
            open.remove(context, Slot.of(id, next));
        }
    }
}
