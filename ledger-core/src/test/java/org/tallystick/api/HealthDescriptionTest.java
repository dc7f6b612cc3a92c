package org.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health.Cause;
import org.tallystick.api.Health.Finding;
import org.tallystick.api.Health.State;
import org.tallystick.internal.node.health.findings.Findings;

class HealthDescriptionTest {
    private static final Finding GAP = Findings.consumerGap("export", 3);
    private static final Finding PEERS_DISK = Findings.ofPeer("delft", Cause.DISK_FULL, "It is at 192.0.2.7.");

    @Test
    void findingsAboutThisNodeAreFoundByTheirCause() {
        Health health = Health.of(State.RUNNING, GAP, PEERS_DISK);

        assertThat(health.findings(Cause.CONSUMER_GAP)).containsExactly(GAP);
        assertThat(health.has(Cause.DISK_FULL)).isFalse();
        assertThat(health.reason()).isEmpty();
    }

    @Test
    void theDescriptionHasEachRemedyThatNeedsAttention() {
        assertThat(Health.of(State.RUNNING, Findings.informational(GAP)).describe())
                .isEqualTo("The node is finalizing transactions.");
        assertThat(Health.of(State.RUNNING, GAP, PEERS_DISK).describe())
                .isEqualTo(String.join(
                        " ",
                        "The node is finalizing transactions.",
                        GAP.text(),
                        GAP.remedy(),
                        "Peer delft: disk full.",
                        PEERS_DISK.remedy()));
    }

    @Test
    void onlyTheReasonOfAFailureDecidesOnARestart() {
        assertThat(Health.of(State.FAILED, Findings.diskFull("full"), GAP).needsRestart())
                .isTrue();
        assertThat(Health.of(State.STALLED, Findings.diskFull("full")).needsRestart())
                .isFalse();
        assertThat(Health.of(State.FAILED, Findings.forked(0, 1), PEERS_DISK).needsRestart())
                .isFalse();
    }

    @Test
    void aFailingProjectionIsNotCalledSlow() {
        assertThat(Findings.projectionLag(
                                new Projection.Lag(7, Duration.ofSeconds(12), Optional.of("no connection"), 0))
                        .describe())
                .contains("12 s", "7 blocks", "no connection")
                .doesNotContain("behind", "fast enough");
    }

    @Test
    void aNoticeCannotAddALineToALog() {
        assertThat(Findings.notice("first\nsecond").text())
                .contains("first", "second")
                .doesNotContain("\n");
    }
}
