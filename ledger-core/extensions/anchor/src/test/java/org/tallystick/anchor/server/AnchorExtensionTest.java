package org.tallystick.anchor.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.anchor.witness.FakeTimeStampAuthority;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.Contract;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;
import org.tallystick.support.AtomicFiles;

@Tag("slow")
class AnchorExtensionTest {
    @TempDir
    private static Path directory;

    @BeforeAll
    static void writeTheFiles() throws IOException {
        try (FakeTimeStampAuthority authority =
                new FakeTimeStampAuthority("Stamps", "seed", InstantSource.fixed(Instant.EPOCH), Duration.ofDays(1))) {
            Files.writeString(directory.resolve("authorities.pem"), authority.rootPem());
        }
        AtomicFiles.restrictToOwner(Files.writeString(directory.resolve("ethereum.key"), "11".repeat(32)));
        AtomicFiles.restrictToOwner(Files.writeString(directory.resolve("letter.txt"), "dear"));
    }

    private static NodeSettings settings(Map<Setting, String> changes) {
        Map<Setting, String> given = new HashMap<>(Map.of(
                Setting.DIRECTORY, directory.toString(),
                AnchorExtension.AUTHORITIES, "https://user:secret@one.example/tsr, http://[::1]:318",
                AnchorExtension.ETHEREUM, "https://chain.example/secret",
                AnchorExtension.ETHEREUM_CHAIN, "1"));
        given.putAll(changes);
        return new NodeSettings("", given);
    }

    private static void install(Map<Setting, String> changes) {
        settings(changes).addServices(new LedgerBuilder(), Optional.empty());
    }

    @Test
    void aNodeHasTheContractOnceIfItNamesAWitness() {
        NodeSettings without = settings(Map.of(AnchorExtension.AUTHORITIES, "", AnchorExtension.ETHEREUM, " "));
        assertThat(without.withConfiguredContracts(List.of())).isEmpty();

        List<Contract<?>> contracts = settings(Map.of()).withConfiguredContracts(List.of());
        assertThat(contracts).singleElement().isInstanceOf(Anchors.class);
        assertThat(settings(Map.of()).withConfiguredContracts(contracts)).isEqualTo(contracts);
    }

    @Test
    void missingKeysAreMade() {
        install(Map.of(AnchorExtension.ML_DSA_KEY, "ml-dsa.p12"));

        assertThat(directory.resolve("anchor.p12")).exists();
        assertThat(directory.resolve("ml-dsa.p12")).exists();
    }

    @Test
    void aNodeThatHasAnchoredMakesNoNewKey(@TempDir Path home) throws IOException {
        Files.createDirectory(home.resolve("anchors"));

        assertThatThrownBy(() -> install(Map.of(Setting.DIRECTORY, home.toString())))
                .hasMessageContainingAll("change anchor.key:", "restore it");
        assertThat(home.resolve("anchor.p12")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ANCHOR_AUTHORITIES | https://user:secret@one example | https://HOST/PATH",
                "ANCHOR_AUTHORITIES | ftp://user:secret@one.example | http",
                "ANCHOR_AUTHORITIES | https://one.example/secret,https://one.example/b | two witnesses",
                "ANCHOR_ROOTS | absent.pem | cannot be read",
                "ANCHOR_ROOTS | letter.txt | certificate",
                "ANCHOR_ETHEREUM | secret | https://HOST/PATH",
                "ANCHOR_ETHEREUM_CHAIN | '' | above 0",
                "ANCHOR_ETHEREUM_KEY | letter.txt | 64 hexadecimal digits",
                "ANCHOR_ETHEREUM_MAX_GWEI | -1 | above 0",
                "ANCHOR_ML_DSA_KEY | anchor.p12 | dedicated key file",
                "ANCHOR_MINUTES | 0 | from a second to a year",
                "ANCHOR_RENEW_DAYS | soon | not a number"
            })
    void aWrongValueIsNamedWithoutItsSecrets(String variable, String value, String reason) {
        Setting setting = new AnchorExtension()
                .settings().stream()
                        .filter(declared -> declared.variable().equals("TALLYSTICK_" + variable))
                        .findFirst()
                        .orElseThrow();

        assertThatThrownBy(() -> install(Map.of(setting, value)))
                .isInstanceOf(SettingException.class)
                .hasMessageContainingAll("change " + setting.key() + ":", reason)
                .hasMessageNotContaining("secret");
    }
}
