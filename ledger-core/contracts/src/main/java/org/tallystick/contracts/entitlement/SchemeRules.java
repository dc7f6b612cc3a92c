package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.remaining;
import static org.tallystick.contracts.entitlement.EntitlementChecks.require;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireAtMost;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireBeforeEnd;
import static org.tallystick.contracts.entitlement.EntitlementChecks.requireIssuer;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admission;
import org.tallystick.contracts.entitlement.EntitlementRecords.Admit;
import org.tallystick.contracts.entitlement.EntitlementRecords.AlreadyIssued;
import org.tallystick.contracts.entitlement.EntitlementRecords.Budget;
import org.tallystick.contracts.entitlement.EntitlementRecords.Card;
import org.tallystick.contracts.entitlement.EntitlementRecords.CardSet;
import org.tallystick.contracts.entitlement.EntitlementRecords.Correct;
import org.tallystick.contracts.entitlement.EntitlementRecords.Granted;
import org.tallystick.contracts.entitlement.EntitlementRecords.Issue;
import org.tallystick.contracts.entitlement.EntitlementRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.EntitlementRecords.Join;
import org.tallystick.contracts.entitlement.EntitlementRecords.LimitReached;
import org.tallystick.contracts.entitlement.EntitlementRecords.Member;
import org.tallystick.contracts.entitlement.EntitlementRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.EntitlementRecords.Owner;
import org.tallystick.contracts.entitlement.EntitlementRecords.Plan;
import org.tallystick.contracts.entitlement.EntitlementRecords.Product;
import org.tallystick.contracts.entitlement.EntitlementRecords.Right;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetCard;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetLimits;
import org.tallystick.contracts.entitlement.EntitlementRecords.SetScheme;
import org.tallystick.contracts.entitlement.EntitlementRecords.Shop;
import org.tallystick.contracts.entitlement.EntitlementRecords.Sold;
import org.tallystick.contracts.entitlement.EntitlementRecords.SoldOut;
import org.tallystick.contracts.entitlement.EntitlementRecords.State;
import org.tallystick.contracts.entitlement.EntitlementRecords.Terms;
import org.tallystick.contracts.entitlement.EntitlementRecords.TooSmall;
import org.tallystick.contracts.entitlement.EntitlementRecords.WrongState;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** The calls of {@link Entitlement} that set up a scheme: its terms, its shops, and people's rights and cards. */
final class SchemeRules {
    private final EntitlementTables tables;

    SchemeRules(EntitlementTables tables) {
        this.tables = tables;
    }

    void setScheme(SetScheme call, CallContext context) throws ContractRevert {
        requireIssuer(context, call.scheme());
        Instant newEnd = call.terms().until().minus(context.stoppedFor(context.timestamp()));
        Plan old = tables.plans()
                .get(context, call.scheme())
                .orElse(new Plan(State.WAITING, call.terms(), newEnd, Budget.NONE));
        require(call.terms().cents() >= 1, new TooSmall(Amount.of(1)));
        require(canBecome(old, call), new WrongState(old.state()));
        // Once the scheme has started, its end is fixed on the running clock, so stops prolong it.
        Instant end = old.state() == State.WAITING ? newEnd : old.end();
        tables.plans().put(context, call.scheme(), new Plan(call.state(), call.terms(), end, old.budget()));
    }

    private static boolean canBecome(Plan old, SetScheme next) {
        boolean keepsTerms = next.terms().equals(old.terms());
        return switch (old.state()) {
            case WAITING -> keepsTerms || old.budget().granted().isZero();
            case ACTIVE, PAUSED -> keepsTerms && next.state() != State.WAITING;
            case CLOSED -> false;
        };
    }

    void setLimits(SetLimits call, CallContext context) throws ContractRevert {
        requireIssuer(context, call.scheme());
        tables.limits().put(context, new Sold(call.scheme(), call.product(), Optional.empty()), call.limits());
    }

    void join(Join call, CallContext context) throws ContractRevert {
        Admission next = call.takesPart() ? Admission.REQUESTED : Admission.LEFT;
        setAdmission(context, new Member(call.scheme(), context.sender()), next, call.products());
    }

    void admit(Admit call, CallContext context) throws ContractRevert {
        requireIssuer(context, call.scheme());
        Admission next = call.admitted() ? Admission.ADMITTED : Admission.DECLINED;
        setAdmission(context, new Member(call.scheme(), call.shop()), next, call.products());
    }

