package org.tallystick.examples.municipality.schemes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.PassOffers.PassOffer;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.schemes.SchemesPart.AddPassOffer;
import org.tallystick.examples.municipality.schemes.SchemesPart.ListPassOffers;
import org.tallystick.examples.municipality.schemes.SchemesPart.WithdrawPassOffer;
import org.tallystick.examples.municipality.till.CheckoutOperations.ScanCards;
import org.tallystick.examples.municipality.till.CheckoutOperations.UsableCard;
import org.tallystick.model.AccountId;

class PassOfferOrdersTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme pass = people.scheme(SchemeDesk.offer("Pas", Form.PASS, Quantity.cents(9_000)), 100_000);
    private final AccountId shop = people.shop("De Tol", pass);

    private AddPassOffer offer(long cents, int timesEach) {
        return new AddPassOffer(pass, shop, "Workshop", cents, timesEach, Optional.of(20));
    }

    @Test
    void aPassPaysOnlyForApprovedOffers() {
        AccountId key = people.key(people.family("Aal", pass), pass);
        ScanCards scan = new ScanCards(List.of(key));
        Draft order = town.officer(offer(450, 3));

        HarnessTown.assertRejected("NoPassOffers", () -> town.call(shop, scan));
        assertThatThrownBy(() -> people.pay(key, shop, 450)).hasMessageContaining("SoldOut");
        assertThat(town.notes(order))
                .containsExactly(Note.of(
                        "schemes.newOffer",
                        "shop",
                        "De Tol",
                        "title",
                        "Workshop",
                        "priceCents",
                        450L,
                        "each",
                        3L,
                        "all",
                        20L));
        town.approve(order);

        PassOffer offer = town.officer(new ListPassOffers()).get(0).offers().get(0);
        assertThat(offer).isEqualTo(new PassOffer(offer.product(), "Workshop", 450, 3, Optional.of(20L)));
        for (AccountId other : List.of(
                town.account("visitor"),
                shop,
                people.phone(people.family("Parent", pass).letter()))) {
            assertThat(town.call(other, new ListPassOffers()).get(0).offers())
                    .singleElement()
                    .matches(seen -> seen.timesLeft().isEmpty());
        }
        assertThat(town.call(shop, scan)).flatExtracting(UsableCard::offers).containsExactly(offer.withoutCount());

        town.carryOut(new WithdrawPassOffer(pass, offer.product()));
        assertThat(town.officer(new ListPassOffers()).get(0).offers()).isEmpty();
    }

    @Test
    void rejectsImpossibleOffers() {
        town.rejects("BadOfferPrice", offer(9_001, 1));
        town.rejects("BadOfferPrice", offer(0, 1));
        town.rejects("BadOfferLimit", offer(450, 0));
        town.rejects("NotAPassProvider", new AddPassOffer(pass, people.shop("Other"), "A", 450, 1, Optional.empty()));
    }
}
