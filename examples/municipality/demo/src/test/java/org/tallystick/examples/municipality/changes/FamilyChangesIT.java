package org.tallystick.examples.municipality.changes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.PostalLetter;
import org.tallystick.application.PrintedCode;
import org.tallystick.application.Secrets;
import org.tallystick.application.signin.DemoResidentBroker;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Signed;
import org.tallystick.contracts.entitlement.PaymentRecords.Booking;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.Pay;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.BenefitApplication.Income;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ApplicationForm;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ApplyForBenefits;
import org.tallystick.examples.municipality.applications.ApplicationOperations.EnterObjection;
import org.tallystick.examples.municipality.applications.ApplicationOperations.GrantApplication;
import org.tallystick.examples.municipality.applications.ApplicationOperations.LodgeObjection;
import org.tallystick.examples.municipality.applications.ApplicationOperations.MyApplications;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ObjectionView;
import org.tallystick.examples.municipality.applications.ApplicationOperations.OfficerFindings;
import org.tallystick.examples.municipality.applications.ApplicationOperations.RejectApplication;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ShowApplication;
import org.tallystick.examples.municipality.audit.AuditOperations.AuditedLookup;
import org.tallystick.examples.municipality.audit.AuditOperations.ListLookups;
import org.tallystick.examples.municipality.audit.AuditOperations.OfficerLookups;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyFamily;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyHistory;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.OwnMember;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.OwnRight;
import org.tallystick.examples.municipality.certificates.CertificateOperations.IssueCertificate;
import org.tallystick.examples.municipality.certificates.CertificateOperations.OrderCertificate;
import org.tallystick.examples.municipality.demo.Caseworker;
import org.tallystick.examples.municipality.demo.CertificateDesk;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.FakeBank;
import org.tallystick.examples.municipality.demo.FakePerson;
import org.tallystick.examples.municipality.demo.FamiliesDesk;
import org.tallystick.examples.municipality.demo.PaperDesk;
import org.tallystick.examples.municipality.demo.PaperDesk.PinCard;
import org.tallystick.examples.municipality.demo.PayingPhone;
import org.tallystick.examples.municipality.demo.Phone;
import org.tallystick.examples.municipality.demo.Postroom;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.demo.Till;
import org.tallystick.examples.municipality.demo.Treasury;
import org.tallystick.examples.municipality.families.AccessOperations.GiveOwnFile;
import org.tallystick.examples.municipality.families.AccessOperations.ShowAccess;
import org.tallystick.examples.municipality.families.FamilyOperations.FamilyForm;
import org.tallystick.examples.municipality.families.FamilyOperations.FamilyView;
import org.tallystick.examples.municipality.families.FamilyOperations.MemberForm;
import org.tallystick.examples.municipality.families.FamilyOperations.NewFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.ParentForm;
import org.tallystick.examples.municipality.families.FamilyOperations.ParentView;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterAddressee;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterLanguage;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.PreparedLetters;
import org.tallystick.examples.municipality.lookups.LookupPurpose;
import org.tallystick.examples.municipality.lookups.LookupsPart;
import org.tallystick.examples.municipality.lookups.LookupsPart.MyLookups;
import org.tallystick.examples.municipality.lookups.LookupsPart.OwnLookup;
import org.tallystick.examples.municipality.paper.PaperOperations;
import org.tallystick.examples.municipality.paper.PaperOperations.CardShare;
import org.tallystick.examples.municipality.paper.PaperOperations.IssueCoupons;
import org.tallystick.examples.municipality.paper.PaperOperations.IssuePinCard;
import org.tallystick.examples.municipality.paper.PaperOperations.ListPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.PaperStanding;
import org.tallystick.examples.municipality.payouts.PayoutOperations.ChangeFamilyAccount;
import org.tallystick.examples.municipality.requests.CostClaim.Expense;
import org.tallystick.examples.municipality.requests.RequestOperations.ClaimView;
import org.tallystick.examples.municipality.requests.RequestOperations.MyRequests;
import org.tallystick.examples.municipality.requests.RequestOperations.RequestList;
import org.tallystick.examples.municipality.till.CheckoutOperations.ScanCards;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/**
 * Families change, and one officer acts alone, on real nodes over HTTP. Both officers approve whatever the software proposes. The class
 * moves the clock and exhausts an officer's daily limit, so it has a town of its own.
 */
