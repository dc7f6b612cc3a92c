package org.tallystick.contracts.entitlement;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.AlwaysPossible;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Label;
import org.tallystick.contract.Published;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** What can be called, asked and announced in {@link Entitlement}, and what its state holds. */
public abstract class EntitlementRecords extends RecordContract {
    EntitlementRecords(String id, int version, Record settings) {
        super(id, version, settings);
    }

    /** The name of a scheme for one period. */
    public record Scheme(@MaxBytes(64) String name) {}

    /**
     * The terms of a scheme.
     *
     * @param from first moment at which people can pay
     * @param until from when on they no longer can, and what is left lapses
     * @param total units that can be granted in all
     * @param each units that one person can be granted
     * @param smallest units of the smallest payment
     * @param cents what a shop gets for one unit: 1 where units are cents, else the price of one use
     */
    public record Terms(Instant from, Instant until, Amount total, Amount each, Amount smallest, long cents) {}

    /** The states of a scheme. */
    public enum State {
        /** Rights are issued; payments are not possible yet. */
        WAITING,
        /** People pay. */
        ACTIVE,
        /** Payments are suspended. */
        PAUSED,
        /** Nothing is issued or paid any more; refunds and payouts go on. */
        CLOSED
    }

    /** Whether a shop takes part in a scheme. */
    public enum Admission {
        /** It asks to take part. */
        REQUESTED,
        /** It takes part. */
        ADMITTED,
        /** The issuer has refused or suspended it. */
        DECLINED,
        /** It does not take part, or no longer. */
        LEFT
    }

    /** What has become of a payment. */
    public enum Booking {
        /** Reserved for the shop until it delivers. */
        RESERVED,
        /** Reserved until the issuer has reviewed it. */
        HELD,
        /** Reserved until the issuer has decided on the holder's bill. */
        CLAIMED,
        /** The shop has earned it. */
        PAID,
        /** The holder has it back. */
        CANCELLED
    }

    /** Units of one person, or of a whole scheme. Always granted = left + reserved + paid − refunded. */
    public record Budget(Amount granted, Amount reserved, Amount paid, Amount refunded) {
        static final Budget NONE = new Budget(Amount.ZERO, Amount.ZERO, Amount.ZERO, Amount.ZERO);

        /** What can still be spent. */
        public Amount left() {
            return granted.plus(refunded).minus(paid).minus(reserved);
        }

        Budget plus(BudgetChange change) {
            return new Budget(
                    add(granted, change.granted()),
                    add(reserved, change.reserved()),
                    add(paid, change.paid()),
                    add(refunded, change.refunded()));
        }
    }

    /** An amount plus a number that may be negative. */
    static Amount add(Amount amount, long more) {
        return Amount.of(Math.addExact(amount.units(), more));
    }

    /** What the state holds of a scheme; {@code end} is that of its terms on a clock that stops with the contract. */
    public record Plan(State state, Terms terms, Instant end, Budget budget) {}

    /** The key of a person's right; a random number stands for the person, and only the issuer knows for whom. */
    public record Owner(Scheme scheme, Hash person) {}

    /** A person's right: its budget, whether it can pay or is blocked, and the block time of its last payment. */
    public record Right(Budget budget, boolean active, Instant lastPayment) {}

    /** A shop or a card in a scheme. */
    public record Member(Scheme scheme, AccountId account) {}

    /** An account that pays from a right: a telephone, a printed card, or a coupon, which pays {@code once}. */
    public record Card(Hash person, Amount limit, Amount spent, boolean once) {
        /** What its limit still allows. */
        public Amount left() {
            return limit.minus(spent);
        }

        static Card reusable(Hash person, Amount limit) {
            return new Card(person, limit, Amount.ZERO, false);
        }

        static Card coupon(Hash person, Amount limit) {
            return new Card(person, limit, Amount.ZERO, true);
        }

        /** The card after a payment, or with negative units after a refund. A coupon is used up either way. */
        Card spend(long units) {
            Amount spentNow = once ? limit : Amount.of(Math.max(0, spent.units() + units));
            return new Card(person, limit, spentNow, once);
        }
    }

