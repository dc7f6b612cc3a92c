package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Diagnosis;
import org.tallystick.api.Diagnosis.Cause;
import org.tallystick.api.Diagnosis.Connection;
import org.tallystick.api.Diagnosis.Finding;
import org.tallystick.api.Diagnosis.ValidatorState;
import org.tallystick.api.Health;
import org.tallystick.api.Health.StallReport;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.NodeId;

class DiagnosisReportTest {
    private static Finding finding(String validator, Cause cause, String remedy) {
        return new Finding(Optional.of(validator), cause, "Evidence.", remedy);
    }

    private static String headline(StallReport stall, List<Finding> findings) {
        return new DiagnosisReport(new Diagnosis(Optional.empty(), List.of(), findings))
                .headline(new Health.Stalled(stall));
    }

    @Test
    void theFirstLineOmitsTheFindingsThatFollow() {
        List<Finding> findings =
                List.of(finding("c", Cause.UNREACHABLE, "Start c."), finding("d", Cause.UNREACHABLE, "Start d."));

        assertThat(headline(new StallReport.NoQuorum(2, 3, List.of("c", "d"), findings), findings))
                .isEqualTo("No quorum of validators: 3 must vote. Missing: c, d.");
    }

    private static ValidatorState notVoting(String name, Connection connection) {
        NodeId node =
                new NodeId(PrivateKey.fromSeed(new byte[PrivateKey.SEED_SIZE]).publicKey());
        return new ValidatorState(name, node, connection, false, Optional.empty(), Optional.empty(), Optional.empty());
    }

    @Test
    void aConnectedValidatorIsNotCalledOffline() {
        List<ValidatorState> validators = List.of(notVoting("a", Connection.INBOUND), notVoting("b", Connection.NONE));

        assertThat(new DiagnosisReport(new Diagnosis(Optional.empty(), validators, List.of())).lines())
                .startsWith("Validators: a not voting, b offline");
    }

    @Test
    void theFirstLineKeepsARemedyOnlyIfNoFindingHasIt() {
        StallReport stall = new StallReport.VotingSuspended("it lost votes", "Recover.", Optional.empty());

        assertThat(headline(stall, List.of(finding("a", Cause.SUSPENDED, "Recover."))))
                .isEqualTo("This validator does not vote: it lost votes.");
        assertThat(headline(stall, List.of())).endsWith("Recover.");
    }
}
