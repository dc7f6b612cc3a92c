package org.tallystick.ballot.internal.record;

import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.testkit.ContractBench;

/** The queries of a bench, none of which may revert. */
public record BenchQueries(ContractBench bench) implements PollQueries {
    @Override
    public <R> R ask(Query<R> query) {
        try {
            return bench.query(query);
        } catch (ContractRevert reverted) {
            throw new AssertionError(reverted);
        }
    }
}
