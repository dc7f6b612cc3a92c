package org.tallystick.examples.municipality.paper;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.PrintedCode;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contracts.entitlement.PayoutRecords.Refund;
import org.tallystick.contracts.entitlement.RightRecords.IssueCard;
import org.tallystick.contracts.entitlement.RightRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.FamilyNotices;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.families.FamilyOperations.BlockRights;
import org.tallystick.examples.municipality.families.FamilyOperations.GrantRight;
import org.tallystick.examples.municipality.paper.PaperOperations.BlockPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.CardShare;
import org.tallystick.examples.municipality.paper.PaperOperations.IssueCoupons;
import org.tallystick.examples.municipality.paper.PaperOperations.IssuePinCard;
import org.tallystick.examples.municipality.paper.PaperOperations.ListPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.PaperStanding;
import org.tallystick.examples.municipality.paper.PaperOperations.PaperView;
import org.tallystick.examples.municipality.paper.PaperOperations.ReverseCoupon;
import org.tallystick.examples.municipality.paper.PaperOperations.TopUpCard;
import org.tallystick.examples.municipality.paper.PaperOperations.TracePaper;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** Also how {@link PaperNotes} words these orders, and what {@link PaperRegister} shows after them. */
class PaperOrdersTest {
    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme scheme = people.scheme("Kindpakket");
    private final Family family = people.family("Aal", scheme);
    private final AccountId right = family.right(scheme);

    private IssueCoupons coupons(int count, Quantity value) {
        return new IssueCoupons(right, count, value);
    }

    private CardShare share(AccountId of, long cents) {
        return new CardShare(of, Quantity.cents(cents), Quantity.cents(1_000));
    }

    private AccountId card(long cents) {
        return card(share(right, cents));
    }

    private AccountId card(CardShare... shares) {
        Draft order = town.carryOut(new IssuePinCard(List.of(shares)));
        return town.content(order).calls(IssueCard.class).get(0).key().signer();
    }

    private List<PaperStanding> standings() {
        return town.officer(new ListPaper(people.household(family.id()).rights())).stream()
                .map(PaperView::standing)
                .toList();
    }

    @Test
    void anAmountMustBeFreeAndFitTheScheme() {
        town.rejects("NothingToDo", coupons(0, Quantity.cents(100)));
        town.rejects("NotThatMuchFree", coupons(2, Quantity.cents(15_001)));
        town.rejects("NotThatMuchFree", coupons(20, Quantity.cents(Long.MAX_VALUE)));
        town.rejects("BadPaperAmount", coupons(1, Quantity.uses(3)));
        town.rejects("BadPaperAmount", coupons(1, Quantity.cents(1)));
        town.officer(new BlockRights(List.of(right)));
        town.rejects("NotForPaper", coupons(1, Quantity.cents(100)));
    }

    @Test
    void anOrderIsForOnePersonAndAtMostTwentyCoupons() {
        AccountId otherRight = people.family("Bos", scheme).right(scheme);

        town.rejects("TooLarge", coupons(21, Quantity.cents(100)));
        town.rejects("NoRight", new IssuePinCard(List.of(share(right, 100), share(right, 100))));
        town.rejects("NoRight", new IssuePinCard(List.of(share(right, 100), share(otherRight, 100))));
    }

    @Test
    void onlyTheLetterHasTheCodesOfTheCoupons() {
        Draft order = town.officer(coupons(2, Quantity.cents(100)));
        assertThat(town.letters()).isEmpty();
        town.approve(order);

        assertThat(town.letters())
                .extracting(PostalLetter::template)
                .containsExactlyInAnyOrder(PaperOperations.COUPON_TEMPLATE, FamilyNotices.TEMPLATE);
        assertThat(town.letters().stream().flatMap(letter -> letter.codes().stream()))
                .map(code -> AccountCodec.idOf(
                        PrintedCode.parse(code).orElseThrow().key("").publicKey()))
                .containsExactlyElementsOf(town.content(order).calls(IssueCoupon.class).stream()
                        .map(call -> call.key().signer())
                        .toList());
    }

    @Test
    void whatWaitsForApprovalCountsAsTakenUntilItIsRejected() {
        Draft waiting = town.officer(coupons(2, Quantity.cents(10_000)));

        town.rejects("PaperAwaited", coupons(1, Quantity.cents(10_001)));
        town.reject(waiting);

        town.carryOut(coupons(1, Quantity.cents(30_000)));
    }

