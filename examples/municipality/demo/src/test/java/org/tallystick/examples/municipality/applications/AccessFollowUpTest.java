package org.tallystick.examples.municipality.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.application.Dossiers.Edit;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.PostalLetter;
import org.tallystick.contracts.entitlement.PaymentRecords.Mode;
import org.tallystick.contracts.entitlement.PaymentRecords.Pass;
import org.tallystick.contracts.entitlement.PaymentRecords.PaymentId;
import org.tallystick.contracts.entitlement.RightRecords.CardOf;
import org.tallystick.contracts.entitlement.RightRecords.IssueCoupon;
import org.tallystick.contracts.entitlement.RightRecords.IssueLetter;
import org.tallystick.contracts.entitlement.RightRecords.LetterOf;
import org.tallystick.contracts.entitlement.RightRecords.Parent;
import org.tallystick.contracts.entitlement.RightRecords.RevokeLetter;
import org.tallystick.contracts.entitlement.SchemeRecords.Product;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.FamilyNotices;
import org.tallystick.examples.municipality.FamilyNotices.FamilyChange;
import org.tallystick.examples.municipality.FamilyNotices.FamilyNotice;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessPeople.Family;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.Household.Guardian;
import org.tallystick.examples.municipality.LetterKeys;
import org.tallystick.examples.municipality.ParentLink.IdentityCheck;
import org.tallystick.examples.municipality.RecipientHistory;
import org.tallystick.examples.municipality.RegisterSweep;
import org.tallystick.examples.municipality.SecretAddresses;
import org.tallystick.examples.municipality.applications.ApplicationOperations.GrantApplication;
import org.tallystick.examples.municipality.applications.ApplicationOperations.OfficerFindings;
import org.tallystick.examples.municipality.applications.ApplicationOperations.ShowApplication;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyFamily;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.MyHistory;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.OwnMember;
import org.tallystick.examples.municipality.beneficiary.BeneficiaryOperations.OwnPayment;
import org.tallystick.examples.municipality.demo.FakePerson;
import org.tallystick.examples.municipality.demo.FamiliesDesk;
import org.tallystick.examples.municipality.families.AccessOperations.AccessView;
import org.tallystick.examples.municipality.families.AccessOperations.DecideAccess;
import org.tallystick.examples.municipality.families.AccessOperations.GiveOwnFile;
import org.tallystick.examples.municipality.families.AccessOperations.ListAccessReviews;
import org.tallystick.examples.municipality.families.AccessOperations.ShowAccess;
import org.tallystick.examples.municipality.families.FamilyOperations.EditFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.FamilyForm;
import org.tallystick.examples.municipality.families.FamilyOperations.GrantRight;
import org.tallystick.examples.municipality.families.FamilyOperations.LinkParent;
import org.tallystick.examples.municipality.families.FamilyOperations.MemberForm;
import org.tallystick.examples.municipality.families.FamilyOperations.MoveMember;
import org.tallystick.examples.municipality.families.FamilyOperations.NewFamily;
import org.tallystick.examples.municipality.families.FamilyOperations.ParentForm;
import org.tallystick.examples.municipality.letters.LetterOperations.DueLetter;
import org.tallystick.examples.municipality.letters.LetterOperations.FindDueLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterAddressee;
import org.tallystick.examples.municipality.letters.LetterOperations.LetterLanguage;
import org.tallystick.examples.municipality.letters.LetterOperations.PrepareLetters;
import org.tallystick.examples.municipality.letters.LetterOperations.ReplaceLetter;
import org.tallystick.examples.municipality.lookups.LookupsPart.MyLookups;
import org.tallystick.examples.municipality.paper.PaperOperations.BlockPaper;
import org.tallystick.examples.municipality.paper.PaperOperations.IssueCoupons;
import org.tallystick.examples.municipality.register.PopulationRegister;
import org.tallystick.examples.municipality.register.RegisterDate;
import org.tallystick.examples.municipality.requests.Inquiry;
import org.tallystick.examples.municipality.requests.RequestOperations.AskQuestion;
import org.tallystick.examples.municipality.requests.RequestOperations.MyRequests;
import org.tallystick.examples.municipality.till.CheckoutOperations.AnswerTill;
import org.tallystick.examples.municipality.till.CheckoutOperations.AskHolder;
import org.tallystick.examples.municipality.till.CheckoutOperations.OpenCheckout;
import org.tallystick.examples.municipality.till.CheckoutOperations.ScanCards;
import org.tallystick.examples.municipality.till.CheckoutOperations.Stage;
import org.tallystick.examples.municipality.till.CheckoutOperations.TillQuestion;
import org.tallystick.examples.municipality.till.CheckoutOperations.WatchCheckout;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** Changes a family in the population register, and checks who can then see and spend what. */
class AccessFollowUpTest {
    /** The BSNs about whose authority the register fails to respond. */
    private final Set<String> faulty = ConcurrentHashMap.newKeySet();

    private final AtomicInteger queries = new AtomicInteger();

    private final HarnessTown town = new HarnessTown(population -> new PopulationRegister(
                    query -> {
                        queries.incrementAndGet();
                        String text = query.toString();
                        if (text.contains("gezag") && faulty.stream().anyMatch(text::contains)) {
                            throw new IOException("HTTP 500");
                        }
                        return population.send(query);
                    },
                    "9999",
                    true)
            .acceptingUnknownPersons());
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme scheme = people.scheme("Kindpakket");
    private final AccountId shop = people.shop("De Tol", scheme);

