package org.tallystick.benchmarks.cluster.workload;

import java.util.Iterator;
import java.util.random.RandomGenerator;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;

/**
 * Generates calls and queries for one contract. Load generation, retries, timing and the consistency check are shared by all
 * workloads. Thread-safe if the random generator is.
 */
public interface Workload {
    /** The codec for the contract's records. */
    ContractCodec codec();

    /** A call from account 0 that depends only on the first {@link Model#missing} call; detects when the ledger is usable. */
    Call<?> firstWrite();

    /**
     * Generates a random call.
     *
     * @param sender the index of the account that signs it
     */
    Call<?> write(int sender, RandomGenerator random);

    /** Returns a random query that is valid in any state. */
    Query<?> read(RandomGenerator random);

    /** Creates a model of a ledger with empty contract state. */
    Model model();

    /**
     * An independent reference implementation of the contract. It executes final calls in order, and the nodes' query results
     * must match its own. Not thread-safe.
     */
    interface Model {
        /** Returns the number of queries in a full scan of the workload's state. */
        int scanSize();

        /** Returns one query of the scan, indexed from 0. */
        Query<?> scanQuery(int index);

        /** Initialises the model from a scan result, before the run. */
        void restore(int index, Object result);

        /** Returns the treasury calls that create the missing state, in any order. They do not change the model. */
        Iterator<Call<?>> missing();

        /** Executes a workload call; returns false if the contract must revert it. */
        boolean execute(AccountId sender, Call<?> call);

        /** Returns the expected result of a read or scan query. */
        Object expectedResult(Query<?> query);

        /** Returns the expected total of all balances, tracked independently from inflows and outflows. */
        default long money() {
            return 0;
        }

        /** Returns the total balance in a scan result. */
        default long moneyIn(Object result) {
            return 0;
        }
    }
}
