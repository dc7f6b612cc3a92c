package org.tallystick.contracts.entitlement;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.tallystick.contract.AlwaysPossible;
import org.tallystick.contract.Call;
import org.tallystick.contract.Event;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.Unit;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxItems;

/**
 * The records of {@link Entitlement} for rights, and for the letters and cards that give access to them.
 *
 * <p>The id of a right is a pseudonym for one person in one scheme. It has the form of an account, and no keys.
 */
public abstract class RightRecords extends SchemeRecords {
    RightRecords(String id, int version, Record settings) {
        super(id, version, settings);
    }

    /**
     * A person's right.
     *
     * @param onPaper the part of what is left that open coupons and PIN cards hold; only they can spend it
     * @param lastPayment the block time of its last exact payment
     * @param claims the number of its last claim
     */
    public record Right(
            Scheme scheme,
            Budget budget,
            @Unit(CENTS) Amount onPaper,
            boolean blocked,
            Instant lastPayment,
            long claims) {
        /** Returns the amount available to a phone or for new coupons and PIN cards. */
        public Amount free() {
            return budget.left().minus(onPaper);
        }

        Right withBudget(Budget next) {
            return new Right(scheme, next, onPaper, blocked, lastPayment, claims);
        }

        Right withOnPaper(Amount next) {
            return new Right(scheme, budget, next, blocked, lastPayment, claims);
        }

        Right withBlocked(boolean next) {
            return new Right(scheme, budget, onPaper, next, lastPayment, claims);
        }

        Right withPaymentAt(Instant time) {
            return new Right(scheme, budget, onPaper, blocked, time, claims);
        }

        Right withNextClaim() {
            return new Right(scheme, budget, onPaper, blocked, lastPayment, claims + 1);
        }
    }

    /** The two people who can each have a phone for a right. An adult is the first. */
    public enum Parent {
        /** The first. */
        FIRST,
        /** The second. */
        SECOND
    }

    /** The key of a parent's letter. */
    public record LetterId(AccountId right, Parent parent) {}

    /**
     * A parent's current letter.
     *
     * @param key the account of the key that follows from its code
     * @param order the id of the order that issued it
     * @param phone the card that it has led to; empty until it is used
     * @param activated when it was used
     */
    public record Letter(AccountId key, Hash order, Optional<AccountId> phone, Optional<Instant> activated) {}

    /** Where the key of a card is. */
    public enum Medium {
        /** In a beneficiary's phone. */
        PHONE,
        /** Printed on a card, which pays only with a {@link PaymentRecords.PinCheck}. */
        CARD,
        /** Printed on a coupon, which pays once. */
        COUPON
    }

    /** Whether a card can pay. Only an active one ever changes. */
    public enum CardState {
        /** The card can pay. */
        ACTIVE,
        /** It was blocked, or its letter was replaced. */
        BLOCKED,
        /** A coupon has paid. */
        SPENT,
        /** A phone has moved to another key. */
        MOVED
    }

    /**
     * The PIN key and daily limit of a PIN card.
     *
     * @param key the account that signs after it has checked the PIN
     * @param daily the card's daily limit
     * @param day the last day on which it paid, or that of its issue
     * @param spent what it paid on that day
     */
    public record Pin(
            AccountId key,
            @Unit(CENTS) Amount daily,
            LocalDate day,
            @Unit(CENTS) Amount spent) {
        /** What the card has paid on the present day. */
        public Amount spentOn(LocalDate today) {
            return day.equals(today) ? spent : Amount.ZERO;
        }
    }

    /**
     * A key that pays from one right.
     *
     * @param order the id of the order that issued the paper, or the letter from which the phone has its access
     * @param holds what paper can still pay; zero for a phone
     * @param pin only for the medium {@link Medium#CARD}
     */
    public record Card(
            AccountId right,
            Medium medium,
            Hash order,
            CardState state,
            @Unit(CENTS) Amount holds,
            Optional<Pin> pin) {
        /** Whether it can pay. */
        public boolean isActive() {
            return state == CardState.ACTIVE;
        }

        Card with(CardState nextState, Amount nextHolds) {
            return new Card(right, medium, order, nextState, nextHolds, pin);
        }

        Card withPin(Pin next) {
            return new Card(right, medium, order, state, holds, Optional.of(next));
        }
    }

    /** A new key agrees to become a card of a right. Its number must differ from those of the card's passes. */
    public record Possession(AccountId right, Medium medium, long number, Instant validUntil) implements Statement {
        @Override
        public Optional<AccountId> submitter() {
            return Optional.empty();
        }
    }

    /** The reason for a grant's amount. The list is fixed, since a ground stays on the ledger permanently. */
    public enum Ground {
        /** The decision that granted it. */
        DECISION,
        /** The office has made a mistake. */
        MISTAKE,
        /** The circumstances have changed. */
        REVIEW,
        /** The beneficiary has objected. */
        OBJECTION
    }

