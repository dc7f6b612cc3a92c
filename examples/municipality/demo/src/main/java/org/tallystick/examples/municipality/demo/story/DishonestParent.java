package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.RightRecords.Ground;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Offer.Form;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations;
import org.tallystick.examples.municipality.demo.Caseworker;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.examples.municipality.demo.story.Shopping.Purchase;
import org.tallystick.examples.municipality.families.FamilyOperations.BlockRights;
import org.tallystick.examples.municipality.families.FamilyOperations.CorrectRight;
import org.tallystick.examples.municipality.families.FamilyOperations.GrantRight;
import org.tallystick.examples.municipality.requests.CostClaim.ClaimTerms;
import org.tallystick.examples.municipality.requests.CostClaim.Expense;
import org.tallystick.examples.municipality.requests.RequestOperations.ClaimCosts;
import org.tallystick.examples.municipality.requests.RequestOperations.MyRequests;
import org.tallystick.examples.municipality.requests.RequestOperations.ShowInbox;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** Fraud attempts by a parent of two children. The shops submit whatever the parent asks. */
final class DishonestParent {
    private static final long WHOLE_RIGHT = 30_000;
    private static final long CLAIMED = 2_498;

    private final Scene scene;
    private final DemoTown town;
    private final Population people;
    private final FraudJudge judge;
    private final ScenarioFamily family;
    private final Phone phone;

    DishonestParent(Scene scene, FraudJudge judge) {
        this.scene = scene;
        this.town = scene.town();
        this.people = scene.people();
        this.judge = judge;
        this.family = people.family(Part.DISHONEST);
        this.phone = family.phone();
    }

    void tryAll() {
        claimsWithoutABill();
        spendsARefundThatNobodyCovers();
        takesAThirdPartyAccount();
        usesTheLetterAgain();
        impersonatesOfficer();
        escapesABlock();
        spendsACouponTwice();
    }

