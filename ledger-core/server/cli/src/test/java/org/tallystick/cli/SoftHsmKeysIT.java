package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.KeyFile;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.signers.DeviceSigner;
import org.tallystick.testkit.TokenCalls;

/** Keys in SoftHSM, through the CLI and the library. */
class SoftHsmKeysIT extends Terminal {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Test
    void allKeysOfAnOrganisationLiveInADeviceThatGoesAwayAndComesBack() throws Exception {
        SoftHsm device = new SoftHsm(directory.resolve("hsm"), "validator", "account", "recovery", "service");
        Map<String, String> atInit = Map.of(
                "TALLYSTICK_VALIDATOR_KEY", device.address("validator"),
                "TALLYSTICK_ACCOUNT", device.address("account"),
                "TALLYSTICK_RECOVERY_KEY", device.address("recovery"),
                "TALLYSTICK_APPLICATION", "stationer",
                "TALLYSTICK_APPLICATION_SERVICE_KEY", device.address("service"));
        environment.putAll(atInit);
        ok("a", "init a --listen " + freeAddress());
        environment.keySet().removeAll(atInit.keySet());
        environment.putAll(device.environment());
        assertOnlyTheNodeKeyIsOnDisk(directory.resolve("a"));
        assertThat(ok("a", "join genesis.json " + member("id", "a", "create town a/card.json")))
                .contains("timer", "Your card is in it");
        assertThat(ok("a", "keys")).contains("voting", "service-account");
        assertThat(type("a", "keys --export key.pem").err()).contains("cannot be exported");
        String issue = "call token Issue symbol=EUR amount=1 to=" + member("account", "a", "keys");

        start("a");
        ok("a", "status --wait");
        ok("a", "propose epoch");
        until("a", "status", "epoch 1");
        device.unplug();
        Typed rejected = type("a", issue);
        assertThat(rejected.exit()).as("%s", rejected).isEqualTo(Exit.NOT_READY);
        assertThat(rejected.err()).contains("on the PKCS #11 token ledger cannot sign");
        until("a", "status", "The device of account fails");
        device.plugIn();
        await().atMost(TIMEOUT).until(() -> type("a", "status").exit() == Exit.OK);
        ok("a", issue);
    }

    private static void assertOnlyTheNodeKeyIsOnDisk(Path home) throws Exception {
        assertThat(home.toFile().list())
                .containsExactlyInAnyOrder(
                        ".gitignore",
                        "card.json",
                        "node.p12",
                        "node.p12.ledgers",
                        "passphrase",
                        "tallystick.properties");
        char[] passphrase = Files.readString(home.resolve("passphrase")).toCharArray();
        assertThat(KeyFile.openAll(home.resolve("node.p12"), passphrase)).containsOnlyKeys("node");
    }

    private NodeSettings settings(String name, Map<Setting, String> more) {
        Map<Setting, String> all = new HashMap<>();
        all.put(Setting.DIRECTORY, directory.resolve(name).toString());
        all.put(Setting.DEVELOPMENT, "true");
        all.put(Setting.LISTEN, "127.0.0.1:0");
        all.putAll(more);
        return new NodeSettings("", all);
    }

    private static CompletableFuture<SubmitResult> issue(AccountClient account) {
        return account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1));
    }

    @Test
    void twoValidatorsInOneProcessStallWithoutTheirDeviceAndResume() throws Exception {
        SoftHsm device = new SoftHsm(directory.resolve("hsm"), "first", "second");
        try (NodeSettings first = settings("a", Map.of(Setting.VALIDATOR_KEY, device.address("first")));
                NodeSettings second = settings("b", Map.of(Setting.VALIDATOR_KEY, device.address("second")));
                Ledger one = first.builder(List.of()).open();
                Ledger other = second.builder(List.of()).open()) {
            List<AccountClient> accounts = List.of(first.client(one), second.client(other));
            accounts.forEach(account -> issue(account).join().resultOrThrow());

            device.unplug();
            for (AccountClient account : accounts) {
                assertThat(issue(account).join()).isInstanceOf(SubmitResult.Indeterminate.class);
            }
            for (Ledger ledger : List.of(one, other)) {
                Health health = ledger.health();
                assertThat(health.reason()).map(Health.Finding::cause).contains(Health.Cause.KEY_UNAVAILABLE);
                assertThat(health.describe()).contains("cannot vote", "on the PKCS #11 token ledger");
                assertThat(health.needsRestart()).isFalse();
                assertThat(ledger.chain().block(1).join()).isPresent();
            }

            device.plugIn();
            await().atMost(TIMEOUT)
                    .until(() -> one.health().isRunning() && other.health().isRunning());
            accounts.forEach(account -> issue(account).join().resultOrThrow());
        }
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("tallystick-signer"));
    }

    @Test
    void aValidatorMovesItsKeyFromTheFileIntoADevice() throws Exception {
        SoftHsm device = new SoftHsm(directory.resolve("hsm"), "validator");
        createNetwork(false, "a");
        environment.putAll(device.environment());
        environment.put("TALLYSTICK_VALIDATOR_KEY", device.address("validator"));
        start("a");
        ok("a", "keys --card new.json");
        ok("a", "status --wait");
        ok("a", "propose replace a new.json");
        until("a", "status", "epoch 1");
        until("a", "status", "The node is finalizing transactions");
        String issue = "call token Issue symbol=EUR amount=1 to=" + member("account", "a", "keys");
        ok("a", issue);
        device.unplug();
        assertThat(type("a", issue).exit()).isEqualTo(Exit.UNKNOWN);
        until("a", "status", "This validator cannot vote");
    }

    @Test
    void aWrongPinReachesTheTokenOnceAndOneKeyServesOneSetting() throws Exception {
        SoftHsm device = new SoftHsm(directory.resolve("hsm"), "account");
        environment.put("TALLYSTICK_ACCOUNT", device.address("account"));
        Files.writeString(device.pinFile(), "mistyped");
        assertThat(type("a", "init a").err()).contains("CKR_PIN_INCORRECT").doesNotContain("mistyped");
        assertThat(device.hasSeenWrongPin()).isTrue();
        device.logInOnce();
        assertThat(type("a", "init a").err()).contains("it is not tried again until");
        assertThat(device.hasSeenWrongPin()).isFalse();

        Files.writeString(device.pinFile(), SoftHsm.PIN);
        ok("a", "init a");
        environment.put("TALLYSTICK_VALIDATOR_KEY", device.address("account"));
        assertThat(type("a", "keys").err()).contains("it names the same key as account");
    }

    @Test
    void aSignerContinuesWhileOthersRestartTheLibrary() throws Exception {
        SoftHsm device = new SoftHsm(directory.resolve("hsm"), "steady");
        try (DeviceSigner steady = DeviceSigner.open(device.address("steady"), directory, Duration.ofMinutes(1))) {
            CompletableFuture<Void> others = CompletableFuture.runAsync(() -> IntStream.range(0, 10)
                    .forEach(round -> assertThatThrownBy(() -> DeviceSigner.open(device.address("none"), directory))
                            .hasMessageContaining("no such private key")));
            while (!others.isDone()) {
                assertThat(steady.sign(new byte[100_000]).size()).isEqualTo(64);
            }
            others.join();
        }
    }
}
