package org.tallystick.examples.municipality.till;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.Operation;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.SchemeRecords.Measure;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Address;
import org.tallystick.model.AccountId;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** What a phone and a till say to one another. The payment itself is the shop's own transaction, with the pass that it gets here. */
public final class CheckoutOperations {
    private static final int MAX_CARDS = 32;
    private static final int MAX_CODE_BYTES = 40;

    private CheckoutOperations() {}

    /** How far a checkout is. It never goes back. */
    public enum Stage {
        /** The phone shows its code. */
        SHOWING,
        /** A till waits for the holder. */
        ASKED,
        /** The holder has signed, and the ledger has no payment yet. */
        AGREED,
        /** The holder has signed, and the till has given up. The shop still has the pass, so the phone must void it. */
        ABANDONED,
        /** The ledger has the payment. */
        BOOKED,
        /** It is over, and the shop has nothing. */
        ENDED
    }

    /**
     * What a phone asks its holder. Name and address are those that two officers have admitted.
     *
     * @param number of the pass; the service draws it, so that a holder cannot answer with a pass that has paid before
     */
    public record TillQuestion(
            AccountId shop,
            String shopName,
            Address address,
            AccountId card,
            Scheme scheme,
            Quantity amount,
            long number) {
        /** The id that the payment gets. */
        public PaymentId payment() {
            return new PaymentId(card, number);
        }
    }

    /**
     * What the phone shows. Both codes only let one shop ask one question.
     *
     * @param code the text of the QR code
     * @param digits to say aloud
     * @param agreed what the holder has signed
     */
    public record PhoneView(
            String code,
            String digits,
            Stage stage,
            Optional<TillQuestion> question,
            Optional<Quantity> agreed,
            Optional<Booking> booking) {}

    /** What the till that asked knows. It is not told why a checkout has ended. */
    public record TillView(Stage stage, Optional<Signed<Pass>> pass) {}

    /** A card that can pay at the caller's shop, with the cents of one unit. Only a coupon has a value: that which is printed on it. */
    public record UsableCard(
            AccountId card, Scheme scheme, String title, Measure measure, long price, Optional<Quantity> value) {}

    /** A phone begins to show a code for some of its keys. While a yes is neither booked nor void, it gets that checkout back. */
    public record OpenCheckout(@MaxItems(MAX_CARDS) List<AccountId> cards) implements Operation.Write<PhoneView> {}

    /** The phone waits some seconds for another stage than it has seen. Refused with {@code NotShowing} once the code is gone. */
    public record WatchCheckout(@MaxBytes(MAX_CODE_BYTES) String code, Stage seen)
            implements Operation.Read<PhoneView> {}

    /** The holder agrees to the amount, or to less. Without a pass the holder refuses or leaves. */
    public record AnswerTill(@MaxBytes(MAX_CODE_BYTES) String code, Optional<Signed<Pass>> pass)
            implements Operation.Write<Void> {}

    /** A phone voids a pass with a {@code Decline}, at most 20 a day. Answers the payment's booking if the shop was first. */
    public record VoidPass(Signed<Instruction> decline) implements Operation.Write<Optional<Booking>> {}

    /** A till asks in which schemes a phone can pay, by its QR code or digits. If in none, it is refused with the reason. */
    public record ScanPhone(@MaxBytes(MAX_CODE_BYTES) String code) implements Operation.Read<List<UsableCard>> {}

    /** The same for the accounts of a coupon, a PIN card or an offline code. */
    public record ScanCards(@MaxItems(MAX_CARDS) List<AccountId> cards) implements Operation.Read<List<UsableCard>> {}

    /** For a paper list: the scheme of a coupon, also if that is used or the scheme has ended. The answer lists no cards. */
    public record SchemeOfCoupon(AccountId coupon) implements Operation.Read<CardList> {}

    /** A till puts the one question that a code allows. */
    public record AskHolder(@MaxBytes(MAX_CODE_BYTES) String code, Scheme scheme, Quantity amount)
            implements Operation.Write<Void> {}

    /** The till that asked waits some seconds for the answer. */
    public record AwaitHolder(@MaxBytes(MAX_CODE_BYTES) String code) implements Operation.Read<TillView> {}

    /** The till that asked has booked the sale, or gives up. The phone then learns at once what the ledger has. */
    public record EndCheckout(@MaxBytes(MAX_CODE_BYTES) String code) implements Operation.Write<Void> {}

    /** A till asks what it needs without connection, for each running scheme in which its shop takes part. */
    public record WorkingCards() implements Operation.Read<List<CardList>> {}

    /**
     * The phones and coupons that work in a scheme, whether or not anything is left on them.
     *
     * @param price the cents of one unit
     * @param cards the first 20 hexadecimal digits of each account
     */
    public record CardList(Scheme scheme, String title, Measure measure, long price, List<String> cards) {}
}