    @Test
    void couponsOfEarlierOrdersCountTowardsTheWarning() {
        Draft first = town.carryOut(coupons(1, Quantity.cents(10_000)));
        assertThat(town.warnings(first)).isEmpty();
        assertThat(town.warnings(town.officer(coupons(1, Quantity.cents(5_001)))))
                .containsExactly("paper.mostOfRight");
    }

    @Test
    void theApproverIsWarnedOfCouponsForMostOfARightOrForAFamilyWithAPhone() {
        Draft half = town.officer(coupons(3, Quantity.cents(5_000)));
        town.reject(half);
        people.key(family, scheme);
        Draft more = town.officer(coupons(1, Quantity.cents(15_001)));

        assertThat(town.warnings(half)).isEmpty();
        assertThat(town.notes(half)).contains(Note.of("paper.puts.MONEY", "title", "Kindpakket", "units", 15_000L));
        assertThat(town.warnings(more)).containsExactly("paper.hasPhone", "paper.mostOfRight");
        assertThat(town.notes(more)).extracting(Note::key).contains("paper.holder");
        assertThat(town.auditorsNotes(more)).extracting(Note::key).doesNotContain("paper.holder");
    }

    @Test
    void aNewCardEndsTheEarlierOneAndCanTakeOverWhatThatHeld() {
        AccountId earlier = card(30_000);

        card(30_000);

        assertThat(standings()).containsExactly(PaperStanding.WORKS, PaperStanding.BLOCKED);
        town.rejects("NoWorkingCard", new TopUpCard(earlier, Quantity.cents(100)));
    }

    @Test
    void noSecondCardIsPreparedWhileOneWaitsSinceBothWouldWork() {
        Draft waiting = town.officer(new IssuePinCard(List.of(share(right, 1_000))));

        town.rejects("CardAwaited", new IssuePinCard(List.of(share(right, 1_000))));
        town.officer(new IssuePinCard(List.of(share(people.family("Bos", scheme).right(scheme), 1_000))));
        town.reject(waiting);
        card(1_000);
    }

    @Test
    void onlyACardIsToppedUpAndOnlyFromWhatIsFree() {
        AccountId card = card(10_000);
        town.rejects("NoWorkingCard", new TopUpCard(people.coupon(right, 5_000), Quantity.cents(100)));
        town.rejects("NotThatMuchFree", new TopUpCard(card, Quantity.cents(15_001)));

        town.carryOut(new TopUpCard(card, Quantity.cents(15_000)));

        assertThat(town.auditor(new TracePaper(0)).get(0).value()).isEqualTo(Quantity.cents(25_000));
    }

    @Test
    void blockingOneKeyOfACardBlocksAllItsKeys() {
        Scheme sport = people.scheme("Sport");
        town.carryOut(new GrantRight(family.id(), family.child().bsn(), sport, Optional.empty()));
        AccountId first = card(share(right, 100), share(family.right(sport), 100));

        town.officer(new BlockPaper(List.of(first)));

        assertThat(standings()).containsExactly(PaperStanding.BLOCKED, PaperStanding.BLOCKED);
    }

    @Test
    void aFamilyBlocksOnlyItsOwnPaperAndAShopNone() {
        AccountId phone = people.key(family, scheme);
        AccountId neighbour = people.key(people.family("Bos", scheme), scheme);
        AccountId shop = people.shop("De Tol", scheme);
        BlockPaper block = new BlockPaper(List.of(people.coupon(right, 1_000)));

        HarnessTown.assertRejected("NotFound", () -> town.call(neighbour, block));
        HarnessTown.assertRejected("NotAllowed", () -> town.call(shop, block));
        town.rejects("NotFound", new BlockPaper(List.of(phone)));
        town.call(phone, block);

        assertThat(standings()).containsExactly(PaperStanding.BLOCKED);
        assertThat(town.town().right(right).free()).isEqualTo(Amount.of(30_000));
    }

    @Test
    void aCouponIsReversedForWhatTheShopHasNotRefunded() {
        AccountId shop = people.shop("De Tol", scheme);
        AccountId coupon = people.coupon(right, 2_000);
        town.rejects("NothingToReverse", new ReverseCoupon(coupon));
        town.send(shop, new Refund(people.redeem(coupon, shop, 1_500), Quantity.cents(400)));

        Draft order = town.carryOut(new ReverseCoupon(coupon));

        assertThat(town.notes(order))
                .contains(Note.of("paper.reverses.MONEY", "units", 1_100L, "shop", "De Tol", "day", "2027-03-01"));
        assertThat(people.left(right)).isEqualTo(30_000);
        town.rejects("NothingToReverse", new ReverseCoupon(coupon));
    }
}