    /** A shop: the products for which it is admitted, none for all; the units that it has earned, and been paid. */
    public record Shop(Admission admission, @MaxItems(16) List<Product> products, Amount earned, Amount paidOut) {
        static final Shop NEW = new Shop(Admission.LEFT, List.of(), Amount.ZERO, Amount.ZERO);

        Shop with(Admission next, List<Product> offered) {
            return new Shop(next, offered, earned, paidOut);
        }

        Shop plusEarned(long units) {
            return new Shop(admission, products, add(earned, units), paidOut);
        }

        Shop plusPaidOut(long units) {
            return new Shop(admission, products, earned, add(paidOut, units));
        }
    }

    /** What is bought; the empty name for anything. */
    public record Product(@MaxBytes(32) String name) {}

    /** How many units of a product people can buy, together and each. */
    public record Limits(Amount all, Amount each) {}

    /** The key of a product's sales: to one person, or without a person to all. */
    public record Sold(Scheme scheme, Product product, Optional<Hash> person) {}

    /** What is bought, where, for how much; {@code later} when the shop is to get the amount only with the goods. */
    public record Purchase(Scheme scheme, AccountId shop, Product product, Amount amount, boolean later) {}

    /** The consent to a purchase, signed by a card's key. The shop may have gone without connection for a while. */
    public record Consent(Purchase purchase, long number, Instant validUntil) implements Statement {
        @Override
        public Optional<AccountId> submitter() {
            return Optional.of(purchase.shop());
        }
    }

    /** A card's consent to one payment of at most an amount. Without a submitter any admitted shop can redeem it, once. */
    public record Pass(Scheme scheme, Optional<AccountId> submitter, Amount upTo, long number, Instant validUntil)
            implements Statement {}

    /** A shop redeems a pass, now or for a sale of the last days. Sent again, it reverts with {@link AlreadyBooked} and its time. */
    public record Redeem(Signed<Pass> pass, Product product, Amount amount, Instant soldAt) implements Call<Void> {}

    /** As {@link Reimburse}, for a holder who sends no transactions: the issuer submits a pass that is made out to it. */
    public record ClaimBack(Signed<Pass> pass) implements Call<Void> {}

    /** What a payer transfers to a shop of a scheme in one of its periods, which count from 1. */
    public record PayoutId(AccountId payer, long period, Member payee) {}

    /** What the bank has done with a payout. */
    public enum Settlement {
        /** No statement has it yet. */
        ORDERED,
        /** It has left the payer's account. */
        DEBITED,
        /** It has come back, and is due again. */
        RETURNED
    }

    /** The units of a payout, how far it has got, and a mark of the bank's entry that says so. */
    public record Payout(Amount units, Settlement settlement, Hash entry) {}

    /** Ends a period of the sender, who is a payer in the scope; its payouts never grow again. Repeating it changes nothing. */
    public record ClosePeriod(@MaxBytes(64) String scope, long period) implements Call<Void> {}

    /** The payer notes what the bank says of a payout. A settlement only moves forward, so repeating it changes nothing. */
    public record Settle(PayoutId payout, Settlement settlement, Hash entry) implements Call<Void> {}

    /** What decides whether a card can pay at a shop. */
    public record AtTill(Card card, Right right, Plan plan, Admission admission) {}

    /** All that a till needs after a scan, from one state; empty for an unknown card. */
    public record ScanOf(Member card, AccountId shop) implements Query<Optional<AtTill>> {}

    /** A card in a scheme. */
    public record CardOf(Member card) implements Query<Optional<Card>> {}

    /** The card that paid, and the number in its consent: so a shop can ask what has become of a request. */
    public record PaymentId(AccountId card, long number) {}

    /** A payment; a reservation is {@code due} by a clock that stops with the contract. */
    public record Payment(Purchase purchase, Hash person, Booking booking, Instant at, Instant due, Amount refunded) {
        Payment with(Booking next, Amount back) {
            return new Payment(purchase, person, next, at, due, back);
        }
    }

    /** The key of a reservation, in the order in which they become due. */
    public record Deadline(Instant at, PaymentId payment) {}

