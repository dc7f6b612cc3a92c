package org.tallystick.contracts.entitlement;

import static org.tallystick.contracts.entitlement.EntitlementChecks.running;

import java.util.List;
import java.util.Optional;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.StateReader;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/**
 * Schemes in which a town grants people a budget in euros, or a number of uses, for a purpose. They spend it at admitted shops,
 * which the town pays later. The name of a scheme, such as {@code delft/kindpakket/2026}, is the scope of two roles: {@link
 * #ISSUER} and {@link #PAYER}.
 *
 * <p>{@link EntitlementRecords} documents each call and query. Amounts are in the units of a scheme unless they are said to
 * be cents. Stateless, and safe for use by several threads.
 */
public final class Entitlement extends EntitlementRecords {
    /** The role that runs a scheme: its terms, shops and rights. Its amount is the most that one right may be worth, in cents. */
    public static final String ISSUER = "issuer";

    /** The role that pays shops out. Its amount is the most that one payout may be, in cents. */
    public static final String PAYER = "payer";

    private static final int DEFAULT_LATE_DAYS = 7;
    private static final int MAX_DUE = 100;

    private final int lateDays;

    /**
     * What a release of the contract chooses.
     *
     * @param version from 1
     * @param lateDays the days that a shop has to enter a sale that it made offline or on paper
     */
    public record Settings(int version, int lateDays) {}

    /** Version 1, in which a shop has seven days to enter a sale. */
    public Entitlement() {
        this(new Settings(1, DEFAULT_LATE_DAYS));
    }

    /** A version with other settings. */
    public Entitlement(Settings settings) {
        super("entitlement", settings.version(), settings);
        this.lateDays = settings.lateDays();
        // The order of the tables is part of the encoding.
        EntitlementTables tables = new EntitlementTables(
                table("plans", Scheme.class, Plan.class),
                table("rights", Owner.class, Right.class),
                lookup("cards", Member.class, Card.class),
                table("shops", Member.class, Shop.class),
                lookup("payments", PaymentId.class, Payment.class),
                lookup("limits", Sold.class, Limits.class),
                lookup("sold", Sold.class, Amount.class),
                table("deadlines", Deadline.class, Boolean.class),
                lookup("periods", AccountId.class, Long.class),
                lookup("payouts", PayoutId.class, Payout.class));
        registerSchemeCalls(new SchemeRules(tables));
        registerPaymentCalls(new PaymentRules(tables));
        registerPayoutCalls(new PayoutRules(tables));
        registerQueries(tables);
    }

    private void registerSchemeCalls(SchemeRules rules) {
        act(SetScheme.class, rules::setScheme);
        act(SetLimits.class, rules::setLimits);
        act(Join.class, rules::join);
        act(Admit.class, rules::admit);
        act(Issue.class, rules::issue);
        act(Correct.class, rules::correct);
        act(SetCard.class, rules::setCard);
        act(IssueCoupon.class, rules::issueCoupon);
    }

    private void registerPaymentCalls(PaymentRules rules) {
        call(Pay.class, rules::pay);
        act(Redeem.class, (redeem, context) -> rules.redeem(redeem, context, lateDays));
        act(ClaimBack.class, rules::claimBack);
        act(Reimburse.class, rules::reimburse);
        call(Confirm.class, rules::confirm);
        call(Cancel.class, rules::cancel);
        act(Refund.class, rules::refund);
    }

    private void registerPayoutCalls(PayoutRules rules) {
        call(PayOut.class, rules::payOut);
        act(ClosePeriod.class, rules::closePeriod);
        act(Settle.class, rules::settle);
    }

    private void registerQueries(EntitlementTables tables) {
        query(CardOf.class, (query, state) -> tables.cards().get(state, query.card()));
        query(PlanOf.class, (query, state) -> tables.plans().get(state, query.scheme()));
        query(RightOf.class, (query, state) -> tables.rights().get(state, query.owner()));
        query(PaymentOf.class, (query, state) -> tables.payments().get(state, query.payment()));
        query(ShopOf.class, (query, state) -> tables.shop(state, query.scheme(), query.shop()));
        query(ScanOf.class, (query, state) -> scan(query, state, tables));
        query(Due.class, (query, state) -> dueReservations(query, state, tables));
        query(Spendable.class, (query, state) -> spendable(query, state, tables));
    }

    private static Optional<AtTill> scan(ScanOf query, StateReader state, EntitlementTables tables) {
        Scheme scheme = query.card().scheme();
        Shop shop = tables.shop(state, scheme, query.shop());
        Optional<Card> card = tables.cards().get(state, query.card());
        if (card.isEmpty()) {
            return Optional.empty();
        }
        Optional<Right> right =
                tables.rights().get(state, new Owner(scheme, card.get().person()));
        if (right.isEmpty()) {
            return Optional.empty();
        }
        Plan plan = tables.plans().get(state, scheme).orElseThrow();
        return Optional.of(new AtTill(card.get(), right.get(), plan, shop.admission()));
    }

    private static List<Confirm> dueReservations(Due query, StateReader state, EntitlementTables tables) {
        return tables.deadlines().entries(state).first(MAX_DUE).stream()
                .map(StateMap.Entry::key)
                .filter(deadline -> !running(state, query.now()).isBefore(deadline.at()))
                .map(deadline -> new Confirm(deadline.payment()))
                .toList();
    }

    private static Amount spendable(Spendable query, StateReader state, EntitlementTables tables) {
        return tables.plans()
                .get(state, query.scheme())
                .filter(plan -> plan.state() != State.CLOSED)
                .filter(plan -> running(state, query.now()).isBefore(plan.end()))
                .map(plan -> plan.budget().left())
                .orElse(Amount.ZERO);
    }
}