@Timeout(600)
class FamilyChangesIT {
    private static final Income INCOME = new Income(140_000, /* hasPartner= */ false);
    private static final OfficerFindings FINDINGS = new OfficerFindings(INCOME, List.of());
    private static final Quantity PRICE = Quantity.cents(500);
    private static final AtomicInteger SERIAL = new AtomicInteger();

    private static DemoTown town;
    private static Scheme budget;
    private static Scheme schoolCosts;
    private static Scheme cityPass;
    private static PrivateKey shop;
    private static Till till;

    private final int house = SERIAL.incrementAndGet();
    private final String herIban = newIban();
    private final String hisIban = newIban();
    private final FakePerson mother =
            town.population().add("Julia Smit", town.today().minusYears(38)).livesAt("Dorpsstraat", house, "9999 AB");
    private final FakePerson father =
            town.population().add("Jan Smit", town.today().minusYears(40)).livesWith(mother);

    /** Everything with which one parent pays for a child. */
    private record Wallet(Phone phone, PayingPhone paying, PinCard card, List<PrintedCode> coupons) {
        void pays() {
            till.pay(paying, budget, PRICE);
            till.book(PaperDesk.cardSale(town, card, budget, shop, Trade.TOYS, PRICE));
            till.book(couponSale(coupons.remove(0)));
        }

        void isRejected() {
            Signed<Pass> offline = paying.offlineCode(PRICE);
            assertThatThrownBy(() -> till.book(till.sale(offline, PRICE, town.now())))
                    .isInstanceOf(OperationRejectedException.class);
            assertThatThrownBy(() -> till.book(PaperDesk.cardSale(town, card, budget, shop, Trade.TOYS, PRICE)))
                    .isInstanceOf(OperationRejectedException.class);
            Pay sale = couponSale(coupons.get(0));
            assertThatThrownBy(() -> till.book(sale)).isInstanceOf(OperationRejectedException.class);
        }

        private static Pay couponSale(PrintedCode coupon) {
            return PaperDesk.couponSale(town, coupon, till.client().account(), Trade.TOYS, PRICE);
        }
    }

    @BeforeAll
    static void start(@TempDir Path directory) throws IOException {
        town = DemoTown.start(directory);
        budget = scheme("Kindpakket", Offer.Form.BUDGET, 0, 17);
        schoolCosts = scheme("Schoolkosten", Offer.Form.ON_REQUEST, 0, 17);
        cityPass = scheme("Stadspas", Offer.Form.BUDGET, 18, 99);
        shop = Shopkeepers.admitted(town, Trade.TOYS, budget);
        till = new Till(town, shop, Trade.TOYS);
        new CertificateDesk(town).open();
    }

    @AfterAll
    static void stop() {
        town.close();
    }

    private static Scheme scheme(String title, Offer.Form form, int minAge, int maxAge) {
        Quantity amount = Quantity.cents(30_000);
        List<Trade> trades = form.atTill() ? List.of(Trade.TOYS) : List.of();
        return SchemeDesk.create(town, new Offer(title, form, amount, amount, minAge, maxAge, 120, 120, trades));
    }

    private static String newIban() {
        return Shopkeepers.iban(Long.toString(5_550_000_000L + SERIAL.incrementAndGet()));
    }

    private FakePerson child(String name, LocalDate born) {
        FakePerson child = town.population().addChild(mother, FamiliesDesk.randomBsn(), name, born);
        father.parentOf(child, /* hasAuthority= */ true);
        return child;
    }

    private FakePerson child() {
        return child("Sam Smit", town.today().minusYears(8));
    }

    private static ApplicationClient signIn(FakePerson person) {
        ApplicationClient browser =
                town.client(PrivateKey.fromSeed(Secrets.random().toArray()));
        DemoResidentBroker.signIn(browser, person.bsn());
        return browser;
    }

    private static Hash apply(ApplicationClient browser, String iban, Scheme... schemes) {
        return browser.call(new ApplyForBenefits(new ApplicationForm(
                List.of(schemes), INCOME, iban, "", /* wantsPaper= */ false, List.of(Blob.of(Caseworker.newPhoto())))));
    }

    private static int versionOf(Hash application) {
        return town.officer(0).call(new ShowApplication(application)).version();
    }

