package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.contract.Call;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.governance.Readiness;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.model.Genesis;
import org.tallystick.node.cluster.LocalCluster;

/** One proposal admits a node and makes it a validator, through the Java API. */
@Timeout(300)
class InvitedValidatorIT {
    private static final Duration PATIENCE = Duration.ofSeconds(90);
    private static final Duration TIMELOCK = Duration.ofSeconds(8);

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void itCompletesOnceTheTimelockHasElapsed(boolean isClosed) {
        try (LocalCluster cluster = TokenLedger.in(directory)
                .validators(1)
                .nonMembers(1)
                .genesis(isClosed ? Genesis.Builder::closedNetwork : Genesis.Builder::hybridNetwork)
                .create()) {
            Ledger founder = cluster.start(0);
            cluster.awaitRunning(0);
            cluster.decideThrough(founder, new Change.SetDelay(TIMELOCK.toMillis()));
            await().atMost(PATIENCE).until(() -> founder.config().epoch() == 1);
            cluster.awaitRunning(0);
            Ledger newcomer = cluster.start(1);
            cluster.decideThrough(
                    founder,
                    new MembersContract.AdmitOrganisation(cluster.name(1)),
                    new MembersContract.AdmitNode(
                            cluster.name(1), cluster.identity(1).nodeId()),
                    new Change.AddValidator(cluster.validator(1)));
            Instant timelockEnd = founder.governance()
                    .status()
                    .join()
                    .orElseThrow()
                    .open()
                    .get(0)
                    .runsFrom()
                    .orElseThrow();

            await().atMost(PATIENCE).until(() -> newcomer.head().height() > 0);
            if (isClosed) {
                assertThat(founder.now())
                        .as("the time of the first block received")
                        .isAfterOrEqualTo(timelockEnd);
            }
            await().atMost(PATIENCE)
                    .until(() -> founder.now().isAfter(timelockEnd)
                            && newcomer.head().equals(founder.head()));
            Readiness readiness = await().atMost(PATIENCE)
                    .until(() -> newcomer.governance().readiness(Duration.ofMinutes(10)), Optional::isPresent)
                    .orElseThrow();
            Call<Void> ready = new GovernanceContract.Ready(readiness);
            AccountClient ofNode = newcomer.account(cluster.identity(1).nodeKey());
            cluster.awaitRunning(1);
            TokenLedger.call(ofNode, ready);

            await().atMost(PATIENCE).until(() -> newcomer.config().validators().size() == 2);
        }
    }
}
