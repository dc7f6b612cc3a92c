package org.tallystick.examples.voucher;

import java.time.Instant;
import java.util.Optional;
import org.tallystick.contract.Call;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.Statement;
import org.tallystick.contract.Unit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** Voucher contract: each issuer gives beneficiaries a budget to spend at admitted shops until an end date. */
public final class Voucher extends RecordContract {
    /** Opens the sender's scheme, or changes its end date. */
    public record Open(Instant until) implements Call<Void> {}

    /** Admits a shop to the sender's scheme. */
    public record Admit(AccountId shop) implements Call<Void> {}

    /** Adds to a beneficiary's budget in the sender's scheme. */
    public record Issue(AccountId holder, @Unit("EUR/100") Amount amount) implements Call<Void> {}

    /** Pays from the sender's budget, and returns the remaining balance. */
    public record Pay(Payment payment) implements Call<Amount> {}

    /** The shop submits a payment that a beneficiary signed offline, or with a printed code. */
    public record Collect(Signed<Consent> consent) implements Call<Amount> {}

    /** A payment to a shop from an issuer's budget. */
    public record Payment(
            AccountId issuer,
            AccountId shop,
            @Unit("EUR/100") Amount amount) {}

    /** A beneficiary's consent to one payment. */
    public record Consent(Payment payment, long number, Instant validUntil) implements Statement {
        @Override
        public Optional<AccountId> submitter() {
            return Optional.of(payment.shop());
        }
    }

    /** Returns a beneficiary's remaining budget. */
    public record BudgetOf(AccountId issuer, AccountId holder) implements Query<Amount> {}

    /** Returns a shop's earnings. */
    public record EarnedBy(AccountId issuer, AccountId shop) implements Query<Amount> {}

    /** A payment was made. */
    public record Paid(AccountId holder, Payment payment) implements Event {}

    /** The scheme has ended. */
    @Label(in = "en", value = "This scheme ended on {until}.")
    @Label(in = "nl", value = "Deze regeling eindigde op {until}.")
    public record Ended(Instant until) implements Reason {}

    /** The shop was not admitted. */
    @Label(in = "en", value = "This shop does not take part in the scheme.")
    @Label(in = "nl", value = "Deze winkel doet niet mee met de regeling.")
    public record ShopNotAdmitted(AccountId shop) implements Reason {}

    /** A beneficiary or shop in an issuer's scheme. */
    public record Member(AccountId issuer, AccountId account) {}

    private static final String ENGLISH = """
            Open = Keep the scheme open until {until}.
            Admit = Admit the shop {shop}.
            Issue = Give {holder} a budget of {amount}.
            Pay = Pay {payment}.
            Collect = Collect from {consent.signer}: {consent}.
            Consent = {payment}
            Payment = {amount} to {shop} in the scheme of {issuer}
            Paid = {holder} paid {payment}.
            BudgetOf = Budget of a holder
            EarnedBy = Earnings of a shop
            """;

    private static final String DUTCH = """
            Open = Houd de regeling open tot {until}.
            Admit = Laat de winkel {shop} toe.
            Issue = Geef {holder} een budget van {amount}.
            Pay = Betaal {payment}.
            Collect = Schrijf af bij {consent.signer}: {consent}.
            Consent = {payment}
            Payment = {amount} aan {shop} in de regeling van {issuer}
            Paid = {holder} betaalde {payment}.
            BudgetOf = Budget van een houder
            EarnedBy = Omzet van een winkel
            open = regeling openen
            admit = winkel toelaten
            issue = budget geven
            pay = betalen
            collect = innen
            paid = betaald
            ends = einddata
            budgets = budgetten
            shops = winkels
            until = tot
            shop = winkel
            holder = houder
            issuer = uitgever
            account = account
            amount = bedrag
            payment = betaling
            consent = toestemming
            number = nummer
            validUntil = geldig tot
            """;

    private final StateMap<AccountId, Instant> ends = table("ends", AccountId.class, Instant.class);
    private final StateMap<Member, Amount> budgets = table("budgets", Member.class, Amount.class);
    private final StateMap<Member, Amount> shops = table("shops", Member.class, Amount.class);

    /** Registers the call and query handlers. */
    public Voucher() {
        super("voucher", 1);
        labels("en", ENGLISH);
        labels("nl", DUTCH);
        voidCall(Open.class, (open, context) -> ends.put(context, context.sender(), open.until()));
        voidCall(Admit.class, (admit, context) -> {
            Member shop = new Member(context.sender(), admit.shop());
            shops.update(context, shop, Amount.ZERO, earned -> earned);
        });
        voidCall(Issue.class, (issue, context) -> {
            Member holder = new Member(context.sender(), issue.holder());
            budgets.update(context, holder, Amount.ZERO, issue.amount()::plus);
        });
        call(Pay.class, (pay, context) -> pay(context, context.sender(), pay.payment()));
        call(Collect.class, (collect, context) -> {
            Consent consent = context.accept(collect.consent());
            return pay(context, collect.consent().signer(), consent.payment());
        });
        query(
                BudgetOf.class,
                (of, state) ->
                        budgets.get(state, new Member(of.issuer(), of.holder())).orElse(Amount.ZERO));
        query(
                EarnedBy.class,
                (by, state) ->
                        shops.get(state, new Member(by.issuer(), by.shop())).orElse(Amount.ZERO));
    }

    private Amount pay(CallContext context, AccountId holder, Payment payment) throws ContractRevert {
        Member shop = new Member(payment.issuer(), payment.shop());
        Amount earned =
                shops.get(context, shop).orElseThrow(() -> new ContractRevert(new ShopNotAdmitted(payment.shop())));
        Instant until = ends.get(context, payment.issuer()).orElse(Instant.EPOCH);
        if (context.timestamp().isAfter(until)) {
            throw new ContractRevert(new Ended(until));
        }
        Member payer = new Member(payment.issuer(), holder);
        Amount left = budgets.update(context, payer, Amount.ZERO, budget -> budget.minus(payment.amount()));
        shops.put(context, shop, earned.plus(payment.amount()));
        context.emit(new Paid(holder, payment));
        return left;
    }
}
