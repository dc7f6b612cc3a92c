package org.tallystick.cli.internal.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.Health;
import org.tallystick.cli.internal.console.Shell;

class DevnetRemediesTest {
    @ParameterizedTest
    @CsvSource({
        "UNREACHABLE, node4, tallystick run, devnet start node4",
        "UNREACHABLE, node4, tallystick status, -d node4 status",
        "UNREACHABLE, '; rm x', tallystick run, devnet start NODE",
        "STORE_CORRUPT, , tallystick store repair, -d node2 store repair",
        "SUSPENDED, , tallystick vote ID, -d NODE vote ID",
        "SUSPENDED, , TALLYSTICK_DECLARE_LOSS=0a1b tallystick run, devnet start node2 --declare-loss=0a1b"
    })
    void aCommandNamesTheNodeThatItIsFor(Health.Cause cause, String peer, String command, String arguments) {
        Health.Finding finding =
                Health.Finding.of(cause, Optional.ofNullable(peer), "", "Run `" + command + "`.", true, Map.of());

        assertThat(new DevnetRemedies("node2").remedy(finding))
                .isEqualTo("Run `" + Shell.LOCAL.localScript("tallystick") + " " + arguments + "`.");
    }

    @ParameterizedTest
    @CsvSource({
        "node3, devnet start node3`, -d node3 status`",
        "'node1, node2, node3, ; rm x', devnet start node1 node3`, -d NODE status`",
        "node2, Ask., Ask."
    })
    void aLostQuorumNamesTheOtherNodesToStart(String missing, String start, String status) {
        Health.Finding finding = Health.Finding.of(
                Health.Cause.NO_QUORUM, Optional.empty(), "", "Ask.", true, Map.of("validators", missing));

        assertThat(new DevnetRemedies("node2").remedy(finding)).contains(start, status);
    }
}
