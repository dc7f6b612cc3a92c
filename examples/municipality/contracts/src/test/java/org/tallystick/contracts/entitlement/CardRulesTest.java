package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.Signed;
import org.tallystick.contract.StatementRejected;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.PaymentRecords.Basis;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.WrongPass;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.BlockCard;
import org.tallystick.contracts.entitlement.RightRecords.Card;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.CardState;
import org.tallystick.contracts.entitlement.RightRecords.CardUnusable;
import org.tallystick.contracts.entitlement.RightRecords.IssueCard;
import org.tallystick.contracts.entitlement.RightRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.RightRecords.IssueLetter;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.RightRecords.TopUp;
import org.tallystick.contracts.entitlement.RightRecords.WrongMedium;
import org.tallystick.contracts.entitlement.SchemeRecords.AccountInUse;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

class CardRulesTest extends EntitlementFixture {
    @Test
    void paperNeverHoldsMoreThanIsLeft() throws Exception {
        AccountId coupon = coupon("first", 20_000);
        assertReverts(new NotEnoughLeft(), () -> coupon("second", 10_001));
        AccountId card = pinCard(9_000, 9_000);
        assertReverts(new NotEnoughLeft(), () -> order(new TopUp(card, cents(1_001))));
        assertReverts(new NotEnoughLeft(), () -> pay(1_001));
        order(new TopUp(card, cents(1_000)));
        assertThat(right().free()).isEqualTo(Amount.ZERO);
        harness.call(clerk, new BlockCard(coupon));
        pay(20_000);
        assertReverts(new CardUnusable(CardState.BLOCKED), () -> order(new TopUp(coupon, cents(2))));
    }

    @Test
    void aCouponNamesItsOrderAndItsPaymentNeverSaysThatTheBeneficiarySigned() throws Exception {
        AccountId coupon = coupon("coupon", 5_000);
        Card card = harness.query(new CardOf(coupon)).orElseThrow();
        assertThat(card.medium()).isEqualTo(Medium.COUPON);
        assertThat(harness.query(new ApprovalsContract.OrderOf(card.order()))).isPresent();
        assertReverts(new WrongPass(), () -> pay(coupon, shop, Mode.EXACT, Product.ANY, 3_000));
        assertThat(payment(pay(coupon, shop, Mode.UP_TO, Product.ANY, 3_000))
                        .sale()
                        .basis())
                .isEqualTo(Basis.COUPON);
    }

    @Test
    void aCouponPaysOnceAndItsRestGoesBack() throws Exception {
        AccountId coupon = coupon("coupon", 5_000);
        assertReverts(new WrongMedium(), () -> order(new TopUp(coupon, cents(2))));
        assertReverts(new NotEnoughLeft(), () -> pay(coupon, shop, Mode.UP_TO, Product.ANY, 5_001));
        harness.call(shop, new Refund(pay(coupon, shop, Mode.UP_TO, Product.ANY, 3_000), cents(1_000)));
        assertThat(right().free()).isEqualTo(Amount.of(28_000));
        assertReverts(new CardUnusable(CardState.SPENT), () -> pay(coupon, shop, Mode.UP_TO, Product.ANY, 2));
        assertReverts(new AccountInUse(coupon), () -> coupon("coupon", 5_000));
    }

    @Test
    void aThirdPartyAccountNeverBecomesACard() throws Exception {
        Signed<Possession> own = possession(phone, child, Medium.PHONE);
        Signed<Possession> forged =
                new Signed<>(own.ledger(), own.contract(), own.statement(), thirdParty, own.signatures());
        StatementRejected foreign = new StatementRejected(StatementRejected.Cause.FOREIGN_KEY);
        AccountId unused = harness.account("second letter");
        order(new IssueLetter(child, Parent.SECOND, unused));
        assertReverts(foreign, () -> instruct(unused, new Activate(forged)));
        assertReverts(foreign, () -> order(new IssueCoupon(forged, cents(100))));

        AccountId neighbour = beneficiary("neighbour", SCHEME, cents(100));
        for (AccountId willing : List.of(shop, neighbour, unused)) {
            assertReverts(
                    new AccountInUse(willing),
                    () -> instruct(unused, new Activate(possession(willing, child, Medium.PHONE))));
        }
        assertReverts(
                new WrongMedium(),
                () -> order(new IssueCoupon(possession(thirdParty, child, Medium.PHONE), cents(100))));
    }

    @Test
    void aCardDoesNotCheckItsOwnPin() {
        Signed<Possession> key = possession(pinKey, child, Medium.CARD);
        assertReverts(new WrongMedium(), () -> order(new IssueCard(key, cents(100), cents(100), pinKey)));
    }
}
