package org.tallystick.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.batch.BatchContract.RunDue;
import org.tallystick.internal.common.contract.DueQuery;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.model.Bytes;
import org.tallystick.schema.decoder.SchemaDecoder;

/** Finds the calls that a node's keeper would send to the contracts of a {@link ContractTestHarness}. */
final class DueCalls {
    private DueCalls() {}

    /** Returns due calls in contract id order. Throws {@link IllegalStateException} if no contract has a query for them. */
    static List<RunDue> of(ContractSet contracts, HarnessChain chain) throws ContractRevert {
        List<RunDue> due = new ArrayList<>();
        boolean anyHasQuery = false;
        for (Contract<?> contract : new TreeMap<>(contracts.byId()).values()) {
            Optional<DueQuery> query = contract.asRecords()
                    .flatMap(records ->
                            DueQuery.of(new SchemaDecoder(records.codec().schema())));
            if (query.isPresent()) {
                anyHasQuery = true;
                Bytes response = chain.query(contract.id(), query.get().request(chain.now()), Optional.empty());
                try {
                    query.get()
                            .calls(response)
                            .forEach(call -> due.add(new RunDue(contract.id().name(), call)));
                } catch (MalformedException e) {
                    throw new IllegalStateException("no keeper can serve " + contract.id() + ": " + e.getMessage(), e);
                }
            }
        }
        if (!anyHasQuery) {
            throw new IllegalStateException("no contract has a query for keepers; declare " + DueQuery.EXAMPLE);
        }
        return due;
    }
}
