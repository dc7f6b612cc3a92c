package org.tallystick.contracts.entitlement;

import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.entitlement.EntitlementRecords.Budget;
import org.tallystick.contracts.entitlement.EntitlementRecords.Card;
import org.tallystick.contracts.entitlement.EntitlementRecords.Deadline;
import org.tallystick.contracts.entitlement.EntitlementRecords.Limits;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.NoRight;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Payment;
import org.tallystick.contracts.entitlement.EntitlementRecords.PaymentId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Payout;
import org.tallystick.contracts.entitlement.EntitlementRecords.PayoutId;
import org.tallystick.contracts.entitlement.EntitlementRecords.Plan;
import org.tallystick.contracts.entitlement.EntitlementRecords.Right;
import org.tallystick.contracts.entitlement.EntitlementRecords.Scheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.Shop;
import org.tallystick.contracts.entitlement.EntitlementRecords.Sold;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.contracts.entitlement.EntitlementRecords.WrongState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/**
 * The state of {@link Entitlement}, with the reads and writes that several of its rules share.
 *
 * @param plans the terms and totals of each scheme
 * @param rights each person's budget in a scheme
 * @param cards the accounts that pay from a right
 * @param shops each shop's admission to a scheme, and its earnings
 * @param payments every payment, also one that was cancelled
 * @param limits of a product, under the key without a person
 * @param sold the units sold of a product: in all under the key without a person, and to each person
 * @param deadlines the reservations, in the order in which they become due; only the keys matter
 * @param periods the last period that each payer has closed
 * @param payouts what each payer transfers to each shop in a period
 */
record EntitlementTables(
        StateMap<Scheme, Plan> plans,
        StateMap<Owner, Right> rights,
        StateMap<Member, Card> cards,
        StateMap<Member, Shop> shops,
        StateMap<PaymentId, Payment> payments,
        StateMap<Sold, Limits> limits,
        StateMap<Sold, Amount> sold,
        StateMap<Deadline, Boolean> deadlines,
        StateMap<AccountId, Long> periods,
        StateMap<PayoutId, Payout> payouts) {

    /** The plan of a scheme; reverts if the scheme does not exist. */
    Plan plan(CallContext context, Scheme scheme) throws ContractRevert {
        return plans.get(context, scheme).orElseThrow(() -> new ContractRevert(new WrongState(State.WAITING)));
    }

    /** The right of a person; reverts if there is none. */
    Right right(CallContext context, Owner owner) throws ContractRevert {
        return rights.get(context, owner).orElseThrow(() -> new ContractRevert(new NoRight()));
    }

    /** A shop in a scheme. One that never joined counts as having left, without earnings. */
    Shop shop(StateReader state, Scheme scheme, AccountId account) {
        return shops.get(state, new Member(scheme, account)).orElse(Shop.NEW);
    }

    /** What units of a scheme are worth in cents. */
    Amount inCents(CallContext context, Scheme scheme, Amount units) throws ContractRevert {
        return units.times(plan(context, scheme).terms().cents());
    }

    /** Changes the budget of a person and that of the scheme alike, so the scheme's stays the sum of all. */
    void changeBudget(CallContext context, Owner owner, BudgetChange change) throws ContractRevert {
        Right right = right(context, owner);
        rights.put(context, owner, new Right(right.budget().plus(change), right.active(), right.lastPayment()));
        Plan plan = plan(context, owner.scheme());
        Budget total = plan.budget().plus(change);
        plans.put(context, owner.scheme(), new Plan(plan.state(), plan.terms(), plan.end(), total));
    }
}
