package org.tallystick.application.signin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.node.NodeApplication;
import org.tallystick.node.SettingException;
import org.tallystick.support.AtomicFiles;

class SignInOptionsTest {
    private final Map<String, String> given = new HashMap<>();

    @TempDir
    private Path directory;

    private final NodeApplication.Values values = new NodeApplication.Values() {
        @Override
        public String text(String key) {
            return given.get(key);
        }

        @Override
        public <T> T read(String key, Function<String, T> parser) {
            try {
                return parser.apply(text(key));
            } catch (IllegalArgumentException e) {
                throw wrong(key, e.getMessage());
            }
        }

        @Override
        public Path path(String key) {
            return directory.resolve(text(key));
        }

        @Override
        public SettingException wrong(String key, String why) {
            return new SettingException(key + ": " + why);
        }

        @Override
        public Signer signer(String name) {
            return PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]);
        }
    };

    private final SignInOptions options = new SignInOptions(values);

    @BeforeEach
    void giveGoodValues() throws IOException {
        SignInOptions.ALL.forEach(option -> given.put(option.key(), option.preset()));
        ResidentSignIn.OPTIONS.forEach(option -> given.put(option.key(), option.preset()));
        AtomicFiles.restrictToOwner(Files.writeString(directory.resolve("secret"), "very secret\n"));
        given.put("sign-in.provider", "https://login.example.org");
        given.put("sign-in.client-id", "town");
        given.put("sign-in.client-secret-file", "secret");
        given.put("sign-in.roles", "CN=Welfare,DC=town = officer; heads=manager;");
        given.put("sign-in.supervisor", "manager");
    }

    @Test
    void readsAProviderWithoutAskingItAnything() {
        assertThat(options.signIn()).isNotNull();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX modes")
    void aSecretThatIsOpenToEveryUserIsRejected() throws IOException {
        Files.setPosixFilePermissions(directory.resolve("secret"), PosixFilePermissions.fromString("r--r--r--"));
        assertThatThrownBy(options::signIn).hasMessageContainingAll("sign-in.client-secret-file: ", "chmod 600");
    }

    @Test
    void residentsNeedABrokerOfTheirOwnAndALevel() {
        assertThat(ResidentSignIn.brokerOf(values)).isEmpty();

        given.put("resident-sign-in.client-id", "town");
        given.put("resident-sign-in.client-secret-file", "secret");
        for (String same : List.of("https://login.example.org", "https://LOGIN.example.org/")) {
            given.put("resident-sign-in.provider", same);
            assertThatThrownBy(() -> ResidentSignIn.brokerOf(values)).hasMessageContaining("staff's provider");
        }

        given.put("resident-sign-in.provider", "https://broker.example.org");
        assertThatThrownBy(() -> ResidentSignIn.brokerOf(values)).hasMessageStartingWith("resident-sign-in.levels: ");

        given.put("resident-sign-in.levels", "substantial");
        assertThat(ResidentSignIn.brokerOf(values)).containsInstanceOf(OpenIdProvider.class);
    }

    @Test
    void demoResidentsNeedDemoStaff() {
        given.put("resident-sign-in.provider", "demo");
        assertThatThrownBy(() -> ResidentSignIn.brokerOf(values)).hasMessageContaining("needs demo staff");

        given.put("sign-in.provider", "demo");
        given.put("resident-sign-in.demo-persons", "Sanne=999990019");
        assertThat(ResidentSignIn.brokerOf(values)).containsInstanceOf(DemoResidentBroker.class);

        given.put("resident-sign-in.demo-persons", "Sanne=999990018");
        assertThatThrownBy(() -> ResidentSignIn.brokerOf(values)).hasMessageContaining("valid numbers");
    }

    @Test
    void demoUsersNeedOnlyTheirRoles() {
        given.put("sign-in.provider", "demo");
        assertThatThrownBy(options::signIn).hasMessageStartingWith("sign-in.demo-persons: ");

        given.put("sign-in.demo-persons", "Anna=officer; Anna=manager");
        assertThat(options.signIn()).isNotNull();

        given.put("sign-in.demo-in-public", "yes");
        assertThatThrownBy(options::signIn).hasMessageStartingWith("sign-in.demo-in-public: ");
    }

    @ParameterizedTest
    @CsvSource({
        "provider, ''",
        "provider, http://login.example.org",
        "provider, https://login.example.org?tenant=1",
        "client-id, ''",
        "client-key, beside-the-secret.pem",
        "client-secret-file, missing",
        "roles, officer",
        "roles, welfare=registrar",
        "supervisor, boss",
        "minutes, 1441",
        "minutes, 8h",
        "max-age-minutes, 0",
        "subject-claim, ''"
    })
    void anErrorNamesItsSetting(String name, String value) {
        given.put("sign-in." + name, value);
        assertThatThrownBy(options::signIn)
                .isInstanceOf(SettingException.class)
                .hasMessageStartingWith("sign-in." + name + ": ");
    }
}
