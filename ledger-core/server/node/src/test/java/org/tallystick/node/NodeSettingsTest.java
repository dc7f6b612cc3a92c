package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.converter.ArgumentConverter;
import org.junit.jupiter.params.converter.ConvertWith;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.CustodianTasksOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.model.AccountId;
import org.tallystick.model.PublicKey;
import org.tallystick.support.AtomicFiles;

class NodeSettingsTest {
    @TempDir
    private Path directory;

    private NodeSettings holdingFor(String organisations) {
        return new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY,
                        directory.toString(),
                        Setting.DEVELOPMENT,
                        "true",
                        Setting.LISTEN,
                        "127.0.0.1:0",
                        Setting.HOLD_FOR,
                        organisations));
    }

    @Test
    @Tag("slow")
    void aNodeConsentsToWholeNamesAndNotToTheirWords() {
        NodeSettings settings = holdingFor("Bergen op Zoom , Den Haag,");
        try (Ledger ledger = settings.builder(List.of()).open()) {
            PublicKey node = ledger.nodeId().key();
            SetClass naming = new SetClass(new DataClass("developer", "bills"), 1, 0, List.of(node));
            settings.client(ledger)
                    .call(new GovernanceContract.Propose(ledger.governance().proposal(naming)))
                    .join();

            List<String> consents = await().atMost(Duration.ofSeconds(60))
                    .until(
                            () -> ledger.query(new CustodianTasksOf(AccountCodec.idOf(node)))
                                    .join()
                                    .holdsFor(),
                            signed -> !signed.isEmpty());
            assertThat(consents).containsExactly("Bergen op Zoom", "Den Haag", "developer");
        }
        assertThatThrownBy(() -> holdingFor("Assen # not Breda").builder(List.of()))
                .hasMessageContaining("change hold-for");
    }

    /** No contract that the builder accepts is known to diverge, so this inspects the node; {@code RejoinTest} has the effect. */
    @ParameterizedTest
    @CsvSource({"true", "false"})
    @Tag("slow")
    void autoRejoinReachesTheNodeThroughTheBuilder(boolean enabled) {
        NodeSettings settings = with(Map.of(
                Setting.DEVELOPMENT,
                "true",
                Setting.LISTEN,
                "127.0.0.1:0",
                Setting.AUTO_REJOIN,
                String.valueOf(enabled)));
        try (Ledger ledger = settings.builder(List.of()).open()) {
            assertThat(ledger)
                    .extracting("supervisor.context.config.syncLimits")
                    .isInstanceOfSatisfying(
                            SyncLimits.class,
                            limits -> assertThat(limits.allowsRejoin()).isEqualTo(enabled));
        }
    }

    private NodeSettings with(Map<Setting, String> given) {
        Map<Setting, String> all = new HashMap<>();
        all.put(Setting.DIRECTORY, directory.toString());
        all.putAll(given);
        return new NodeSettings("tallystick.", all);
    }

    private NodeSettings with(Setting setting, String value) {
        return with(Map.of(setting, value));
    }

    static final class ByConstantName implements ArgumentConverter {
        @Override
        public Setting convert(Object name, ParameterContext context) {
            return Setting.builtIn().stream()
                    .filter(setting -> setting.variable().equals("TALLYSTICK_" + name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void assertNames(
            @ConvertWith(ByConstantName.class) Setting setting, String reason, ThrowingCallable use) {
        assertThatThrownBy(use)
                .isInstanceOf(SettingException.class)
                .hasMessageStartingWith("change tallystick." + setting.key() + ": ")
                .hasMessageContaining(reason);
    }

    @Test
    void aValueIsStrippedAndAnAbsentOneIsThePreset() {
        NodeSettings settings = with(Setting.PROJECTION, " false ");

        assertThat(settings.flag(Setting.PROJECTION)).isFalse();
        assertThat(settings.text(Setting.LISTEN)).isEqualTo(Setting.LISTEN.preset());
        assertNames(
                Setting.PROJECTION,
                "true or false",
                () -> with(Setting.PROJECTION, "no").flag(Setting.PROJECTION));
    }

    @Test
    void aPathIsRelativeToTheNodesDirectoryUnlessItIsAbsolute() {
        Path elsewhere = directory.resolveSibling("keys.p12");
        NodeSettings settings = with(Setting.KEYS, elsewhere.toString());

        assertThat(settings.path(Setting.GENESIS)).isEqualTo(directory.resolve("genesis.json"));
        assertThat(settings.path(Setting.KEYS)).isEqualTo(elsewhere);
    }

    @Test
    void aSecretIsTheFirstLineThatARegularFileHasNow() throws IOException {
        NodeSettings settings = with(Map.of());
        assertNames(Setting.PASSPHRASE_FILE, "cannot be read", () -> settings.secret(Setting.PASSPHRASE_FILE));

        AtomicFiles.restrictToOwner(
                Files.writeString(settings.path(Setting.PASSPHRASE_FILE), " with spaces \r\nsecond line"));

        assertThat(new String(settings.secret(Setting.PASSPHRASE_FILE))).isEqualTo(" with spaces ");
        assertNames(
                Setting.PASSPHRASE_FILE,
                "must be a regular file",
                () -> with(Setting.PASSPHRASE_FILE, ".").secret(Setting.PASSPHRASE_FILE));
        Files.write(settings.path(Setting.PASSPHRASE_FILE), new byte[] {'a', -1});
        assertNames(Setting.PASSPHRASE_FILE, "UTF-8", () -> settings.secret(Setting.PASSPHRASE_FILE));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PASSPHRASE_FILE", "DATABASE_PASSWORD_FILE", "GATEWAY_PASSWORD_FILE", "GATEWAY_TOKEN_FILE"})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "it has no POSIX modes")
    void aSecretMayBeMountedForAGroupButNotForEveryUser(@ConvertWith(ByConstantName.class) Setting setting)
            throws IOException {
        Path file = Files.writeString(directory.resolve("..data"), "secret");
        NodeSettings settings = with(
                setting,
                Files.createSymbolicLink(directory.resolve("link"), file).toString());

        for (String mode : List.of("r--------", "r--r-----")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
            assertThat(new String(settings.secret(setting))).isEqualTo("secret");
        }
        for (String mode : List.of("r--r--r--", "rw-----w-")) {
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
            assertNames(setting, "chmod 600", () -> settings.secret(setting));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "LISTEN, 30303, expected HOST:PORT",
        "PEERS, '127.0.0.1:1, http://127.0.0.1:2', expected HOST:PORT",
        "ANNOUNCE, 127.0.0.1:70000, port",
        "KEEP_BLOCKS, all, all is not a number",
        "GENESIS, missing.json, set tallystick.development=true"
    })
    void aWrongSettingOfTheNodeIsNamedAndNothingIsCreated(
            @ConvertWith(ByConstantName.class) Setting setting, String value, String reason) {
        assertNames(setting, reason, () -> with(setting, value).builder(List.of()));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void missingKeysAreNotMadeInPassing() {
        assertNames(Setting.KEYS, "tallystick init", with(Map.of())::identity);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void developmentCreatesNoNewLedgerOverAnExistingStore() throws IOException {
        NodeSettings settings = with(Setting.DEVELOPMENT, "true");
        Files.createDirectory(settings.storage().directory());

        assertNames(Setting.GENESIS, "there is no", () -> settings.builder(List.of()));
    }

    @Test
    void aGatewayThatOtherMachinesReachNeedsACertificateAndAnAddress() {
        String everywhere = "0.0.0.0:8443"; // it is never started

        assertThat(with(Map.of()).gateway()).isEmpty();
        assertThat(with(Setting.GATEWAY_LISTEN, "[::1]:8080").gateway()).isPresent();
        assertNames(Setting.GATEWAY_KEY_STORE, "it is required", with(Setting.GATEWAY_LISTEN, everywhere)::gateway);
        assertNames(
                Setting.GATEWAY_ADDRESSES,
                "it is required",
                with(Map.of(Setting.GATEWAY_LISTEN, everywhere, Setting.GATEWAY_KEY_STORE, "tls.p12"))::gateway);
    }

    @ParameterizedTest
    @CsvSource({"GATEWAY_CONNECTIONS, many", "GATEWAY_WORK_MILLIS, -1", "GATEWAY_READERS, alice"})
    void aWrongSettingOfTheGatewayIsNamed(@ConvertWith(ByConstantName.class) Setting setting, String value) {
        assertNames(setting, "", with(Map.of(Setting.GATEWAY_LISTEN, "127.0.0.1:0", setting, value))::gateway);
    }

    @Test
    void theAddressBookNamesAccounts() {
        String entries = "Fryslân=" + "ab".repeat(32) + ", bob=" + "cd".repeat(32);

        assertThat(with(Setting.ADDRESS_BOOK, entries).addressBook().accounts())
                .containsOnlyKeys("Fryslân", "bob")
                .containsEntry("bob", AccountId.fromHex("cd".repeat(32)));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "bob | expected each name once",
                "bob=ID,bob=ID | expected each name once",
                "bob=12 | expected an id",
                "bob=ID,rob=ID | bob and rob are the same account",
                "contract:token=ID | an account's name is",
                "deadbeef=ID | an account's name is",
                "=ID | an account's name is"
            })
    void aWrongAddressBookIsExplained(String entries, String reason) {
        NodeSettings settings = with(Setting.ADDRESS_BOOK, entries.replace("ID", "ab".repeat(32)));

        assertNames(Setting.ADDRESS_BOOK, reason, settings::addressBook);
    }

    @Test
    void theTextOfSettingsHasNoPassword() {
        NodeSettings settings = with(Setting.DATABASE_URL, "jdbc:postgresql://127.0.0.1/lists?password=secret");

        assertThat(settings.toString()).contains(directory.toString()).doesNotContain("secret");
    }
}
