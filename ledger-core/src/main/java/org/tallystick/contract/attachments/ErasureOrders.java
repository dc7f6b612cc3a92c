package org.tallystick.contract.attachments;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contract.attachments.AttachmentRecords.AlreadyOrdered;
import org.tallystick.contract.attachments.AttachmentRecords.CallOff;
import org.tallystick.contract.attachments.AttachmentRecords.CannotCallOff;
import org.tallystick.contract.attachments.AttachmentRecords.Custodian;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureCalledOff;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureCause;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrdered;
import org.tallystick.contract.attachments.AttachmentRecords.ErasurePending;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureReceipt;
import org.tallystick.contract.attachments.AttachmentRecords.Expire;
import org.tallystick.contract.attachments.AttachmentRecords.MixedClasses;
import org.tallystick.contract.attachments.AttachmentRecords.OrderStatus;
import org.tallystick.contract.attachments.AttachmentRecords.OutOfBounds;
import org.tallystick.contract.attachments.AttachmentRecords.Registration;
import org.tallystick.contract.attachments.AttachmentRecords.UnderLegalHold;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.PublicKey;

/**
 * The life of erasure orders. An order gets its number when it is given, and its turn when it comes into force. Holders work and
 * sign by turn, so a pending order delays no other, and no word ever covers one.
 */
