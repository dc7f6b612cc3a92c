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
    /** The encoding of the contract's records. */
    ContractCodec codec();

    /** A call for account 0 that needs only the first of {@link Model#missing}; it shows when the ledger is usable. */
    Call<?> firstWrite();

    /**
     * Draws a call.
     *
     * @param sender the index of the account that signs it
     */
    Call<?> write(int sender, RandomGenerator random);

    /** Returns a random query that is valid in any state. */
    Query<?> read(RandomGenerator random);

    /** A new model of a ledger on which the contract has no state yet. */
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

        /** The calls of the treasury that create what the state lacks, in any order. They do not change the model. */
        Iterator<Call<?>> missing();

        /** Executes a call of the workload; false if the contract must revert it. */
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
