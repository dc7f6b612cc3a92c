package org.tallystick.examples.municipality.shops;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.KitOperations.AccountName;
import org.tallystick.application.KitOperations.AccountNames;
import org.tallystick.application.KitOperations.ShowOrder;
import org.tallystick.application.Orders.Note;
import org.tallystick.application.PrintedCode;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.contract.members.MembersContract.OrganisationOf;
import org.tallystick.contracts.entitlement.SchemeRecords.Scheme;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.Household;
import org.tallystick.examples.municipality.SharedTown;
import org.tallystick.examples.municipality.Trade;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.Residents;
import org.tallystick.examples.municipality.demo.SchemeDesk;
import org.tallystick.examples.municipality.demo.Shopkeepers;
import org.tallystick.examples.municipality.shops.ShopFindings.Concern;
import org.tallystick.examples.municipality.shops.ShopFindings.Suspicion;
import org.tallystick.examples.municipality.shops.ShopOperations.AdmitShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ChangeShop;
import org.tallystick.examples.municipality.shops.ShopOperations.EraseRegistration;
import org.tallystick.examples.municipality.shops.ShopOperations.InviteShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ListPlaces;
import org.tallystick.examples.municipality.shops.ShopOperations.ListShops;
import org.tallystick.examples.municipality.shops.ShopOperations.ListWaitingShops;
import org.tallystick.examples.municipality.shops.ShopOperations.ListedShop;
import org.tallystick.examples.municipality.shops.ShopOperations.MyShop;
import org.tallystick.examples.municipality.shops.ShopOperations.Place;
import org.tallystick.examples.municipality.shops.ShopOperations.RegisterShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ReinstateShop;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopDetails;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopHistory;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopStanding;
import org.tallystick.examples.municipality.shops.ShopOperations.ShopView;
import org.tallystick.examples.municipality.shops.ShopOperations.ShowShop;
import org.tallystick.examples.municipality.shops.ShopOperations.SuspendShop;
import org.tallystick.examples.municipality.shops.ShopOperations.TurnDownShops;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

@Timeout(300)
class ShopsIT {
    private static Scheme scheme;

    private final DemoTown town = SharedTown.get();
    private final ApplicationClient officer = town.officer(0);

    @BeforeAll
    static void startScheme() {
        scheme = SchemeDesk.create(SharedTown.get(), SchemeDesk.budget("Winkels"));
    }

    @Test
    void aSecondShopOfTheSameNameNeedsTwoOfficersAndWarnsApproverAndAuditor() {
        ShopDetails real = Shopkeepers.details("Rijwielen van Damme", Trade.BICYCLES);
        AccountId first = accountOf(Shopkeepers.admitted(town, real, scheme));
        Shopkeepers.suspend(town, first);
        Household family = Residents.household(town, scheme).household();
        ShopDetails twin = new ShopDetails(
                "Rijwiеlen  vanDamme",
                family.address(),
                real.chamberNumber(),
                "Olga Visser",
                real.iban(),
                real.trade());
        PrivateKey key = newKey();
        AccountId second = Shopkeepers.register(town, key, twin);
        assertRejected(() -> Shopkeepers.register(town, key, real), "AlreadyRegistered");

        Hash order = officer.prepare(new AdmitShop(second, List.of(scheme), Optional.empty()));
        assertThatThrownBy(() -> officer.approve(order)).isInstanceOf(OperationRejectedException.class);
        assertThat(viewOf(key).standing()).isEqualTo(ShopStanding.WAITING);
        List<String> expected = Stream.of(
                        "SIMILAR_NAME",
                        "UNUSUAL_LETTERS",
                        "SAME_NUMBER",
                        "SAME_IBAN",
                        "LIKE_SUSPENDED",
                        "FAMILY_ADDRESS",
                        "STAFF_NAME")
                .map(concern -> "shops." + concern)
                .toList();
        assertThat(warnings(town.officer(1), order)).containsExactlyInAnyOrderElementsOf(expected);

        town.officer(1).approve(order);
        Shopkeepers.change(town, first, Shopkeepers.details("Tweewielers Smit", Trade.BICYCLES));
        assertThat(warnings(town.auditor(), order)).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(town.auditor().call(new AccountNames(List.of(first))))
                .containsExactly(new AccountName(first, "Tweewielers Smit"));
    }

