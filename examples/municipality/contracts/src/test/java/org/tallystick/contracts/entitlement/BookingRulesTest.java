package org.tallystick.contracts.entitlement;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.HolderRecords.Collect;
import org.tallystick.contracts.entitlement.HolderRecords.Withdraw;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Cancel;
import org.tallystick.contracts.entitlement.PaymentRecords.Confirm;
import org.tallystick.contracts.entitlement.PaymentRecords.Due;
import org.tallystick.contracts.entitlement.PaymentRecords.LimitReached;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.PaymentRecords.SoldOut;
import org.tallystick.contracts.entitlement.PaymentRecords.WrongBooking;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.NoRight;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Join;
import org.tallystick.contracts.entitlement.SchemeRecords.Leave;
import org.tallystick.contracts.entitlement.SchemeRecords.Limits;
import org.tallystick.contracts.entitlement.SchemeRecords.NotAdmitted;
import org.tallystick.contracts.entitlement.SchemeRecords.SetLimits;
import org.tallystick.contracts.entitlement.SchemeRecords.Suspend;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

@Tag("slow")
class BookingRulesTest extends EntitlementFixture {
    @Test
    void aShopEarnsAReservationEarlyOnlyWithTheBeneficiarysSignature() throws Exception {
        PaymentId reserved = reserve(100);
        assertNeedsRole(Entitlement.ISSUER, () -> harness.call(shop, new Confirm(reserved)));
        assertReverts(new NoRight(), () -> instruct(shop, new Collect(reserved)));
        instruct(phone, new Collect(reserved));
        assertThat(balance()).isEqualTo(balance(100, 0, 0, 0));
        assertReverts(new WrongBooking(Booking.PAID), () -> instruct(phone, new Withdraw(reserved)));
        harness.advance(Duration.ofDays(14));
        assertThat(harness.query(new Due(harness.now()))).isEmpty();
    }

    @Test
    void reservationsArePaidAfterTwoWeeksUnlessTheShopHasLeftOrIsSuspended() throws Exception {
        List<PaymentId> reserved = List.of(reserve(100), reserve(200), reserve(400), reserve(800), reserve(1_600));
        assertThat(budget()).isEqualTo(budget(30_000, 3_100, 0, 0));
        instruct(phone, new Withdraw(reserved.get(0)));
        assertNeedsRole(Entitlement.ISSUER, () -> harness.call(thirdParty, new Cancel(reserved.get(1))));
        harness.call(shop, new Cancel(reserved.get(1)));
        harness.advance(Duration.ofDays(14));
        assertReverts(new WrongBooking(Booking.RESERVED), () -> instruct(phone, new Withdraw(reserved.get(2))));
        assertThat(confirm(thirdParty, reserved.get(2))).isEqualTo(Booking.PAID);
        harness.call(shop, new Leave(SCHEME));
        assertThat(confirm(thirdParty, reserved.get(3))).isEqualTo(Booking.CANCELLED);
        harness.call(shop, new Join(SCHEME));
        harness.call(clerk, new Suspend(DELFT, shop));
        assertThat(confirm(shop, reserved.get(4))).isEqualTo(Booking.CANCELLED);
        assertThat(budget()).isEqualTo(budget(30_000, 0, 400, 0));
    }

    @Test
    void aHeldReservationStillWaitsForDeliveryAfterItsReview() throws Exception {
        pay(100);
        harness.advance(Duration.ofSeconds(8));
        Pay held = Pay.of(pass(phone, Mode.RESERVATION, cents(100)));
        assertThat(harness.call(shop, held)).isEqualTo(Booking.HELD);
        assertThat(confirm(clerk, held.id())).isEqualTo(Booking.RESERVED);
    }

    @Test
    void productsHaveLimitsInAllAndPerPerson() throws Exception {
        AccountId other = beneficiary("other", SCHEME, cents(30_000));
        PaymentId beforeTheLimit = pay(phone, shop, Mode.EXACT, BICYCLE, 1_000);
        order(new SetLimits(SCHEME, BICYCLE, new Limits(Amount.of(500), Amount.of(300))));
        PaymentId first = pay(phone, shop, Mode.EXACT, BICYCLE, 300);
        harness.call(shop, new Refund(beforeTheLimit, cents(1_000)));
        assertReverts(new LimitReached(), () -> pay(phone, shop, Mode.EXACT, BICYCLE, 100));
        pay(other, shop, Mode.EXACT, BICYCLE, 150);
        assertReverts(new SoldOut(), () -> pay(other, shop, Mode.EXACT, BICYCLE, 51));
        harness.call(shop, new Refund(first, cents(300)));
        harness.call(shop, new Cancel(reserve(300)));
        pay(phone, shop, Mode.EXACT, BICYCLE, 300);
        order(new Admit(SCHEME, shop, List.of(BICYCLE)));
        assertReverts(new NotAdmitted(), () -> pay(5));
    }
}