    private final FakePerson mother =
            town.population().add("Anna Bakker", town.today().minusYears(36)).livesAt("Dorpsstraat", 1, "9999 AB");
    private final FakePerson father =
            town.population().add("Frank Bos", town.today().minusYears(38)).livesWith(mother);
    private final LocalDate born = town.today().minusYears(18).plusDays(200);
    private final FakePerson sam = town.population().addChild(mother, FamiliesDesk.randomBsn(), "Sam Bakker", born);

    private Family family;

    @BeforeEach
    void giveBothAuthority() {
        father.parentOf(sam, true);
    }

    private static ParentForm withBsn(FakePerson adult) {
        return new ParentForm(adult.name(), "", false, Optional.of(adult.bsn()));
    }

    private static ParentForm withoutBsn(FakePerson adult) {
        return new ParentForm(adult.name(), "", false);
    }

    private void enrol(ParentForm... parents) {
        MemberForm child = new MemberForm(Optional.empty(), sam.bsn(), sam.name(), born, Optional.empty());
        family = people.family(
                new FamilyForm("B1", HarnessPeople.ADDRESS, 100, List.of(parents), List.of(child)), scheme);
    }

    private void enrolBoth() {
        enrol(withBsn(mother), withBsn(father));
    }

    private AccountId right() {
        return family.right(scheme);
    }

    private AccountId letterOf(Parent parent) {
        return people.household(family.id()).guardian(parent).orElseThrow().letter();
    }

    private AccountId keyOf(Parent parent) {
        return people.key(letterOf(parent), right());
    }

    private boolean works(AccountId key) {
        return town.query(new CardOf(key)).orElseThrow().isActive();
    }

    private List<String> seenBy(AccountId caller) {
        return town.call(caller, new MyFamily()).members().stream()
                .map(OwnMember::name)
                .toList();
    }

    private List<Parent> withAccess() {
        return town.officer(new ShowAccess(family.id())).stream()
                .filter(AccessView::hasAccess)
                .map(AccessView::parent)
                .toList();
    }

    private boolean isOnWorkList() {
        return !town.officer(new ListAccessReviews()).isEmpty();
    }

    private DecideAccess decision(Parent parent, boolean isAllowed) {
        return new DecideAccess(family.id(), parent, sam.bsn(), isAllowed, "Seen the court's order");
    }

    private IssueCoupons couponFor(Parent parent) {
        return new IssueCoupons(right(), 1, Quantity.cents(500), Optional.of(parent));
    }

    private AccountId coupon(Parent parent) {
        return town.content(town.carryOut(couponFor(parent)))
                .calls(IssueCoupon.class)
                .get(0)
                .key()
                .signer();
    }

    private List<PostalLetter> noticesOfEnd() {
        return town.letters().stream()
                .filter(letter -> letter.template().equals(FamilyNotices.TEMPLATE))
                .filter(letter -> letter.values(FamilyNotice.class).changes().contains(FamilyChange.ACCESS))
                .toList();
    }

    @Test
    void signingInEndsThePhoneAndPaperOfAFatherWhoHasLostAuthority() {
        enrolBoth();
        AccountId hers = keyOf(Parent.FIRST);
        AccountId his = keyOf(Parent.SECOND);
        AccountId herCoupon = coupon(Parent.FIRST);
        AccountId hisCoupon = coupon(Parent.SECOND);
        people.pay(his, shop, 100);
        sam.livesWith(mother.livesAt("Schuilweg", 3, "9999 GH").secret());
        father.parentOf(sam, false);
        people.pay(hers, shop, 200);

        AccountId session = town.signIn(father.bsn());
        town.checkRegister();

        assertThat(seenBy(session)).isEmpty();
        assertThat(seenBy(people.phone(letterOf(Parent.SECOND)))).isEmpty();
        assertThat(town.call(session, new MyHistory(0)).payments()).isEmpty();
        assertThat(List.of(his, hisCoupon)).noneMatch(this::works);
        assertThat(List.of(hers, herCoupon)).allMatch(this::works);
        assertThat(noticesOfEnd())
                .singleElement()
                .matches(letter -> letter.recipient().containsAll(List.of("Frank Bos", "Dorpsstraat 1")));
        town.rejects("NoAdultWithAccess", couponFor(Parent.SECOND));
        town.rejects("AccessNotPossible", decision(Parent.SECOND, true));
    }

    @Test
    void aFamilysPhonesAndPaperShareOneCheckForTwoMinutes() {
        enrolBoth();
        AccountId hers = keyOf(Parent.FIRST);
        AccountId his = keyOf(Parent.SECOND);
        AccountId coupon = coupon(Parent.SECOND);
        town.advance(Duration.ofMinutes(2));
        long height = town.height();
        queries.set(0);

        town.call(shop, new ScanCards(List.of(coupon)));
        town.call(shop, new ScanCards(List.of(his)));
        seenBy(hers);
        seenBy(his);

        assertThat(queries).as("the persons, and the authority").hasValue(2);
        assertThat(town.height()).isEqualTo(height);
        town.advance(Duration.ofMinutes(2));
        seenBy(his);
        assertThat(queries).hasValue(4);
    }

