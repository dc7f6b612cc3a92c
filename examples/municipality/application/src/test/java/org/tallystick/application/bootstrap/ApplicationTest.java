package org.tallystick.application.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.application.Definition;
import org.tallystick.application.DossierContract;
import org.tallystick.application.KitOptions;
import org.tallystick.application.print.PrintChannel;
import org.tallystick.application.signin.StaffSignIn;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.access.AccessContract.Grant;
import org.tallystick.contract.access.AccessContract.GrantToGuest;
import org.tallystick.contract.access.AccessContract.Held;
import org.tallystick.contract.access.AccessContract.Holder;
import org.tallystick.contract.access.AccessContract.HoldersOf;
import org.tallystick.contract.access.AccessContract.Revoke;
import org.tallystick.contract.approvals.ApprovalsContract.Office;
import org.tallystick.contract.approvals.DeviceRecords.AppointDevice;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.members.Directory;
import org.tallystick.contract.members.MembersContract.AdmitAccount;
import org.tallystick.crypto.Identity;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.SettingException;

/** The settings, keys and mandate that an application gets from the kit. */
class ApplicationTest {
    private final Map<String, PrivateKey> keys = new HashMap<>();
    private final Map<String, String> options = new HashMap<>(Map.of(KitOptions.ORGANISATION, "town"));
    private final List<Held> printKeys = new ArrayList<>();
    private final Application application = new WithRoles(List.of("officer"));

    private static final class WithRoles extends Application {
        private final List<String> roles;

        WithRoles(List<String> roles) {
            this.roles = roles;
        }

        @Override
        public String name() {
            return "with-roles";
        }

        @Override
        protected List<String> staffRoles() {
            return roles;
        }

        @Override
        protected void amendMandate(Mandate mandate) {
            roles.forEach(mandate::office);
        }

        @Override
        protected void define(Definition definition) {}
    }

    private final class GivenValues implements NodeApplication.Values {
        @Override
        public String text(String key) {
            return options.getOrDefault(key, "");
        }

        @Override
        public <T> T read(String key, Function<String, T> parser) {
            return parser.apply(text(key));
        }

        @Override
        public Path path(String key) {
            return Path.of(text(key));
        }

        @Override
        public SettingException wrong(String key, String why) {
            return new SettingException(key + ": " + why);
        }

        @Override
        public Signer signer(String name) {
            return key(name);
        }
    }

    @Test
    void onlyAnApplicationWithStaffHasTheSettingsAndTheKeyOfTheSignIn() {
        assertThat(application.options()).containsAll(StaffSignIn.OPTIONS);
        assertThat(application.signers()).containsExactly(KitOptions.SERVICE, StaffSignIn.SIGNER);

        Application withoutStaff = new WithRoles(List.of());
        assertThat(withoutStaff.options()).doesNotContainAnyElementsOf(StaffSignIn.OPTIONS);
        assertThat(withoutStaff.signers()).containsExactly(KitOptions.SERVICE);
    }

    @Test
    void aLedgerWithoutMembersGetsTheRolesAndAdmitsNobody() {
        List<Call<?>> calls = mandateOn(genesis("town"));

        assertThat(all(calls, AdmitAccount.class)).isEmpty();
        assertThat(all(calls, Grant.class).map(Grant::holder))
                .contains(
                        new Holder("clerk", account(KitOptions.SERVICE), "town"),
                        new Holder("officer-admin", account(StaffSignIn.SIGNER), "town"),
                        new Holder("controller", new Office("officer", "town").account(), "town"));
    }

    @Test
    void aLedgerWithMembersAdmitsServiceSignInAndOffice() {
        assertThat(all(mandateOn(genesis("town").closedNetwork()), AdmitAccount.class))
                .hasSize(3);
    }

    @Test
    void onlyTheDemoProviderHasItsDevicesInTheMandate() {
        options.put("sign-in.demo-persons", "Anna=officer; Bram=officer; Bram=manager");
        options.put("sign-in.provider", "https://login.example");
        assertThat(all(mandateOn(genesis("town")), AppointDevice.class)).isEmpty();

        options.put("sign-in.provider", "demo");
        assertThat(all(mandateOn(genesis("town")), AppointDevice.class))
                .hasSize(2)
                .doesNotHaveDuplicates();
    }

