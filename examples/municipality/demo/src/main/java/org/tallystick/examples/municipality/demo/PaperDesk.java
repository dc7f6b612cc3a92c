package org.tallystick.examples.municipality.demo;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.Ledger;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PinCheck;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.RightRecords.RightOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.paper.PaperOperations;
import org.tallystick.examples.municipality.paper.PaperOperations.CardShare;
import org.tallystick.examples.municipality.paper.PaperOperations.CheckPin;
import org.tallystick.examples.municipality.paper.PaperOperations.IssueCoupons;
import org.tallystick.examples.municipality.paper.PaperOperations.IssuePinCard;
import org.tallystick.examples.municipality.paper.PaperOperations.PrintPinLetter;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** HTTP client that simulates the card and coupon screens, and signs with printed codes like a point of sale. */
public final class PaperDesk {
    /** An active PIN card and the order that issued it. */
    public record PinCard(PrintedCode code, Hash order, String pin) {
        /** The card's key in a scheme. */
        public PrivateKey key(Scheme scheme) {
            return code.key(scheme.name());
        }

        /** Returns a copy with a different entered PIN. */
        public PinCard withPin(String typed) {
            return new PinCard(code, order, typed);
        }
    }

    private static final Duration PASS_LIFETIME = Duration.ofMinutes(5);

    private PaperDesk() {}

    /** Has two officers issue coupons of equal value. Returns their codes. */
    public static List<PrintedCode> coupons(DemoTown town, AccountId right, int count, Quantity value) {
        List<PrintedCode> codes = couponCodes(count);
        town.carryOut(couponsOf(town, right, codes, value));
        return codes;
    }

    /** Generates codes that have not been issued as coupons yet. */
    public static List<PrintedCode> couponCodes(int count) {
        return Stream.generate(() -> PrintedCode.random(PaperOperations.COUPON_KIND))
                .limit(count)
                .toList();
    }

    /** Builds the request that the preparer's browser sends for these codes. */
    public static IssueCoupons couponsOf(DemoTown town, AccountId right, List<PrintedCode> codes, Quantity value) {
        return new IssueCoupons(
                codes.stream()
                        .map(code -> possession(town, code.key(""), right, Medium.COUPON))
                        .toList(),
                value);
    }

    /** Two officers issue a card for one right, and the second prints its PIN letter. */
    public static PinCard card(DemoTown town, AccountId right, Quantity value, Quantity daily) {
        PrintedCode code = PrintedCode.random(PaperOperations.CARD_KIND);
        return card(town, code, List.of(share(town, code, right, value, daily)));
    }

    /** Issues one card for several of a person's rights. */
    public static PinCard card(DemoTown town, PrintedCode code, List<CardShare> shares) {
        Hash order = town.carryOut(new IssuePinCard(shares)).draftOrder();
        return new PinCard(
                code, order, town.officer(1).call(new PrintPinLetter(order)).pin());
    }

    /** Builds the data that the preparer's browser sends for one right on a card. */
    public static CardShare share(DemoTown town, PrintedCode code, AccountId right, Quantity value, Quantity daily) {
        Scheme scheme = town.query(new RightOf(right)).orElseThrow().scheme();
        return new CardShare(possession(town, code.key(scheme.name()), right, Medium.CARD), value, daily);
    }

    /** The sale that a shop books for a coupon. */
    public static Pay couponSale(DemoTown town, PrintedCode coupon, AccountId shop, Trade trade, Quantity amount) {
        Pass pass = new Pass(
                Mode.UP_TO,
                Optional.of(shop),
                trade.product(),
                amount,
                0,
                town.now().plus(PASS_LIFETIME));
        return Pay.of(sign(town, pass, coupon.key("")));
    }

    /** Verifies a card's PIN as a shop. Returns the sale, ready to book. */
    public static Pay cardSale(DemoTown town, PinCard card, Scheme scheme, Signer shop, Trade trade, Quantity amount) {
        ApplicationClient till = town.client(shop);
        Signed<Pass> pass = exactPass(town, card.key(scheme), till.account(), trade, amount);
        Signed<PinCheck> check = till.call(new CheckPin(pass, card.pin()));
        return new Pay(pass, Optional.of(check), trade.product(), amount, Optional.empty());
    }

    /** Returns the pass that a point of sale signs with a PIN card's key. */
    public static Signed<Pass> exactPass(DemoTown town, Signer card, AccountId shop, Trade trade, Quantity amount) {
        long number = Secrets.random().word(0) & Long.MAX_VALUE;
        Instant end = town.now().plus(PASS_LIFETIME);
        return sign(town, new Pass(Mode.EXACT, Optional.of(shop), trade.product(), amount, number, end), card);
    }

    private static Signed<Possession> possession(DemoTown town, Signer key, AccountId right, Medium medium) {
        Instant end = town.now().plus(PaperOperations.ORDER_LIFETIME).plus(Duration.ofDays(1));
        return sign(town, new Possession(right, medium, -1, end), key);
    }

    private static <S extends Statement> Signed<S> sign(DemoTown town, S statement, Signer key) {
        Ledger ledger = town.ledger();
        return ledger.state()
                .codec(Pay.class)
                .sign(ledger.chainId(), statement, AccountCodec.idOf(key.publicKey()), key);
    }
}
