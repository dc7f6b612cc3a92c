package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.remaining;
import static org.tallystick.contracts.entitlement.EntitlementChecks.require;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.entitlement.EntitlementRecords.ClosePeriod;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.NothingDue;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaidOut;
import org.tallystick.contracts.entitlement.EntitlementRecords.PayOut;
import org.tallystick.contracts.entitlement.EntitlementRecords.Payout;
import org.tallystick.contracts.entitlement.EntitlementRecords.PayoutId;
import org.tallystick.contracts.entitlement.EntitlementRecords.PeriodClosed;
import org.tallystick.contracts.entitlement.EntitlementRecords.Settle;
import org.tallystick.contracts.entitlement.EntitlementRecords.Settlement;
import org.tallystick.contracts.entitlement.EntitlementRecords.Shop;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/**
 * The calls of {@link Entitlement} with which a payer transfers to shops what they have earned.
 *
 * <p>A payer collects payouts in its open period, closes the period, sends its payouts to the bank, and then records what the
 * bank has done with each.
 */
final class PayoutRules {
    private final EntitlementTables tables;

    PayoutRules(EntitlementTables tables) {
        this.tables = tables;
    }

    /** Returns the cents that were added to the shop's payout. */
    Amount payOut(PayOut call, CallContext context) throws ContractRevert {
        Shop shop = tables.shop(context, call.scheme(), call.shop());
        Amount due = remaining(shop.earned(), shop.paidOut());
        Amount cents = tables.inCents(context, call.scheme(), due);
        context.requireRole(Entitlement.PAYER, call.scheme().name(), cents);
        require(!due.isZero(), new NothingDue());

        Member payee = new Member(call.scheme(), call.shop());
        tables.shops().put(context, payee, shop.plusPaidOut(due.units()));
        PayoutId id = new PayoutId(context.sender(), openPeriod(context), payee);
        Amount before = tables.payouts().get(context, id).map(Payout::units).orElse(Amount.ZERO);
        putPayout(context, id, new Payout(before.plus(due), Settlement.ORDERED, Hash.ZERO));
        return cents;
    }

    void closePeriod(ClosePeriod call, CallContext context) throws ContractRevert {
        context.requireRole(Entitlement.PAYER, call.scope(), Amount.ZERO);
        if (call.period() == openPeriod(context)) {
            tables.periods().put(context, context.sender(), call.period());
            context.emit(new PeriodClosed(context.sender(), call.period()));
        }
    }

    void settle(Settle call, CallContext context) throws ContractRevert {
        PayoutId id = call.payout();
        context.requireRole(Entitlement.PAYER, id.payee().scheme().name(), Amount.ZERO);
        boolean isPeriodClosed = id.period() < openPeriod(context);
        require(id.payer().equals(context.sender()) && isPeriodClosed, new NothingDue());
        Payout payout = tables.payouts().get(context, id).orElseThrow(() -> new ContractRevert(new NothingDue()));
        boolean movesForward = call.settlement().compareTo(payout.settlement()) > 0;
        if (!movesForward) {
            return;
        }
        long dueAgain =
                call.settlement() == Settlement.RETURNED ? payout.units().units() : 0;
        tables.shops().update(context, id.payee(), Shop.NEW, old -> old.plusPaidOut(-dueAgain));
        putPayout(context, id, new Payout(payout.units(), call.settlement(), call.entry()));
    }

    /** The period after the last one that the sender has closed; 1 at first. */
    private long openPeriod(CallContext context) {
        return tables.periods().get(context, context.sender()).orElse(0L) + 1;
    }

    private void putPayout(CallContext context, PayoutId id, Payout payout) {
        tables.payouts().put(context, id, payout);
        context.emit(new PaidOut(id, payout));
    }
}
