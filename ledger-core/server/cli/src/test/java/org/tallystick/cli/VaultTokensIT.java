package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.Ledger;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** What a node reports and does when the token of a key in a real Vault nears the end of its lifetime. */
@Timeout(300)
class VaultTokensIT {
    private static final String CREATE = "auth/token/create";

    @TempDir
    private static Path home;

    private static VaultServer vault;

    @TempDir
    private Path directory;

    @BeforeAll
    static void start() throws Exception {
        vault = new VaultServer(home);
        vault.setUp();
        vault.post("auth/token/roles/periodic", "{'allowed_policies':['signer'],'token_period':'1h'}");
        vault.post(
                "auth/token/roles/limited",
                "{'allowed_policies':['signer'],'token_period':'96h','token_explicit_max_ttl':'72h'}");
        addUser("mount", "'max_lease_ttl':'96h'", "'token_ttl':'1h'");
        addUser("role", "", "'token_ttl':'1h','token_max_ttl':'120h'");
        addUser("period", "'max_lease_ttl':'2h'", "'token_period':'1h'");
    }

    private static void addUser(String mount, String config, String lifetime) throws Exception {
        vault.post("sys/auth/" + mount, "{'type':'userpass','config':{" + config + "}}");
        vault.post("auth/" + mount + "/users/node", "{'password':'test','token_policies':'signer'," + lifetime + "}");
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (vault != null) {
            vault.stop();
        }
    }

    private static ConditionFactory awaitWithTimeout() {
        return await().atMost(Duration.ofSeconds(90));
    }

    private NodeSettings settingsWith(Map<Setting, String> keys) {
        Map<Setting, String> values = new HashMap<>(keys);
        values.put(Setting.DIRECTORY, directory.resolve("node").toString());
        values.put(Setting.DEVELOPMENT, "true");
        values.put(Setting.LISTEN, "127.0.0.1:0");
        return new NodeSettings("", values);
    }

    private static String newToken(String file, String path, String members) throws Exception {
        return vault.newToken(file, path, "{'policies':['signer'],'password':'test'," + members + "}");
    }