    /** A card asks back a bill that its holder has paid. The issuer, who gets the bill elsewhere, confirms or cancels. */
    public record Reimburse(Scheme scheme, long number, Product product, Amount amount) implements Call<Void> {}

    /** For a keeper: the reservations whose 14 days are over, at most 100. */
    public record Due(Instant now) implements Query<List<Confirm>> {}

    /** What the holders of a scheme can still spend together; what has lapsed does not count. */
    public record Spendable(Scheme scheme, Instant now) implements Query<Amount> {}

    /** Begins, starts, pauses, resumes or closes a scheme. The terms stay once it has started or granted something. */
    public record SetScheme(Scheme scheme, Terms terms, State state) implements Call<Void> {}

    /** The issuer limits how many units of a product can be bought. */
    public record SetLimits(Scheme scheme, Product product, Limits limits) implements Call<Void> {}

    /** The sender's shop asks to take part, with these products, or leaves. */
    public record Join(
            Scheme scheme, boolean takesPart, @MaxItems(16) List<Product> products) implements Call<Void> {}

    /** The issuer admits a shop, or declines it. */
    public record Admit(
            Scheme scheme,
            AccountId shop,
            boolean admitted,
            @MaxItems(16) List<Product> products) implements Call<Void> {}

    /** Grants a person a right, on a first card without limit. A second one for the same person is refused. */
    public record Issue(Owner owner, AccountId card, Amount amount) implements Call<Void> {}

    /** Corrects what was granted, and blocks or unblocks the right. What has been spent cannot be taken back. */
    public record Correct(
            Owner owner,
            Amount granted,
            boolean active,
            @Published @MaxBytes(100) String reason) implements Call<Void> {}

    /** Gives a card an amount to spend, zero for a lost one. From the issuer, or the person's card without a limit. */
    public record SetCard(Owner owner, AccountId card, Amount upTo) implements Call<Void> {}

    /** The issuer gives a right a card for one payment. Repeating it changes nothing. */
    public record IssueCoupon(Owner owner, AccountId card, Amount upTo) implements Call<Void> {}

    /** The shop submits a consent. Sent again, it reverts with what has become of the payment. */
    public record Pay(Signed<Consent> consent) implements Call<Booking> {}

    /**
     * The shop has delivered, or the issuer has reviewed a held payment or a claim. Any account may confirm a
     * reservation after 14 days. A payment to a shop that has left is cancelled instead.
     */
    public record Confirm(PaymentId payment) implements Call<Booking> {}

    /** The shop or the issuer cancels what is not paid yet, or the holder a reservation that is not due. */
    public record Cancel(PaymentId payment) implements Call<Booking> {}

    /** The shop or the issuer gives back part of a payment. If the shop has its money already, its next payout is lower. */
    @AlwaysPossible
    public record Refund(PaymentId payment, Amount amount) implements Call<Void> {}

    /** Puts what a shop is due into the sender's open period, and answers how many cents. */
    public record PayOut(Scheme scheme, AccountId shop) implements Call<Amount> {}

    /** State, terms and totals of a scheme. */
    public record PlanOf(Scheme scheme) implements Query<Optional<Plan>> {}

    /** The right of a person. */
    public record RightOf(Owner owner) implements Query<Optional<Right>> {}

    /** A payment, by what the shop knows of it. */
    public record PaymentOf(PaymentId payment) implements Query<Optional<Payment>> {}

    /** A shop in a scheme. */
    public record ShopOf(Scheme scheme, AccountId shop) implements Query<Shop> {}

    /** A right was issued or corrected. */
    public record Granted(
            Owner owner,
            Amount granted,
            boolean active,
            @Published @MaxBytes(100) String reason) implements Event {}

    /** A card can spend another amount. */
    public record CardSet(Owner owner, AccountId card, Amount upTo) implements Event {}

    /** A payment was made, or has changed. */
    public record Booked(PaymentId id, Payment payment) implements Event {}

    /** A payout was ordered, has grown, or is settled. */
    public record PaidOut(PayoutId id, Payout payout) implements Event {}

    /** The payouts of a period can go to the bank. */
    public record PeriodClosed(AccountId payer, long period) implements Event {}

