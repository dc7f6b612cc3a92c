package org.tallystick.application.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.RevertedException;
import org.tallystick.application.Access;
import org.tallystick.application.ApplicationClient;
import org.tallystick.application.Definition;
import org.tallystick.application.DossierContract;
import org.tallystick.application.Kit;
import org.tallystick.application.KitFixture;
import org.tallystick.application.KitOperations.AboutKit;
import org.tallystick.application.KitOperations.SignedWrite;
import org.tallystick.application.KitOptions;
import org.tallystick.application.Operation;
import org.tallystick.application.Staff;
import org.tallystick.application.bootstrap.Application;
import org.tallystick.application.internal.signin.StaffRoles;
import org.tallystick.application.signin.IdentityProvider.ProviderAnswer;
import org.tallystick.application.signin.StaffSignIn.BeginSignIn;
import org.tallystick.application.signin.StaffSignIn.FinishSignIn;
import org.tallystick.application.signin.StaffSignIn.LetBackIn;
import org.tallystick.application.signin.StaffSignIn.ListSignIns;
import org.tallystick.application.signin.StaffSignIn.ListStaff;
import org.tallystick.application.signin.StaffSignIn.PastSignIn;
import org.tallystick.application.signin.StaffSignIn.RetireDevice;
import org.tallystick.application.signin.StaffSignIn.ShutOut;
import org.tallystick.application.signin.StaffSignIn.SignOut;
import org.tallystick.application.signin.StaffSignIn.SignedIn;
import org.tallystick.application.signin.StaffSignIn.StaffDevice;
import org.tallystick.application.signin.StaffSignIn.StaffMember;
import org.tallystick.application.signin.StaffSignIn.SubmitConfirmation;
import org.tallystick.application.signin.StaffSignIn.SubmitVouching;
import org.tallystick.contract.Call;
import org.tallystick.contract.Signed;
import org.tallystick.contract.Statement;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.Revoke;
import org.tallystick.contract.access.AccessContract.Terms;
import org.tallystick.contract.approvals.DeviceRecords.ConfirmDevice;
import org.tallystick.contract.approvals.DeviceRecords.DeviceState;
import org.tallystick.contract.approvals.DeviceRecords.Vouch;
import org.tallystick.contract.approvals.DeviceRecords.VouchFor;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Hash;

