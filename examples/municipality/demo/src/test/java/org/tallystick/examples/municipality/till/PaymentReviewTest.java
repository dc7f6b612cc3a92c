package org.tallystick.examples.municipality.till;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.NewScheme;
import org.tallystick.examples.municipality.till.SalesOperations.HeldPayments;
import org.tallystick.examples.municipality.till.SalesOperations.ReviewPayment;
import org.tallystick.model.AccountId;

class PaymentReviewTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme scheme = guardedScheme();
    private final Family family = people.family("Aal", scheme);
    private final AccountId key = people.key(family, scheme);
    private final AccountId shop = people.shop("De Tol", scheme);

    private Scheme guardedScheme() {
        NewScheme made = town.officer(
                new CreateScheme(SchemeDesk.budget("Kindpakket"), town.today(), town.today(), 30_000, 1, false, true));
        town.approve(made.order());
        return made.scheme();
    }

    private PaymentId paySoon(long cents) {
        town.advance(Duration.ofSeconds(8));
        return people.pay(key, shop, cents);
    }

    @Test
    void anOfficerSeesEachHeldPaymentBesideTheOneBeforeAndDecidesItOnce() {
        PaymentId paid = paySoon(100);
        PaymentId released = paySoon(200);
        PaymentId cancelled = paySoon(400);

        assertThat(town.officer(new HeldPayments()))
                .extracting(
                        held -> held.held().sale().payment(),
                        held -> held.previous().orElseThrow().sale().payment())
                .containsExactly(tuple(released, paid), tuple(cancelled, released));
        assertThat(town.officer(new ReviewPayment(released, true))).isEqualTo(Booking.PAID);
        assertThat(town.officer(new ReviewPayment(cancelled, false))).isEqualTo(Booking.CANCELLED);

        assertThat(people.left(family.right(scheme))).isEqualTo(29_700);
        town.rejects("NoLongerHeld", new ReviewPayment(released, false));
    }
}