    /** The holder has consented to less. */
    @Label(in = "en", value = "The holder agreed to at most {upTo}.")
    @Label(in = "nl", value = "De houder gaf toestemming voor hooguit {upTo}.")
    public record AboveConsent(Amount upTo) implements Reason {}

    /** The sale was too long ago, or is dated ahead. */
    @Label(in = "en", value = "A sale must be entered within {days} days.")
    @Label(in = "nl", value = "Een verkoop moet binnen {days} dagen worden ingevoerd.")
    public record TooLate(int days) implements Reason {}

    /** The scheme is not in a state for this; WAITING also for one that does not exist. */
    @Label(in = "en", value = "This is not possible while the scheme is {state}.")
    @Label(in = "nl", value = "Dit kan niet zolang de regeling {state} is.")
    public record WrongState(State state) implements Reason {}

    /** It is too early or too late. */
    @Label(in = "en", value = "The scheme runs from {from} until {until}.")
    @Label(in = "nl", value = "De regeling loopt van {from} tot {until}.")
    public record OutsideTerm(Instant from, Instant until) implements Reason {}

    /** The person has a right already. */
    @Label(in = "en", value = "This person has this right already.")
    @Label(in = "nl", value = "Deze persoon heeft dit recht al.")
    public record AlreadyIssued(Hash person) implements Reason {}

    /** The person or the card has no right in the scheme. */
    @Label(in = "en", value = "There is no right in this scheme for this card.")
    @Label(in = "nl", value = "Bij deze kaart hoort geen recht in deze regeling.")
    public record NoRight() implements Reason {}

    /** The right is blocked. */
    @Label(in = "en", value = "This right is blocked.")
    @Label(in = "nl", value = "Dit recht is geblokkeerd.")
    public record Blocked() implements Reason {}

    /** The shop does not take part, or not with this product. */
    @Label(in = "en", value = "This shop cannot be paid for this. Its admission: {admission}.")
    @Label(in = "nl", value = "Deze winkel kan hiervoor niet betaald worden. Deelname: {admission}.")
    public record NotAdmitted(Admission admission) implements Reason {}

    /** The amount is below the smallest one. */
    @Label(in = "en", value = "The smallest amount is {smallest}.")
    @Label(in = "nl", value = "Het kleinste bedrag is {smallest}.")
    public record TooSmall(Amount smallest) implements Reason {}

    /** The limit for one person, of a right or of a product, would be exceeded. */
    @Label(in = "en", value = "One person can have {left} more of this.")
    @Label(in = "nl", value = "Eén persoon kan hiervan nog {left} krijgen.")
    public record LimitReached(Amount left) implements Reason {}

    /** The total of a scheme, or the stock of a product, would be exceeded. */
    @Label(in = "en", value = "In all, {left} of this is left.")
    @Label(in = "nl", value = "In totaal is hiervan nog {left} over.")
    public record SoldOut(Amount left) implements Reason {}

    /** The right, or the card, has less left. */
    @Label(in = "en", value = "{left} is left.")
    @Label(in = "nl", value = "Er is nog {left} over.")
    public record NotEnoughLeft(Amount left) implements Reason {}

    /** The same right has just paid. */
    @Label(in = "en", value = "There was a payment a moment ago. Look whether it succeeded.")
    @Label(in = "nl", value = "Er is net al betaald. Kijk of dat gelukt is.")
    public record TooSoon(Instant last) implements Reason {}

    /** The payment has gone another way, or does not exist. */
    @Label(in = "en", value = "This is not possible for this payment.")
    @Label(in = "nl", value = "Dit kan niet met deze betaling.")
    public record WrongBooking(Optional<Booking> booking) implements Reason {}

    /** The consent was used before; a till that has sent it twice knows its own payment by the time. */
    @Label(in = "en", value = "This was booked already, at {at}.")
    @Label(in = "nl", value = "Dit is al geboekt, op {at}.")
    public record AlreadyBooked(Booking booking, Instant at) implements Reason {}

    /** The shop is due nothing. */
    @Label(in = "en", value = "There is nothing to pay out.")
    @Label(in = "nl", value = "Er is niets uit te betalen.")
    public record NothingDue() implements Reason {}
}