/** The operations at a town's node and at its auditor's. Each test has persons of its own. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class StaffSignInTest {
    private static final int TOWN = 0;
    private static final int AUDITOR = 1;
    private static final Operation<?> FOR_STAFF = new ListStaff(false);

    private volatile DemoIdentityProvider persons = new DemoIdentityProvider().with("Head", "heads");
    private KitFixture nodes;
    private Kit town;

    public record OpenDesk() implements Operation.Read<Boolean> {}

    private static final class Defined extends Application {
        private final Consumer<Definition> definition;

        Defined(Consumer<Definition> definition) {
            this.definition = definition;
        }

        @Override
        public String name() {
            return "staff";
        }

        @Override
        protected void define(Definition application) {
            definition.accept(application);
        }
    }

    /** Lets a test add persons, and change their groups. */
    private final class ChangingProvider implements IdentityProvider {
        @Override
        public URI begin(Attempt attempt, boolean anew) {
            return persons.begin(attempt, anew);
        }

        @Override
        public Authenticated finish(Attempt attempt, ProviderAnswer callback) {
            return persons.finish(attempt, callback);
        }
    }

    private static Signer keyOf(Definition application, String name) {
        return application.setup().values().signer(name);
    }

    private void define(Definition application) {
        StaffSignIn signIn = StaffSignIn.of(new ChangingProvider(), keyOf(application, StaffSignIn.SIGNER))
                .role("welfare", "officer")
                .role("heads", "auditor");
        if (application.kit().organisation().equals("Assen")) {
            town = application.kit();
            signIn.supervisor("auditor");
        }
        signIn.install(application);
        application.read(OpenDesk.class, Access.confirmedStaff("officer"), (open, request) -> true);
    }

    @BeforeAll
    void open(@TempDir Path directory) {
        nodes = new KitFixture(directory, () -> new Defined(this::define), "Assen", "Audit");
        nodes.open(UnaryOperator.identity());
    }

    @AfterAll
    void close() {
        nodes.close();
    }

    private ApplicationClient signedIn(int node, String name) {
        ApplicationClient client = nodes.nonMember(node);
        DemoIdentityProvider.signIn(client, name);
        return client;
    }

    private ApplicationClient newOfficer(String name) {
        persons = persons.with(name, "welfare");
        return signedIn(TOWN, name);
    }

    private static Staff staffOf(ApplicationClient client) {
        return client.call(new AboutKit()).staff().orElseThrow();
    }

    private static StaffMember listed(ApplicationClient reader, Staff staff) {
        return reader.call(new ListStaff(true)).stream()
                .filter(member -> member.staff().person().equals(staff.person()))
                .findFirst()
                .orElseThrow();
    }

    private List<AccountId> holdersOf(String role) {
        return town.query(new AccessContract.HoldersOf(role, Optional.empty())).stream()
                .map(held -> held.holder().account())
                .toList();
    }

    private static void assertRejected(ApplicationClient client, Operation<?> operation, String reason) {
        assertThatThrownBy(() -> client.call(operation)).hasMessage(reason);
    }

    private static FinishSignIn finish(String state, String name) {
        return new FinishSignIn(state, new ProviderAnswer(Optional.of(name), Optional.empty(), Optional.empty()));
    }

    @Test
    void simultaneousFirstSignInsAreOnePerson() {
        persons = persons.with("Anna", "welfare");
        List<CompletableFuture<SignedIn>> signIns = Stream.generate(() -> nodes.nonMember(TOWN))
                .limit(4)
                .map(client -> CompletableFuture.supplyAsync(
                        () -> DemoIdentityProvider.signIn(client, "Anna"), task -> new Thread(task).start()))
                .toList();

        List<Staff> staff =
                signIns.stream().map(done -> done.join().staff()).distinct().toList();

        assertThat(staff).extracting(Staff::name).containsExactly("Anna");
        assertThat(town.dossiers().history(staff.get(0).person(), Staff.StaffName.class))
                .hasSize(1);
    }

    @Test
    void aKeyFinishesOnlyItsOwnAttemptAndStaysWithItsPerson() {
        ApplicationClient bram = newOfficer("Bram");
        ApplicationClient thief = nodes.nonMember(TOWN);
        String state = bram.call(new BeginSignIn(false)).state();

        assertRejected(thief, finish(state, "Bram"), "SignInExpired");
        assertRejected(thief, FOR_STAFF, "NotAllowed");
        assertRejected(bram, finish(state, "Head"), "OtherPerson");
        assertRejected(bram, finish(state, "Nobody"), "ProviderRefused");
        assertThat(town.hasRole(bram.account(), "auditor")).isFalse();
    }

    @Test
    void signingOutRevokesTheRolesOfThatKeyAndTheAuditorSeesIt() {
        ApplicationClient home = newOfficer("Cor");
        ApplicationClient office = signedIn(TOWN, "Cor");
        Staff cor = staffOf(home);

        home.call(new SignOut());

        assertRejected(home, FOR_STAFF, "NotAllowed");
        assertThat(holdersOf("officer")).contains(office.account()).doesNotContain(home.account());
        ApplicationClient auditor = signedIn(AUDITOR, "Head");
        assertThat(listed(auditor, cor).staff().name()).isEqualTo("Cor");
        assertThat(listed(auditor, cor).roles()).containsExactly("officer");
        List<PastSignIn> signIns = auditor.call(new ListSignIns(true, cor.person()));
        assertThat(signIns).extracting(PastSignIn::key).containsExactly(office.account(), home.account());
        assertThat(signIns).extracting(past -> past.revokedAt().isPresent()).containsExactly(false, true);
        assertThat(town.hasRole(auditor.account(), "auditor")).isFalse();
        assertRejected(auditor, new ShutOut(cor.person(), 1), "NotFound");
    }

    @Test
    void aSupervisorShutsAPersonOutOfAllBrowsersUntilLetBackIn() {
        ApplicationClient home = newOfficer("Dirk");
        ApplicationClient office = signedIn(TOWN, "Dirk");
        ApplicationClient head = signedIn(TOWN, "Head");
        Staff dirk = staffOf(home);
        assertRejected(home, new ShutOut(staffOf(head).person(), 1), "NotAllowed");
        assertRejected(head, new ShutOut(dirk.person(), 367), "OutOfRange");
        assertRejected(head, new ShutOut(Hash.ZERO, 1), "NotFound");

        head.call(new ShutOut(dirk.person(), 30));

        assertRejected(home, FOR_STAFF, "NotAllowed");
        assertRejected(office, FOR_STAFF, "NotAllowed");
        assertThatThrownBy(() -> signedIn(TOWN, "Dirk")).hasMessage("PersonShutOut");
        assertThat(listed(head, dirk).shutOutUntil()).isPresent();

        head.call(new LetBackIn(dirk.person()));
        assertThat(DemoIdentityProvider.signIn(home, "Dirk").staff()).isEqualTo(dirk);
    }

    /** The governors remove the service's account when they replace its key. */
    @Test
    void aShutOutOutlastsTheAccountThatMarkedIt() {
        Staff wim = staffOf(newOfficer("Wim"));
        ApplicationClient head = signedIn(TOWN, "Head");
        AccountId former = nodes.account(TOWN, "former service");
        nodes.decide(List.of(
                new MembersContract.AdmitAccount("Assen", former),
                new AccessContract.Grant(new Holder(DossierContract.CLERK, former, "Assen"), Terms.UNLIMITED)));
        Holder mark = new Holder(StaffRoles.LOCKOUT_ROLE, new AccountId(wim.person()), "Assen");
        Terms month = new Terms(Optional.of(town.now().plus(Duration.ofDays(30))), Amount.ZERO);
        nodes.ledger(TOWN)
                .account(nodes.key(TOWN, "former service"))
                .call(new GrantToGuest(mark, month))
                .join();

        nodes.decide(List.of(new MembersContract.RemoveAccount("Assen", former)));

        assertThat(listed(head, wim).shutOutUntil()).isPresent();
        assertThatThrownBy(() -> signedIn(TOWN, "Wim")).hasMessage("PersonShutOut");
        head.call(new LetBackIn(wim.person()));
        assertThat(staffOf(signedIn(TOWN, "Wim"))).isEqualTo(wim);
    }

    /** The mark is final one block before the roles are revoked, or longer if the lists are behind. */
    @Test
    void aSupervisorWhoseRolesAreNotYetRevokedDoesNotShortenTheOwnShutOut() {
        persons = persons.with("Otto", "heads");
        ApplicationClient otto = signedIn(TOWN, "Otto");
        Hash person = staffOf(otto).person();
        Holder mark = new Holder(StaffRoles.LOCKOUT_ROLE, new AccountId(person), "Assen");
        Terms year = new Terms(Optional.of(town.now().plus(Duration.ofDays(365))), Amount.ZERO);
        nodes.decide(List.of(new GrantToGuest(mark, year)));

        assertRejected(otto, new ShutOut(person, 1), "NotAllowed");
    }

    @Test
    void withoutASupervisorNobodyLocksOutAllColleagues() {
        persons = persons.with("Rogue", "heads").with("Ivo", "heads").with("Jet", "heads");
        ApplicationClient attacker = signedIn(AUDITOR, "Rogue");
        Hash ivo = staffOf(signedIn(AUDITOR, "Ivo")).person();
        ApplicationClient jet = signedIn(AUDITOR, "Jet");

        attacker.call(new ShutOut(ivo, 366));
        assertRejected(signedIn(AUDITOR, "Rogue"), new ShutOut(staffOf(jet).person(), 366), "OneShutOutEach");

        jet.call(new ShutOut(staffOf(attacker).person(), 30));
        jet.call(new LetBackIn(staffOf(attacker).person()));
        jet.call(new ShutOut(ivo, 1));
    }

    private <S extends Statement> Signed<S> signed(S statement, String key) {
        return nodes.ledger(TOWN)
                .state()
                .codec(Vouch.class)
                .sign(nodes.ledger(TOWN).chainId(), statement, nodes.account(TOWN, key), nodes.key(TOWN, key));
    }

    /** Signs in with the key of the person's name, on the device of that name. */
    private ApplicationClient officerOnADevice(String name) {
        persons = persons.with(name, "welfare");
        ApplicationClient client = nodes.client(TOWN, nodes.key(TOWN, name));
        DemoIdentityProvider.signIn(client, name);
        client.call(vouching("Assen", name, client.account()));
        return client;
    }

    private SubmitVouching vouching(String scope, String name, AccountId key) {
        VouchFor statement = new VouchFor(scope, key, 1, town.now().plusSeconds(300), Optional.empty());
        return new SubmitVouching(signed(statement, "device of " + name));
    }

    private AccountId deviceOf(String name) {
        return nodes.account(TOWN, "device of " + name);
    }

    private SubmitConfirmation confirmation(String by, String name) {
        return new SubmitConfirmation(signed(
                new ConfirmDevice("Assen", deviceOf(name), 1, town.now().plusSeconds(300), Optional.empty()), by));
    }

    @Test
    void twoColleaguesConfirmADeviceAndTwoWithdrawIt() {
        ApplicationClient kees = officerOnADevice("Kees");
        ApplicationClient lot = officerOnADevice("Lot");
        ApplicationClient mia = officerOnADevice("Mia");
        assertRejected(kees, confirmation("Kees", "Mia"), "NotConfirmed");
        nodes.appoint(TOWN, deviceOf("Kees"));
        nodes.appoint(TOWN, deviceOf("Lot"));

        kees.call(confirmation("Kees", "Mia"));
        assertRejected(mia, new OpenDesk(), "NotConfirmed");
        assertRejected(mia, confirmation("Lot", "Mia"), "NotAllowed");
        lot.call(confirmation("Lot", "Mia"));
        assertThat(mia.call(new OpenDesk())).isTrue();
        assertRejected(nodes.nonMember(TOWN), new OpenDesk(), "NotAllowed");

        ApplicationClient head = signedIn(TOWN, "Head");
        Staff dismissed = staffOf(mia);
        assertRejected(kees, new RetireDevice(deviceOf("Mia")), "ShutOutFirst");
        head.call(new ShutOut(dismissed.person(), 1));
        assertRejected(head, new RetireDevice(deviceOf("Mia")), "ShutOutFirst");
        kees.call(new RetireDevice(deviceOf("Mia")));
        assertThat(listed(kees, dismissed).devices())
                .extracting(StaffDevice::state)
                .containsExactly(DeviceState.WITHDRAWN);

        kees.call(new RetireDevice(deviceOf("Kees")));
        assertRejected(kees, new OpenDesk(), "NotConfirmed");
        assertRejected(kees, vouching("Assen", "Kees", lot.account()), "NotAllowed");
        assertRejected(kees, vouching("Assen/sport", "Kees", kees.account()), "NotAllowed");
    }

    private int statusOfTheLedger(int node, String key) throws IOException {
        URI gateway = nodes.address(node);
        AccessToken statement = AccessToken.sign(
                town.ledger().chainId(),
                AccessToken.fetchAudience(gateway),
                nodes.account(TOWN, key),
                town.now().plusSeconds(60),
                nodes.key(TOWN, key));
        HttpURLConnection connection =
                (HttpURLConnection) gateway.resolve("/v1/blocks/1").toURL().openConnection();
        try {
            connection.setRequestProperty("Authorization", "Bearer " + statement.token());
            return connection.getResponseCode();
        } finally {
            connection.disconnect();
        }
    }

    @Test
    void theSignInKeyOpensTheLedgerAtItsOwnOrganisationOnly() throws IOException {
        AccountId noor = officerOnADevice("Noor").account();
        nodes.appoint(TOWN, noor); // also waits for the auditor's node
        Holder everywhere = new Holder(HttpGateway.ROLE, noor, AccessContract.EVERYWHERE);
        Terms anHour = new Terms(Optional.of(town.now().plusSeconds(3_600)), Amount.ZERO);

        assertThat(statusOfTheLedger(TOWN, "Noor")).isEqualTo(200);
        assertThat(statusOfTheLedger(AUDITOR, "Noor")).isEqualTo(403);
        for (Call<Void> call : List.of(
                new GrantToGuest(everywhere, anHour),
                new Revoke(everywhere),
                new GrantToGuest(new Holder("auditor", noor, "Audit"), anHour))) {
            assertThatThrownBy(() -> town.ledger()
                            .account(nodes.key(TOWN, StaffSignIn.SIGNER))
                            .callForOutcome(call)
                            .join()
                            .resultOrThrow())
                    .isInstanceOfSatisfying(
                            RevertedException.class, e -> assertThat(e.code()).isEqualTo("MissingRole"));
        }
    }

    @Test
    void aPersonWhoHasLeftAllGroupsLosesAllBrowsers() {
        ApplicationClient home = newOfficer("Els");
        persons = persons.with("Els", "canteen");

        assertThatThrownBy(() -> signedIn(TOWN, "Els")).hasMessage("NoStaffRole");
        assertRejected(home, FOR_STAFF, "NotAllowed");
    }

    @Test
    void aRepeatedRequestDoesNotSignInAgain() {
        persons = persons.with("Fien", "welfare");
        ApplicationClient fien = nodes.nonMember(TOWN);
        FinishSignIn finish = finish(fien.call(new BeginSignIn(false)).state(), "Fien");
        SignedWrite signed = fien.sign(finish);
        fien.send(finish, signed);
        fien.call(new SignOut());

        fien.send(finish, signed);

        assertRejected(fien, FOR_STAFF, "NotAllowed");
    }

    @Test
    void rolesEndCanBeRenewedAndLeaveTheStateLater() {
        ApplicationClient renewing = newOfficer("Gijs");
        ApplicationClient left = signedIn(TOWN, "Gijs");

        nodes.advance(Duration.ofDays(3));
        assertRejected(renewing, FOR_STAFF, "NotAllowed");
        DemoIdentityProvider.signIn(renewing, "Gijs");
        StaffRoles roles = new StaffRoles("Assen", Map.of("officer", Set.of()));
        new SignInService(town, persons, nodes.key(TOWN, StaffSignIn.SIGNER), roles, Duration.ZERO, List::of)
                .removeExpiredRoles();

        assertThat(holdersOf("officer")).contains(renewing.account()).doesNotContain(left.account());
    }

    @Test
    void anApplicationDoesNotStartWithASignInThatIsUnsafe(@TempDir Path directory) {
        Consumer<Definition> unsafe = application -> {
            StaffSignIn withServiceKey = StaffSignIn.of(persons, keyOf(application, KitOptions.SERVICE));
            assertThatIllegalStateException()
                    .isThrownBy(() -> withServiceKey.role("a", "officer").install(application))
                    .withMessageContaining("must differ from the service key");
            application.setup().gateway().orElseThrow().address(URI.create("https://town.example.org"));
            StaffSignIn demo = StaffSignIn.of(persons, keyOf(application, StaffSignIn.SIGNER));
            demo.role("a", "officer").install(application);
        };
        try (KitFixture inPublic = new KitFixture(directory, () -> new Defined(unsafe), "Assen")) {
            assertThatIllegalStateException()
                    .isThrownBy(() -> inPublic.start(0))
                    .withMessageContaining("demo");
        }
    }

    @Test
    void staffGetNoRoleOfAServiceAndNoEndlessSignIn() {
        StaffSignIn signIn = StaffSignIn.of(persons, PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]));

        for (String role : List.of("registrar", "clerk", "root", "officer-admin", "")) {
            assertThatIllegalArgumentException().isThrownBy(() -> signIn.role("welfare", role));
        }
        assertThatIllegalArgumentException().isThrownBy(() -> signIn.lifetime(Duration.ofDays(2)));
        assertThatIllegalArgumentException().isThrownBy(() -> signIn.supervisor("manager"));
    }
}
