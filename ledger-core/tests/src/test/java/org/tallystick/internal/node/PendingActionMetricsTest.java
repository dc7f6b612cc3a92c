package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Metrics;
import org.tallystick.contract.governance.Change;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.internal.node.mempool.MempoolLimits;

@Timeout(120)
class PendingActionMetricsTest {
    @AutoClose
    private final SharedLedger network = new SharedLedger(MempoolLimits.DEFAULT);

    private List<Double> waitingDecisions() {
        return network.ledger.operations().metrics().series().stream()
                .filter(series -> series.family().equals("tallystick_decisions_waiting"))
                .map(Metrics.Series::value)
                .toList();
    }

    @Test
    void aDecisionCountsWhileItWaitsForItsDelay() {
        network.decide(new Change.SetDelay(Duration.ofHours(1).toMillis()));
        while (network.ledger.config().epoch() == 0) { // a change takes effect some blocks later
            network.as(SharedLedger.ASSEN)
                    .callForOutcome(new SharedLedger.Shelf.Take(1))
                    .join();
        }
        assertThat(waitingDecisions()).containsExactly(0.0);

        network.decide(new MembersContract.AdmitOrganisation("cuijk"));
        assertThat(waitingDecisions()).containsExactly(1.0);

        network.as(SharedLedger.GOVERNOR)
                .call(new GovernanceContract.Withdraw())
                .join();
        assertThat(waitingDecisions()).containsExactly(0.0);
    }
}
