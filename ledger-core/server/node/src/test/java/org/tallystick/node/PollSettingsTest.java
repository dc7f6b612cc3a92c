package org.tallystick.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.contract.Contract;

class PollSettingsTest {
    @TempDir
    private Path directory;

    private PollSettings settings(Map<Setting, String> changes) {
        Map<Setting, String> given = new EnumMap<>(Map.of(Setting.DIRECTORY, directory.toString()));
        given.putAll(changes);
        return new PollSettings(new NodeSettings("", given));
    }

    @ParameterizedTest
    @EnumSource(names = {"TRUSTEE", "RELAY"})
    void eachServiceBringsTheContractOnce(Setting service) {
        List<Contract<?>> contracts = new ArrayList<>();

        settings(Map.of()).addContractTo(contracts);
        assertThat(contracts).isEmpty();

        settings(Map.of(service, "true")).addContractTo(contracts);
        settings(Map.of(service, "true")).addContractTo(contracts);
        assertThat(contracts).singleElement().isInstanceOf(Poll.class);
    }

    @Test
    void makingTheServicesWritesNothing() {
        settings(Map.of(
                        Setting.TRUSTEE,
                        "true",
                        Setting.RELAY,
                        "true",
                        Setting.GATEWAY_LISTEN,
                        "127.0.0.1:0",
                        Setting.OTHER_RELAYS,
                        "https://a.example/b"))
                .addServicesTo(new LedgerBuilder());

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aRelayWithoutAGatewayDoesNotStart() {
        assertThatThrownBy(() -> settings(Map.of(Setting.RELAY, "true")).addServicesTo(new LedgerBuilder()))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining(Setting.GATEWAY_LISTEN.key());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftp://a.example", "https://user:secret@a.example", "https://user:secret@a example"})
    void aWrongRelayIsNamedWithoutItsSecrets(String address) {
        assertThatThrownBy(() -> settings(Map.of(Setting.RELAY, "true", Setting.OTHER_RELAYS, address))
                        .addServicesTo(new LedgerBuilder()))
                .isInstanceOf(SettingException.class)
                .hasMessageContainingAll(Setting.OTHER_RELAYS.key(), "https://HOST")
                .hasMessageNotContaining("secret");
    }
}
