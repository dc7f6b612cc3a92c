package org.tallystick.ballot.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.contract.Contract;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.node.SettingException;

class BallotExtensionTest {
    @TempDir
    private Path directory;

    private NodeSettings settings(Map<Setting, String> changes) {
        Map<Setting, String> given = new HashMap<>(Map.of(Setting.DIRECTORY, directory.toString()));
        given.putAll(changes);
        return new NodeSettings("", given);
    }

    static List<Setting> services() {
        return List.of(BallotExtension.TRUSTEE, BallotExtension.RELAY);
    }

    @ParameterizedTest
    @MethodSource("services")
    void eachServiceBringsTheContractOnce(Setting service) {
        assertThat(settings(Map.of()).withConfiguredContracts(List.of())).isEmpty();

        NodeSettings enabled = settings(Map.of(service, "true"));
        List<Contract<?>> contracts = enabled.withConfiguredContracts(List.of());
        assertThat(contracts).singleElement().isInstanceOf(Poll.class);
        assertThat(enabled.withConfiguredContracts(contracts)).isEqualTo(contracts);
    }

    @Test
    void makingTheServicesWritesNothing() {
        settings(Map.of(
                        BallotExtension.TRUSTEE,
                        "true",
                        BallotExtension.RELAY,
                        "true",
                        Setting.GATEWAY_LISTEN,
                        "127.0.0.1:0",
                        BallotExtension.OTHER_RELAYS,
                        "https://a.example/b"))
                .addServices(new LedgerBuilder(), Optional.empty());

        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aRelayWithoutAGatewayDoesNotStart() {
        assertThatThrownBy(() -> settings(Map.of(BallotExtension.RELAY, "true"))
                        .addServices(new LedgerBuilder(), Optional.empty()))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining(Setting.GATEWAY_LISTEN.key());
    }

    @ParameterizedTest
    @ValueSource(strings = {"ftp://a.example", "https://user:secret@a.example", "https://user:secret@a example"})
    void aWrongRelayIsNamedWithoutItsSecrets(String address) {
        assertThatThrownBy(() -> settings(Map.of(BallotExtension.RELAY, "true", BallotExtension.OTHER_RELAYS, address))
                        .addServices(new LedgerBuilder(), Optional.empty()))
                .isInstanceOf(SettingException.class)
                .hasMessageContainingAll(BallotExtension.OTHER_RELAYS.key(), "https://HOST")
                .hasMessageNotContaining("secret");
    }
}
