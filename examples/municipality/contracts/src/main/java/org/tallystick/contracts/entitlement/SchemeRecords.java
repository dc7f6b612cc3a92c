package org.tallystick.contracts.entitlement;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.AllowedWhilePaused;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Unit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** The records of {@link Entitlement} for schemes and shops. */
public final class SchemeRecords {
    /** The unit of every amount other than a {@link Quantity}, also in a scheme of uses. */
    static final String CENTS = "EUR/100";

    private SchemeRecords() {}

    /** The unit in which a scheme's beneficiaries see amounts. */
    public enum Measure {
        /** Cents. */
        MONEY,
        /** A number of uses at a fixed unit price. */
        USES
    }

    /** An amount as a beneficiary sees it. The state stores its value in cents. */
    public record Quantity(
            Measure measure,
            @Unit("measure: MONEY=EUR/100, USES=uses") Amount units) {
        /** Creates a non-negative amount of money. */
        public static Quantity cents(long cents) {
            return new Quantity(Measure.MONEY, Amount.of(cents));
        }

        /** Creates a non-negative number of uses. */
        public static Quantity uses(long uses) {
            return new Quantity(Measure.USES, Amount.of(uses));
        }
    }

    /**
     * The first segment of a scheme's name, such as {@code delft}. Suspensions, periods and bank entries apply to all its
     * schemes.
     */
    public record Town(@MaxBytes(64) String name) {
        /** Accepts only ASCII letters, digits, '-' and '_'. */
        public Town {
            Identifiers.requireName(name);
        }
    }

    /** The name of a scheme for one period, such as {@code delft/kindpakket/2026}, and the scope of its roles. */
    public record Scheme(@MaxBytes(64) String name) {
        /** Accepts only valid {@link Town} names, separated by a single '/'. */
        public Scheme {
            Identifiers.requirePath(name);
        }

        /** Returns the town that runs the scheme. */
        public Town town() {
            int slash = name.indexOf('/');
            return new Town(slash < 0 ? name : name.substring(0, slash));
        }
    }

    /** A product category code. */
    public record Product(@MaxBytes(32) String name) {
        /** No specific category. */
        public static final Product ANY = new Product("");

        /** Accepts only the empty name or a valid {@link Town} name. */
        public Product {
            if (!name.isEmpty()) {
                Identifiers.requireName(name);
            }
        }
    }

    /**
     * How people pay in a scheme. It is fixed once something is granted.
     *
     * @param measure the unit that beneficiaries see
     * @param price what a shop gets for one use; 1 where the measure is money
     * @param smallest the smallest payment, at least 1
     * @param claims whether bills are reimbursed to beneficiaries
     * @param pause an exact payment that follows the last one of its right sooner than this reverts; at most an hour
     * @param review one that follows sooner than this is held for review; at most an hour
     */
    public record Rules(
            Measure measure,
            @Unit(CENTS) Amount price,
            @Unit(CENTS) Amount smallest,
            boolean claims,
            Duration pause,
            Duration review) {
        private static final Duration DEFAULT_PAUSE = Duration.ofSeconds(5);
        private static final Duration DEFAULT_REVIEW = Duration.ofSeconds(15);

        /**
         * Returns rules for money: minimum 2 cents, no claims. A repeat payment reverts within 5 s and is held for review
         * within 15 s.
         */
        public static Rules money() {
            return new Rules(Measure.MONEY, Amount.of(1), Amount.of(2), false, DEFAULT_PAUSE, DEFAULT_REVIEW);
        }

        /** Like {@link #money()}, but for uses at the given price in cents. */
        public static Rules uses(long price) {
            return new Rules(Measure.USES, Amount.of(price), Amount.of(price), false, DEFAULT_PAUSE, DEFAULT_REVIEW);
        }

        /** Returns a copy that allows reimbursement claims. */
        public Rules withClaims() {
            return new Rules(measure, price, smallest, true, pause, review);
        }

        /** Returns a copy with different minimum intervals between payments. Zero disables an interval. */
        public Rules withPauses(Duration pause, Duration review) {
            return new Rules(measure, price, smallest, claims, pause, review);
        }

        /** Converts cents to the beneficiary's unit, rounding down to whole uses. */
        public Quantity quantity(Amount cents) {
            return new Quantity(measure, Amount.of(cents.units() / price.units()));
        }
    }

    /**
     * The terms of a scheme.
     *
     * @param from the first moment at which people can pay, in 1970 or later
     * @param until from when on they no longer can, and the remainder expires; before 2200
     * @param budget what can be granted and written off in all; at most ten thousand million euros
     * @param each what one right can be worth
     */
    public record Terms(
            Instant from,
            Instant until,
            @Unit(CENTS) Amount budget,
            @Unit(CENTS) Amount each,
            Rules rules) {}

