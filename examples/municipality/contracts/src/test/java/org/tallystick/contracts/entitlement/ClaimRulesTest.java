package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.HolderRecords.Claim;
import org.tallystick.contracts.entitlement.HolderRecords.Withdraw;
import org.tallystick.contracts.entitlement.PaymentRecords.AlreadyBooked;
import org.tallystick.contracts.entitlement.PaymentRecords.ApproveClaim;
import org.tallystick.contracts.entitlement.PaymentRecords.Basis;
import org.tallystick.contracts.entitlement.PaymentRecords.Bill;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Cancel;
import org.tallystick.contracts.entitlement.PaymentRecords.ClaimOf;
import org.tallystick.contracts.entitlement.PaymentRecords.Confirm;
import org.tallystick.contracts.entitlement.PaymentRecords.EnterBill;
import org.tallystick.contracts.entitlement.PaymentRecords.NoClaims;
import org.tallystick.contracts.entitlement.PaymentRecords.NoPayment;
import org.tallystick.contracts.entitlement.PaymentRecords.OtherAmount;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.WrongBooking;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.BlockRight;
import org.tallystick.contracts.entitlement.RightRecords.Blocked;
import org.tallystick.contracts.entitlement.RightRecords.UnblockRight;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Rules;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.model.AccountId;

class ClaimRulesTest extends EntitlementFixture {
    private final Bill bill = new Bill(child, hash("salt, trip, date, amount, photo"));
    private final Claim claim = new Claim(bill.request(), Product.ANY, cents(12_498));
    private final PaymentId first = new PaymentId(child, 1);
    private final Payee family = new Payee(SCHEME, child);

    @Test
    void aBillIsPaidBackOnceAndOnlyWhenTheTownApproves() throws Exception {
        Instant at = harness.now();
        instruct(phone, claim);
        assertThat(harness.query(new ClaimOf(bill))).contains(first);
        harness.advance(Duration.ofDays(20));
        assertReverts(new AlreadyBooked(Booking.CLAIMED, at), () -> instruct(phone, claim));
        assertReverts(
                new AlreadyBooked(Booking.CLAIMED, at), () -> order(new EnterBill(bill, Product.ANY, cents(100))));
        assertReverts(new WrongBooking(Booking.CLAIMED), () -> harness.call(phone, new Confirm(first)));
        assertNeedsRole(Entitlement.ISSUER, () -> harness.call(phone, new ApproveClaim(bill, claim.amount())));
        harness.call(clerk, new ApproveClaim(bill, claim.amount()));
        assertReverts(
                new WrongBooking(Booking.PAID), () -> harness.call(clerk, new ApproveClaim(bill, claim.amount())));
        payOut(family, 12_498);
        assertNeedsRole(Entitlement.ISSUER, () -> harness.call(child, new Refund(first, claim.amount())));
    }

    @Test
    void anApprovalFitsNoOtherSchemeRequestOrAmount() throws Exception {
        Scheme next = new Scheme("delft/next");
        start(next, terms);
        AccountId other = beneficiary("same child", next, cents(30_000));
        instruct(other, claim);
        instruct(phone, new Claim(hash("three bytes"), Product.ANY, claim.amount()));
        assertReverts(new NoPayment(), () -> harness.call(clerk, new ApproveClaim(bill, claim.amount())));
        instruct(phone, claim);
        assertReverts(new OtherAmount(claim.amount()), () -> harness.call(clerk, new ApproveClaim(bill, cents(100))));
    }

    @Test
    void aClaimIsDeclinedOrWithdrawn() throws Exception {
        instruct(phone, claim);
        instruct(phone, new Claim(hash("second"), Product.ANY, cents(100)));
        assertThat(budget()).isEqualTo(budget(30_000, 12_598, 0, 0));
        harness.call(clerk, new Cancel(first));
        instruct(phone, new Withdraw(new PaymentId(child, 2)));
        assertThat(budget()).isEqualTo(budget(30_000, 0, 0, 0));
    }

    @Test
    void aSchemeForShopsPaysNoCashToBeneficiaries() throws Exception {
        Scheme shopsOnly = new Scheme("delft/shops");
        start(shopsOnly, termsWith(Rules.money()));
        AccountId other = beneficiary("other", shopsOnly, cents(30_000));
        assertReverts(new NoClaims(), () -> instruct(other, claim));
    }

    @Test
    void aBeneficiaryMakesAHundredClaimsAtMost() throws Exception {
        for (int i = 0; i < 100; i++) {
            instruct(phone, new Claim(hash("bill " + i), Product.ANY, cents(2)));
        }
        assertReverts(new NoClaims(), () -> instruct(phone, claim));
    }

    @Test
    void anOrderEntersABillAndABlockHoldsItsPayout() throws Exception {
        order(new EnterBill(bill, Product.ANY, cents(700)));
        assertThat(payment(first).sale().basis()).isEqualTo(Basis.ORDER);
        harness.call(clerk, new BlockRight(child));
        assertReverts(new Blocked(), () -> payOut(family, 700));
        order(new UnblockRight(child));
        payOut(family, 700);
    }
}
