package org.tallystick.contracts.entitlement;

import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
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

/** The records of {@link Entitlement} for payments at shops, and for bills that are paid back. */
public abstract class PaymentRecords extends RightRecords {
    PaymentRecords(String id, int version, Record settings) {
        super(id, version, settings);
    }

    /** What a pass allows. */
    public enum Mode {
        /** Exactly its amount, at one shop, now. For a phone or a PIN card. */
        EXACT,
        /** The same, and the shop earns the amount only with the goods. For a phone. */
        RESERVATION,
        /** At most its amount, also for a sale of the last days. For a coupon, or a phone without connection. */
        UP_TO
    }

    /**
     * A card's consent to one payment.
     *
     * @param submitter the shop; only with {@link Mode#UP_TO} it may be empty, for any shop that takes part
     * @param product what is bought, or {@link Product#ANY}
     * @param validUntil at most 15 minutes ahead; for a phone with {@link Mode#UP_TO} the late days more, and for a coupon any
     */
    public record Pass(
            Mode mode, Optional<AccountId> submitter, Product product, Quantity amount, long number, Instant validUntil)
            implements Statement {}

    /** The PIN key's attestation that the correct PIN was entered for this pass of this card. The number belongs to the PIN key. */
    public record PinCheck(AccountId card, Pass pass, long number) implements Statement {
        @Override
        public Instant validUntil() {
            return pass.validUntil();
        }

        @Override
        public Optional<AccountId> submitter() {
            return pass.submitter();
        }
    }

    /** The card that paid and the number of its pass; for a bill, the right and the number of its claim. */
    public record PaymentId(AccountId source, long number) {}

    /** How a payment was authorised. Set by the contract, never by the caller. */
    public enum Basis {
        /** The beneficiary's phone signed the amount and the shop. */
        PHONE,
        /** The beneficiary's phone signed a maximum; the shop chose the amount. */
        PHONE_OFFLINE,
        /** A printed card was presented, and the PIN key signed. No beneficiary signed. */
        CARD_AND_PIN,
        /** A coupon was presented. No beneficiary signed. */
        COUPON,
        /** The beneficiary's phone signed a claim. */
        CLAIM,
        /** An issuer entered a bill. No beneficiary signed. */
        ORDER
    }

    /** The status of a payment. */
    public enum Booking {
        /** Reserved for the shop until it delivers. */
        RESERVED,
        /** Reserved until the town has reviewed it. */
        HELD,
        /** Reserved until the town has decided on the beneficiary's bill. */
        CLAIMED,
        /** The payee has earned it. */
        PAID,
        /** The amount has returned to the beneficiary. */
        CANCELLED
    }

    /**
     * The immutable part of a payment.
     *
     * @param payee the shop; for a bill the right
     * @param serial from 1 without gaps: of the shop's sales in the town, or of the right's claims
     * @param at the time of the sale, which with {@link Mode#UP_TO} is reported by the shop
     * @param day the date of that time in the ledger's time zone
     * @param due for a reservation: when anybody can confirm it, on a clock that stops with the contract
     * @param limited whether it counts towards the {@link Limits} of its product
     */
    public record Sale(
            Scheme scheme,
            AccountId right,
            AccountId payee,
            long serial,
            Product product,
            @Unit(CENTS) Amount amount,
            Basis basis,
            Instant at,
            LocalDate day,
            Optional<Instant> due,
            boolean limited) {
        /** Whether it pays back a bill. */
        public boolean isBill() {
            return basis == Basis.CLAIM || basis == Basis.ORDER;
        }

        Payee earner() {
            return new Payee(scheme, payee);
        }
    }

    /**
     * A payment.
     *
     * @param refunded what the payee has given back, or must
     * @param uncovered the part of that for which the beneficiary still waits: the counter-claim
     */
    public record Payment(
            Sale sale,
            Booking booking,
            @Unit(CENTS) Amount refunded,
            @Unit(CENTS) Amount uncovered) {}

    /** The key of a reservation, in the order in which they become due. */
    public record Deadline(Instant at, PaymentId payment) {}