    /** The states of a scheme. */
    public enum State {
        /** Rights can be issued, but payments are not possible yet. */
        WAITING,
        /** Payments are accepted. */
        ACTIVE,
        /** Payments are suspended. */
        PAUSED,
        /** Nothing is issued or paid any more; refunds and payouts continue. */
        CLOSED
    }

    /**
     * The cents of one right, or of a whole scheme. Always granted = left + reserved + paid − refunded.
     *
     * @param refunded the refunds that beneficiaries have received, without open counter-claims
     */
    public record Budget(
            @Unit(CENTS) Amount granted,
            @Unit(CENTS) Amount reserved,
            @Unit(CENTS) Amount paid,
            @Unit(CENTS) Amount refunded) {
        static final Budget NONE = new Budget(Amount.ZERO, Amount.ZERO, Amount.ZERO, Amount.ZERO);

        /** Returns the remaining balance. */
        public Amount left() {
            return granted.plus(refunded).minus(paid).minus(reserved);
        }
    }

    /**
     * The stored state of a scheme.
     *
     * @param end that of its terms, on a clock that stops with the contract
     * @param totals the sums over its rights
     * @param writtenOff the counter-claims that its budget has borne
     */
    public record Plan(
            State state,
            Terms terms,
            Instant end,
            Budget totals,
            @Unit(CENTS) Amount writtenOff) {
        /** Returns the remaining budget. */
        public Amount remainingBudget() {
            return terms.budget().minus(totals.granted()).minus(writtenOff);
        }
    }

    /** The key of a scheme's day, in the ledger's time zone. */
    public record SchemeDay(Scheme scheme, LocalDate day) {}

    /** The payments that became final on a day, and that day's refunds to beneficiaries. */
    public record Turnover(
            long payments,
            @Unit(CENTS) Amount paid,
            @Unit(CENTS) Amount refunded) {
        static final Turnover NONE = new Turnover(0, Amount.ZERO, Amount.ZERO);
    }

    /** The spending limits for a product, in total and per person. */
    public record Limits(
            @Unit(CENTS) Amount all, @Unit(CENTS) Amount each) {}

    /** The key of a product's sales total: for one right, or overall if the right is absent. */
    public record Sold(Scheme scheme, Product product, Optional<AccountId> right) {}

    /** The only shop that sells a product, and the price of the one unit that each sale is for. */
    public record FixedPrice(AccountId shop, @Unit(CENTS) Amount price) {}

    /** The key of a right's use of a fixed-price product on one day, in the ledger's time zone. */
    public record DailyUse(Sold sold, LocalDate day) {}

    /** A product's limits, its fixed price if it has one, and its sales to all rights. */
    public record ProductTerms(
            Limits limits,
            Optional<FixedPrice> fixedPrice,
            @Unit(CENTS) Amount sold) {}

    /** A sum in cents. */
    public record Sum(@Unit(CENTS) Amount cents) {}

    /** The key of a shop across all of a town's schemes. */
    public record ShopId(Town town, AccountId shop) {}

    /** A shop's town-wide state: whether it is suspended, and its last sale number. */
    public record Shop(boolean suspended, long sales) {
        static final Shop NEW = new Shop(false, 0);
    }

    /** A payment recipient in a scheme: a shop's account or, for bills, a right's id. */
    public record Payee(Scheme scheme, AccountId account) {}

    /** A shop's latest participation request for a scheme. */
    public enum Wish {
        /** The shop has made no request. */
        NONE,
        /** The shop wants to participate. */
        JOIN,
        /** The shop does not want to participate. */
        LEAVE
    }

    /**
     * A shop's participation in a scheme. Only the shop sets {@code wish}, and only the town sets the other fields.
     *
     * @param products the products that the shop may sell; empty for all
     */
    public record Admission(
            Wish wish, boolean admitted, @MaxItems(16) List<Product> products) {
        static final Admission NONE = new Admission(Wish.NONE, false, List.of());

        /** Whether both the town and the shop agree to participation. Suspension is stored in {@link Shop}. */
        public boolean takesPart() {
            return admitted && wish != Wish.LEAVE;
        }
    }

    /** The key under which an account's consumption of a role's allowance is tracked. */
    public record Mandate(AccountId account, @MaxBytes(32) String role) {}

    /**
     * An issuer creates a scheme in the waiting state, or changes its terms. After the first grant, the end and the maximum per
     * right can only increase, the budget cannot fall below the amount used, and everything else is immutable.
     */
    public record SetScheme(Scheme scheme, Terms terms) implements Call<Void> {}

