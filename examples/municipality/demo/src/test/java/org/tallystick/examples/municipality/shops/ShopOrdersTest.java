package org.tallystick.examples.municipality.shops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.application.Orders.Draft;
import org.tallystick.application.Orders.Note;
import org.tallystick.contract.Signed;
import org.tallystick.contract.members.MembersContract.ChooseOrganisation;
import org.tallystick.contract.members.MembersContract.OrganisationChoice;
import org.tallystick.contract.members.MembersContract.OrganisationOf;
import org.tallystick.contract.members.QuotaRecords.Quota;
import org.tallystick.contract.members.QuotaRecords.QuotaOf;
import org.tallystick.contract.members.QuotaRecords.QuotaUse;
import org.tallystick.contract.members.QuotaRecords.SetAccountQuota;
import org.tallystick.contracts.entitlement.SchemeRecords.AdmissionOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Join;
import org.tallystick.contracts.entitlement.SchemeRecords.Leave;
import org.tallystick.contracts.entitlement.SchemeRecords.Quantity;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.examples.municipality.HarnessPeople;
import org.tallystick.examples.municipality.HarnessTown;
import org.tallystick.examples.municipality.Offer;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.harness.HarnessKit;
import org.tallystick.examples.municipality.payouts.PayoutOperations.OwnPayouts;
import org.tallystick.examples.municipality.requests.RequestOperations.AskQuestion;
import org.tallystick.examples.municipality.requests.RequestOperations.MyRequests;
import org.tallystick.examples.municipality.schemes.SchemesPart.CreateScheme;
import org.tallystick.examples.municipality.schemes.SchemesPart.NewScheme;
import org.tallystick.examples.municipality.shops.ShopFindings.Concern;
import org.tallystick.examples.municipality.shops.ShopFindings.Suspicion;
import org.tallystick.examples.municipality.shops.ShopOperations.AdmitShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ChangeShop;
import org.tallystick.examples.municipality.shops.ShopOperations.DismissShop;
import org.tallystick.examples.municipality.shops.ShopOperations.EraseRegistration;
import org.tallystick.examples.municipality.shops.ShopOperations.ListPlaces;
import org.tallystick.examples.municipality.shops.ShopOperations.ListWaitingShops;
import org.tallystick.examples.municipality.shops.ShopOperations.ListedShop;
import org.tallystick.examples.municipality.shops.ShopOperations.MyShop;
import org.tallystick.examples.municipality.shops.ShopOperations.Place;
import org.tallystick.examples.municipality.shops.ShopOperations.RegisterShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ReinstateShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopStanding;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopView;
import org.tallystick.examples.municipality.shops.ShopOperations.ShowShop;
import org.tallystick.examples.municipality.shops.ShopOperations.SuspendShop;
import org.tallystick.examples.municipality.shops.ShopOperations.TurnDownShops;
import org.tallystick.model.AccountId;

/** Also how {@link ShopNotes} words these orders, and what {@link ShopViews} shows after them. */
class ShopOrdersTest {
    private static final String OTHER_IBAN = Shopkeepers.iban("6660000001");
    private static final ShopDetails DETAILS = Shopkeepers.details("De Tol", Trade.TOYS);

    private final HarnessTown town = new HarnessTown();
    private final HarnessPeople people = new HarnessPeople(town);
    private final Scheme scheme = people.scheme("Kindpakket");
    private final AccountId shop = people.shop(DETAILS.name(), scheme);

    private Scheme toysOnly() {
        Quantity amount = Quantity.cents(100);
        return people.scheme(
                new Offer("Speelgoed", Offer.Form.BUDGET, amount, amount, 0, 17, 120, 120, List.of(Trade.TOYS)), 1_000);
    }

    private static AdmitShop admission(AccountId account, Scheme... schemes) {
        return new AdmitShop(account, List.of(schemes), Optional.empty());
    }

    private ShopView viewOf(AccountId account) {
        return town.call(account, new MyShop()).orElseThrow();
    }

    private List<String> places(Scheme in) {
        return town.call(town.account("parent"), new ListPlaces()).stream()
                .filter(listed -> listed.scheme().equals(in))
                .flatMap(listed -> listed.places().stream())
                .map(Place::name)
                .toList();
    }

    private Optional<Quota> limitOf(AccountId account) {
        return town.query(new QuotaOf(account)).stream()
                .filter(use -> use.payer().account().isPresent())
                .map(QuotaUse::quota)
                .findFirst();
    }

