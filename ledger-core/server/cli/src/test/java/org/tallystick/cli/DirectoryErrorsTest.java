package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingsFile;

/** A node's directory as sudo and volumes that are not mounted leave it. */
@EnabledOnOs({OS.LINUX, OS.MAC})
@Tag("slow")
class DirectoryErrorsTest extends Terminal {
    @Test
    void aLinkToAbsentSettingsIsNotReadAsEmpty() throws IOException {
        Path home = Files.createDirectory(directory.resolve("a"));
        Files.createSymbolicLink(home.resolve(SettingsFile.NAME), directory.resolve("unmounted/settings"));

        assertThat(type("a", "run").err()).contains("is a link to a file that does not exist");
    }

    @Test
    void aHostThatLacksItsSettingIsToldOfIt() {
        ok("a", "init a");

        assertThat(type("a", "run").err()).contains("tenants=true");
    }

    private static NodeSettings aloneIn(Path home) {
        return new NodeSettings(
                "",
                Map.of(Setting.DIRECTORY, home.toString(), Setting.DEVELOPMENT, "true", Setting.LISTEN, "127.0.0.1:0"));
    }

    @Test
    void peersFromTheLinesOfAFileStayOneSetting() throws Exception {
        ok("a", "init a");
        String id = member("id", "a", "create towns a/card.json");

        ok("a", "join genesis.json " + id + " --peers breda.example:30303\ncuijk.example:30303");

        assertThat(SettingsFile.read(directory.resolve("a")))
                .containsEntry("peers", "breda.example:30303,cuijk.example:30303")
                .doesNotContainKey("cuijk.example");
    }

    /** Of two lines the last counts, so an operator who filled in one far above would change nothing. */
    @Test
    void joinWritesThePeersNextToTheirPlaceholder() throws Exception {
        ok("a", "init a");
        String id = member("id", "a", "create towns a/card.json");

        ok("a", "join genesis.json " + id + " --peers breda.example:30303");

        assertThat(Files.readString(directory.resolve("a").resolve(SettingsFile.NAME)))
                .containsOnlyOnce("#peers=")
                .endsWith("#peers=\n\npeers=breda.example:30303\n");
    }

    @Test
    void anEmptyMountPointIsNotMadeIntoAStoreByACheckButTakesABackup() throws Exception {
        Path home = directory.resolve("a");
        NodeSettings settings = aloneIn(home);
        try (Ledger ledger = settings.builder(List.of()).open()) {
            ledger.operations().backup(directory.resolve("backup")).join();
        }
        Files.move(home.resolve("store"), directory.resolve("unmounted"));
        Files.createDirectories(home.resolve("store/lost+found"));

        assertThat(type("a", "store verify").err()).contains("there is no store");
        assertThatThrownBy(() -> settings.builder(List.of()).open().close()).hasMessageContaining("Mount its volume");

        Files.move(home.resolve("genesis.json"), directory.resolve("genesis.json"));
        assertThat(type("a", "store restore backup").err()).contains("first copy the node's genesis file");
        Files.move(directory.resolve("genesis.json"), home.resolve("genesis.json"));

        assertThat(ok("a", "store restore backup")).contains("Restored up to block 0.");
        assertThat(ok("a", "store verify")).contains("Corrupt records: 0");
        assertThat(type("a", "store restore backup").exit()).isEqualTo(Exit.IN_USE);
    }

    @Test
    void verifyDescribesALostFileInWords() throws Exception {
        Path home = directory.resolve("a");
        aloneIn(home).builder(List.of()).open().close();
        Files.delete(home.resolve("store/db/sequence"));

        assertThat(type("a", "store verify")).satisfies(result -> {
            assertThat(result.exit()).isEqualTo(Exit.DAMAGED);
            assertThat(result.out() + result.err()).contains("\n  the file ").doesNotContain("BadLog");
        });
    }

    /** It would take itself for the only validator, and sign other blocks at the heights of the real ones. */
    @Test
    void aFounderThatIsNoLongerAloneDoesNotVoteOnABackupOfThatTime() throws IOException {
        Path home = directory.resolve("a");
        NodeSettings settings = aloneIn(home);
        try (Ledger ledger = settings.builder(List.of()).open()) {
            ledger.operations().backup(directory.resolve("backup")).join();
            addValidator(ledger, settings.account());
        }
        Files.move(home.resolve("store"), directory.resolve("damaged"));
        ok("a", "store restore backup");

        try (Ledger restored = settings.builder(List.of()).open()) {
            Health health = await().pollInterval(Duration.ofMillis(5))
                    .atMost(Duration.ofSeconds(60))
                    .until(restored::health, now -> now.state() != Health.State.STARTING);

            assertThat(health.describe()).contains("This validator does not vote", "signing watermark");
        }
    }

    @Test
    void aBackupWithARecoveryIsRestoredOnceTheSettingsAcceptIt() throws IOException {
        Path home = directory.resolve("a");
        NodeSettings settings = aloneIn(home);
        try (Ledger ledger = settings.builder(List.of()).open()) {
            addValidator(ledger, settings.account());
            ledger.operations().backup(directory.resolve("backup")).join();
        }
        Files.move(home.resolve("store"), directory.resolve("damaged"));

        String error = type("a", "store restore backup").err();
        assertThat(error).contains("the setting recoveries");
        assertThat(home.resolve("store")).doesNotExist();

        String id = error.replaceFirst("(?s).*contains the recovery (\\w+).*", "$1");
        Files.writeString(home.resolve(SettingsFile.NAME), "recoveries=" + id);
        ok("a", "store restore backup");
    }

    /** By a recovery, which needs no word of the new validator. */
    private static void addValidator(Ledger ledger, Signer recoveryKey) {
        Validator second = new Validator(
                "second",
                PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]).publicKey(),
                new NodeId(recoveryKey.publicKey()));
        ledger.account(recoveryKey)
                .call(new MembersContract.AdmitNode("developer", second.node()))
                .join();
        List<Validator> both = List.of(ledger.config().validators().get(0), second);
        BlockRef head = ledger.head();
        RecoveryStatement statement = new RecoveryStatement(
                head.height(),
                head.hash(),
                head.timestamp().toEpochMilli() + 1,
                ledger.config().next(both));
        ledger.governance()
                .recover(RecoveryCertificate.of(
                        statement, List.of(RecoveryCertificate.sign(statement, ledger.chainId(), recoveryKey))))
                .join()
                .resultOrThrow();
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void rootWritesNeitherIntoTheDirectoryNorIntoTheStoreOfAnotherUser() throws IOException {
        giveAway(Files.createDirectory(directory.resolve("a")));
        assertThat(type("a", "init a").err()).contains("run this command as that user");
        assertThat(directory.resolve("a")).isEmptyDirectory();

        giveAway(Files.createDirectories(directory.resolve("b/store")));
        Files.createFile(directory.resolve("b/node.p12"));
        assertThat(type("b", "store verify").err()).contains("run this command as that user");
    }

    @Test
    @EnabledIfSystemProperty(named = "user.name", matches = "root")
    void rootMakesNoKeyThatTheNodeOfAnotherUserCannotRead() throws IOException {
        ok("a", "init a");
        giveAway(directory.resolve("a/node.p12"));

        assertThat(type("a", "keys --new a/service.p12").err()).contains("run this command as that user");
        assertThat(type("a", "keys --card a/card.json").err()).contains("run this command as that user");
        assertThat(directory.resolve("a/service.p12")).doesNotExist();
        ok("a", "keys --card card.json");
    }

    private static void giveAway(Path path) throws IOException {
        Files.setAttribute(path, "unix:uid", 65_534);
    }
}