record ErasureOrders(
        StateMap<Long, ErasureOrder> orders,
        StateMap<Long, Long> turns,
        StateMap<PendingOrder, Boolean> pending,
        RegisterEntries entries,
        HolderRoll holders,
        RegisterTotals totals) {
    record PendingOrder(@MaxBytes(64) String organisation, Instant dueAt, long number) {}

    /** What is fixed when an order is given. */
    private record Given(long number, ErasureCause cause, Instant at, Instant dueAt) {}

    Optional<ErasureReceipt> receipt(StateReader state, long number) {
        return orders.get(state, number)
                .map(order -> new ErasureReceipt(
                        order,
                        order.holders().stream()
                                .map(holder -> holders.word(state, holder, order))
                                .toList()));
    }

    Optional<ErasureOrder> inTurn(StateReader state, long turn) {
        return turns.get(state, turn).flatMap(number -> orders.get(state, number));
    }

    long erase(Erase call, CallContext context) throws ContractRevert {
        List<Registration> named = new ArrayList<>();
        for (Hash commitment : call.commitments().stream().distinct().toList()) {
            named.add(erasable(context, commitment));
        }
        if (named.isEmpty()) {
            throw new ContractRevert(new OutOfBounds(AttachmentRecords.MAX_BATCH));
        }
        Instant now = context.timestamp();
        Instant dueAt = dueAt(context, named);
        Given given = new Given(
                totals.countOrder(context),
                byGovernors(context) ? ErasureCause.MAJORITY : ErasureCause.ORGANISATION,
                now,
                dueAt);
        if (dueAt.isAfter(now)) {
            postpone(context, given, named);
        } else {
            enforce(context, given, named);
        }
        return given.number();
    }

    /** No order of a controller, pending or in force, stands in the governors' way. So an entry has two pending orders at most. */
    private Registration erasable(CallContext context, Hash commitment) throws ContractRevert {
        Registration entry =
                byGovernors(context) ? entries.known(context, commitment) : entries.live(context, commitment);
        AttachmentsContract.requireController(context, entry.terms().dataClass());
        if (!entry.holds().isEmpty()) {
            throw new ContractRevert(
                    new UnderLegalHold(commitment, entry.holds().get(0)));
        }
        for (long number : entry.pendingOrders()) {
            if (!byGovernors(context)
                    || orders.get(context, number).orElseThrow().cause() == ErasureCause.MAJORITY) {
                throw new ContractRevert(new AlreadyOrdered(number));
            }
        }
        return entry;
    }

    /** A pending order has one class, so that its holders always fit when it comes into force. */
    private Instant dueAt(CallContext context, List<Registration> named) throws ContractRevert {
        List<DataClass> classes = classesOf(named);
        for (DataClass of : classes) {
            Instant earliest = holders.stored(context, of).earliestErasure(context.timestamp());
            if (earliest.isAfter(context.timestamp())) {
                if (classes.size() > 1) {
                    throw new ContractRevert(new MixedClasses());
                }
                return earliest;
            }
        }
        return context.timestamp();
    }

    private void postpone(CallContext context, Given given, List<Registration> named) throws ContractRevert {
        for (Registration entry : named) {
            List<Long> waiting = new ArrayList<>(entry.pendingOrders());
            waiting.add(given.number());
            entries.put(context, entry.withPendingOrders(waiting));
        }
        write(context, given, OrderStatus.PENDING, 0, named);
        pending.put(context, new PendingOrder(organisationOf(named), given.dueAt(), given.number()), true);
        context.emit(new ErasurePending(given.number(), given.dueAt(), named.size()));
    }

    private void enforce(CallContext context, Given given, List<Registration> named) throws ContractRevert {
        named.forEach(entry -> entries.put(context, entry.erasedBy(given.number())));
        long turn = totals.countTurn(context);
        turns.put(context, turn, given.number());
        write(context, given, OrderStatus.IN_FORCE, turn, named);
        context.emit(new ErasureOrdered(given.number(), given.cause(), named.size()));
    }

    void callOff(CallOff call, CallContext context) throws ContractRevert {
        ErasureOrder order = orders.get(context, call.order())
                .filter(found -> found.status() == OrderStatus.PENDING)
                .filter(found -> context.timestamp().isBefore(found.dueAt()))
                .filter(found -> found.cause() != ErasureCause.MAJORITY || byGovernors(context))
                .orElseThrow(() -> new ContractRevert(new CannotCallOff(call.order())));
        DataClass of = entries.find(context, order.commitments().get(0))
                .orElseThrow()
                .terms()
                .dataClass();
        if (!mayHold(context, of)) {
            AttachmentsContract.requireController(context, of);
        }
        cancel(context, order.number());
    }

    private static boolean mayHold(CallContext context, DataClass of) {
        try {
            context.requireRole(AttachmentsContract.LEGAL_HOLD, of.organisation(), Amount.ZERO);
            return true;
        } catch (ContractRevert e) {
            return false;
        }
    }

    /** Calls off an order that is pending. */
    void cancel(CallContext context, long number) throws ContractRevert {
        ErasureOrder order = orders.get(context, number).orElseThrow();
        List<Registration> named = endWaiting(context, order);
        for (Registration entry : named) {
            List<Long> waiting = entry.pendingOrders().stream()
                    .filter(other -> other != number)
                    .toList();
            entries.put(context, entry.withPendingOrders(waiting));
        }
        write(context, given(order), OrderStatus.CALLED_OFF, 0, named);
        context.emit(new ErasureCalledOff(number));
    }

    /** Takes an order off the list of pending ones, and returns its entries. */
    private List<Registration> endWaiting(CallContext context, ErasureOrder order) {
        List<Registration> named = order.commitments().stream()
                .map(commitment -> entries.find(context, commitment).orElseThrow())
                .toList();
        pending.remove(context, new PendingOrder(organisationOf(named), order.dueAt(), order.number()));
        return named;
    }

    boolean isDue(StateReader state, String organisation, Instant now) {
        return dueOrder(state, organisation, now).isPresent()
                || !entries.due(state, organisation, now, 1).isEmpty();
    }

    private Optional<ErasureOrder> dueOrder(StateReader state, String organisation, Instant now) {
        return pending.entries(state).under(organisation).first(1).stream()
                .filter(row -> !row.key().dueAt().isAfter(now))
                .findFirst()
                .flatMap(row -> orders.get(state, row.key().number()));
    }

    /** One class an order, so that its holders always fit. */
    void expire(Expire call, CallContext context) throws ContractRevert {
        Instant now = context.timestamp();
        Optional<ErasureOrder> waiting = dueOrder(context, call.organisation(), now);
        if (waiting.isPresent()) {
            enforce(context, given(waiting.get()), endWaiting(context, waiting.get()));
            return;
        }
        List<Registration> due = entries.due(context, call.organisation(), now, AttachmentRecords.MAX_BATCH / 2);
        if (!due.isEmpty()) {
            DataClass first = due.get(0).terms().dataClass();
            enforce(
                    context,
                    new Given(totals.countOrder(context), ErasureCause.RETENTION, now, now),
                    due.stream()
                            .filter(entry -> entry.terms().dataClass().equals(first))
                            .toList());
        }
    }

    private void write(CallContext context, Given given, OrderStatus status, long turn, List<Registration> named)
            throws ContractRevert {
        Map<PublicKey, Custodian> custodians = new LinkedHashMap<>();
        for (DataClass of : classesOf(named)) {
            Instant since = heldSince(named.stream()
                    .filter(entry -> entry.terms().dataClass().equals(of))
                    .toList());
            holders.rules(context, of).holders().stream()
                    .filter(holder -> holder.until().orElse(Instant.MAX).isAfter(since))
                    .forEach(holder -> custodians.putIfAbsent(holder.node(), holder));
        }
        if (custodians.size() > HolderRoll.MAX_HOLDERS) {
            throw new ContractRevert(new OutOfBounds(HolderRoll.MAX_HOLDERS));
        }
        orders.put(
                context,
                given.number(),
                new ErasureOrder(
                        given.number(),
                        given.cause(),
                        given.at(),
                        given.dueAt(),
                        status,
                        turn,
                        context.height(),
                        heldSince(named),
                        named.stream().map(Registration::commitment).toList(),
                        List.copyOf(custodians.values())));
    }

    /** Holders get an attachment before it is registered. */
    private static Instant heldSince(List<Registration> named) {
        return named.stream()
                .map(Registration::since)
                .min(Comparator.naturalOrder())
                .orElseThrow()
                .minus(AttachmentsContract.DEPOSIT_TIME.multipliedBy(2));
    }

    private static Given given(ErasureOrder order) {
        return new Given(order.number(), order.cause(), order.at(), order.dueAt());
    }

    private static List<DataClass> classesOf(List<Registration> named) {
        return named.stream().map(entry -> entry.terms().dataClass()).distinct().toList();
    }

    private static String organisationOf(List<Registration> ofOneClass) {
        return ofOneClass.get(0).terms().dataClass().organisation();
    }

    private static boolean byGovernors(CallContext context) {
        return context.sender().equals(GovernanceContract.ACCOUNT);
    }
}
