package org.tallystick.ballot.internal.record;

import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.testkit.ContractTestHarness;

/** Queries against a test harness, none of which may revert. */
public record HarnessPollQueries(ContractTestHarness harness) implements PollQueries {
    @Override
    public <R> R query(Query<R> query) {
        try {
            return harness.query(query);
        } catch (ContractRevert reverted) {
            throw new AssertionError(reverted);
        }
    }
}