    @Test
    void aSessionFromBeforeTheLossShowsNothingAndHeIsToldOnce() {
        enrolBoth();
        AccountId session = town.signIn(father.bsn());
        assertThat(seenBy(session)).containsExactly("Sam Bakker");
        father.parentOf(sam, false);
        town.advance(Duration.ofMinutes(2));

        assertThat(seenBy(session)).isEmpty();

        assertThat(noticesOfEnd()).hasSize(1);
        assertThat(town.call(town.signIn(mother.bsn()), new MyLookups()))
                .allMatch(lookup -> lookup.at().isBefore(town.now().minus(Duration.ofMinutes(2))));
        assertThat(noticesOfEnd()).hasSize(1);
    }

    @Test
    void aPaymentRequestThatHeKeepsOpenEndsWithHisAuthority() {
        enrolBoth();
        AccountId his = keyOf(Parent.SECOND);
        String code = town.call(his, new OpenCheckout(List.of(his))).code();
        Quantity price = Quantity.cents(500);
        town.call(shop, new AskHolder(code, scheme, price, Optional.empty()));
        father.parentOf(sam, false);
        town.advance(Duration.ofSeconds(90));
        TillQuestion question = town.call(his, new WatchCheckout(code, Stage.SHOWING))
                .question()
                .orElseThrow();
        town.advance(Duration.ofSeconds(90));
        Pass pass = new Pass(
                Mode.EXACT,
                Optional.of(shop),
                Product.ANY,
                price,
                question.number(),
                town.now().plusSeconds(60));

        town.call(his, new AnswerTill(code, Optional.of(town.sign(his, pass))));

        assertThat(works(his)).isFalse();
    }

    @Test
    void theBackgroundTaskChecksOnceADayAndWaitsOutAnOutage() {
        enrolBoth();
        AccountId his = keyOf(Parent.SECOND);
        town.runTasks();
        father.parentOf(sam, false);
        town.runTasks();
        assertThat(works(his)).isTrue();

        town.advance(Duration.ofDays(1));
        town.population().setAvailable(false);
        HarnessTown.assertRejected("RegisterUnavailable", town::runTasks);
        assertThat(seenBy(town.signIn(father.bsn()))).containsExactly("Sam Bakker");
        assertThat(withAccess()).hasSize(2);
        town.rejects("RegisterUnavailable", decision(Parent.SECOND, true));

        town.population().setAvailable(true);
        town.runTasks();
        assertThat(works(his)).isFalse();
    }

    @Test
    void aFatherWithoutAuthorityAtTheChildsAddressNeverGetsAccess() {
        father.parentOf(sam, false);
        enrolBoth();

        assertThat(withAccess()).containsExactly(Parent.FIRST);
        assertThat(town.officer(new FindDueLetters(0)).letters())
                .extracting(DueLetter::parent)
                .containsExactly(Parent.FIRST);
        assertThat(isOnWorkList()).isFalse();
    }

    @Test
    void aLaterSchemeOpensNothingForHimEvenBeforeTheDailyCheck() {
        enrolBoth();
        people.code(letterOf(Parent.SECOND));
        father.parentOf(sam, false);

        Draft order =
                town.officer(new GrantRight(family.id(), sam.bsn(), people.scheme("Next year"), Optional.empty()));

        assertThat(town.content(order).calls(IssueLetter.class)).isEmpty();
        town.approve(order);
        assertThat(withAccess()).containsExactly(Parent.FIRST);
    }

    @Test
    void ordersFromBeforeTheLossOpenNothing() {
        enrolBoth();
        Draft letter = town.officer(
                        new PrepareLetters(List.of(new LetterAddressee(family.id(), Parent.SECOND)), LetterLanguage.NL))
                .order();
        Draft coupon = town.officer(couponFor(Parent.SECOND));
        Draft decision = town.officer(decision(Parent.SECOND, true));
        father.parentOf(sam, false);
        town.checkRegister();

        assertThat(List.of(letter, coupon, decision))
                .allSatisfy(order -> assertThat(town.tryToApprove(order)).contains("Overtaken"));
        assertThat(town.query(new LetterOf(right(), Parent.SECOND))).isEmpty();
        assertThat(withAccess()).containsExactly(Parent.FIRST);
    }

    @Test
    void onlyTwoOfficersRestoreAccess() {
        enrolBoth();
        keyOf(Parent.SECOND);
        father.parentOf(sam, false);
        town.checkRegister();
        father.parentOf(sam, true);
        town.checkRegister();
        assertThat(withAccess()).containsExactly(Parent.FIRST);
        assertThat(isOnWorkList()).isTrue();

        town.carryOut(decision(Parent.SECOND, true));

        AccountId next = town.account("new key");
        people.link(people.phone(letterOf(Parent.SECOND)), next, right());
        people.pay(next, shop, 100);
        assertThat(isOnWorkList()).isFalse();
    }

