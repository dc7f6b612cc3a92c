package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.anchor.FakeTimeStampAuthority;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.Contract;
import org.tallystick.internal.crypto.OwnerOnlyFile;

@Tag("slow")
class AnchorSettingsTest {
    @TempDir
    private static Path directory;

    @BeforeAll
    static void writeTheFiles() throws IOException {
        try (FakeTimeStampAuthority authority =
                new FakeTimeStampAuthority("Stamps", "seed", InstantSource.fixed(Instant.EPOCH), Duration.ofDays(1))) {
            Files.writeString(directory.resolve("authorities.pem"), authority.rootPem());
        }
        OwnerOnlyFile.restrict(Files.writeString(directory.resolve("ethereum.key"), "11".repeat(32)));
        OwnerOnlyFile.restrict(Files.writeString(directory.resolve("letter.txt"), "dear"));
    }

    private static AnchorSettings settings(Map<Setting, String> changes) {
        Map<Setting, String> given = new EnumMap<>(Map.of(
                Setting.DIRECTORY, directory.toString(),
                Setting.ANCHOR_AUTHORITIES, "https://user:secret@one.example/tsr, http://[::1]:318",
                Setting.ANCHOR_ETHEREUM, "https://chain.example/secret",
                Setting.ANCHOR_ETHEREUM_CHAIN, "1"));
        given.putAll(changes);
        return new AnchorSettings(new NodeSettings("", given));
    }

    @Test
    void aNodeHasTheContractOnceIfItNamesAWitness() {
        List<Contract<?>> contracts = new ArrayList<>();

        settings(Map.of(Setting.ANCHOR_AUTHORITIES, "", Setting.ANCHOR_ETHEREUM, " "))
                .addContractTo(contracts);
        assertThat(contracts).isEmpty();

        settings(Map.of()).addContractTo(contracts);
        settings(Map.of()).addContractTo(contracts);
        assertThat(contracts).singleElement().isInstanceOf(Anchors.class);
    }

    @Test
    void missingKeysAreMade() {
        settings(Map.of(Setting.ANCHOR_ML_DSA_KEY, "ml-dsa.p12")).addServiceTo(new LedgerBuilder());

        assertThat(directory.resolve("anchor.p12")).exists();
        assertThat(directory.resolve("ml-dsa.p12")).exists();
    }

    @Test
    void aNodeThatHasAnchoredMakesNoNewKey(@TempDir Path home) throws IOException {
        Files.createDirectory(home.resolve("anchors"));

        assertThatThrownBy(() ->
                        settings(Map.of(Setting.DIRECTORY, home.toString())).addServiceTo(new LedgerBuilder()))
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
    void aWrongValueIsNamedWithoutItsSecrets(Setting setting, String value, String reason) {
        assertThatThrownBy(() -> settings(Map.of(setting, value)).addServiceTo(new LedgerBuilder()))
                .isInstanceOf(SettingException.class)
                .hasMessageContainingAll("change " + setting.key() + ":", reason)
                .hasMessageNotContaining("secret");
    }
}
