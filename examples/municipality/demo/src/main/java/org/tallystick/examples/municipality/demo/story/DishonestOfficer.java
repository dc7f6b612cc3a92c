package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.SignedWrite;
import org.tallystick.application.PrintService.TakeSecondShare;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.signin.DemoIdentityProvider;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.audit.FindingRule;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FamiliesDesk;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.examples.municipality.families.FamilyOperations.EraseFamily;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterLanguage;
import org.tallystick.examples.municipality.letters.LetterOperations.PreparedLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;
import org.tallystick.examples.municipality.paper.PaperOperations.IssueCoupons;
import org.tallystick.examples.municipality.shops.ShopOperations.AdmitShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.examples.municipality.shops.ShopOperations.SuspendShop;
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
        Hash first = officer.prepare(new IssueCoupons(pocket.right(), 1, ALL));
        judge.newAttempt("officer/coupons-in-two-orders", "The same in two orders of €300")
                .mustBeRejected("PaperAwaited", () -> PaperDesk.coupons(town, pocket.right(), 1, ALL));
        officer.reject(first);
    }

    private void readsANewLetter() {
        PreparedLetters prepared =
                officer.call(new ReplaceLetter(victim.id(), Parent.FIRST, LetterLanguage.NL, /* isAtDesk= */ true));
        Hash order = officer.submit(prepared.order());
        judge.newAttempt(
                        "officer/further-letter", "Have a careless colleague approve a new letter, printed at the desk")
                .mustBeDetected(
                        () -> town.officer(1).approve(order),
                        done -> auditor.finding(FindingRule.FURTHER_CREDENTIAL, pocket.right()));
        PrintedCode share = prepared.firstShare().flatMap(PrintedCode::parse).orElseThrow();
        judge.newAttempt("officer/new-letter", "Use the own share of that letter's code")
                .mustBeRejected("UnknownCode", () -> Phone.activate(town, share));
        judge.newAttempt("officer/both-shares", "Print the colleague's share too")
                .mustBeRejected("NoShareForYou", () -> officer.call(new TakeSecondShare(order)));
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
        judge.newAttempt(
                        "officer/coupon",
                        "Have a coupon of €300 approved, steal it from the family's letterbox, and spend it at the own shop")
                .mustBeDetected(
                        () -> {
                            PrintedCode coupon = PaperDesk.coupons(town, pocket.right(), 1, ALL)
                                    .get(0);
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
