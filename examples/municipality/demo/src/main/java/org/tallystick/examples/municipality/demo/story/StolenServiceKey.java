package org.tallystick.examples.municipality.demo.story;

import java.util.List;
import java.util.Optional;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOptions;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.approvals.ApprovalsContract.Enrol;
import org.tallystick.contracts.entitlement.HolderRecords.Activate;
import org.tallystick.contracts.entitlement.HolderRecords.Instruction;
import org.tallystick.contracts.entitlement.HolderRecords.Relay;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.PaymentRecords.PinCheck;
import org.tallystick.contracts.entitlement.PayoutRecords.OpenPeriodOf;
import org.tallystick.contracts.entitlement.PayoutRecords.PayOut;
import org.tallystick.contracts.entitlement.PayoutRecords.PayoutId;
import org.tallystick.contracts.entitlement.PayoutRecords.Settle;
import org.tallystick.contracts.entitlement.PayoutRecords.Settlement;
import org.tallystick.contracts.entitlement.RightRecords.Issue;
import org.tallystick.contracts.entitlement.RightRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.RightRecords.IssueLetter;
import org.tallystick.contracts.entitlement.RightRecords.Medium;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.Possession;
import org.tallystick.contracts.entitlement.SchemeRecords.Admit;
import org.tallystick.contracts.entitlement.SchemeRecords.Payee;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.Town;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.ReportTakeover;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.story.Population.Part;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;

/** Fraud attempts by an attacker with the town's service key, such as its administrator. */
final class StolenServiceKey {
    private static final Quantity WHOLE_RIGHT = Quantity.cents(30_000);

    private final Scene scene;
    private final DemoTown town;
    private final FraudJudge judge;
    private final ApplicationClient service;
    private final Scheme scheme;
    private final ScenarioShop friend;
    private final ScenarioFamily victim;
    private final AccountId own;

    StolenServiceKey(Scene scene, FraudJudge judge) {
        this.scene = scene;
        this.town = scene.town();
        this.judge = judge;
        this.service = town.client(town.signer(KitOptions.SERVICE));
        this.scheme = scene.people().kindpakket();
        this.friend = scene.people().toyShop();
        this.victim = scene.people().family(Part.CUSTOMER);
        this.own = town.client(town.key("administrator")).account();
    }

    void tryAll() {
        actsAsIssuer();
        actsAsPayer();
        makesItselfAnOfficer();
        signsForAPin();
        opensALetter();
    }

    private void lacksTheRole(String name, String tried, Call<?> call) {
        judge.newAttempt("service-key/" + name, tried)
                .mustBeRejected("MissingRole", () -> RawCalls.send(town, service, call));
    }

    private void actsAsIssuer() {
        AccountId right = victim.in(scheme).get(1).right();
        Possession possession = new Possession(right, Medium.COUPON, -1, RawCalls.soon(town));
        Signed<Possession> coupon = RawCalls.sign(town, Relay.class, possession, town.key("administrator"));
        lacksTheRole(
                "grants",
                "Grant a right to nobody's child",
                new Issue(scheme, new AccountId(Secrets.random()), WHOLE_RIGHT, List.of(own)));
        lacksTheRole(
                "takes-a-right",
                "Send a family's right a letter with a key of its own",
                new IssueLetter(right, Parent.SECOND, own));
        lacksTheRole("prints-a-coupon", "Print a coupon on a family's right", new IssueCoupon(coupon, WHOLE_RIGHT));
        lacksTheRole("admits-a-shop", "Admit its own account as a shop", new Admit(scheme, own, List.of()));
    }

    private void actsAsPayer() {
        Payee payee = new Payee(scheme, friend.account());
        long period = town.query(new OpenPeriodOf(scheme.town()));
        lacksTheRole(
                "pays-out",
                "Pay a shop's earnings to another bank account",
                new PayOut(new PayoutId(period, payee), Amount.of(100), Secrets.random()));
        lacksTheRole(
                "books-a-return",
                "Book a payout as returned, so that it is paid again",
                new Settle(new PayoutId(period - 1, payee), Settlement.RETURNED, Secrets.random()));
    }

    private void makesItselfAnOfficer() {
        lacksTheRole(
                "enrols",
                "Enrol a key as a second person, to approve orders",
                new Enrol(DemoTown.TOWN, own, Secrets.random()));
        lacksTheRole(
                "gives-a-role",
                "Give a key of its own the role of an officer",
                new AccessContract.Grant(
                        new AccessContract.Holder(Town.OFFICER, own, DemoTown.TOWN), AccessContract.Terms.UNLIMITED));
    }

    private void signsForAPin() {
        ScenarioFamily family = scene.people().shoppers().stream()
                .filter(any -> !any.hasPhone())
                .findFirst()
                .orElseThrow();
        PrivateKey copied = family.card(family.first(scheme)).orElseThrow().key(scheme);
        Signed<Pass> pass = PaperDesk.exactPass(
                town, copied, friend.account(), friend.details().trade(), Quantity.cents(100));
        Signed<PinCheck> check = RawCalls.sign(
                town, Pay.class, new PinCheck(pass.signer(), pass.statement(), 1), town.signer(KitOptions.SERVICE));
        Pay sale = new Pay(
                pass,
                Optional.of(check),
                pass.statement().product(),
                pass.statement().amount(),
                Optional.empty());
        judge.newAttempt("service-key/signs-for-a-pin", "Sign that the PIN of a copied card was right")
                .mustBeRejected("PinNeeded", () -> friend.till().book(sale));
    }

    /** Codes cannot be derived from this key, so the attack needs an accomplice at the print service. */
    private void opensALetter() {
        ShadowBalance pocket = victim.first(scheme);
        victim.replaceLetter();
        Possession possession = new Possession(pocket.right(), Medium.PHONE, -1, RawCalls.soon(town));
        Activate activate = new Activate(RawCalls.sign(town, Relay.class, possession, town.key("administrator")));
        Relay relay = new Relay(RawCalls.sign(
                town, Relay.class, new Instruction(activate, 1, RawCalls.soon(town)), town.signer(KitOptions.SERVICE)));
        judge.newAttempt("service-key/opens-a-letter", "Activate a right whose letter is in the post")
                .mustBeRejected("WrongLetter", () -> RawCalls.send(town, service, relay));
        judge.newAttempt(
                        "service-key/with-the-printer",
                        "Get that letter's code from the print service, and spend €50; the family reports it as used")
                .mustBeDetected(
                        () -> {
                            Phone thief = Phone.activate(
                                    town, victim.letter(), PrintedCode.random(BeneficiaryOperations.RECOVERY_KIND));
                            Signed<Pass> pass = friend.till()
                                    .consent(
                                            new PayingPhone(town, thief.keyOf(pocket.right())),
                                            scheme,
                                            Quantity.cents(5_000));
                            scene.shopping().book(friend, pocket, friend.till().sale(pass), 5_000);
                            scene.books().mustFail("UsedLetter", 0, victim::activate);
                            town.client(LetterKeys.signInKey(victim.letter())).call(new ReportTakeover());
                            return victim.id();
                        },
                        new AuditorsView(town)::complaintOf);
    }
}
