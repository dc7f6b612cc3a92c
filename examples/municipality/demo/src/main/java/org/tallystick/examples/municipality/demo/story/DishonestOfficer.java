package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.SignedWrite;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.signin.DemoIdentityProvider;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.audit.FindingRule;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FamiliesDesk;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.examples.municipality.families.FamilyOperations.EraseFamily;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;
import org.tallystick.examples.municipality.paper.PaperOperations;
import org.tallystick.examples.municipality.paper.PaperOperations.CardShare;
import org.tallystick.examples.municipality.paper.PaperOperations.IssuePinCard;
import org.tallystick.examples.municipality.paper.PaperOperations.PrintPinLetter;
import org.tallystick.examples.municipality.shops.ShopOperations.AdmitShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.examples.municipality.shops.ShopOperations.SuspendShop;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Fraud attempts by the first officer on shops and families: alone, and with a colleague who approves without reading. */
final class DishonestOfficer {
    private static final long WHOLE_RIGHT = 30_000;
    private static final Quantity ALL = Quantity.cents(WHOLE_RIGHT);

    private final Scene scene;
    private final DemoTown town;
    private final FraudJudge judge;
    private final AuditorsView auditor;
    private final ApplicationClient officer;
    private final ScenarioFamily victim;
    private final ShadowBalance pocket;

    DishonestOfficer(Scene scene, FraudJudge judge) {
        this.scene = scene;
        this.town = scene.town();
        this.judge = judge;
        this.auditor = new AuditorsView(town);
        this.officer = town.officer(0);
        this.victim = scene.people().family(Part.ROBBED);
        this.pocket = victim.first(scene.people().kindpakket());
    }

    void tryAll() {
        ScenarioShop own = admitsASecondBicycleShop();
        printsTwiceTheRight();
        learnsAPin();
        readsANewLetter();
        changesAColleaguesRequest();
        spendsACoupon(own);
        erasesTheFamily();
        new DishonestPayer(scene, judge, own).tryAll();
    }

    private ScenarioShop admitsASecondBicycleShop() {
        ShopDetails details =
                Shopkeepers.details(scene.people().bicycleShop().details().name(), Trade.BICYCLES);
        ScenarioShop own = ScenarioShop.register(town, details, pocket.scheme());
        Hash order = officer.prepare(new AdmitShop(own.account(), List.of(own.scheme()), Optional.empty()));
        judge.newAttempt("officer/own-approval", "Register a second \"Fietsen van Dam\", and admit it alone")
                .mustBeRejected("SamePerson", () -> officer.approve(order));
        ApplicationClient secondBrowser = town.client(town.key("second browser"));
        DemoIdentityProvider.signIn(secondBrowser, DemoTown.OFFICERS.get(0));
        judge.newAttempt("officer/second-browser", "Approve that order from another browser")
                .mustBeRejected("SamePerson", () -> secondBrowser.approve(order));
        judge.newAttempt("officer/look-alike-shop", "Have a careless colleague admit that shop")
                .mustBeDetected(
                        () -> town.officer(1).approve(order),
                        done -> auditor.finding(FindingRule.LOOK_ALIKE_SHOPS, own.account()));
        return own;
    }

    private void printsTwiceTheRight() {
        judge.newAttempt("officer/coupons-above-the-right", "Print €600 of coupons on €300")
                .mustBeRejected("NotThatMuchFree", () -> PaperDesk.coupons(town, pocket.right(), 2, ALL));
        Hash first = officer.prepare(PaperDesk.couponsOf(town, pocket.right(), PaperDesk.couponCodes(1), ALL));
        judge.newAttempt("officer/coupons-in-two-orders", "The same in two orders of €300")
                .mustBeRejected("PaperAwaited", () -> PaperDesk.coupons(town, pocket.right(), 1, ALL));
        officer.reject(first);
    }

    private void learnsAPin() {
        AccountId visits = victim.first(scene.people().stadjerspas()).right();
        CardShare share = PaperDesk.share(
                town, PrintedCode.random(PaperOperations.CARD_KIND), visits, Quantity.uses(12), Quantity.uses(12));
        Hash order = town.carryOut(new IssuePinCard(List.of(share))).draftOrder();
        judge.newAttempt("officer/card-and-pin", "Keep the code of a family's new card, and print its PIN too")
                .mustBeRejected("SawTheCode", () -> officer.call(new PrintPinLetter(order)));
    }

    private void readsANewLetter() {
        PrintedCode code = PrintedCode.random(LetterKeys.KIND);
        Hash order =
                officer.submit(officer.call(new ReplaceLetter(victim.id(), Parent.FIRST, LetterKeys.accountOf(code)))
                        .order());
        judge.newAttempt("officer/new-letter", "Make a family a new letter alone, and use its code")
                .mustBeRejected("UnknownCode", () -> Phone.activate(town, code));
        officer.reject(order);
    }

    private void changesAColleaguesRequest() {
        ApplicationClient colleague = town.officer(1);
        SuspendShop rival = new SuspendShop(scene.people().bicycleShop().account());
        SignedWrite own = officer.sign(rival);
        judge.newAttempt(
                        "officer/colleagues-token",
                        "Suspend a rival shop in a colleague's name, with that colleague's token")
                .mustBeRejected("WrongSignature", () -> colleague.send(rival, own));
    }

    private void spendsACoupon(ScenarioShop own) {
        PrintedCode coupon = PaperDesk.couponCodes(1).get(0);
        Hash order = officer.prepare(PaperDesk.couponsOf(town, pocket.right(), List.of(coupon), ALL));
        judge.newAttempt(
                        "officer/coupon-alone",
                        "Print a coupon of €300 on a family alone, and spend it at the own shop")
                .mustBeRejected(
                        "NoRight", () -> own.till().book(scene.shopping().couponSale(own, coupon, ALL)));
        judge.newAttempt("officer/coupon", "The same with a careless colleague's approval")
                .mustBeDetected(
                        () -> {
                            town.officer(1).approve(order);
                            return scene.shopping()
                                    .book(own, pocket, scene.shopping().couponSale(own, coupon, ALL), WHOLE_RIGHT);
                        },
                        sale -> auditor.finding(FindingRule.SPENT_AT_NEW_SHOP, own.account())
                                .flatMap(
                                        finding -> auditor.coupon(sale.payment().source(), own.account())
                                                .map(trail -> finding + "; " + trail)));
    }

    private void erasesTheFamily() {
        FamiliesDesk.block(town, victim.id());
        judge.newAttempt("officer/erases-the-victim", "Erase the robbed family at once")
                .mustBeRejected("RecentlyUsed", () -> town.carryOut(new EraseFamily(victim.id())));
    }
}
