package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contracts.entitlement.PaymentRecords.Due;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PayoutRecords.EntryUsed;
import org.tallystick.contracts.entitlement.PayoutRecords.NotOpen;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.PayoutRecords.Refunded;
import org.tallystick.contracts.entitlement.PayoutRecords.Repay;
import org.tallystick.contracts.entitlement.PayoutRecords.WriteOff;
import org.tallystick.contracts.entitlement.RightRecords.NotEnoughLeft;
import org.tallystick.contracts.entitlement.SchemeRecords.Leave;
import org.tallystick.contracts.entitlement.SchemeRecords.OverBudget;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.SetState;
import org.tallystick.contracts.entitlement.SchemeRecords.State;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

class RefundRulesTest extends EntitlementFixture {
    /** A payment that is paid out and then refunded. */
    private PaymentId counterClaim(long cents) throws ContractRevert {
        PaymentId paid = pay(cents);
        payOut(payee, cents);
        harness.call(shop, new Refund(paid, cents(cents)));
        return paid;
    }

    @Test
    void payingPayingOutAndRefundingMakesNoMoney() throws Exception {
        counterClaim(30_000);
        assertThat(balance()).isEqualTo(balance(0, 30_000, 30_000, 0));
        AccountId second = admitted("second shop");
        assertReverts(new NotEnoughLeft(), () -> pay(phone, second, Mode.EXACT, Product.ANY, 2));
    }

    @Test
    void theBeneficiaryImmediatelyGetsWhatUnpaidEarningsCoverAndTheRestFromLaterOnes() throws Exception {
        AccountId other = beneficiary("other", SCHEME, cents(30_000));
        PaymentId paid = pay(20_000);
        payOut(payee, 16_000);
        harness.call(shop, new Refund(paid, cents(15_000)));
        assertThat(harness.events()).containsExactly(new Refunded(paid, shop, cents(15_000), Amount.of(11_000)));
        assertThat(budget()).isEqualTo(budget(30_000, 0, 20_000, 4_000));
        assertReverts(new NotOpen(Amount.of(5_000)), () -> order(new Refund(paid, cents(5_001))));
        assertReverts(new NotOpen(Amount.ZERO), () -> payOut(payee, 1));
        pay(other, shop, Mode.EXACT, Product.ANY, 25_000);
        assertThat(budget()).isEqualTo(budget(30_000, 0, 20_000, 15_000));
        assertThat(balance()).isEqualTo(balance(14_000, 0, 16_000, 0));
    }

    @Test
    void aPaymentCoversFourCounterClaimsAndAKeeperTheRest() throws Exception {
        List<PaymentId> paid = List.of(pay(100), pay(100), pay(100), pay(100), pay(100), pay(100));
        payOut(payee, 600);
        for (PaymentId id : paid) {
            harness.call(shop, new Refund(id, cents(100)));
        }
        pay(1_000);
        assertThat(balance()).isEqualTo(balance(600, 200, 600, 0));
        assertThat(payment(paid.get(4)).uncovered()).isEqualTo(Amount.of(100));
        assertReverts(new NotOpen(Amount.of(400)), () -> payOut(payee, 401));
        assertThat(harness.runDue()).isOne();
        assertThat(balance()).isEqualTo(balance(400, 0, 600, 0));
        assertThat(harness.query(new Due(harness.now()))).isEmpty();
    }

    @Test
    void aRepaymentCoversACounterClaimOnce() throws Exception {
        counterClaim(1_000);
        harness.order(PAYERS, new Repay(payee, Amount.of(400), hash("credit")));
        assertReverts(new EntryUsed(), () -> harness.order(PAYERS, new Repay(payee, Amount.of(400), hash("credit"))));
        assertReverts(
                new NotOpen(Amount.of(600)),
                () -> harness.order(PAYERS, new Repay(payee, Amount.of(601), hash("more"))));
        assertThat(budget()).isEqualTo(budget(30_000, 0, 1_000, 400));
        assertThat(balance()).isEqualTo(balance(0, 600, 1_000, 400));
    }

    @Test
    void aWriteOffIsBorneByTheBudget() throws Exception {
        beneficiary("second", SCHEME, cents(30_000));
        beneficiary("third", SCHEME, cents(30_000));
        PaymentId paid = counterClaim(20_000);
        assertReverts(new OverBudget(Amount.of(10_000)), () -> order(new WriteOff(paid, Amount.of(10_001))));
        order(new WriteOff(paid, Amount.of(10_000)));
        assertThat(budget().left()).isEqualTo(Amount.of(20_000));
        assertReverts(new OverBudget(Amount.ZERO), () -> beneficiary("fourth", SCHEME, cents(2)));
    }

    @Test
    void refundsContinueAfterTheShopHasLeftAndTheSchemeHasClosed() throws Exception {
        PaymentId paid = pay(200);
        harness.call(shop, new Leave(SCHEME));
        order(new SetState(SCHEME, State.CLOSED));
        harness.call(shop, new Refund(paid, cents(100)));
        order(new Refund(paid, cents(100)));
        assertThat(budget()).isEqualTo(budget(30_000, 0, 200, 200));
    }
}
