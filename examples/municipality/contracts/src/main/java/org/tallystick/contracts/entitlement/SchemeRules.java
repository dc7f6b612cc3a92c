package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.replace;
import static org.tallystick.contracts.entitlement.EntitlementChecks.require;
import static org.tallystick.contracts.entitlement.EntitlementChecks.running;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.contracts.entitlement.SchemeRecords.Budget;
import org.tallystick.contracts.entitlement.SchemeRecords.ImpossibleTerms;
import org.tallystick.contracts.entitlement.SchemeRecords.Measure;
import org.tallystick.contracts.entitlement.SchemeRecords.Pause;
import org.tallystick.contracts.entitlement.SchemeRecords.Plan;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.ProductOf;
import org.tallystick.contracts.entitlement.SchemeRecords.ProductTerms;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SchemeSet;
import org.tallystick.contracts.entitlement.SchemeRecords.SetLimits;
import org.tallystick.contracts.entitlement.SchemeRecords.SetPrice;
import org.tallystick.contracts.entitlement.SchemeRecords.SetScheme;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.Sold;
import org.tallystick.contracts.entitlement.SchemeRecords.Spendable;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.contracts.entitlement.SchemeRecords.Sum;
import org.tallystick.contracts.entitlement.SchemeRecords.Terms;
import org.tallystick.contracts.entitlement.SchemeRecords.TermsFixed;
import org.tallystick.contracts.entitlement.SchemeRecords.WrongMeasure;
import org.tallystick.contracts.entitlement.SchemeRecords.WrongState;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;

/** The calls of {@link Entitlement} that set the terms and the state of a scheme. */
record SchemeRules(EntitlementTables tables, Authority authority) {
    private static final Instant LATEST_END = Instant.ofEpochSecond(7_258_118_400L); // 2200
    private static final Amount MAX_BUDGET = Amount.of(1_000_000_000_000L);
    private static final Duration MAX_PAUSE = Duration.ofHours(1);
    private static final String TERMS = "terms";
    private static final String PAUSE = "pause";
    private static final String RESUMPTION = "resumption";

    void setScheme(SetScheme call, CallContext context) throws ContractRevert {
        authority.issuer(context, call.scheme().name(), Amount.ZERO);
        Terms terms = call.terms();
        require(isValid(terms) && isValid(terms.rules()), new ImpossibleTerms());
        Instant end = terms.until().minus(context.stoppedFor(context.timestamp()));
        Plan old = tables.plans()
                .get(context, call.scheme())
                .orElse(new Plan(State.WAITING, terms, end, Budget.NONE, Amount.ZERO));
        require(old.state() != State.CLOSED, new WrongState(State.CLOSED));
        replace(context, TERMS, tables.plans().stateKey(call.scheme()));
        boolean isInUse = old.state() != State.WAITING || !old.totals().equals(Budget.NONE);
        if (isInUse) {
            require(preservesGrantedRights(old, terms), new TermsFixed());
            // preserves extensions from emergency stops
            end = old.end().plus(Duration.between(old.terms().until(), terms.until()));
        }
        put(context, call.scheme(), new Plan(old.state(), terms, end, old.totals(), old.writtenOff()));
    }

    private static boolean isValid(Terms terms) {
        return !terms.from().isBefore(Instant.EPOCH)
                && terms.from().isBefore(terms.until())
                && terms.until().isBefore(LATEST_END)
                && terms.budget().compareTo(MAX_BUDGET) <= 0;
    }

    private static boolean isValid(Rules rules) {
        long price = rules.price().units();
        boolean hasPrice = rules.measure() == Measure.MONEY ? price == 1 : price >= 1;
        return hasPrice && !rules.smallest().isZero() && isValid(rules.pause()) && isValid(rules.review());
    }

    private static boolean isValid(Duration pause) {
        return !pause.isNegative() && pause.compareTo(MAX_PAUSE) <= 0;
    }

