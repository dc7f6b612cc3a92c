package org.tallystick.cli.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Metrics.Connection;
import org.tallystick.api.Metrics.ValidatorStatus;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.NodeId;

class HealthPrinterTest {
    private record Status(
            String name,
            NodeId node,
            long power,
            Connection connection,
            boolean online,
            boolean leads,
            Optional<Long> height,
            Optional<Long> lag,
            Optional<List<String>> connectedTo,
            long proposed,
            long signed)
            implements ValidatorStatus {}

    private static ValidatorStatus notVoting(String name, Connection connection) {
        return new Status(
                name, null, 1, connection, false, false, Optional.empty(), Optional.empty(), Optional.empty(), 0, 0);
    }

    @Test
    void aConnectedValidatorIsNotCalledOffline() {
        List<ValidatorStatus> validators = List.of(notVoting("a", Connection.INBOUND), notVoting("b", Connection.NONE));

        assertThat(new HealthPrinter(validators, List.of()).lines()).startsWith("Validators: a not voting, b offline");
    }

    @Test
    void eachFindingIsPrintedOnceWithItsPeerAndAnyRemedy() {
        Finding ofPeer = Findings.ofPeer("c", Cause.UNREACHABLE, "It is not connected.");

        assertThat(new HealthPrinter(List.of(), List.of(Findings.notice("Act."), ofPeer)).lines())
                .map(String::strip)
                .containsExactly(
                        "Validators:",
                        "Problem:    NOTICE",
                        "Act.",
                        "Problem:    UNREACHABLE (c)",
                        "It is not connected.",
                        "Remedy:     " + ofPeer.remedy());
    }
}
