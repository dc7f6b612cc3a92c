package org.tallystick.examples.municipality.paper;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Summary;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.PinCheck;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.Address;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** Coupon and PIN card operations for officers, points of sale and parents. See {@code docs/paper.md} for permissions. */
public final class PaperOperations {
    /** The first character of a coupon's code. Its key is that of the code, without a purpose. */
    public static final char COUPON_KIND = 'B';

    /** The first character of a PIN card's code. It has a key for each right, with the name of the scheme as purpose. */
    public static final char CARD_KIND = 'P';

    /** How long a card or coupon order can await approval. A key's {@link Possession} must be valid as long. */
    public static final Duration ORDER_LIFETIME = Duration.ofDays(14);

    private PaperOperations() {}

    /** Prepares coupons of one value for one entitlement. The server receives proofs of possession, never the codes. */
    public record IssueCoupons(@MaxItems(20) List<Signed<Possession>> keys, Quantity value)
            implements Operation.Write<Draft> {}

    /** A PIN card's balance and daily limit for one entitlement. */
    public record CardShare(Signed<Possession> key, Quantity value, Quantity daily) {}

    /** Prepares a PIN card for some rights of one person. The person's earlier card is blocked with its approval. */
    public record IssuePinCard(@MaxItems(8) List<CardShare> shares) implements Operation.Write<Draft> {}

    /** Prepares more credit for one key of a PIN card. */
    public record TopUpCard(AccountId card, Quantity amount) implements Operation.Write<Draft> {}

    /** Immediately and permanently blocks coupons, and PIN cards with all their keys. For an officer or the family's phone. */
    public record BlockPaper(@MaxItems(100) List<AccountId> cards) implements Operation.Write<Void> {}

    /** Prepares an order that reverses a coupon payment. The credit returns to the entitlement, not to the coupon. */
    public record ReverseCoupon(AccountId coupon) implements Operation.Write<Draft> {}

    /** For an officer: the working PIN cards whose letter nobody has printed. */
    public record ListPinLetters() implements Operation.Read<List<DuePinLetter>> {}

    /**
     * A PIN letter to print.
     *
     * @param order that issued the card
     * @param mayPrint false for the person who prepared that, and so has seen the code
     */
    public record DuePinLetter(Hash order, String preparer, Instant at, boolean mayPrint) {}

    /** Gives the PIN of a card once, and never to the person who prepared it. Only then can the card pay. */
    public record PrintPinLetter(Hash order) implements Operation.Write<PinLetter> {}

    /** What a PIN letter says. */
    public record PinLetter(String parent, Address address, String holder, String pin) {
        /** Without the PIN and the names, which must not reach a log. */
        @Override
        public String toString() {
            return "a PIN letter";
        }
    }

    /**
     * A shop asks the PIN key to sign a card's exact pass. Rejected with {@code WrongPin}, {@code PinLocked} or {@code PinNotSent};
     * and after a right PIN with {@code CardHasLess}, whose {@code measure} and {@code units} say what the card can pay today.
     */
    public record CheckPin(Signed<Pass> pass, @MaxBytes(16) String pin) implements Operation.Write<Signed<PinCheck>> {
        /** Without the PIN, which must not reach a log. */
        @Override
        public String toString() {
            return "a check of a PIN";
        }
    }

    /** The status of a coupon or PIN card key. */
    public enum PaperStanding {
        /** It can pay. */
        WORKS,
        /** Its PIN letter has not been printed. */
        AWAITS_PIN,
        /** Its PIN was wrong too often. */
        LOCKED,
        /** It was blocked or replaced. */
        BLOCKED,
        /** The coupon has paid. */
        SPENT
    }

    /** Where and when paper has paid, and how much of that has been given back. */
    public record PaperSale(AccountId shop, String name, Instant at, Quantity amount, Quantity refunded) {}

    /**
     * A coupon, or a PIN card's key for one right.
     *
     * @param value all that was put on it
     * @param sales the last five
     * @param order with the names of both officers; only for staff
     */
    public record PaperView(
            AccountId card,
            AccountId right,
            String title,
            Medium medium,
            PaperStanding standing,
            Instant at,
            Quantity value,
            Quantity holds,
            Optional<Quantity> daily,
            List<PaperSale> sales,
            Optional<Summary> order) {}

    /** For an officer: the paper of some rights, the latest first. */
    public record ListPaper(@MaxItems(100) List<AccountId> rights) implements Operation.Read<List<PaperView>> {}

    /** For a phone: the paper that was made on the rights of its family. */
    public record MyPaper() implements Operation.Read<List<OwnPaper>> {}

    /** The paper of one member, the latest first. */
    public record OwnPaper(String name, List<PaperView> paper) {}

    /** For staff: all paper, 50 at a time and the latest first, from an offset on. */
    public record TracePaper(int offset) implements Operation.Read<List<PaperView>> {}
}