    @Test
    void aRegistrationWithAnOfficersKeyShowsAndCanBeTurnedDownAndErased() {
        ApplicationClient insider = town.officer(2);
        insider.call(new RegisterShop(Shopkeepers.details("Achterdeur", Trade.TOYS), Optional.empty()));
        AccountId shop = insider.account();
        assertThat(officer.call(new ShowShop(shop)).suspicions())
                .containsExactly(new Suspicion(Concern.STAFF_KEY, "Otto de Wit"));
        Hash order = insider.prepare(new AdmitShop(shop, List.of(scheme), Optional.empty()));

        officer.call(new TurnDownShops(List.of(shop)));
        assertThat(town.officer(1).approve(order).failed()).isOne();
        assertThat(insider.call(new MyShop()).orElseThrow().standing()).isEqualTo(ShopStanding.TURNED_DOWN);

        town.carryOut(new EraseRegistration(shop));
        assertThat(insider.call(new MyShop())).isEmpty();
    }

    @Test
    void anotherOrganisationCannotTakeTheKeyOfAShop() {
        PrivateKey key = newKey();
        town.decide(new AdmitAccount(DemoTown.NEIGHBOUR, accountOf(key)));

        Shopkeepers.admit(town, Shopkeepers.register(town, key, Shopkeepers.details("Gekaapt", Trade.TOYS)), scheme);

        assertThat(town.query(new OrganisationOf(accountOf(key)))).contains(DemoTown.TOWN);
    }

    @Test
    void unknownClientsFillOnlyTheQueueAndAnInvitationBypassesIt() {
        ShopDetails details = Shopkeepers.details("Vreemde", Trade.TOYS);
        assertRejected(
                () -> Shopkeepers.register(town, newKey(), details.withIban("TR610000100000000000000001")),
                "ShopIbanOutsideSepa");
        List<AccountId> unknownClients = new ArrayList<>();
        try {
            assertRejected(
                    () -> IntStream.rangeClosed(0, ShopOperations.MAX_WAITING)
                            .forEach(count -> unknownClients.add(Shopkeepers.register(town, newKey(), details))),
                    "RegistrationsFull");

            RegisterShop invited = new RegisterShop(details, Optional.of(officer.call(new InviteShop())));
            ApplicationClient guest = town.client(newKey());
            guest.call(invited);
            unknownClients.add(guest.account());
            assertRejected(() -> town.client(newKey()).call(invited), "WrongInvitation");
        } finally {
            officer.call(new TurnDownShops(unknownClients));
        }
        assertThat(officer.call(new ListWaitingShops()))
                .extracting(ListedShop::name)
                .doesNotContain("Vreemde");
    }

    @Test
    void oneOfficerSuspendsAndNoCallOfTheShopUndoesIt() {
        PrivateKey key = Shopkeepers.admitted(town, Shopkeepers.details("Speelhoek Ot", Trade.TOYS), scheme);
        AccountId shop = accountOf(key);
        assertThat(places(scheme)).contains("Speelhoek Ot");

        town.officer(2).call(new SuspendShop(shop));
        Shopkeepers.leave(town, key, scheme);
        Shopkeepers.join(town, key, scheme);
        assertRejected(() -> town.client(key).call(new ReinstateShop(shop)), "NotAllowed");
        Hash order = officer.prepare(new ReinstateShop(shop));
        assertThat(viewOf(key).standing()).isEqualTo(ShopStanding.SUSPENDED);
        assertThat(places(scheme)).doesNotContain("Speelhoek Ot");

        town.officer(1).approve(order);
        assertThat(places(scheme)).contains("Speelhoek Ot");
        assertThat(officer.call(new ListShops("speelh", Optional.empty())).shops())
                .extracting(ListedShop::account)
                .containsExactly(shop);
    }