    private static void grant(FakePerson applicant, String iban, Scheme... schemes) {
        Hash id = apply(signIn(applicant), iban, schemes);
        town.carryOut(new GrantApplication(id, versionOf(id), FINDINGS, ""));
    }

    private void grantBoth() {
        grant(mother, herIban, budget, schoolCosts);
        grant(father, hisIban, budget, schoolCosts);
    }

    private static FamilyView familyOf(FakePerson member) {
        return FamiliesDesk.family(town, member.bsn());
    }

    private static AccountId right(FakePerson member, Scheme scheme) {
        return familyOf(member).members().stream()
                .filter(found -> found.bsn().equals(member.bsn()))
                .flatMap(found -> found.rights().stream())
                .filter(right -> right.scheme().equals(scheme))
                .findFirst()
                .orElseThrow()
                .id();
    }

    private static Phone phone(FakePerson member, Parent parent) {
        PreparedLetters sent = town.carryOut(
                new PrepareLetters(List.of(new LetterAddressee(familyOf(member).id(), parent)), LetterLanguage.NL));
        return Phone.activate(town, Postroom.codeOf(town, sent.letters().get(0).letter()));
    }

    private static Wallet wallet(FakePerson member, Parent parent) {
        Phone phone = phone(member, parent);
        AccountId right = right(member, budget);
        Quantity value = Quantity.cents(2_000);
        PinCard card = PaperDesk.card(
                town, new IssuePinCard(List.of(new CardShare(right, value, value)), Optional.of(parent)));
        Hash coupons = town.carryOut(new IssueCoupons(right, 3, PRICE, Optional.of(parent)))
                .draftOrder();
        return new Wallet(
                phone,
                new PayingPhone(town, phone.keyOf(right)),
                card,
                new ArrayList<>(PaperDesk.couponsOf(town, right, coupons)));
    }

    private static List<String> seenBy(ApplicationClient client) {
        return client.call(new MyFamily()).members().stream()
                .map(OwnMember::name)
                .toList();
    }

    private static void claim(Phone phone, AccountId right, long cents) {
        ClaimView claim = phone.claim(right, Expense.TRIP, cents);
        if (claim.booking().equals(Optional.of(Booking.CLAIMED))) {
            Caseworker.approve(town, "In order", claim.id());
        }
    }

    /** Hands the payment file of a new period to a bank, which then shows what each IBAN has received. */
    private static FakeBank payOut() {
        FakeBank bank = new FakeBank(DemoTown.IBAN, FakeBank.OPENING_CENTS);
        Treasury treasury = new Treasury(town);
        bank.submit(treasury.download(treasury.closePeriod(schoolCosts)));
        return bank;
    }

