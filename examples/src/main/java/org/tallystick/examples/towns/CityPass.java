package org.tallystick.examples.towns;

import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Proven;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Unit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * City pass contract on a town's own ledger. A beneficiary spends a budget locally, or moves part of it to a ticket for the
 * neighbouring town. A ticket is a new key, so the neighbour learns only that key and an amount.
 *
 * <p>The pass is debited before the ticket is credited, which prevents double spending.
 */
public final class CityPass extends RecordContract {
    /** The role that may issue budgets, for the amount. */
    public static final String ISSUER = "issuer";

    /** Adds to a beneficiary's budget. */
    public record Issue(AccountId holder, @Unit("EUR/100") Amount amount) implements Call<Void> {}

    /** The sender pays with its pass. */
    public record Pay(AccountId shop, @Unit("EUR/100") Amount amount) implements Call<Void> {}

    /** The sender moves a part of its budget to a ticket, the account of a key that it uses nowhere else. */
    public record Reserve(AccountId ticket, @Unit("EUR/100") Amount amount) implements Call<Void> {}

    /** Honours a ticket of the neighbouring town. Any account may submit the proof. */
    public record Honour(Proven<Settlement.Guaranteed> guarantee) implements Call<Void> {}

    /** The sender, a ticket, pays. */
    public record PayWithTicket(
            AccountId shop, @Unit("EUR/100") Amount amount) implements Call<Void> {}

    /** Returns the balance of a pass. */
    public record BudgetOf(AccountId holder) implements Query<Amount> {}

    /** Returns the balance of a ticket from the neighbouring town. */
    public record TicketOf(AccountId ticket) implements Query<Amount> {}

    /** Returns a shop's earnings. */
    public record TakingsOf(AccountId shop) implements Query<Amount> {}

    /** Event for the settlement ledger: this town funds a ticket. Does not identify the beneficiary. */
    public record Reserved(
            Hash destination,
            AccountId ticket,
            @Unit("EUR/100") Amount amount) implements Event {}

    /** Event for the settlement ledger: a visitor has paid here. Identifies neither the ticket nor the shop. */
    public record Spent(Hash destination, @Unit("EUR/100") Amount amount) implements Event {}

    /** The governors have not registered the settlement ledger. */
    public record NoNeighbour() implements Reason {}

    /** The amount is zero. An account without a budget could otherwise keep the relays and three ledgers busy. */
    public record NoAmount() implements Reason {}

    private final StateMap<AccountId, Amount> budgets = table("budgets", AccountId.class, Amount.class);
    private final StateMap<AccountId, Amount> tickets = table("tickets", AccountId.class, Amount.class);
    private final StateMap<AccountId, Amount> takings = table("takings", AccountId.class, Amount.class);

    /** The same in both towns. */
    public CityPass() {
        super("citypass", 1);
        labels("en", TownLabels.PASS_ENGLISH);
        labels("nl", TownLabels.PASS_DUTCH);
        voidCall(Issue.class, this::issue);
        voidCall(Pay.class, (call, context) -> pay(budgets, call.shop(), call.amount(), context));
        voidCall(Reserve.class, this::reserve);
        voidCall(Honour.class, this::honour);
        voidCall(PayWithTicket.class, this::payWithTicket);
        query(
                BudgetOf.class,
                (query, state) -> budgets.get(state, query.holder()).orElse(Amount.ZERO));
        query(
                TicketOf.class,
                (query, state) -> tickets.get(state, query.ticket()).orElse(Amount.ZERO));
        query(
                TakingsOf.class,
                (query, state) -> takings.get(state, query.shop()).orElse(Amount.ZERO));
    }

    private void issue(Issue call, CallContext context) throws ContractRevert {
        context.requireRole(ISSUER, "", call.amount());
        budgets.update(context, call.holder(), Amount.ZERO, call.amount()::plus);
    }

    private void reserve(Reserve call, CallContext context) throws ContractRevert {
        require(!call.amount().isZero(), new NoAmount());
        budgets.update(context, context.sender(), Amount.ZERO, left -> left.minus(call.amount()));
        context.emit(new Reserved(settlement(context), call.ticket(), call.amount()));
    }

    private void honour(Honour call, CallContext context) throws ContractRevert {
        Settlement.Guaranteed guarantee = context.bridge().accept(call.guarantee(), "settlement", "settlement");
        tickets.update(context, guarantee.ticket(), Amount.ZERO, guarantee.amount()::plus);
    }

    /** A proof discloses the complete receipt, so this call emits no other event and returns no result. */
    private void payWithTicket(PayWithTicket call, CallContext context) throws ContractRevert {
        require(!call.amount().isZero(), new NoAmount());
        pay(tickets, call.shop(), call.amount(), context);
        context.emit(new Spent(settlement(context), call.amount()));
    }

    private void pay(StateMap<AccountId, Amount> from, AccountId shop, Amount amount, CallContext context) {
        from.update(context, context.sender(), Amount.ZERO, left -> left.minus(amount));
        takings.update(context, shop, Amount.ZERO, amount::plus);
    }

    private static Hash settlement(CallContext context) throws ContractRevert {
        return context.query(new BridgeContract.ClientOf("settlement"))
                .orElseThrow(() -> new ContractRevert(new NoNeighbour()))
                .chainId();
    }
}
