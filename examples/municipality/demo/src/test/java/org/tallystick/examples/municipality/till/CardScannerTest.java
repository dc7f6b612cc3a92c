package org.tallystick.examples.municipality.till;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessStreet;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.paper.PaperOperations.BlockPaper;
import org.tallystick.examples.municipality.shops.ShopOperations.SuspendShop;
import org.tallystick.examples.municipality.till.CheckoutOperations.ScanCards;
import org.tallystick.examples.municipality.till.CheckoutOperations.SchemeOfCoupon;
import org.tallystick.examples.municipality.till.CheckoutOperations.UsableCard;
import org.tallystick.examples.municipality.till.CheckoutOperations.WorkingCards;
import org.tallystick.model.AccountId;

class CardScannerTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessStreet street = HarnessStreet.in(town);
    private final HarnessPeople people = new HarnessPeople(town);
    private final AccountId coupon = people.coupon(street.family().right(street.scheme()), 500);

    private List<UsableCard> scan(AccountId... cards) {
        return town.call(street.shop(), new ScanCards(List.of(cards)));
    }

    private List<String> listed() {
        return town.call(street.shop(), new WorkingCards()).stream()
                .flatMap(list -> list.cards().stream())
                .toList();
    }

    @Test
    void aShopLearnsTheValueOfACouponButNotWhatAPhoneHasLeft() {
        assertThat(scan(street.key(), town.account("unknown"), coupon, coupon))
                .extracting(UsableCard::value)
                .containsExactly(Optional.empty(), Optional.of(Quantity.cents(500)));
    }

    @Test
    void theMostTellingReasonIsGivenAndAUsedCouponStillNamesItsScheme() {
        people.redeem(coupon, street.shop(), 500);

        HarnessTown.assertRejected("NotACodeForPaying", this::scan);
        HarnessTown.assertRejected("CardUnusable", () -> scan(town.account("unknown"), coupon));
        assertThat(town.call(street.shop(), new SchemeOfCoupon(coupon)).title()).isEqualTo("Kindpakket");
        HarnessTown.assertRejected(
                "NotACodeForPaying", () -> town.call(street.shop(), new SchemeOfCoupon(street.key())));
    }

    @Test
    void theListForWorkWithoutConnectionHasOnlyWhatCanPay() {
        assertThat(listed()).hasSize(2);
        town.officer(new BlockPaper(List.of(coupon)));
        assertThat(listed()).singleElement().matches(street.key().hash().toHex()::startsWith);

        town.officer(new SuspendShop(street.shop()));

        assertThat(listed()).isEmpty();
    }
}