    private void setAdmission(CallContext context, Member shop, Admission next, List<Product> products)
            throws ContractRevert {
        tables.plan(context, shop.scheme()); // reverts if the scheme does not exist
        tables.shops().update(context, shop, Shop.NEW, old -> old.with(next, products));
    }

    void issue(Issue call, CallContext context) throws ContractRevert {
        Owner owner = call.owner();
        requireGrantable(context, owner, Amount.ZERO, call.amount());
        require(tables.rights().get(context, owner).isEmpty(), new AlreadyIssued(owner.person()));
        tables.rights().put(context, owner, new Right(Budget.NONE, true, Instant.EPOCH));
        tables.changeBudget(context, owner, BudgetChange.grant(call.amount().units()));
        context.emit(new Granted(owner, call.amount(), true, ""));
        putCard(context, owner, call.card(), Card.reusable(owner.person(), Amount.UNLIMITED));
    }

    void correct(Correct call, CallContext context) throws ContractRevert {
        Owner owner = call.owner();
        Right right = tables.right(context, owner);
        Amount before = right.budget().granted();
        Amount left = right.budget().left();
        requireGrantable(context, owner, before, call.granted());
        // A grant can be lowered only by what the person has not spent.
        requireAtMost(before, call.granted().plus(left), new NotEnoughLeft(left));
        tables.rights().put(context, owner, new Right(right.budget(), call.active(), right.lastPayment()));
        tables.changeBudget(context, owner, BudgetChange.grant(call.granted().units() - before.units()));
        context.emit(new Granted(owner, call.granted(), call.active(), call.reason()));
    }

    /** Checks that the sender's role and the scheme's terms allow a person's grant to go from one amount to another. */
    private void requireGrantable(CallContext context, Owner owner, Amount before, Amount after) throws ContractRevert {
        Plan plan = tables.plan(context, owner.scheme());
        Terms terms = plan.terms();
        requireIssuer(context, owner.scheme(), after.times(terms.cents()));
        require(plan.state() != State.CLOSED, new WrongState(plan.state()));
        requireBeforeEnd(context, plan, context.timestamp());
        requireAtMost(after, terms.each(), new LimitReached(terms.each()));
        Amount toOthers = plan.budget().granted().minus(before);
        requireAtMost(toOthers.plus(after), terms.total(), new SoldOut(remaining(terms.total(), toOthers)));
    }

    void setCard(SetCard call, CallContext context) throws ContractRevert {
        Owner owner = call.owner();
        Amount granted = tables.right(context, owner).budget().granted();
        if (!isSentByUnlimitedCardOf(owner, context)) {
            // Any issuer may block a card. One who hands out a card must be trusted with the whole right.
            Amount atStake = call.upTo().isZero() ? Amount.ZERO : granted;
            requireIssuer(context, owner.scheme(), tables.inCents(context, owner.scheme(), atStake));
        }
        putCard(context, owner, call.card(), Card.reusable(owner.person(), call.upTo()));
    }

    private boolean isSentByUnlimitedCardOf(Owner owner, CallContext context) {
        return tables.cards()
                .get(context, new Member(owner.scheme(), context.sender()))
                .filter(card -> card.person().equals(owner.person()))
                .filter(card -> card.limit().equals(Amount.UNLIMITED))
                .isPresent();
    }

    void issueCoupon(IssueCoupon call, CallContext context) throws ContractRevert {
        Owner owner = call.owner();
        requireIssuer(context, owner.scheme(), tables.inCents(context, owner.scheme(), call.upTo()));
        Member key = new Member(owner.scheme(), call.card());
        if (tables.cards().get(context, key).isEmpty()) { // else a repeated call would refill a spent coupon
            putCard(context, owner, call.card(), Card.coupon(owner.person(), call.upTo()));
        }
    }

    /** Makes an account a card of a person; reverts if it is the card of another. */
    private void putCard(CallContext context, Owner owner, AccountId account, Card card) throws ContractRevert {
        Member key = new Member(owner.scheme(), account);
        Optional<Card> old = tables.cards().get(context, key);
        require(old.isEmpty() || old.get().person().equals(owner.person()), new AlreadyIssued(owner.person()));
        tables.cards().put(context, key, card);
        context.emit(new CardSet(owner, account, card.limit()));
    }
}
