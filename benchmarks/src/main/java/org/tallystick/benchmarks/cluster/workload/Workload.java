package org.tallystick.benchmarks.cluster.workload;

import java.util.Iterator;
import java.util.random.RandomGenerator;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.model.AccountId;

/**
 * The calls and queries that clients send to one contract. Loops, retries, timing and the check at the end are the same for
 * all workloads. Safe for use by several threads, if the source of randomness is.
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

    /** Draws a query, which the contract answers in any state. */
    Query<?> read(RandomGenerator random);

    /** A new model of a ledger on which the contract has no state yet. */
    Model model();

    /**
     * The contract's rules, written a second time on plain arrays. It executes the final calls in their order, and the nodes
     * must then answer as it does. For one thread.
     */
    interface Model {
        /** How many queries it takes to see all state that the workload uses. */
        int censusSize();

        /** One of those queries, from 0. */
        Query<?> census(int index);

        /** Takes over what a ledger has answered to a query of the census, before the run. */
        void restore(int index, Object answer);

        /** The calls of the treasury that create what the state lacks, in any order. They do not change the model. */
        Iterator<Call<?>> missing();

        /** Executes a call of the workload; false if the contract must revert it. */
        boolean execute(AccountId sender, Call<?> call);

        /** What the contract must answer to a read, or to a query of the census. */
        Object answer(Query<?> query);

        /** The money that was there at the start, plus what came in, less what went out; kept apart from the balances. */
        default long money() {
            return 0;
        }

        /** The money that an answer of the census shows. */
        default long moneyIn(Object answer) {
            return 0;
        }
    }
}