    private static boolean preservesGrantedRights(Plan old, Terms next) {
        Terms terms = old.terms();
        Amount used = old.totals().granted().plus(old.writtenOff());
        return next.rules().equals(terms.rules())
                && next.from().equals(terms.from())
                && !next.until().isBefore(terms.until())
                && next.each().compareTo(terms.each()) >= 0
                && next.budget().compareTo(used) >= 0;
    }

    void setState(SetState call, CallContext context) throws ContractRevert {
        authority.issuer(context, call.scheme().name(), Amount.ZERO);
        Plan plan = tables.plan(context, call.scheme());
        require(plan.state() != State.CLOSED && call.state() != State.WAITING, new WrongState(plan.state()));
        Bytes scheme = tables.plans().stateKey(call.scheme());
        if (call.state() == State.PAUSED) {
            context.approvals().recordAction(PAUSE, scheme);
        } else if (call.state() == State.CLOSED) {
            context.approvals().requireNotSuperseded(RESUMPTION, scheme);
            context.approvals().requireNotSuperseded(TERMS, scheme);
        } else if (plan.state() == State.PAUSED) {
            context.approvals().requireNotSuperseded(PAUSE, scheme);
            context.approvals().recordAction(RESUMPTION, scheme);
        }
        putState(context, call.scheme(), plan, call.state());
    }

    void pause(Pause call, CallContext context) throws ContractRevert {
        authority.clerkOrIssuer(context, call.scheme().name(), Amount.ZERO);
        Plan plan = tables.plan(context, call.scheme());
        if (plan.state() != State.PAUSED) {
            require(plan.state() == State.ACTIVE, new WrongState(plan.state()));
            putState(context, call.scheme(), plan, State.PAUSED);
        }
        context.approvals().recordAction(PAUSE, tables.plans().stateKey(call.scheme()));
    }

    private void putState(CallContext context, Scheme scheme, Plan plan, State state) {
        put(context, scheme, new Plan(state, plan.terms(), plan.end(), plan.totals(), plan.writtenOff()));
    }

    private void put(CallContext context, Scheme scheme, Plan plan) {
        tables.plans().put(context, scheme, plan);
        context.emit(new SchemeSet(scheme, plan.state(), plan.terms()));
    }

    void setLimits(SetLimits call, CallContext context) throws ContractRevert {
        authority.issuer(context, call.scheme().name(), Amount.ZERO);
        tables.plan(context, call.scheme()); // reverts if the scheme does not exist
        Sold product = new Sold(call.scheme(), call.product(), Optional.empty());
        replace(context, "limits", tables.limits().stateKey(product));
        tables.limits().put(context, product, call.limits());
    }

    void setPrice(SetPrice call, CallContext context) throws ContractRevert {
        authority.issuer(context, call.scheme().name(), Amount.ZERO);
        Rules rules = tables.plan(context, call.scheme()).terms().rules();
        Sold product = new Sold(call.scheme(), call.product(), Optional.empty());
        require(rules.measure() == Measure.MONEY, new WrongMeasure(rules.measure()));
        require(tables.prices().get(context, product).isEmpty(), new TermsFixed());
        require(
                tables.limits().get(context, product).isPresent()
                        && !call.product().equals(Product.ANY)
                        && call.fixedPrice().price().compareTo(rules.smallest()) >= 0,
                new ImpossibleTerms());
        tables.prices().put(context, product, call.fixedPrice());
    }

    Optional<ProductTerms> productOf(ProductOf query, StateReader state) {
        Sold key = new Sold(query.scheme(), query.product(), Optional.empty());
        return tables.limits()
                .get(state, key)
                .map(limits -> new ProductTerms(
                        limits, tables.prices().get(state, key), EntitlementTables.sum(state, tables.sold(), key)));
    }

    Sum spendable(Spendable query, StateReader state) {
        return new Sum(tables.plans()
                .get(state, query.scheme())
                .filter(plan -> plan.state() != State.CLOSED)
                .filter(plan -> running(state, query.now()).isBefore(plan.end()))
                .map(plan -> plan.totals().left())
                .orElse(Amount.ZERO));
    }
}