    /**
     * An issuer grants a right. Reverts if the id already exists.
     *
     * @param letters the keys of the first and the second parent's letter; none for a person without a phone
     */
    public record Issue(
            Scheme scheme,
            AccountId right,
            Quantity amount,
            @MaxItems(2) List<AccountId> letters) implements Call<Void> {}

    /** An issuer raises or lowers a grant, never below what is spent, reserved or on paper. */
    public record Correct(AccountId right, Quantity granted, Ground ground) implements Call<Void> {}

    /** A clerk or issuer stops a right's payments, claims and payouts. */
    @AlwaysPossible
    public record BlockRight(AccountId right) implements Call<Void> {}

    /** An issuer ends the block of a right, unless it was blocked after the order was prepared. */
    public record UnblockRight(AccountId right) implements Call<Void> {}

    /** An issuer gives a parent a new letter. That parent's earlier letter and phone stop working. */
    public record IssueLetter(AccountId right, Parent parent, AccountId key) implements Call<Void> {}

    /** A clerk or issuer revokes a parent's letter and phone, even if the phone has moved to another key. */
    @AlwaysPossible
    public record RevokeLetter(AccountId right, Parent parent) implements Call<Void> {}

    /**
     * An issuer revokes both letters and phones of a right, so that it can pass to another family. Reverts with
     * {@link MoneyUnderWay} while any amount is on paper, reserved or owed, or if a bill was claimed since the issuer read the
     * right.
     *
     * @param claims {@link Right#claims} at that time
     */
    public record ReleaseRight(AccountId right, long claims) implements Call<Void> {}

    /** An issuer puts part of a right on a coupon. What its one payment leaves goes back to the right. */
    public record IssueCoupon(Signed<Possession> key, Quantity value) implements Call<Void> {}

    /**
     * An issuer puts part of a right on a PIN card.
     *
     * @param daily its daily limit
     * @param pinKey the account that signs after it has checked the PIN; not the card's own
     */
    public record IssueCard(Signed<Possession> key, Quantity value, Quantity daily, AccountId pinKey)
            implements Call<Void> {}

    /** An issuer puts more of its right on a PIN card. */
    public record TopUp(AccountId card, Quantity amount) implements Call<Void> {}

    /** A clerk or issuer permanently blocks a card. Its balance returns to the right. */
    @AlwaysPossible
    public record BlockCard(AccountId card) implements Call<Void> {}

    /** Returns a right. It reveals a person's balance, so a gateway must not expose it to shops. */
    public record RightOf(AccountId right) implements Query<Optional<Right>> {}

    /** Returns a card. It reveals the card's balance, so a gateway must not expose it to shops. */
    public record CardOf(AccountId card) implements Query<Optional<Card>> {}

    /** Returns a parent's current letter. */
    public record LetterOf(AccountId right, Parent parent) implements Query<Optional<Letter>> {}

    /** A right was issued or corrected. */
    public record Granted(Scheme scheme, AccountId right, Quantity before, Quantity granted, Ground ground)
            implements Event {}

    /** A right was blocked or unblocked. */
    public record BlockSet(AccountId right, boolean blocked) implements Event {}

    /** A parent has got a letter after the issue of the right. */
    public record LetterIssued(AccountId right, Parent parent) implements Event {}

    /** A parent's letter was revoked. */
    public record LetterRevoked(AccountId right, Parent parent) implements Event {}

    /** A letter has activated a phone. */
    public record Activated(Scheme scheme, AccountId right, Parent parent, AccountId card) implements Event {}

    /** A coupon or PIN card was issued, or holds more. */
    public record PutOnPaper(AccountId right, AccountId card, Medium medium, Quantity amount) implements Event {}

    /** A card was blocked, or has moved to another key. */
    public record CardEnded(AccountId right, AccountId card, CardState state) implements Event {}

    /** The right exists already. */
    public record AlreadyIssued(AccountId right) implements Reason {}

    /** There is no such right or card. */
    public record NoRight() implements Reason {}

    /** The right is blocked. */
    public record Blocked() implements Reason {}

    /** The right's present family still has paper, a reservation, or money of a bill. */
    public record MoneyUnderWay() implements Reason {}

    /** The card is not active. */
    public record CardUnusable(CardState state) implements Reason {}

    /** The card has another medium than this needs, or its PIN key is its own. */
    public record WrongMedium() implements Reason {}

    /** The letter is unknown, used or replaced; or both parents would get the same. */
    public record WrongLetter() implements Reason {}

    /** One right would be worth more than the terms allow. */
    public record AboveMaximum(Quantity each) implements Reason {}

    /** The right or card has insufficient funds. The balance is omitted, since a shop reads this. */
    public record NotEnoughLeft() implements Reason {}

    /** The amount is below the smallest one. */
    public record TooSmall(Quantity smallest) implements Reason {}
}
