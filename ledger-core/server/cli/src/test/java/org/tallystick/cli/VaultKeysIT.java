package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.SubmitResult;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.signers.DeviceSigner;
import org.tallystick.testkit.TokenCalls;

/** Keys in a real Vault, over TLS. */
@Timeout(300)
class VaultKeysIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    private static Path home;

    private static VaultServer vault;

    @TempDir
    private Path directory;

    private final byte[] message = {1, 2, 3};

    @BeforeAll
    static void start() throws Exception {
        vault = new VaultServer(home);
        vault.setUp();
    }

    @AfterAll
    static void stop() throws InterruptedException {
        if (vault != null) {
            vault.stop();
        }
    }

    private NodeSettings votingWith(String name, String address) {
        return new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY,
                        directory.resolve(name).toString(),
                        Setting.DEVELOPMENT,
                        "true",
                        Setting.LISTEN,
                        "127.0.0.1:0",
                        Setting.VALIDATOR_KEY,
                        address));
    }

    private static SubmitResult issue(AccountClient account) {
        return account.callForOutcome(TokenContract.ID, TokenCalls.issue("EUR", account.id(), 1))
                .join();
    }

    @Test
    void aRotationDoesNotChangeTheKey() throws Exception {
        String address = vault.newKey("rotated", "token");
        try (DeviceSigner before = DeviceSigner.open(address, directory)) {
            Bytes signature = before.sign(message);
            vault.post("transit/keys/rotated/rotate", "{}");
            try (DeviceSigner after = DeviceSigner.open(address, directory);
                    DeviceSigner second = DeviceSigner.open(address + "&version=2", directory)) {
                assertThat(before.sign(message)).isEqualTo(signature).isEqualTo(after.sign(message));
                assertThat(second.publicKey()).isNotEqualTo(before.publicKey());
            }
            vault.post("transit/keys/rotated/config", "{'min_encryption_version':2}");
            assertThatThrownBy(() -> before.sign(message)).hasMessageContaining("minimum");
        }
    }

    @Test
    void aValidatorStallsWhileVaultIsSealedAndResumes() throws Exception {
        try (NodeSettings settings = votingWith("node", vault.newKey("validator", "token"));
                Ledger ledger = settings.builder(List.of()).open()) {
            AccountClient account = settings.client(ledger);
            issue(account).resultOrThrow();
            vault.post("sys/seal", "{}");
            try {
                assertThat(issue(account)).isInstanceOf(SubmitResult.Indeterminate.class);
                await().atMost(TIMEOUT)
                        .untilAsserted(
                                () -> assertThat(ledger.health().describe()).contains("cannot vote", "sealed"));
            } finally {
                vault.unseal();
            }
            await().atMost(TIMEOUT).until(() -> ledger.health().isRunning());
            issue(account).resultOrThrow();
        }
    }

    @Test
    void aVaultThatHangsHoldsNoCallerAndIsUsedAgain() throws Exception {
        try (DeviceSigner signer = DeviceSigner.open(vault.newKey("slow", "token"), directory, Duration.ofSeconds(2))) {
            vault.signal("STOP");
            try {
                assertThatThrownBy(() -> signer.sign(message)).hasMessageContaining("not responded within 2000 ms");
            } finally {
                vault.signal("CONT");
            }
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> signer.sign(message).size() == 64);
        }
    }

    @Test
    void aTokenIsRenewedWhileIdleAndOneThatIsRevokedCanBeReplaced() throws Exception {
        String address = vault.newKey("renewed", "short");
        String asRoot = "{'token':'" + vault.newToken("short", "9s") + "'}";
        try (DeviceSigner signer = DeviceSigner.open(address, directory)) {
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(500))
                    .until(() -> vault.post("auth/token/lookup", asRoot).contains("last_renewal"));
            vault.post("auth/token/revoke", asRoot);
            assertThatThrownBy(() -> signer.sign(message)).hasMessageContaining("the token has expired");
            vault.newToken("short", "1h");
            await().atMost(TIMEOUT).until(() -> signer.problem().isEmpty());
            assertThat(signer.sign(message).size()).isEqualTo(64);
        }
    }

    @Test
    void aCertificateThatIsNotTrustedIsRejected() throws Exception {
        String withoutCa = vault.newKey("untrusted", "token").replaceFirst("&ca-file.*", "");
        assertThatThrownBy(() -> DeviceSigner.open(withoutCa, directory)).hasMessageContaining("SSLHandshakeException");
    }

    /** Prints the measurements quoted in the guide. */
    @Test
    @Tag("on-demand")
    void measure() throws Exception {
        SoftHsm token = new SoftHsm(directory.resolve("hsm"), "measured");
        List<String> addresses = List.of("", token.address("measured"), vault.newKey("measured", "token"));
        for (String round : List.of("warm-up", "measured")) {
            for (String address : addresses) {
                String kind = address.isEmpty() ? "file" : address.substring(0, address.indexOf(':'));
                try (NodeSettings settings = votingWith(round + kind, address);
                        Ledger ledger = settings.builder(List.of()).open();
                        DeviceSigner device = address.isEmpty() ? null : DeviceSigner.open(address, directory)) {
                    Signer key = device == null ? settings.account() : device;
                    AccountClient account = settings.client(ledger);
                    System.out.printf(
                            Locale.ROOT,
                            "%s, %s: signature %.2f ms, call until final %.2f ms%n",
                            round,
                            kind,
                            medianMillis(() -> key.sign(new byte[128])),
                            medianMillis(() -> issue(account).resultOrThrow()));
                }
            }
        }
    }

    private static double medianMillis(Runnable work) {
        long[] nanos = new long[201];
        for (int i = 0; i < nanos.length; i++) {
            long begin = System.nanoTime();
            work.run();
            nanos[i] = System.nanoTime() - begin;
        }
        Arrays.sort(nanos);
        return nanos[nanos.length / 2] / 1e6;
    }
}