    private AdmitShop succession(ShopDetails details) {
        AccountId successor = town.account("new code");
        town.call(successor, new RegisterShop(details, Optional.empty()));
        return new AdmitShop(successor, List.of(scheme), Optional.of(shop));
    }

    @Test
    void oneAddressLeavesQueueSlotsToOthers() {
        RegisterShop wish = new RegisterShop(DETAILS, Optional.empty());
        for (int number = 0; number < 10; number++) {
            town.callFrom("hostile", town.account("false " + number), wish);
        }

        HarnessTown.assertRejected("RegistrationsFull", () -> town.callFrom("hostile", town.account("one more"), wish));
        people.registered("Eerlijk");
    }

    @Test
    void ordersThatCouldDoNothingAreRejected() {
        AccountId unknown = town.account("unknown");

        town.rejects("NoRegistration", admission(unknown, scheme));
        town.rejects("NoRegistration", new AdmitShop(shop, List.of(scheme), Optional.of(shop)));
        town.rejects("NoRegistration", new EraseRegistration(shop));
        town.rejects("NothingToDo", admission(shop));
        town.rejects("NothingToDo", new DismissShop(unknown, scheme));
        town.rejects("NothingToDo", new ReinstateShop(shop));
        town.rejects("NothingToDo", new ChangeShop(shop, DETAILS));
        town.advance(Duration.ofDays(400));
        town.rejects("SchemeEnded", admission(shop, scheme));
    }

    @Test
    void aShopIsAPlaceFromItsAdmissionUntilItLeavesOrIsDismissed() {
        Scheme toys = toysOnly();
        town.send(shop, new Join(toys));
        assertThat(town.officer(new ListWaitingShops()))
                .extracting(ListedShop::account)
                .containsExactly(shop);
        assertThat(places(toys)).isEmpty();

        town.carryOut(admission(shop, toys));
        assertThat(town.officer(new ListWaitingShops())).isEmpty();
        assertThat(places(toys)).containsExactly("De Tol");

        town.send(shop, new Leave(toys));
        assertThat(places(toys)).isEmpty();
        assertThat(town.notes(town.carryOut(new DismissShop(shop, scheme))))
                .containsExactly(Note.of("shops.dismisses", "name", "De Tol", "title", "Kindpakket"));
        assertThat(places(scheme)).isEmpty();
    }

    @Test
    void aSuspendedShopThatIsDismissedSendsNothingUntilItIsReinstated() {
        Scheme toys = toysOnly();
        town.officer(new SuspendShop(shop));

        Draft dismissal = town.carryOut(new DismissShop(shop, scheme));
        assertThat(catchThrowable(() -> town.send(shop, new Join(toys)))).hasMessageContaining("NotAdmitted");
        assertThat(town.query(new OrganisationOf(shop))).isEmpty();
        assertThat(town.notes(dismissal)).contains(Note.of("shops.removes", "name", "De Tol"));

        town.carryOut(new ReinstateShop(shop));
        town.send(shop, new Join(toys));
    }

    @Test
    void aShopTakesOnlyALimitedPartOfTheTownsQuotaAlsoAfterItsReturn() {
        assertThat(limitOf(shop)).contains(ShopOrders.QUOTA);

        town.officer(new SuspendShop(shop));
        town.carryOut(new DismissShop(shop, scheme));
        town.carryOut(new ReinstateShop(shop));

        assertThat(limitOf(shop)).contains(ShopOrders.QUOTA);
    }

    @Test
    void aSuccessorHasTheLimitToo() {
        AdmitShop succession = succession(DETAILS);

        town.carryOut(succession);

        assertThat(limitOf(succession.shop())).contains(ShopOrders.QUOTA);
    }

    @Test
    void aFurtherAdmissionKeepsALimitThatTheGovernorsHaveRaised() {
        Optional<Quota> raised = Optional.of(new Quota(1L << 30, 2L << 30));
        town.ledger().decide(List.of(new SetAccountQuota(town.town().id().name(), Optional.of(shop), raised)));

        town.carryOut(admission(shop, toysOnly()));

        assertThat(limitOf(shop)).isEqualTo(raised);
    }