    @Test
    void anIbanChangesOnlyWithFourEyesAndShopAndAuditorSeeItGoAndComeBack() {
        ShopDetails details = Shopkeepers.details("Kleding Kees", Trade.CLOTHES);
        PrivateKey key = Shopkeepers.admitted(town, details, scheme);
        AccountId shop = accountOf(key);
        String thief = Shopkeepers.iban("6660000001");
        assertRejected(() -> town.client(key).call(new ChangeShop(shop, details.withIban(thief))), "NotAllowed");

        Hash away = officer.prepare(new ChangeShop(shop, details.withIban(thief)));
        assertThat(viewOf(key).business().account().iban()).isEqualTo(details.iban());
        assertThat(viewOf(key).awaited())
                .extracting(next -> next.account().iban())
                .containsExactly(thief);
        town.officer(1).approve(away);
        Hash back = town.carryOut(new ChangeShop(shop, details)).draftOrder();

        assertThat(warnings(town.auditor(), away)).containsExactly("shops.otherIban");
        assertThat(warnings(town.auditor(), back)).containsExactly("shops.otherIban", "shops.ibanBack");
        assertThat(town.client(key).call(new ShopHistory(shop)))
                .allMatch(edition -> edition.order().isEmpty())
                .extracting(edition -> edition.business().account().iban())
                .containsExactly(details.iban(), thief, details.iban());
        assertThat(town.auditor().call(new ShopHistory(shop)))
                .extracting(edition -> edition.order()
                        .orElseThrow()
                        .approver()
                        .orElseThrow()
                        .staff()
                        .name())
                .containsOnly("Omar Haddad");
        assertRejected(() -> town.client(key).call(new ShopHistory(officer.account())), "NotAllowed");
    }

    @Test
    void aShopThatHasLostItsCodeContinuesUnderANewOneAndTheOldOneSendsNothing() {
        ShopDetails details = Shopkeepers.details("Muziekschool Fuga", Trade.CULTURE);
        PrivateKey lost = Shopkeepers.admitted(town, details, scheme);
        PrivateKey next = newKey();
        AccountId successor = Shopkeepers.register(town, next, details);

        Hash order = town.carryOut(new AdmitShop(successor, List.of(scheme), Optional.of(accountOf(lost))))
                .draftOrder();

        assertThat(warnings(town.auditor(), order)).contains("shops.replaces");
        assertThat(viewOf(lost).standing()).isEqualTo(ShopStanding.REPLACED);
        assertThat(viewOf(next).standing()).isEqualTo(ShopStanding.ADMITTED);
        assertThat(places(scheme)).containsOnlyOnce("Muziekschool Fuga");
        assertThat(town.query(new MembersContract.OrganisationOf(accountOf(lost))))
                .isEmpty();
        assertRejected(() -> town.client(lost).call(new ShopHistory(accountOf(lost))), "NotAllowed");
    }

    private ShopView viewOf(PrivateKey shop) {
        return town.client(shop).call(new MyShop()).orElseThrow();
    }

    private List<String> places(Scheme in) {
        return town.client(newKey()).call(new ListPlaces()).stream()
                .filter(listed -> listed.scheme().equals(in))
                .flatMap(listed -> listed.places().stream())
                .map(Place::name)
                .toList();
    }

    /** The auditor's node may still be fetching the order's dossiers. */
    private List<String> warnings(ApplicationClient reader, Hash order) {
        town.catchUp();
        return await()
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .until(
                        () -> reader.call(new ShowOrder(order)).notes(),
                        notes -> notes.stream().anyMatch(note -> !note.isWarning()))
                .stream()
                .filter(Note::isWarning)
                .map(Note::key)
                .toList();
    }

    private static PrivateKey newKey() {
        return PrintedCode.random(ShopOperations.CODE_KIND).key("");
    }

    private static AccountId accountOf(PrivateKey key) {
        return AccountCodec.idOf(key.publicKey());
    }

    private static void assertRejected(ThrowingCallable call, String reason) {
        assertThatThrownBy(call).isInstanceOf(OperationRejectedException.class).hasMessage(reason);
    }
}
