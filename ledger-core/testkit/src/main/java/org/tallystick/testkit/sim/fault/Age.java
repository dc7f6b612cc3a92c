package org.tallystick.testkit.sim.fault;

import java.util.List;
import org.tallystick.contract.governance.Change;
import org.tallystick.model.LedgerConfig;
import org.tallystick.testkit.sim.Fault;
import org.tallystick.testkit.sim.FaultInjection;

/**
 * Many epochs in quick succession, more than a joining node's first request covers. At the end of the run, a node joins across
 * them from a checkpoint.
 */
record Age() implements Fault {
    private static final int MIN_EPOCHS = 10;

    @Override
    public String name() {
        return "age";
    }

    @Override
    public void start(FaultInjection injection) {
        for (int left = MIN_EPOCHS + injection.random().nextInt(MIN_EPOCHS / 2); left > 0; left--) {
            injection.cluster().governors().decide(Age::smallChange);
        }
    }

    private static List<Change> smallChange(LedgerConfig active) {
        int limit = active.parameters().maxBlockTransactions();
        return List.of(new Change.SetParameters(
                active.parameters().toBuilder().maxBlockTransactions(limit + 1).build()));
    }
}