    /** Returns the health of a new validator whose token is in a file. */
    private String healthWith(String tokenFile) throws Exception {
        try (NodeSettings settings = settingsWith(Map.of(Setting.VALIDATOR_KEY, vault.newKey("key", tokenFile)));
                Ledger ledger = settings.builder(List.of()).open()) {
            ledger.ready().join();
            return ledger.health().describe();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        auth/token/create         | 'ttl':'1h','explicit_max_ttl':'48h'    | 48
        auth/token/create         | 'period':'1h','explicit_max_ttl':'48h' | 48
        auth/token/create         | 'ttl':'24h','renewable':false          | 24
        auth/token/create         | 'ttl':'24h','type':'batch'             | 24
        auth/token/create/limited | 'meta':{}                              | 72
        auth/mount/login/node     | 'meta':{}                              | 96
        auth/role/login/node      | 'meta':{}                              | 120
        """)
    void healthNamesTheEndOfATokenDaysBefore(String path, String members, long hours) throws Exception {
        String token = newToken("ending", path, members);
        Instant created = Instant.now();
        Instant end = created.plus(Duration.ofHours(hours));
        // In a token's first second, Vault does not reveal a role's limit; the node would find it an hour later.
        await().until(() -> Instant.now().getEpochSecond() > created.getEpochSecond());

        String health = healthWith("ending");

        assertThat(health)
                .contains("validator-key", home.resolve("ending").toString())
                .doesNotContain(token);
        assertThat(Instant.parse(VaultServer.find("expires at (\\S+Z)", health)))
                .isCloseTo(end, within(3, ChronoUnit.MINUTES));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        auth/token/create          | 'ttl':'1h'
        auth/token/create          | 'period':'1h'
        auth/token/create          | 'period':'1h','explicit_max_ttl':'240h'
        auth/token/create/periodic | 'meta':{}
        auth/period/login/node     | 'meta':{}
        """)
    void aTokenThatLastsGivesNoWarningAndKeepsItsShortTtl(String path, String members) throws Exception {
        String token = newToken("lasting", path, members);

        assertThat(healthWith("lasting")).doesNotContain("token");

        String lookup = vault.post("auth/token/lookup", "{'token':'" + token + "'}");
        assertThat(Long.parseLong(VaultServer.find("\"ttl\":([0-9]+)", lookup))).isBetween(3_000L, 3_600L);
    }

    @Test
    void aTokenThatMayNotReadItselfIsReported() throws Exception {
        newToken("blind", CREATE, "'period':'1h','no_default_policy':true");
        assertThat(healthWith("blind")).contains("may expire without warning", "the policy default");

        newToken("blind", CREATE, "'period':'1h'");
        assertThat(healthWith("blind")).doesNotContain("token");
    }

    /** Publishes a new token as the kubelet updates a Secret: by switching a link to a new directory. */
    private static void publish(Path volume, String version, String members) throws Exception {
        Path files = Files.createDirectories(volume.resolve(version));
        newToken(files.resolve("vault.token").toString(), CREATE, members);
        Files.setPosixFilePermissions(files.resolve("vault.token"), PosixFilePermissions.fromString("r--r-----"));
        Path link = Files.createSymbolicLink(volume.resolve("..data_tmp"), Path.of(version));
        Files.move(link, volume.resolve("..data"), StandardCopyOption.ATOMIC_MOVE);
    }

    private static String tokenFileIn(Path volume) throws IOException {
        return Files.createSymbolicLink(volume.resolve("vault.token"), Path.of("..data/vault.token"))
                .toString();
    }

    @Test
    void aValidatorAndAnAccountUseAReplacedTokenBeforeAndAfterItsEnd() throws Exception {
        Path volume = directory.resolve("secrets");
        publish(volume, "..1", "'ttl':'24s','explicit_max_ttl':'1h'");
        String file = tokenFileIn(volume);
        try (NodeSettings settings = settingsWith(Map.of(
                        Setting.VALIDATOR_KEY, vault.newKey("votes", file),
                        Setting.ACCOUNT, vault.newKey("calls", file)));
                Ledger ledger = settings.builder(List.of()).open()) {
            awaitWithTimeout()
                    .untilAsserted(() -> assertThat(ledger.health().describe())
                            .contains("of validator-key", "of account", "expires at"));

            publish(volume, "..2", "'period':'24s'");
            awaitWithTimeout()
                    .untilAsserted(() -> assertThat(ledger.health().describe()).doesNotContain("token"));

            publish(volume, "..3", "'ttl':'3s','explicit_max_ttl':'5s'");
            awaitWithTimeout()
                    .untilAsserted(() -> assertThat(ledger.health().describe()).contains("has expired"));

            publish(volume, "..4", "'period':'1h'");
            awaitWithTimeout()
                    .untilAsserted(() -> assertThat(ledger.health().describe()).doesNotContain("token"));
            assertThat(ledger.log("audit")
                            .as(settings.client(ledger))
                            .append("x")
                            .join())
                    .isZero();
        }
    }

    /** With {@code account-id}, nothing needs the key at startup. */
    @Test
    void theTokenOfAnAccountThatHasNotSignedYetIsWatched() throws Exception {
        newToken("idle", CREATE, "'ttl':'1h','explicit_max_ttl':'48h'");
        Map<Setting, String> keys = new HashMap<>(Map.of(Setting.ACCOUNT, vault.newKey("idle", "idle")));
        try (NodeSettings settings = settingsWith(keys);
                Ledger ledger = settings.builder(List.of()).open()) {
            keys.put(Setting.ACCOUNT_ID, settings.client(ledger).id().toString());
        }
        keys.put(Setting.KEEPER, "false");

        try (NodeSettings settings = settingsWith(keys);
                Ledger ledger = settings.builder(List.of()).open()) {
            awaitWithTimeout()
                    .untilAsserted(() -> assertThat(ledger.health().describe()).contains("of account", "expires at"));
        }
    }
}