    @Test
    void anOrderThatALaterSuspensionOvertakesGivesNoAccountBack() {
        town.officer(new SuspendShop(shop));
        town.carryOut(new DismissShop(shop, scheme));
        Draft overtaken = town.officer(new ReinstateShop(shop));
        town.officer(new SuspendShop(shop));

        assertThat(town.tryToApprove(overtaken)).isNotEmpty();

        assertThat(town.query(new OrganisationOf(shop))).isEmpty();
    }

    @Test
    void aChangeOfTradeThatWaitsUndoesNoLaterDismissal() {
        Draft change = town.officer(new ChangeShop(shop, Shopkeepers.details("De Tol", Trade.SPORT)));
        town.carryOut(new DismissShop(shop, scheme));

        town.tryToApprove(change);

        assertThat(town.query(new AdmissionOf(scheme, shop)).admitted()).isFalse();
        town.carryOut(admission(shop, scheme));
    }

    @Test
    void withAnotherTradeAShopSellsAnotherProductAndLeavesTheSchemesThatLackIt() {
        Scheme toys = toysOnly();
        town.carryOut(admission(shop, toys));

        town.carryOut(new ChangeShop(shop, Shopkeepers.details("De Tol", Trade.SPORT)));

        assertThat(town.query(new AdmissionOf(toys, shop)).admitted()).isFalse();
        assertThat(town.query(new AdmissionOf(scheme, shop)).products()).containsExactly(Trade.SPORT.product());
        town.rejects("OtherTrade", admission(shop, toys));
    }

    @Test
    void anAdmissionThatWaitsDoesNotOutliveTheTradeItWasPreparedFor() {
        Draft single = town.officer(admission(shop, toysOnly()));
        NewScheme withKnownShops = town.officer(
                new CreateScheme(SchemeDesk.budget("Alles"), town.today(), town.today(), 30_000, 1, true, true));

        town.carryOut(new ChangeShop(shop, Shopkeepers.details("De Tol", Trade.SPORT)));

        assertThat(town.tryToApprove(single)).containsExactly("Overtaken");
        assertThat(town.tryToApprove(withKnownShops.order())).containsExactly("Overtaken");
    }

    @Test
    void oneChangeWaitsAtATimeAndTheShopSeesIt() {
        Draft change = town.officer(new ChangeShop(shop, DETAILS.withIban(OTHER_IBAN)));
        ChangeShop another = new ChangeShop(shop, Shopkeepers.details("De Bal", Trade.TOYS));

        assertThat(viewOf(shop).awaited())
                .extracting(next -> next.account().iban())
                .containsExactly(OTHER_IBAN);
        town.rejects("ShopChangeWaits", another);
        town.reject(change);

        assertThat(viewOf(shop).awaited()).isEmpty();
        assertThat(viewOf(shop).isChanged()).isFalse();
        town.carryOut(another);
        assertThat(viewOf(shop).isChanged()).isTrue();
    }

    @Test
    void anIbanThatGoesAndComesBackIsAWarningEachTime() {
        Draft away = town.carryOut(new ChangeShop(shop, DETAILS.withIban(OTHER_IBAN)));
        Draft back = town.carryOut(new ChangeShop(shop, DETAILS));

        assertThat(town.warnings(away)).containsExactly("shops.otherIban");
        assertThat(town.warnings(back)).containsExactly("shops.otherIban", "shops.ibanBack");
    }

    @Test
    void aSuccessorWithAnotherIbanGetsItsOwnWarningAndRetiresTheOldAccount() {
        AdmitShop succession = succession(DETAILS.withIban(OTHER_IBAN));

        assertThat(town.warnings(town.carryOut(succession))).contains("shops.replacesWithOtherIban");

        assertThat(viewOf(shop).standing()).isEqualTo(ShopStanding.REPLACED);
        assertThat(town.query(new OrganisationOf(shop))).isEmpty();
        assertThat(town.query(new AdmissionOf(scheme, shop)).admitted()).isFalse();
        assertThat(places(scheme)).containsExactly("De Tol");
        town.rejects("NoRegistration", admission(shop, scheme));
    }

    @Test
    void theFinderOfACodeCannotStopItsSuccessionByLeavingTheTown() {
        AdmitShop succession = succession(DETAILS);
        OrganisationChoice elsewhere = new OrganisationChoice(
                "second member", town.nextNumber(), town.now().plusSeconds(60), Optional.empty());
        town.send(shop, new ChooseOrganisation(town.sign(shop, elsewhere)));

        town.carryOut(succession);

        assertThat(town.query(new AdmissionOf(scheme, shop)).admitted()).isFalse();
        assertThat(town.query(new AdmissionOf(scheme, succession.shop())).admitted())
                .isTrue();
    }