    @Test
    void severalValidatorsNeedASecondCustodianAndAWrongNameListsThem() {
        Genesis.Builder genesis = genesis("town", "other", "neighbour");
        assertThatThrownBy(() -> mandateOn(genesis)).hasMessageContainingAll("second-holder", "neighbour");

        options.put(KitOptions.SECOND_CUSTODIAN, "neighbour");
        assertThat(all(mandateOn(genesis), SetClass.class).map(SetClass::nodes))
                .containsOnly(List.of(key("town").publicKey(), key("neighbour").publicKey()));
    }

    @Test
    void aMemberThatDoesNotValidateCanBeTheSecondCustodian() {
        options.put(KitOptions.SECOND_CUSTODIAN, "observer");
        assertThat(all(mandateOn(genesis("town").closedNetwork()), SetClass.class)
                        .map(SetClass::nodes))
                .containsOnly(List.of(key("town").publicKey(), key("observer").publicKey()));
    }

    @Test
    void theServiceOfAnAuditorBecomesInspectorOfTheAudited() {
        options.put(KitOptions.AUDITS, "city");
        assertThat(all(mandateOn(genesis("town")), Grant.class).map(Grant::holder))
                .contains(new Holder(DossierContract.INSPECTOR, account(KitOptions.SERVICE), "city"));
    }

    @Test
    void theConfiguredPrintKeyReplacesTheOrganisationsEarlierOne(@TempDir Path folder) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2_048);
        byte[] der = generator.generateKeyPair().getPublic().getEncoded();
        String pem = "-----BEGIN PUBLIC KEY-----\n" + Base64.getMimeEncoder().encodeToString(der)
                + "\n-----END PUBLIC KEY-----";
        options.put(
                "print.public-key",
                Files.writeString(folder.resolve("print.pem"), pem).toString());
        Holder earlier = new Holder(PrintChannel.ROLE, account("earlier"), "town");
        Stream.of(earlier, new Holder(PrintChannel.ROLE, account("earlier"), "city"))
                .forEach(holder -> printKeys.add(new Held(holder, AccessContract.Terms.UNLIMITED, false)));

        List<Call<?>> calls = mandateOn(genesis("town"));
        assertThat(all(calls, Revoke.class)).containsExactly(new Revoke(earlier));
        assertThat(all(calls, GrantToGuest.class).map(GrantToGuest::holder))
                .containsExactly(new Holder(PrintChannel.ROLE, new AccountId(Sha256.hash(Bytes.copyOf(der))), "town"));
    }

    private PrivateKey key(String name) {
        return keys.computeIfAbsent(name, absent -> PrivateKey.generate(new SecureRandom()));
    }

    private AccountId account(String name) {
        return AccountCodec.idOf(key(name).publicKey());
    }

    private Genesis.Builder genesis(String... organisations) {
        Governor governor =
                new Governor("town", account("governor"), key("recovery").publicKey());
        Genesis.Builder genesis =
                Genesis.builder("test", "bft", Instant.EPOCH).governance(new Governance(List.of(governor), 1, 1));
        for (String name : organisations) {
            Validator validator =
                    Identity.of(key(name), Optional.of(key(name + " votes"))).validator(name);
            genesis.validator(validator);
        }
        return genesis;
    }

    /** A mandate asks its ledger only for the genesis, the present configuration, the members and the print keys. */
    private List<Call<?>> mandateOn(Genesis.Builder builder) {
        Genesis genesis = builder.build();
        Directory.Organisation observer = new Directory.Organisation(
                "observer", 1, List.of(new NodeId(key("observer").publicKey())));
        CompletableFuture<Directory> members = CompletableFuture.completedFuture(new Directory(1, List.of(observer)));
        Map<String, Object> responses = Map.of("genesis", genesis, "config", genesis.config(), "query", members);
        Ledger ledger = (Ledger) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Ledger.class},
                (proxy, method, arguments) -> arguments != null && arguments[0] instanceof HoldersOf holders
                        ? CompletableFuture.completedFuture(holders.after().isEmpty() ? printKeys : List.of())
                        : responses.get(method.getName()));
        return application.mandate(new GivenValues(), ledger);
    }

    private static <C> Stream<C> all(List<Call<?>> calls, Class<C> type) {
        return calls.stream().filter(type::isInstance).map(type::cast);
    }
}
