package org.tallystick.internal.common.contract.proven;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.Query;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.model.Bytes;

/**
 * Shortens the pages of logs and stores to fit a proof. The prover and the verifier try the same limits in the same order, so
 * the contracts know nothing of it. Other built-in pages have at most 100 rows, and always fit.
 */
public final class ProvablePages {
    /** An entry takes two values. A key takes one, and at worst an index node on each level. */
    private static final List<Integer> LIMITS = List.of(450, 200, 100);

    private ProvablePages() {}

    /** Returns a query, followed by those for ever shorter pages from the same position. */
    @SuppressWarnings("unchecked") // a shorter query has the same class
    public static <R> List<Query<R>> candidates(Query<R> query) {
        List<Query<R>> candidates = new ArrayList<>(List.of(query));
        for (int limit : LIMITS) {
            if (query instanceof LogContract.Read read && limit < read.limit()) {
                candidates.add((Query<R>) new LogContract.Read(read.log(), read.from(), limit));
            } else if (query instanceof KeyValueContract.ListKeys list && limit < list.limit()) {
                candidates.add(
                        (Query<R>) new KeyValueContract.ListKeys(list.store(), list.prefix(), list.after(), limit));
            }
        }
        return candidates;
    }

    /** Like {@link #candidates(Query)}, for an encoded query, which may be malformed. */
    public static List<Bytes> candidates(Contract<?> contract, Bytes query) {
        if (!(contract instanceof LogContract || contract instanceof KeyValueContract)) {
            return List.of(query);
        }
        ContractCodec codec = ((RecordContract) contract).codec();
        try {
            return candidates(codec.query(query)).stream().map(codec::encode).toList();
        } catch (MalformedException e) {
            return List.of(query);
        }
    }
}