    /**
     * The id of a claim. A right takes each once.
     *
     * @param request a hash over a random salt of 32 bytes and all of the request: expense, date, amount and the bill's bytes
     */
    public record Bill(AccountId right, Hash request) {}

    /** A maintenance call that any account may submit once it is due. */
    public sealed interface Chore extends Call<Void> permits Confirm, PayoutRecords.Offset {}

    /**
     * A shop books a sale. Sent again, it reverts with {@link AlreadyBooked}.
     *
     * @param pin for a PIN card, and for nothing else
     * @param soldAt only with {@link Mode#UP_TO}: the time of a sale that was made offline or on paper
     */
    public record Pay(
            Signed<Pass> pass,
            Optional<Signed<PinCheck>> pin,
            Product product,
            Quantity amount,
            Optional<Instant> soldAt)
            implements Call<Booking> {
        /** The sale that a phone's or coupon's pass describes, now. */
        public static Pay of(Signed<Pass> pass) {
            Pass terms = pass.statement();
            return new Pay(pass, Optional.empty(), terms.product(), terms.amount(), Optional.empty());
        }

        /** The id that the payment gets. */
        public PaymentId id() {
            return new PaymentId(pass.signer(), pass.statement().number());
        }
    }

    /**
     * A clerk or issuer releases a held payment, or an issuer confirms a reservation. After 14 days any account confirms a
     * reservation. A payment to a shop that is suspended or no longer takes part is cancelled instead.
     */
    public record Confirm(PaymentId payment) implements Call<Void>, Chore {}

    /** The shop or an issuer cancels what is not paid yet; a clerk only a held payment or a claim. */
    public record Cancel(PaymentId payment) implements Call<Void> {}

    /** A clerk or issuer approves the claim with exactly this request and amount. */
    public record ApproveClaim(Bill bill, Quantity amount) implements Call<Void> {}

    /** An issuer enters and approves a bill, for a person without a phone. */
    public record EnterBill(Bill bill, Product product, Quantity amount) implements Call<Void> {}

    /** A payment. */
    public record PaymentOf(PaymentId payment) implements Query<Optional<Payment>> {}

    /** The payment of a claim. */
    public record ClaimOf(Bill bill) implements Query<Optional<PaymentId>> {}

    /** The card data that a point of sale may see: no balance, and for a coupon its printed value. */
    public record AtTill(Scheme scheme, Medium medium, Optional<Quantity> value) {}

    /** Checks whether a shop can charge a card. Reverts as {@link Pay} would, except for checks that depend on the amount. */
    public record ScanOf(AccountId card, AccountId shop, Instant now) implements Query<AtTill> {}

    /** For a keeper: at most 100 reservations whose 14 days are over, and 100 payees with counter-claims to offset. */
    public record Due(Instant now) implements Query<List<Chore>> {}

    /** A payment was made, or has another booking. */
    public record Booked(PaymentId payment, AccountId payee, Quantity amount, Basis basis, Booking booking)
            implements Event {}

    /** The pass does not fit its card or this sale, or is valid for too long. */
    public record WrongPass() implements Reason {}

    /** The pass is for another amount, or for less. */
    public record OtherAmount(Quantity agreed) implements Reason {}

    /** The card's PIN key has not signed this pass. */
    public record PinNeeded() implements Reason {}

    /** The PIN card would exceed its limit for a day. */
    public record DailyLimit() implements Reason {}

    /** The sale was too long ago, or is dated ahead. */
    public record TooLate(int days) implements Reason {}

    /** The same right has just paid. */
    public record TooSoon() implements Reason {}

    /** The limit of a product for one person would be exceeded. */
    public record LimitReached() implements Reason {}

    /** The limit of a product for all people would be exceeded. */
    public record SoldOut() implements Reason {}

    /** There is no such payment or claim. */
    public record NoPayment() implements Reason {}

    /** The payment is not in the required status. */
    public record WrongBooking(Booking booking) implements Reason {}

    /** The same sale or claim was already booked; a point of sale recognises its own retry by the time. */
    public record AlreadyBooked(Booking booking, Instant at) implements Reason {}

    /** The scheme does not reimburse bills, or the beneficiary has made 100 claims. */
    public record NoClaims() implements Reason {}
}
