package org.tallystick.examples.municipality.insider;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.PassOffers.PassOffer;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.Residents.Resident;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.schemes.SchemesPart.AddPassOffer;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListPassOffers;

/** A pass holder and a cashier who try to admit a group on one pass. */
abstract class CityPassCases {
    @Test
    void aPassAdmitsOnePerson() {
        DemoTown town = InsiderTown.get();
        Scheme visits = SchemeDesk.create(town, SchemeDesk.uses("Groepszwemmen"));
        Scheme pass = SchemeDesk.create(town, SchemeDesk.offer("Groepspas", Form.PASS, Quantity.cents(9_000)));
        Till till = new Till(town, Shopkeepers.admitted(town, Trade.SPORT, visits, pass), Trade.SPORT);
        town.carryOut(new AddPassOffer(pass, till.client().account(), "Zwemmen", 450, 12, Optional.empty()));
        PassOffer swim = town.officer(0).call(new ListPassOffers()).stream()
                .filter(provider -> provider.scheme().equals(pass))
                .findFirst()
                .orElseThrow()
                .offers()
                .get(0);
        Resident resident = Residents.household(town, visits, pass);
        Phone phone = Phone.activate(town, resident.letter());
        PayingPhone withVisits = new PayingPhone(town, phone.keyOf(resident.right(visits)));
        PayingPhone withPass = new PayingPhone(town, phone.keyOf(resident.right(pass)));
        Quantity five = Quantity.uses(5);

        assertThatThrownBy(() -> till.pay(withVisits, visits, five)).hasMessage("OneAtATime");
        assertThatThrownBy(() -> till.book(till.sale(withVisits.offlineCode(five), five, town.now())))
                .hasMessage("OneAtATime");
        assertThatThrownBy(() -> till.pay(withPass, pass, Quantity.cents(2_250)))
                .hasMessage("OneAtATime");
        assertThat(till.sell(withPass, pass, swim).booking()).isEqualTo(Booking.PAID);
        assertThatThrownBy(() -> till.sell(withPass, pass, swim)).hasMessage("OncePerDay");
    }
}
