package org.tallystick.examples.municipality.paper;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.PostalLetter;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PinCheck;
import org.tallystick.contracts.entitlement.RightRecords.IssueCard;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.harness.HarnessKit;
import org.tallystick.examples.municipality.paper.PaperOperations.CardShare;
import org.tallystick.examples.municipality.paper.PaperOperations.CheckPin;
import org.tallystick.examples.municipality.paper.PaperOperations.IssuePinCard;
import org.tallystick.examples.municipality.paper.PaperOperations.PinLetter;
import org.tallystick.examples.municipality.paper.Pins.PinId;
import org.tallystick.examples.municipality.paper.Pins.TriesOf;
import org.tallystick.examples.municipality.paper.Pins.WrongTries;
import org.tallystick.model.AccountId;

class PinServiceTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme scheme = people.scheme("Kindpakket");
    private final Family family = people.family("Aal", scheme);
    private final AccountId shop = people.shop("De Tol", scheme);
    private final Draft order = town.carryOut(new IssuePinCard(
            List.of(new CardShare(family.right(scheme), Quantity.cents(2_000), Quantity.cents(1_500)))));
    private final AccountId card =
            town.content(order).calls(IssueCard.class).get(0).key().signer();

    private List<PostalLetter> letters(String template) {
        return town.letters().stream()
                .filter(letter -> letter.template().equals(template))
                .toList();
    }

    private String pin() {
        return letters(PaperOperations.PIN_TEMPLATE).get(0).codes().get(0);
    }

    private static String otherThan(String pin) {
        return pin.equals("0000") ? "0001" : "0000";
    }

    private void pay(String pin, long cents) {
        Signed<Pass> pass = people.pass(card, shop, Quantity.cents(cents));
        Signed<PinCheck> check = town.call(shop, new CheckPin(pass, pin));
        town.send(
                shop, new Pay(pass, Optional.of(check), Trade.TOYS.product(), Quantity.cents(cents), Optional.empty()));
    }

    private Map<String, Object> rejected(String reason, String pin, long cents) {
        return HarnessTown.assertRejected(reason, () -> pay(pin, cents));
    }

    @Test
    void theCardAndItsPinLeaveOnceInTwoLetters() {
        assertThat(letters(PaperOperations.CARD_TEMPLATE)).singleElement().satisfies(letter -> {
            assertThat(AccountCodec.idOf(letter.code().key(scheme.name()).publicKey()))
                    .isEqualTo(card);
            assertThat(letter.codes()).hasSize(1);
        });
        assertThat(letters(PaperOperations.PIN_TEMPLATE)).singleElement().satisfies(letter -> {
            assertThat(letter.recipient()).containsExactly("P. Aal", "Dorpsstraat 1", "9999 AB  Kerfstede");
            assertThat(letter.values(PinLetter.class).holder()).isEqualTo("Sam Aal");
        });
    }

    @Test
    void threeWrongPinsInARowLockTheCardAndAMalformedOneDoesNotCount() {
        String pin = pin();
        rejected("WrongPin", otherThan(pin), 100);
        pay(pin, 100);

        rejected("BadPin", "12345", 100);
        assertThat(rejected("WrongPin", otherThan(pin), 100))
                .extractingByKey("triesLeft")
                .hasToString("2");
        rejected("WrongPin", otherThan(pin), 100);
        rejected("PinLocked", otherThan(pin), 100);

        rejected("PinLocked", pin, 100);
    }

    @Test
    void onlyTheRightPinTellsWhatTheCardCanPayToday() {
        String pin = pin();
        pay(pin, 1_000);

        rejected("WrongPin", otherThan(pin), 501);
        assertThat(rejected("CardHasLess", pin, 501)).extractingByKey("units").hasToString("500");
        town.advance(Duration.ofDays(1));
        assertThat(rejected("CardHasLess", pin, 1_001)).extractingByKey("units").hasToString("1000");
        pay(pin, 1_000);
    }

    @Test
    void aShopWithoutTheCardInHandUsesUpNoTry() {
        String wrong = otherThan(pin());
        Signed<Pass> own = people.pass(shop, shop, Quantity.cents(100));
        Signed<Pass> forged = new Signed<>(own.ledger(), own.contract(), own.statement(), card, own.signatures());
        Signed<Pass> elsewhere = people.pass(card, town.account("another shop"), Quantity.cents(100));
        Signed<Pass> old = people.pass(card, shop, Quantity.cents(100));

        HarnessTown.assertRejected("WrongSignature", () -> town.call(shop, new CheckPin(forged, wrong)));
        HarnessTown.assertRejected("BadCardPass", () -> town.call(shop, new CheckPin(elsewhere, wrong)));
        town.advance(Duration.ofHours(1));
        HarnessTown.assertRejected("BadCardPass", () -> town.call(shop, new CheckPin(old, wrong)));

        assertThat(town.query(new TriesOf(new PinId(HarnessKit.TOWN, order.draftOrder()))))
                .contains(new WrongTries(0, 0));
    }
}
