package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.consensus.bft.sim.SimOperator.SECOND;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Ledger;
import org.tallystick.model.Hash;
import org.tallystick.testkit.sim.SimCluster;

/** The diagnosis of four validators after one of them has started again. */
@Tag("slow")
@Timeout(120)
class DiagnosisTest {
    private final SimOperator operator = new SimOperator(SimOperator.Kind.BFT, 4, 0, 1);
    private final SimCluster cluster = operator.cluster;

    @BeforeEach
    void startAll() {
        operator.start(0, 1, 2, 3);
        operator.assertFinalizesACall();
    }

    private Ledger ledger(int machine) {
        return cluster.machine(machine).ledger();
    }

    private List<Finding> findings(int... machines) {
        return IntStream.of(machines)
                .mapToObj(machine -> ledger(machine).health())
                .flatMap(health -> health.findings().stream())
                .filter(finding -> finding.cause() != Cause.VALIDATORS_OFFLINE)
                .toList();
    }

    private boolean isSuspensionNamed(int... machines) {
        return findings(machines).stream().anyMatch(finding -> finding.cause() == Cause.SUSPENDED);
    }

    @Test
    void aValidatorThatMissedARecoveryWaitsForConsent() {
        cluster.crash(3);
        operator.recover(cluster.genesis().validators().validators());
        IntStream.range(0, 10).forEach(call -> operator.assertFinalizesACall());
        operator.start(3);

        assertThat(findings(0, 3)).hasSize(2).allSatisfy(finding -> {
            assertThat(finding.cause()).isEqualTo(Cause.RECOVERY_PENDING);
            assertThat(finding.remedy()).contains("current governors", "`tallystick recover accept ID`");
        });

        assertThat(findings(0)).map(Finding::peer).containsExactly(Optional.of("v3"));

        Hash id =
                Hash.fromHex(ledger(3).health().reason().orElseThrow().details().get("id"));
        ledger(3).governance().acceptRecovery(id);
        cluster.run(20 * SECOND);
        assertThat(findings(0, 3)).isEmpty();
        cluster.crash(2);
        operator.assertFinalizesACall();
    }

    @Test
    void aRestartIsNoSuspension() {
        cluster.crash(3);
        operator.assertFinalizesACall();
        IntStream.range(1, 3).forEach(peer -> cluster.network().link(peer, 3).addDelay(SECOND, 1));
        cluster.start(3);

        cluster.runUntil(() -> isSuspensionNamed(0, 3), 20 * SECOND);

        assertThat(findings(0, 3)).isEmpty();
    }

    @Test
    void aStartThatIsNeverConfirmedIsASuspension() {
        IntStream.range(1, 4).forEach(cluster::crash);
        operator.start(3);
        cluster.run(10 * SECOND);

        assertThat(isSuspensionNamed(0)).isTrue();
        assertThat(isSuspensionNamed(3)).isTrue();
    }

    @Test
    void aBlockThatWaitedForAQuorumIsNoClockSkew() {
        for (int first = 0; first < 2; first++) {
            cluster.crash(first);
            cluster.crash(first + 1);
            operator.submit();
            cluster.run(SECOND);
            cluster.crash(first + 2);
            cluster.run(50 * SECOND);
            cluster.start(first);
            cluster.start(first + 2);

            cluster.runUntil(() -> operator.healthOfAll().toString().contains("clock"), 5 * SECOND);

            assertThat(operator.healthOfAll()).noneMatch(health -> health.contains("clock"));
            assertThat(cluster.running().stream()
                            .map(machine -> machine.ledger().now())
                            .distinct())
                    .hasSize(1);
            operator.start(first + 1);
        }
    }
}