    @Test
    void unknownAuthorityKeepsAccessUntilOfficersDecide() {
        enrolBoth();
        AccountId his = keyOf(Parent.SECOND);
        undetermine();
        town.checkRegister();
        assertThat(withAccess()).hasSize(2);
        assertThat(isOnWorkList()).isTrue();

        town.carryOut(decision(Parent.FIRST, true));
        Draft refusal = town.carryOut(decision(Parent.SECOND, false));

        assertThat(withAccess()).containsExactly(Parent.FIRST);
        assertThat(works(his)).isFalse();
        assertThat(isOnWorkList()).isFalse();
        assertThat(town.auditorsNotes(refusal))
                .extracting(Note::key)
                .contains("access.refused", "access.finding.UNKNOWN");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void losingOneChildSendsANoticeOfTheEndAndMakesNoDecisionDue(boolean isRefused) {
        FakePerson kim = town.population().addChild(mother, FamiliesDesk.randomBsn(), "Kim Bakker", born);
        List<MemberForm> children = Stream.of(sam, kim)
                .map(child -> new MemberForm(Optional.empty(), child.bsn(), child.name(), born, Optional.empty()))
                .toList();
        family = people.family(
                new FamilyForm("B1", HarnessPeople.ADDRESS, 100, List.of(withBsn(mother)), children), scheme);
        people.code(letterOf(Parent.FIRST));

        if (isRefused) {
            town.carryOut(decision(Parent.FIRST, false));
        } else {
            mother.parentOf(sam, false);
        }
        town.checkRegister();

        assertThat(noticesOfEnd())
                .extracting(letter -> letter.values(FamilyNotice.class))
                .containsExactly(new FamilyNotice(
                        "B1", mother.name(), town.today(), town.today().plusWeeks(6), List.of(FamilyChange.ACCESS)));
        assertThat(town.officer(new FindDueLetters(0)).letters()).isEmpty();
        town.carryOut(new GrantRight(family.id(), kim.bsn(), people.scheme("Next year"), Optional.empty()));
        assertThat(town.officer(new FindDueLetters(0)).letters()).hasSize(1);
    }

    @Test
    void anOrderGivesAgeAsTheReasonWhyAParentHasNoAccessToAnAdult() {
        MemberForm adult = new MemberForm(
                Optional.empty(), FamiliesDesk.randomBsn(), "Bas Bakker", born.minusYears(1), Optional.empty());
        FamilyForm form = new FamilyForm("B1", HarnessPeople.ADDRESS, 100, List.of(withBsn(mother)), List.of(adult));

        Draft order = town.officer(new NewFamily(form, "", List.of())).order();

        assertThat(town.warnings(order)).contains("access.ofAge").doesNotContain("access.withheld");
    }

    @Test
    void theApproverOfALinkSeesWhoseBsnItIsOnlyForAResidentWithoutSecrecy() {
        enrol(withoutBsn(mother));
        FakePerson other = town.population().add("Henk Willems", LocalDate.of(1960, 3, 4));
        int version = town.town().households().getForUpdate(family.id()).number();
        Draft order =
                town.officer(new LinkParent(family.id(), version, Parent.FIRST, other.bsn(), IdentityCheck.CASE_FILE));
        String born = RegisterDate.of(LocalDate.of(1960, 3, 4)).text();
        assertThat(town.notes(order))
                .contains(Note.warning("families.linkedPerson", "name", "Henk Willems", "born", born));

        other.secret();
        assertThat(town.warnings(order)).contains("families.linkedUnnamed").doesNotContain("families.linkedPerson");
        town.population()
                .add(other.bsn(), other.name(), LocalDate.of(1960, 3, 4))
                .movesAway();
        assertThat(town.warnings(order)).contains("families.linkedUnnamed").doesNotContain("families.linkedPerson");
        town.population().setAvailable(false);
        assertThat(town.warnings(order)).contains("families.link", "families.linkedUnavailable");
    }

    private void undetermine() {
        sam.withUndeterminedAuthority(true);
        mother.parentOf(sam, false);
        father.parentOf(sam, false);
    }

    @Test
    void anApplicationWithUnknownAuthorityNeedsAnExplicitDecision() {
        undetermine();
        HarnessApplicant applicant = HarnessApplicant.signIn(town, mother);
        Hash id = applicant.apply(scheme);
        int version = town.officer(new ShowApplication(id)).version();
        town.rejects(
                "AuthorityUndecided",
                new GrantApplication(id, version, new OfficerFindings(HarnessApplicant.LOW_INCOME, List.of()), ""));
        OfficerFindings shown =
                new OfficerFindings(HarnessApplicant.LOW_INCOME, List.of(), List.of(sam.bsn()), List.of());
        town.rejects("ExplanationNeeded", new GrantApplication(id, version, shown, ""));

        Draft order = town.carryOut(new GrantApplication(id, version, shown, "Seen the birth certificate"));

        assertThat(seenBy(applicant.key())).contains("Sam Bakker");
        assertThat(town.auditorsNotes(order)).extracting(Note::key).contains("access.allowed");
        assertThat(isOnWorkList()).isFalse();
    }

    @Test
    void withoutABsnNobodyGetsAccessIfAnAdultInTheHouseHasNoAuthority() {
        father.parentOf(sam, false);
        enrol(withoutBsn(father));

        assertThat(withAccess()).isEmpty();
        assertThat(isOnWorkList()).isTrue();
        town.rejects("AccessNotPossible", decision(Parent.FIRST, true));
    }

    @Test
    void withoutABsnAccessFollowsAMoveTogetherAndEndsWithAnyLossOfAuthority() {
        enrol(withBsn(mother), withoutBsn(father));
        AccountId his = keyOf(Parent.SECOND);
        father.livesWith(sam.livesWith(mother.livesAt("Kade", 7, "9999 ZZ")));
        town.checkRegister();
        assertThat(works(his)).isTrue();

        father.parentOf(sam, false);
        town.checkRegister();

        assertThat(works(his)).isFalse();
        assertThat(withAccess()).containsExactly(Parent.FIRST);
    }

    @Test
    void withoutABsnAParentWhoHasJustMovedOutGetsNoAccessToAFurtherChild() {
        enrol(withoutBsn(mother));
        AccountId phone = people.phone(letterOf(Parent.FIRST));
        mother.livesAt("Kade", 7, "9999 ZZ");
        FakePerson noor = town.population().addChild(father, FamiliesDesk.randomBsn(), "Noor Bos", born.plusYears(9));
        List<MemberForm> members = List.of(
                new MemberForm(Optional.of(sam.bsn()), sam.bsn(), sam.name(), born, Optional.empty()),
                new MemberForm(Optional.empty(), noor.bsn(), noor.name(), born.plusYears(9), Optional.empty()));
        int version = town.town().dossiers().get(family.id(), Household.class).number();

        town.carryOut(new EditFamily(
                family.id(),
                version,
                new FamilyForm("B1", HarnessPeople.ADDRESS, 100, List.of(withoutBsn(mother)), members)));

        assertThat(seenBy(phone)).isEmpty();
    }

    @Test
    void separatedParentsKeepAccessAndGetTheirPostAtTheirOwnAddress() {
        enrolBoth();
        father.livesAt("Kade", 7, "9999 ZZ");
        town.checkRegister();
        AccountId hers = keyOf(Parent.FIRST);
        AccountId his = keyOf(Parent.SECOND);
        AccountId herCoupon = coupon(Parent.FIRST);
        people.pay(hers, shop, 100);

        assertThat(town.call(his, new MyHistory(0)).payments()).isEmpty();
        HarnessTown.assertRejected("NotFound", () -> town.call(his, new BlockPaper(List.of(herCoupon))));
        assertThat(town.letters())
                .filteredOn(letter -> letter.template().equals(LetterKeys.TEMPLATE))
                .extracting(letter -> letter.recipient().subList(0, 2))
                .containsExactly(List.of("Anna Bakker", "Dorpsstraat 1"), List.of("Frank Bos", "Kade 7"));
    }

    @Test
    void noCodeForAChildAbroadGoesToTheHouseThatTheParentHasLeft() {
        enrolBoth();
        mother.livesAt("Kade", 7, "9999 ZZ");
        sam.emigrates();

        town.rejects("AddressNotInRegister", couponFor(Parent.FIRST));
        assertThat(works(coupon(Parent.SECOND))).isTrue();
    }

    @Test
    void theDeathOfAParentEndsOnlyThatParentsKeys() {
        enrolBoth();
        AccountId hers = keyOf(Parent.FIRST);
        AccountId his = keyOf(Parent.SECOND);
        AccountId phone = people.phone(letterOf(Parent.SECOND));
        father.dies();
        town.checkRegister();

        assertThat(works(hers)).isTrue();
        assertThat(works(his)).isFalse();
        HarnessTown.assertRejected("NotAllowed", () -> seenBy(phone));
        assertThat(noticesOfEnd()).isEmpty();
    }

    @Test
    void theDeathOfAParentWhoHadLostAccessBlocksThePhoneToo() {
        enrolBoth();
        AccountId phone = people.phone(letterOf(Parent.SECOND));
        father.parentOf(sam, false);
        town.checkRegister();
        town.call(phone, new MyRequests());

        father.dies();
        town.checkRegister();

        HarnessTown.assertRejected("NotAllowed", () -> town.call(phone, new MyRequests()));
    }

    /** Returns Sam's sister, the second member. */
    private FakePerson enrolBothWithTwoChildren() {
        LocalDate later = born.plusYears(8);
        FakePerson eva = town.population().addChild(mother, FamiliesDesk.randomBsn(), "Eva Bakker", later);
        father.parentOf(eva, true);
        List<MemberForm> children = List.of(
                new MemberForm(Optional.empty(), sam.bsn(), sam.name(), born, Optional.empty()),
                new MemberForm(Optional.empty(), eva.bsn(), eva.name(), later, Optional.empty()));
        family = people.family(
                new FamilyForm("B1", HarnessPeople.ADDRESS, 100, List.of(withBsn(mother), withBsn(father)), children),
                scheme);
        return eva;
    }

    private Draft replacementFor(Parent parent) {
        return town.officer(new ReplaceLetter(family.id(), parent, LetterLanguage.NL, /* isAtDesk= */ false))
                .order();
    }

    private PrepareLetters lettersFor(Parent parent) {
        return new PrepareLetters(List.of(new LetterAddressee(family.id(), parent)), LetterLanguage.NL);
    }

    private Draft letterFor(Parent parent) {
        return town.officer(lettersFor(parent)).order();
    }

    private List<AccountId> openedBy(Draft order) {
        return town.content(order).calls(IssueLetter.class).stream()
                .map(IssueLetter::right)
                .toList();
    }

    @Test
    void aReplacementThatFailsHalfwayStillEndsTheOldPhonesKeys() {
        FakePerson eva = enrolBothWithTwoChildren();
        AccountId hers = keyOf(Parent.FIRST);
        AccountId stolen = keyOf(Parent.SECOND);
        AccountId oldLetter = letterOf(Parent.SECOND);
        Draft replacement = replacementFor(Parent.SECOND);
        father.parentOf(eva, false);
        town.checkRegister();

        assertThat(town.tryToApprove(replacement)).contains("Overtaken");

        assertThat(letterOf(Parent.SECOND)).isNotEqualTo(oldLetter);
        assertThat(works(stolen)).isFalse();
        assertThat(works(hers)).isTrue();
        assertThat(openedBy(town.approve(letterFor(Parent.SECOND)))).containsExactly(right());
    }

    @Test
    void aChildAbroadDoesNotHoldUpTheLetterForTheOtherChildren() {
        FakePerson eva = enrolBothWithTwoChildren();
        AccountId forEva = people.key(
                letterOf(Parent.FIRST), family.household().members().get(1).rightIn(scheme));
        sam.livesWith(father.livesWith(mother.livesAt("Kade", 7, "9999 ZZ")));
        eva.emigrates();

        assertThat(openedBy(town.approve(replacementFor(Parent.FIRST)))).containsExactly(right());
        assertThat(openedBy(town.approve(letterFor(Parent.SECOND)))).containsExactly(right());

        assertThat(town.letters())
                .filteredOn(letter -> letter.template().equals(LetterKeys.TEMPLATE))
                .extracting(letter -> letter.recipient().get(1))
                .endsWith("Kade 7", "Kade 7");
        assertThat(works(forEva)).isFalse();
        town.rejects("AddressNotInRegister", lettersFor(Parent.FIRST));
        town.advance(RecipientHistory.NOTICE_PERIOD.plusDays(1));
        assertThat(openedBy(town.approve(letterFor(Parent.FIRST)))).hasSize(1).doesNotContain(right());
    }

    @Test
    void aChildAbroadDoesNotHoldUpAnExistingCodeForTheOtherChildren() {
        FakePerson eva = enrolBothWithTwoChildren();
        sam.livesWith(mother.livesAt("Kade", 7, "9999 ZZ"));
        eva.emigrates();
        town.approve(replacementFor(Parent.FIRST));
        town.clerk().callEach(List.of(new RevokeLetter(right(), Parent.FIRST)));
        town.advance(Duration.ofMinutes(1));

        assertThat(openedBy(town.approve(letterFor(Parent.FIRST)))).containsExactly(right());
    }

    @Test
    void theDeathOfAChildGoesToAnOfficerAndNoLetterToTheFamily() {
        enrolBoth();
        AccountId coupon = coupon(Parent.FIRST);
        sam.dies();
        town.checkRegister();

        assertThat(withAccess()).isEmpty();
        assertThat(works(coupon)).isFalse();
        assertThat(isOnWorkList()).isTrue();
        assertThat(noticesOfEnd()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aMoveOutOfTownGoesToAnOfficer(boolean isAbroad) {
        enrol(withBsn(mother));
        if (isAbroad) {
            sam.emigrates();
        } else {
            sam.movesAway();
        }
        town.checkRegister();
        assertThat(withAccess()).hasSize(1);
        assertThat(isOnWorkList()).isTrue();

        town.carryOut(decision(Parent.FIRST, true));
        assertThat(isOnWorkList()).isFalse();
    }

    @Test
    void atEighteenTheParentsAccessEndsAndTheYoungAdultGetsTheRest() {
        enrolBoth();
        AccountId hers = keyOf(Parent.FIRST);
        people.pay(hers, shop, 100);
        town.rejects("BadAdult", new GiveOwnFile(family.id(), sam.bsn()));
        town.advance(Duration.ofDays(201));
        town.checkRegister();
        assertThat(works(hers)).isFalse();
        assertThat(isOnWorkList()).isTrue();

        town.carryOut(new GiveOwnFile(family.id(), sam.bsn()));

        Household own = town.town().households().byBsn(sam.bsn()).orElseThrow().value();
        AccountId key = people.key(own.parents().get(0).letter(), right());
        PaymentId payment = people.pay(key, shop, 200);
        assertThat(town.call(town.signIn(sam.bsn()), new MyHistory(0)).payments())
                .extracting(OwnPayment::id)
                .containsExactly(payment);
        assertThat(isOnWorkList()).isFalse();
    }

    @Test
    void aParentWhoTakesAnothersPlaceGetsNeitherHerMessagesNorHerPaper() {
        enrol(withBsn(mother));
        AccountId coupon = coupon(Parent.FIRST);
        town.call(town.signIn(mother.bsn()), new AskQuestion("We are moving"));

        town.carryOut(people.edit(family, HarnessPeople.ADDRESS, withBsn(father)));

        assertThat(town.call(town.signIn(father.bsn()), new MyRequests()).questions())
                .isEmpty();
        assertThat(works(coupon)).isFalse();
    }

    private void flee() {
        sam.livesWith(mother.livesAt("Schuilweg", 3, "9999 GH").secret());
    }

    @Test
    void herNoticesDoNotGoToTheHouseThatSheHasLeft() {
        enrolBoth();
        flee();
        int before = town.letters().size();

        coupon(Parent.FIRST);

        assertThat(town.letters().stream().skip(before))
                .anyMatch(letter -> letter.template().equals(FamilyNotices.TEMPLATE))
                .allMatch(letter -> letter.recipient().contains("Schuilweg 3"));
    }

    @Test
    void anOwnFileNeverGetsTheParentsAddress() {
        enrol(withBsn(mother));
        town.advance(Duration.ofDays(201));
        sam.emigrates();

        town.rejects("NoRegisteredAddress", new GiveOwnFile(family.id(), sam.bsn()));
    }

    private void applyAndGrant(FakePerson adult) {
        Hash id = HarnessApplicant.signIn(town, adult).apply(scheme);
        int version = town.officer(new ShowApplication(id)).version();
        town.carryOut(
                new GrantApplication(id, version, new OfficerFindings(HarnessApplicant.LOW_INCOME, List.of()), ""));
    }

    @Test
    void aRemovedParentWhoAppliesIsTheSamePayeeWithANewLetter() {
        enrolBoth();
        Guardian before = people.household(family.id()).parents().get(1);
        town.carryOut(people.edit(family, HarnessPeople.ADDRESS, withBsn(mother)));

        applyAndGrant(father);

        Household after = people.household(family.id());
        assertThat(after.formerParents()).isEmpty();
        assertThat(after.parents().get(1).payee()).isEqualTo(before.payee());
        assertThat(letterOf(Parent.SECOND)).isNotEqualTo(before.letter());
    }

    @Test
    void aReturningParentNeedsTheRegistersConfirmation() {
        enrolBoth();
        town.carryOut(people.edit(family, HarnessPeople.ADDRESS, withBsn(mother)));
        father.parentOf(sam, false);
        town.population().setAvailable(false);
        String address = SecretAddresses.MASK;

        town.rejects("RegisterUnavailable", people.edit(family, address, withBsn(mother), withBsn(father)));

        town.population().setAvailable(true);
        town.carryOut(people.edit(family, address, withBsn(mother), withBsn(father)));
        assertThat(withAccess()).containsExactly(Parent.FIRST);
    }

    @Test
    void aRefusedFatherWhoIsRemovedGetsNoAccessByApplying() {
        enrolBoth();
        town.carryOut(decision(Parent.SECOND, false));
        town.carryOut(people.edit(family, HarnessPeople.ADDRESS, withBsn(mother)));

        applyAndGrant(father);

        assertThat(seenBy(town.signIn(father.bsn()))).doesNotContain("Sam Bakker");
    }

    @Test
    void aFatherWhoWasRefusedWithoutABsnGetsNoAccessByApplyingWithOne() {
        enrol(withBsn(mother), withoutBsn(father));
        town.carryOut(decision(Parent.SECOND, false));
        town.carryOut(people.edit(family, HarnessPeople.ADDRESS, withBsn(mother)));

        applyAndGrant(father);

        assertThat(seenBy(town.signIn(father.bsn()))).doesNotContain("Sam Bakker");
        assertThat(seenBy(town.signIn(mother.bsn()))).contains("Sam Bakker");
    }

    private void moveSamOutAndBack(ParentForm host, Runnable meanwhile) {
        Family other = people.family(new FamilyForm(
                "B2",
                HarnessPeople.ADDRESS,
                100,
                List.of(host),
                people.form("B2").members()));
        town.carryOut(new MoveMember(family.id(), sam.bsn(), "B2", Optional.empty()));
        meanwhile.run();
        town.carryOut(new MoveMember(other.id(), sam.bsn(), "B1", Optional.empty()));
    }

    @Test
    void aRefusalMovesWithTheChildUntilOfficersAllowTheAdult() {
        enrolBoth();
        town.carryOut(decision(Parent.SECOND, false));

        moveSamOutAndBack(
                withBsn(father),
                () -> assertThat(town.town().households().byParentBsn(father.bsn()))
                        .flatMap(town.town().access()::rightsOf)
                        .doesNotContain(right()));
        assertThat(withAccess()).containsExactly(Parent.FIRST);

        town.carryOut(decision(Parent.SECOND, true));
        town.carryOut(people.edit(family, HarnessPeople.ADDRESS, withBsn(mother)));
        town.carryOut(people.edit(family, HarnessPeople.ADDRESS, withBsn(mother), withBsn(father)));
        assertThat(withAccess()).hasSize(2);
    }

    private void link(Parent parent, FakePerson adult) {
        int version = town.town().dossiers().get(family.id(), Household.class).number();
        town.carryOut(new LinkParent(family.id(), version, parent, adult.bsn(), IdentityCheck.CASE_FILE));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aLinkSharesNothingWithTheEarlierLettersHolder(boolean hasEndedBefore) {
        enrol(withoutBsn(mother));
        AccountId hisPhone = people.phone(letterOf(Parent.FIRST));
        AccountId his = keyOf(Parent.FIRST);
        AccountId coupon = coupon(Parent.FIRST);
        people.pay(his, shop, 100);
        town.call(hisPhone, new AskQuestion("Where is she?"));
        if (hasEndedBefore) {
            flee();
            town.checkRegister();
        }

        link(Parent.FIRST, mother);

        assertThat(List.of(his, coupon)).noneMatch(this::works);
        HarnessTown.assertRejected("NotAllowed", () -> seenBy(hisPhone));
        AccountId hers = town.signIn(mother.bsn());
        assertThat(town.call(hers, new MyRequests()).questions()).isEmpty();
        assertThat(town.call(hers, new MyHistory(0)).payments()).isEmpty();
        people.pay(keyOf(Parent.FIRST), shop, 100);
    }

    @Test
    void withoutABsnARefusalNeedsALinkAndPassesToIt() {
        enrol(withBsn(mother), withoutBsn(father));
        town.carryOut(decision(Parent.SECOND, false));
        town.rejects("LinkNeeded", decision(Parent.SECOND, true));

        link(Parent.SECOND, father);

        assertThat(withAccess()).containsExactly(Parent.FIRST);
    }

    @Test
    void withoutABsnAReturningChildDoesNotReviveThePhone() {
        enrol(withoutBsn(mother));
        AccountId hisPhone = people.phone(letterOf(Parent.FIRST));

        moveSamOutAndBack(
                withBsn(mother), () -> father.livesAt("Kade", 7, "9999 ZZ").parentOf(sam, false));

        assertThat(withAccess()).containsExactly(Parent.FIRST);
        HarnessTown.assertRejected("NotAllowed", () -> seenBy(hisPhone));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aFatherDoesNotSeeWhenOfficersWorkOnHerCase(boolean hasAuthority) {
        enrolBoth();
        flee();
        father.parentOf(sam, hasAuthority);
        town.checkRegister();
        int his = lookupsOf(father);
        int hers = lookupsOf(mother);
        town.advance(Duration.ofDays(30));

        coupon(Parent.FIRST);
        town.officer(new ShowAccess(family.id()));
        town.carryOut(decision(Parent.FIRST, true));

        assertThat(his).isPositive().isEqualTo(lookupsOf(father));
        assertThat(lookupsOf(mother)).isGreaterThan(hers);
    }

    private int lookupsOf(FakePerson adult) {
        return town.call(town.signIn(adult.bsn()), new MyLookups()).size();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 101})
    void recordsThatTheRegisterCannotServeHoldUpNobodyElse(int familiesBetween) {
        List<String> children = List.of("Aal", "Berg", "Cats").stream()
                .map(name -> {
                    FakePerson parent = town.population().add("Olga " + name, born.minusYears(25));
                    List<MemberForm> members = people.form(name).members();
                    MemberForm child = members.get(0);
                    town.population().addChild(parent, child.bsn(), child.name(), child.born());
                    people.family(
                            new FamilyForm(name, HarnessPeople.ADDRESS, 100, List.of(withBsn(parent)), members),
                            scheme);
                    return child.bsn();
                })
                .toList();
        for (int index = 0; index < familiesBetween; index++) {
            people.family("F" + (char) ('a' + index / 26) + (char) ('a' + index % 26));
        }
        enrolBoth();
        AccountId his = keyOf(Parent.SECOND);
        faulty.addAll(children);
        father.parentOf(sam, false);
        RegisterSweep sweep = new RegisterSweep(town.town());

        for (int minute = 0; minute < 4; minute++) {
            Throwable failure = catchThrowable(() -> sweep.run(town.clerk()));
            if (failure != null) { // until the faulty records are on the work list
                assertThat(failure).hasMessageContaining("RegisterUnavailable");
            }
        }

        assertThat(works(his)).isFalse();
        assertThat(seenBy(town.signIn(mother.bsn()))).containsExactly("Sam Bakker");
        assertThat(town.officer(new ListAccessReviews())).hasSize(3);
        faulty.clear();
        sweep.run(town.clerk());
        assertThat(isOnWorkList()).isFalse();
    }

    private void crowdTheHouse() {
        for (int count = 0; count < 10; count++) {
            town.population().add("Kind Buur", born).livesWith(mother);
        }
    }

    @Test
    void withoutABsnADwellingWithTooManyOccupantsGivesNoAccessAndGoesToAnOfficer() {
        crowdTheHouse();
        enrol(withoutBsn(mother));

        assertThat(withAccess()).isEmpty();
        assertThat(isOnWorkList()).isTrue();
        town.rejects("AccessNotPossible", decision(Parent.FIRST, true));
    }

    @Test
    void withoutABsnAccessEndsOnceTheOccupantsAreTooMany() {
        enrol(withoutBsn(mother));
        assertThat(withAccess()).hasSize(1);
        crowdTheHouse();
        town.checkRegister();

        assertThat(withAccess()).isEmpty();
        assertThat(isOnWorkList()).isTrue();
    }

    @Test
    void oneParentCannotUseUpTheOthersQuestions() {
        enrolBoth();
        AccountId his = town.signIn(father.bsn());
        Hash person = people.household(family.id()).parents().get(1).person();
        Inquiry answered = new Inquiry(
                family.id(), Optional.of(person), Instant.EPOCH, "Why?", Optional.of("So."), Optional.empty(), false);
        town.clerk()
                .fileAll(Collections.nCopies(250, answered).stream()
                        .map(Edit::create)
                        .toList());

        HarnessTown.assertRejected("TooManyRequests", () -> town.call(his, new AskQuestion("Why?")));
        town.call(town.signIn(mother.bsn()), new AskQuestion("When?"));
    }
}