    /**
     * Starts, pauses, resumes or closes a scheme. Requires an issuer. A scheme cannot return to waiting, and closing is final.
     * An order cannot resume a scheme that was paused after the order was prepared, or close one that has since been resumed or
     * given new terms.
     */
    public record SetState(Scheme scheme, State state) implements Call<Void> {}

    /** Pauses an active scheme. Requires a clerk or issuer. */
    @AllowedWhilePaused
    public record Pause(Scheme scheme) implements Call<Void> {}

    /** Limits a product's sales, which are counted from when its first limit is set. Requires an issuer. */
    public record SetLimits(Scheme scheme, Product product, Limits limits) implements Call<Void> {}

    /**
     * Makes a product a personal offer of one participating shop: each sale is for exactly this price, and a right can buy it
     * once a day. Requires an issuer, and {@link SetLimits} first. The price is final, since the limits are in cents.
     */
    public record SetPrice(Scheme scheme, Product product, FixedPrice fixedPrice) implements Call<Void> {}

    /** Applies for the sender to participate as a shop, or reverses its {@link Leave}. */
    public record Join(Scheme scheme) implements Call<Void> {}

    /** Withdraws the sender's shop from the scheme. Its earnings are still paid out. */
    public record Leave(Scheme scheme) implements Call<Void> {}

    /**
     * Admits a shop for the given products, or for all if the list is empty. Requires an issuer. Reverts if the shop was
     * dismissed or admitted after the order was prepared.
     */
    public record Admit(
            Scheme scheme, AccountId shop, @MaxItems(16) List<Product> products) implements Call<Void> {}

    /** Removes a shop from one scheme. Its earnings are still paid out. Requires an issuer. */
    public record Dismiss(Scheme scheme, AccountId shop) implements Call<Void> {}

    /** Suspends a shop's sales, refunds and payouts in all schemes. Requires a clerk or issuer with town-wide scope. */
    @AllowedWhilePaused
    public record Suspend(Town town, AccountId shop) implements Call<Void> {}

    /** Lifts a suspension, unless one was imposed after the order was prepared. Requires an issuer with town-wide scope. */
    public record Reinstate(Town town, AccountId shop) implements Call<Void> {}

    /** State, terms and totals of a scheme. */
    public record PlanOf(Scheme scheme) implements Query<Optional<Plan>> {}

    /** Queries a product that has limits. */
    public record ProductOf(Scheme scheme, Product product) implements Query<Optional<ProductTerms>> {}

    /** Returns the total that a scheme's beneficiaries can still spend, excluding expired amounts. */
    public record Spendable(Scheme scheme, Instant now) implements Query<Sum> {}

    /** Queries a shop's town-wide state. */
    public record ShopOf(Town town, AccountId shop) implements Query<Shop> {}

    /** Queries a shop's participation in a scheme. */
    public record AdmissionOf(Scheme scheme, AccountId shop) implements Query<Admission> {}

    /** Queries how much of a role's allowance an account has used, across all scopes and years. */
    public record UsedOf(Mandate mandate) implements Query<Sum> {}

    /** A scheme was created, or its terms or state changed. */
    public record SchemeSet(Scheme scheme, State state, Terms terms) implements Event {}

    /** A shop's application or admission changed. */
    public record AdmissionSet(Scheme scheme, AccountId shop, Admission admission) implements Event {}

    /** A shop was suspended or reinstated. */
    public record SuspensionSet(Town town, AccountId shop, boolean suspended) implements Event {}

    /** There is no such scheme. */
    public record NoScheme() implements Reason {}

    /** The scheme's state does not allow this call. */
    public record WrongState(State state) implements Reason {}

    /** The terms violate the limits documented in {@link Terms} and {@link Rules}. */
    public record ImpossibleTerms() implements Reason {}

    /** The new terms would reduce rights that are already granted. */
    public record TermsFixed() implements Reason {}

    /** The time is outside the permitted period. */
    public record OutsideTerm(Instant from, Instant until) implements Reason {}

    /** The scheme uses another unit. */
    public record WrongMeasure(Measure measure) implements Reason {}

    /** The budget of the scheme would be exceeded. */
    public record OverBudget(@Unit(CENTS) Amount room) implements Reason {}

    /** The shop does not participate, or is not admitted for this product. */
    public record NotAdmitted() implements Reason {}

    /** The shop is suspended. */
    public record Suspended() implements Reason {}

    /** The account is already registered as a shop, right or card, and cannot be reused. */
    public record AccountInUse(AccountId account) implements Reason {}
}