    @Test
    void aReplacedCodeIsNoShopEvenAsTheKeyOfAPhone() {
        town.call(shop, new AskQuestion("When are we paid?"));
        town.carryOut(succession(DETAILS));
        AccountId phone = people.phone(people.family("Finder", scheme).letter());

        town.call(people.recoveryKeyOf(phone), people.recovery(phone, shop));

        assertThat(town.call(shop, new MyRequests()).questions()).isEmpty();
        assertThat(town.call(shop, new OwnPayouts()).toString()).doesNotContain(DETAILS.iban());
    }

    private RegisterShop registrationWith(Signed<OrganisationChoice> choice) {
        return new RegisterShop(DETAILS, Optional.empty(), Optional.of(choice));
    }

    private Signed<OrganisationChoice> choice(AccountId signer, Instant validUntil) {
        return town.sign(
                signer, new OrganisationChoice(HarnessKit.TOWN, town.nextNumber(), validUntil, Optional.empty()));
    }

    @Test
    void anUnknownCallersBadChoiceCostsTheTownNoTransaction() {
        AccountId unknownCaller = town.account("stranger");
        Signed<OrganisationChoice> good = choice(unknownCaller, town.now().plusSeconds(60));
        Signed<OrganisationChoice> late = choice(unknownCaller, town.now().minusSeconds(1));
        Signed<OrganisationChoice> forged =
                new Signed<>(good.ledger(), good.contract(), good.statement(), unknownCaller, late.signatures());
        long height = town.height();

        Throwable ofForged = catchThrowable(() -> town.call(unknownCaller, registrationWith(forged)));
        Throwable ofLate = catchThrowable(() -> town.call(unknownCaller, registrationWith(late)));

        assertThat(town.height()).isEqualTo(height);
        assertThat(ofForged).hasMessage("WrongSignature");
        assertThat(ofLate).hasMessage("RequestExpired");
    }

    @Test
    void aChoiceThatOnlyTheLedgerRejectsCannotBeSentAgainAndAgain() {
        AccountId unknownCaller = town.account("stranger");
        Signed<OrganisationChoice> used = choice(unknownCaller, town.now().plusSeconds(600));
        town.send(shop, new ChooseOrganisation(used));

        town.call(unknownCaller, registrationWith(used));

        HarnessTown.assertRejected("AlreadyRegistered", () -> town.call(unknownCaller, registrationWith(used)));
    }

    @Test
    void aSuccessionThatFailsLeavesTheOldShopInItsSchemes() {
        AdmitShop succession = succession(DETAILS);
        Draft order = town.officer(succession);
        town.officer(new TurnDownShops(List.of(succession.shop())));

        assertThat(town.tryToApprove(order)).containsExactly("NoDraft", "Overtaken");
        assertThat(viewOf(shop).standing()).isEqualTo(ShopStanding.ADMITTED);
        assertThat(places(scheme)).containsExactly("De Tol");
    }

    @Test
    void aRegistrationWhoseErasureWaitsCannotBeAdmitted() {
        AccountId newcomer = people.registered("Knikkerhuis");
        Draft admission = town.officer(admission(newcomer, scheme));
        Draft erasure = town.officer(new EraseRegistration(newcomer));

        assertThat(town.notes(erasure)).containsExactly(Note.of("shops.erases", "name", "Knikkerhuis"));
        assertThat(town.tryToApprove(admission)).containsExactly("NoDraft");
        town.approve(erasure);
        assertThat(town.call(newcomer, new MyShop())).isEmpty();
    }

    @Test
    void aShopThatIsAdmittedDuringAScreeningIsStillCompared() {
        town.race().atEveryStep(race -> {
            String name = "Twin " + race.turn();
            Draft order = town.officer(admission(people.registered(name), scheme));
            AccountId copy = town.account("copy of " + name);
            String iban = Shopkeepers.details(name, Trade.TOYS).iban();
            town.call(copy, new RegisterShop(DETAILS.withIban(iban), Optional.empty()));

            assertThat(race.run(() -> town.officer(new ShowShop(copy)), () -> town.approve(order))
                            .suspicions())
                    .contains(new Suspicion(Concern.SAME_IBAN, name));
            town.officer(new TurnDownShops(List.of(copy)));
        });
    }
}