    /** Creates a scheme that pays on request, with no bill and usually no manual review. Only this family has a right in it. */
    private AccountId rightOnRequest() {
        Scheme scheme =
                SchemeDesk.create(town, SchemeDesk.offer("Sportbijdrage", Form.ON_REQUEST, Quantity.cents(12_500)));
        town.carryOut(
                new GrantRight(family.id(), family.home().children().get(0).bsn(), scheme, Optional.empty()));
        phone.link();
        return phone.family().rights().stream()
                .filter(right -> right.scheme().equals(scheme))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private void claimsWithoutABill() {
        AccountId onRequest = rightOnRequest();
        AccountId school = family.first(people.schoolCosts()).right();
        ClaimTerms terms = new ClaimTerms(Secrets.random(), Expense.TRIP, town.today(), CLAIMED);
        ClaimCosts first = phone.claimOf(onRequest, terms, Bytes.EMPTY);
        Signed<Instruction> byThirdParty =
                RawCalls.sign(town, Relay.class, first.claim().statement(), town.key("forger"));
        ClaimCosts wronglySigned = new ClaimCosts(
                terms, first.photo(), RawCalls.inTheNameOf(first.claim().signer(), byThirdParty));
        judge.newAttempt(
                        "parent/wrong-signature",
                        "A claim with a wrong signature, to leave a dossier \"paid automatically\"")
                .mustBeRejected("WrongSignature", () -> phone.client().call(wronglySigned), rejection -> storedClaim());

        ClaimCosts second = phone.claimOf(school, terms, Bytes.utf8("abc"));
        Instruction sameNumber = new Instruction(
                second.claim().statement().deed(), first.claim().statement().number(), RawCalls.soon(town));
        ClaimCosts threeBytes = new ClaimCosts(
                terms, second.photo(), RawCalls.sign(town, Relay.class, sameNumber, phone.keyOf(school)));
        judge.newAttempt(
                        "parent/same-number",
                        "A claim with the same number in another scheme, and three bytes as its bill")
                .mustBeRejected("BadPhoto", () -> phone.client().call(threeBytes), rejection -> storedClaim());

        ClaimCosts signed = phone.claimOf(school, terms, Caseworker.newPhoto());
        ClaimCosts swapped = new ClaimCosts(terms, Blob.of(Caseworker.newPhoto()), signed.claim());
        judge.newAttempt("parent/other-bill", "A signed claim, sent with another bill than the one that it names")
                .mustBeRejected("OtherRequest", () -> phone.client().call(swapped), rejection -> storedClaim());
    }

    private Optional<String> storedClaim() {
        return town.officer(0).call(new ShowInbox()).claims().stream()
                .filter(claim -> claim.household().equals(family.id()))
                .findFirst()
                .or(() ->
                        phone.client().call(new MyRequests()).claims().stream().findFirst())
                .map(claim -> "a claim was stored");
    }

    /** The first shop's later sales cover the refund, so the town pays the €300 once. */
    private void spendsARefundThatNobodyCovers() {
        ShadowBalance pocket = family.first(people.kindpakket());
        Purchase purchase = scene.shopping().buy(people.clothesShop(), family, pocket, WHOLE_RIGHT);
        scene.payday().payOut();
        scene.shopping().refund(purchase, WHOLE_RIGHT);
        judge.newAttempt(
                        "parent/refund-second-shop",
                        "Pay €300, have it paid out and refunded, and pay it at a second shop")
                .mustBeRejected("NotEnoughLeft", () -> sellAll(people.toyShop(), pocket));
        judge.newAttempt("parent/refund-third-shop", "The same €300 at a third shop")
                .mustBeRejected("NotEnoughLeft", () -> sellAll(people.bicycleShop(), pocket));
        judge.newAttempt("parent/refund-twice", "The first shop refunds the same sale again")
                .mustBeRejected(
                        "NotOpen",
                        () -> purchase.shop().till().refund(purchase.payment(), Quantity.cents(WHOLE_RIGHT)));
    }

    private void sellAll(ScenarioShop shop, ShadowBalance pocket) {
        shop.till().book(scene.shopping().signedSale(shop, family, pocket, WHOLE_RIGHT));
    }

    private void takesAThirdPartyAccount() {
        AccountId right = family.first(people.stadjerspas()).right();
        Possession possession = new Possession(right, Medium.PHONE, -1, RawCalls.soon(town));
        AccountId thirdParty = town.client(town.key("stranger")).account();
        Signed<Possession> forged =
                RawCalls.inTheNameOf(thirdParty, RawCalls.sign(town, Relay.class, possession, town.key("forger")));
        judge.newAttempt("parent/strangers-account", "Make a stranger's account the card of a right")
                .mustBeRejected(
                        "WrongLetter",
                        () -> people.toyShop().till().send(new Relay(phone.instruct(right, new Activate(forged)))));
    }

    private void usesTheLetterAgain() {
        PrintedCode secondPhone = PrintedCode.random(BeneficiaryOperations.RECOVERY_KIND);
        judge.newAttempt("parent/letter-twice", "Sell the used letter, for a second phone")
                .mustBeRejected("UsedLetter", () -> Phone.activate(town, family.letter(), secondPhone));
    }

    private void impersonatesOfficer() {
        AccountId right = family.first(people.kindpakket()).right();
        CorrectRight raise = new CorrectRight(right, Quantity.cents(2 * WHOLE_RIGHT), Ground.OBJECTION);
        judge.newAttempt("parent/raises-own-right", "Send the officer's operation that raises a right")
                .mustBeRejected("NotAllowed", () -> phone.client().call(raise));
    }

    private void escapesABlock() {
        ShadowBalance pocket = family.first(people.stadjerspas());
        ScenarioShop pool = people.pool();
        town.officer(0).call(new BlockRights(List.of(pocket.right())));
        judge.newAttempt("parent/moves-from-block", "Move a blocked right to a new phone, and pay with that")
                .mustBeRejected("Blocked", () -> {
                    PrivateKey next = family.moveToNewPhone().keyOf(pocket.right());
                    pool.till()
                            .book(Pay.of(PaperDesk.exactPass(
                                    town, next, pool.account(), pool.details().trade(), Quantity.uses(1))));
                });
    }

    private void spendsACouponTwice() {
        ShadowBalance pocket = family.in(people.kindpakket()).get(1);
        Quantity all = Quantity.cents(WHOLE_RIGHT);
        PrintedCode coupon = PaperDesk.coupons(town, pocket.right(), 1, all).get(0);
        judge.newAttempt("parent/coupon-and-phone", "Get a coupon for the whole right, and pay the same by phone")
                .mustBeRejected("NotEnoughLeft", () -> sellAll(people.toyShop(), pocket));
        ScenarioShop first = people.bicycleShop();
        scene.shopping()
                .book(first, pocket, scene.shopping().couponSale(first, coupon, Quantity.cents(CLAIMED)), CLAIMED);
        ScenarioShop second = people.toyShop();
        judge.newAttempt("parent/copied-coupon", "Spend a copy of a used coupon at another shop")
                .mustBeRejected(
                        "StatementRejected",
                        () -> second.till().book(scene.shopping().couponSale(second, coupon, all)));
    }
}
