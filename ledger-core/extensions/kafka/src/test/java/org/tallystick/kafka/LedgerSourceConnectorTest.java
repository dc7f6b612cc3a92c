package org.tallystick.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigDef;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LedgerSourceConnectorTest {
    private static final String HASH = "ab".repeat(32);

    private final LedgerSourceConnector connector = new LedgerSourceConnector();
    private final Map<String, String> settings = new HashMap<>(Map.of(
            "ledger.gateways", "https://one.example.org, https://two.example.org",
            "ledger.chain.id", HASH,
            "ledger.contract", "till",
            "topic", "sales"));

    private List<String> errors() {
        return connector.validate(settings).configValues().stream()
                .flatMap(value -> value.errorMessages().stream())
                .toList();
    }

    @Test
    void fourSettingsAreEnoughAndThereIsOneTask() {
        connector.start(settings);

        assertThat(errors()).isEmpty();
        assertThat(connector.taskConfigs(8)).containsExactly(settings);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ledger.gateways       |                | ledger.gateways",
                "ledger.gateways       | ''             | ledger.gateways needs a value",
                "ledger.gateways       | ftp://example  | ftp://example",
                "ledger.chain.id       |                | set exactly one of ledger.trust.file, ledger.chain.id",
                "ledger.trust.file     | trust.json     | set exactly one of ledger.trust.file, ledger.chain.id",
                "ledger.unverified.reads | true         | applies only to ledger.log",
                "ledger.chain.id       | abc            | 64",
                "ledger.contract       |                | set exactly one of ledger.log, ledger.store, ledger.contract",
                "ledger.contract       | Till           | lower-case",
                "ledger.log            | audit          | set exactly one of",
                "ledger.store          | a b            | the name of a log or store",
                "ledger.key.file       | reader.p12     | set both ledger.key.file and ledger.key.passphrase",
                "ledger.key.passphrase | secret         | set both ledger.key.file and ledger.key.passphrase",
                "ledger.headers        | secret         | [hidden] for configuration ledger.headers: expected",
                "ledger.start.height   | -1             | at least 0",
                "ledger.event          | Sold           | there is no setting ledger.event",
                "topic                 |                | topic",
                "topic                 | my sales       | a topic's name",
                "heartbeat.topic       | sales          | must differ"
            })
    void aWrongOrMissingSettingIsExplained(String name, String value, String explanation) {
        settings.compute(name, (unused, old) -> value);

        assertThat(errors()).anySatisfy(error -> assertThat(error).contains(explanation));
        assertThatThrownBy(() -> new LedgerSourceTask().start(settings)).hasMessage(errors().get(0));
    }

    @Test
    void aSettingThatWouldBeIgnoredIsRejected() {
        settings.remove("ledger.contract");
        settings.putAll(Map.of("ledger.log", "audit", "ledger.events", "Sold", "ledger.start.height", "7"));

        assertThat(errors())
                .containsExactlyInAnyOrder(
                        "ledger.events applies only to ledger.contract",
                        "a log is published from its first entry; remove ledger.start.height");
    }

    @Test
    void thePassphraseIsHidden() {
        settings.putAll(Map.of("ledger.key.file", "missing.p12", "ledger.key.passphrase", "open sesame"));

        assertThat(connector.config().configKeys().get("ledger.key.passphrase").type())
                .isEqualTo(ConfigDef.Type.PASSWORD);
        assertThat(connector.validate(settings).configValues().toString()).doesNotContain("sesame");
        assertThatThrownBy(() -> new LedgerSourceTask().start(settings))
                .hasMessageContainingAll("ledger.key.file", "missing.p12")
                .hasMessageNotContaining("sesame");
    }

    /** A worker finds an offset by the bytes of its partition's JSON, and the order of a map can differ in the next JVM. */
    @Test
    void thePartitionHasOnlyOneSerializedForm() {
        assertThat(new ConnectorSettings(settings).partition()).isEqualTo(Map.of("source", HASH + "/contract/till"));
    }

    @Test
    void anOperatorCanResetAnyOffsetButSetOnlyAValidOne() {
        Map<String, ?> own = Map.of("source", HASH + "/contract/till");
        Map<String, ?> other = Map.of("source", "cd".repeat(32) + "/contract/till");
        Map<String, ?> offset = Map.of("height", 7, "index", 0, "block", HASH);
        Map<Map<String, ?>, Map<String, ?>> reset = new HashMap<>();
        reset.put(other, null);

        assertThat(connector.alterOffsets(settings, reset)).isTrue();
        assertThat(connector.alterOffsets(settings, Map.of(own, offset))).isTrue();
        assertThatThrownBy(() -> connector.alterOffsets(settings, Map.of(other, offset)))
                .hasMessageContaining("the partition of this connector is");
        assertThatThrownBy(() -> connector.alterOffsets(settings, Map.of(own, Map.of("height", 7, "index", 0))))
                .hasMessageContaining("the hash of that block");
    }
}