    /** Nobody signs in and no officer acts: the background task must notice the change. */
    private static void awaitDailyCheck(FakePerson member, Parent parent) {
        Hash family = familyOf(member).id();
        AccountId right = right(member, budget);
        town.advance(Duration.ofDays(1));
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> town.query(new LetterOf(right, parent)).isEmpty()
                        && town.officer(0).call(new ShowAccess(family)).stream()
                                .noneMatch(view -> view.parent() == parent && view.hasAccess()));
    }

    private static void awaitBlockedPaper(FakePerson member, int count) {
        AccountId right = right(member, budget);
        await().atMost(Duration.ofMinutes(1))
                .until(() -> town.officer(0).call(new ListPaper(List.of(right))).stream()
                                .filter(paper -> paper.standing() == PaperStanding.BLOCKED)
                                .count()
                        == count);
    }

    @Test
    void aFatherWithoutAuthorityNeitherSeesNorSpendsAfterHerMoveToASecretAddress() {
        FakePerson sam = child();
        grantBoth();
        Wallet hers = wallet(sam, Parent.FIRST);
        Wallet his = wallet(sam, Parent.SECOND);
        his.pays();

        sam.livesWith(mother.livesAt("Schuilweg", house, "9999 GH").secret()).secret();
        father.parentOf(sam, /* hasAuthority= */ false);
        hers.pays();

        assertShutOut(his);
        grant(mother, herIban, cityPass);
        hers.pays();
        assertShutOut(his);
        assertThat(signIn(mother).call(new MyHistory(0)).payments()).hasSize(6);
    }

    private void assertShutOut(Wallet his) {
        for (ApplicationClient client : List.of(signIn(father), his.phone().client())) {
            assertThat(seenBy(client)).isEmpty();
            assertThat(client.call(new MyHistory(0)).payments()).isEmpty();
        }
        his.isRejected();
    }

    /** The online requests with which a parent sees or spends a credit. Each asserts that it is shut out. */
    private enum OnlinePath {
        BALANCE(his -> assertThat(seenBy(his.phone().client())).isEmpty()),
        HISTORY(his -> assertThat(his.phone().client().call(new MyHistory(0)).payments())
                .isEmpty()),
        PHONE(his -> assertRejected(() -> till.pay(his.paying(), budget, PRICE))),
        CARD(his -> assertRejected(() -> PaperDesk.cardSale(town, his.card(), budget, shop, Trade.TOYS, PRICE))),
        OFFLINE_CODE(his -> assertScanIsRejected(his.paying().offlineCode(PRICE))),
        COUPON(his ->
                assertScanIsRejected(Wallet.couponSale(his.coupons().get(0)).pass()));

        @SuppressWarnings("ImmutableEnumChecker") // the functions capture nothing
        private final Consumer<Wallet> assertion;

        OnlinePath(Consumer<Wallet> assertion) {
            this.assertion = assertion;
        }
    }

    private static void assertRejected(ThrowingCallable attempt) {
        assertThatThrownBy(attempt).isInstanceOf(OperationRejectedException.class);
    }

    private static void assertScanIsRejected(Signed<Pass> pass) {
        assertRejected(() -> till.client().call(new ScanCards(List.of(pass.signer()))));
    }

    @ParameterizedTest
    @EnumSource
    void aFatherWhoDoesNotSignInIsShutOutMinutesAfterLosingAuthority(OnlinePath first) {
        FakePerson sam = child();
        grantBoth();
        Wallet his = wallet(sam, Parent.SECOND);
        his.pays();

        father.parentOf(sam, /* hasAuthority= */ false);
        town.advance(Duration.ofMinutes(2));

        first.assertion.accept(his);
        his.isRejected();
        assertThat(signIn(mother).call(new MyFamily()).rights())
                .filteredOn(right -> right.scheme().equals(budget))
                .extracting(OwnRight::free)
                .containsExactly(Quantity.cents(28_500));
    }

    @Test
    void anOutageOfTheRegisterKeepsAccessUntilItEnds() {
        FakePerson sam = child();
        grantBoth();
        Wallet his = wallet(sam, Parent.SECOND);

        town.population().setAvailable(false);
        try {
            father.parentOf(sam, /* hasAuthority= */ false);
            town.advance(Duration.ofMinutes(2));
            his.pays();
            assertThat(seenBy(his.phone().client())).containsExactly("Sam Smit");
        } finally {
            town.population().setAvailable(true);
        }

        town.advance(Duration.ofMinutes(1));
        assertThat(seenBy(his.phone().client())).isEmpty();
        his.isRejected();
    }

    @Test
    void anExPartnersIbanAndTwoCentsDoNotRedirectHerClaim() {
        FakePerson sam = child();
        grantBoth();
        Phone hers = phone(sam, Parent.FIRST);
        claim(hers, right(sam, schoolCosts), 12_000);
        father.livesAt("Kade", house, "9999 ZZ");

        grant(father, hisIban, cityPass, schoolCosts);

        ApplicationClient session = signIn(father);
        assertThat(await("the decision, which the service files after the order")
                        .atMost(Duration.ofMinutes(1))
                        .until(() -> session.call(new MyApplications()).get(0).decisions(), all -> !all.isEmpty())
                        .get(0)
                        .outcomes())
                .filteredOn(outcome -> outcome.scheme().equals(schoolCosts))
                .isNotEmpty()
                .allMatch(outcome -> outcome.refusal().isPresent());
        assertThat(hers.family().ibanEnd())
                .hasValueSatisfying(end -> assertThat(herIban).endsWith(end));
        Household household = FamiliesDesk.household(town, familyOf(sam).id());
        town.carryOut(new ChangeFamilyAccount(
                familyOf(sam).id(), household.parents().get(1).person(), "J. Smit", hisIban));
        claim(phone(sam, Parent.SECOND), right(sam, schoolCosts), 2);
        FakeBank bank = payOut();
        assertThat(bank.balanceOf(herIban)).isEqualTo(12_000);
        assertThat(bank.balanceOf(hisIban)).isEqualTo(2);
    }

    @Test
    void janSmitDoesNotBecomeTheJSmitOnFile() {
        LocalDate born = town.today().minusYears(8);
        FakePerson sam = child("Sam Smit", born);
        FakePerson noor = child("Noor Smit", born.plusYears(2));
        father.livesAt("Kade", house, "9999 ZZ").parentOf(noor, /* hasAuthority= */ false);
        List<MemberForm> children = List.of(
                new MemberForm(Optional.empty(), sam.bsn(), sam.name(), born, Optional.empty()),
                new MemberForm(Optional.empty(), noor.bsn(), noor.name(), born.plusYears(2), Optional.empty()));
        town.carryOut(new NewFamily(
                new FamilyForm(
                        "S" + house,
                        "Dorpsstraat " + house + ", 9999 AB Kerfstede",
                        100,
                        List.of(new ParentForm("J. Smit", "", false)),
                        children),
                herIban,
                List.of(schoolCosts)));
        Phone hers = phone(sam, Parent.FIRST);
        hers.ask("Can the money go to my new account?");
        claim(hers, right(noor, schoolCosts), 12_000);
        father.livesWith(mother);

        grant(father, hisIban, budget, schoolCosts);

        assertThat(familyOf(sam).parents())
                .extracting(ParentView::bsn)
                .containsExactly(Optional.empty(), Optional.of(father.bsn()));
        ApplicationClient his = signIn(father);
        assertThat(seenBy(his)).containsExactly("Sam Smit");
        assertThat(his.call(new MyFamily()).ibanEnd().filter(herIban::endsWith)).isEmpty();
        assertThat(his.call(new MyRequests())).isEqualTo(new RequestList(List.of(), List.of()));
        assertThat(hers.client().call(new MyRequests()).questions()).hasSize(1);
        assertThat(seenBy(hers.client())).containsExactly("Sam Smit", "Noor Smit");
        assertThat(payOut().balanceOf(herIban)).isEqualTo(12_000);
    }

    @Test
    void aDeathEndsThatParentsPhoneAndPaper() {
        FakePerson sam = child();
        grantBoth();
        Wallet hers = wallet(sam, Parent.FIRST);
        Wallet his = wallet(sam, Parent.SECOND);
        his.pays();

        father.dies();
        signIn(mother);

        his.isRejected();
        assertThatThrownBy(() -> his.phone().family()).isInstanceOf(OperationRejectedException.class);
        hers.pays();
    }

    @Test
    void separatedParentsBothSpendAndSeeOnlyTheirOwnPayments() {
        FakePerson sam = child();
        grantBoth();
        Wallet hers = wallet(sam, Parent.FIRST);

        father.livesAt("Kade", house, "9999 ZZ");
        ApplicationClient session = signIn(father);
        Wallet his = wallet(sam, Parent.SECOND);
        hers.pays();

        assertThat(session.call(new MyHistory(0)).payments()).isEmpty();
        his.pays();
        assertThat(session.call(new MyHistory(0)).payments()).hasSize(3);
        assertThat(hers.phone().client().call(new MyHistory(0)).payments()).hasSize(3);
        assertThat(town.printService().lettersFrom(DemoTown.TOWN))
                .filteredOn(letter -> letter.recipient().contains("Kade " + house)
                        && !letter.codes().isEmpty())
                .extracting(PostalLetter::template)
                .contains(
                        LetterKeys.TEMPLATE,
                        PaperOperations.CARD_TEMPLATE,
                        PaperOperations.PIN_TEMPLATE,
                        PaperOperations.COUPON_TEMPLATE);
    }

    @Test
    void atEighteenTheDailyCheckEndsHerAccessAndTheYoungAdultGetsTheRest() {
        FakePerson sam = child("Sam Smit", town.today().minusYears(18).plusDays(1));
        grant(mother, herIban, budget);
        Wallet hers = wallet(sam, Parent.FIRST);
        hers.pays();

        awaitDailyCheck(sam, Parent.FIRST);
        awaitBlockedPaper(sam, 3);

        hers.isRejected();
        town.carryOut(new GiveOwnFile(familyOf(sam).id(), sam.bsn()));
        Wallet own = wallet(sam, Parent.FIRST);
        own.pays();
        assertThat(own.phone().family().rights()).extracting(OwnRight::left).containsExactly(Quantity.cents(27_000));
        assertThat(signIn(sam).call(new MyHistory(0)).payments()).hasSize(3);
        assertThat(seenBy(signIn(mother))).isEmpty();
    }

    private static List<AuditedLookup> auditedLookups() {
        town.catchUp();
        return town.auditor()
                .call(new ListLookups(Optional.empty(), Optional.empty()))
                .lookups();
    }

    @Test
    void aDraftShowsNoAddressOfAnotherTownsResidentAndLeavesATrace() {
        mother.livesAt("Verweg", 77, "1111 VW").movesAway();
        ApplicationClient officer = town.certificateOfficer(1);
        Map<String, String> typed = Map.of("name", "J. Smit", "born", "1990-01-01", "address", "Unknown 1");

        Draft draft =
                officer.call(new OrderCertificate(CertificateDesk.extract(mother.bsn()), typed, Optional.empty()));

        String shown = officer.call(new ShowOrder(draft.draftOrder())).toString();
        assertThat(shown).contains("NOT_A_RESIDENT").doesNotContain("Verweg", "1111", "Julia");
        List<OwnLookup> own = signIn(mother).call(new MyLookups());
        assertThat(own).extracting(OwnLookup::purpose).containsExactly(LookupPurpose.CERTIFICATE);
        assertThat(auditedLookups())
                .filteredOn(lookup -> lookup.reference().equals(own.get(0).reference()))
                .singleElement()
                .satisfies(lookup -> {
                    assertThat(lookup.lookup().order()).contains(draft.draftOrder());
                    assertThat(lookup.toString()).doesNotContain(mother.bsn());
                });
    }

    @Test
    void oneOfficerCannotMakeAHundredExtractsAndEachResidentSeesHers() {
        ApplicationClient officer = town.certificateOfficer(2);
        List<FakePerson> residents = IntStream.range(0, 100)
                .mapToObj(index ->
                        town.population().add("Kim Visser", town.today().minusYears(30)))
                .toList();
        int limit = LookupsPart.MAX_CERTIFICATES_PER_DAY;

        residents
                .subList(0, limit)
                .forEach(person -> officer.call(new IssueCertificate(CertificateDesk.extract(person.bsn()))));

        assertThat(residents.subList(limit, residents.size()))
                .allSatisfy(person -> assertThatThrownBy(
                                () -> officer.call(new IssueCertificate(CertificateDesk.extract(person.bsn()))))
                        .hasMessage("TooManyLookups"));
        assertThat(signIn(residents.get(limit)).call(new MyLookups())).isEmpty();
        List<OwnLookup> own = signIn(residents.get(0)).call(new MyLookups());
        assertThat(own).hasSize(1);
        assertThat(auditedLookups())
                .extracting(AuditedLookup::reference)
                .contains(own.get(0).reference());
        assertThat(town.auditor()
                        .call(new ListLookups(Optional.empty(), Optional.empty()))
                        .officers())
                .filteredOn(totals -> totals.officer().name().equals(DemoTown.CERTIFICATE_OFFICERS.get(2)))
                .extracting(OfficerLookups::lookups)
                .containsExactly(limit);
        town.printService().await(DemoTown.TOWN, "lookup-notice", limit, letter -> true);
    }

    @Test
    void anObjectionThatTheRejectingOfficerEntersShowsItsAuthorAndLeavesHerOwn() {
        child();
        ApplicationClient browser = signIn(mother);
        Hash id = apply(browser, herIban, budget);
        ApplicationClient officer = town.officer(0);
        officer.call(new RejectApplication(id, versionOf(id), FINDINGS, "The payslip is too old."));

        assertThatThrownBy(() -> officer.call(new EnterObjection(id, "", town.today())))
                .hasMessage("BadText");
        officer.call(new EnterObjection(id, "None", town.today()));
        browser.call(new LodgeObjection(id, "The payslip is of last month."));

        assertThat(browser.call(new MyApplications()).get(0).decisions().get(0).objections())
                .extracting(ObjectionView::enteredBy)
                .containsExactly(Optional.of(DemoTown.OFFICERS.get(0)), Optional.empty());
    }
}
