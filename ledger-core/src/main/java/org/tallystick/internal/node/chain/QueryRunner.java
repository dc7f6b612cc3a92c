package org.tallystick.internal.node.chain;

import java.util.Optional;
import org.tallystick.api.BlockRef;
import org.tallystick.api.QueryResult;
import org.tallystick.contract.Contract;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.internal.common.contract.ReleaseRules;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.internal.execution.ContractSet;
import org.tallystick.internal.execution.ContractStateReader;
import org.tallystick.internal.execution.ResourceMeter;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Outcome;
import org.tallystick.model.Parameters;

/**
 * Runs queries with the contracts and prices that follow a block. Blocks on disk I/O and on contract code.
 *
 * @param isProven whether the reads go into a proof
 */
public record QueryRunner(ContractSet contracts, BlockState head, Optional<AccountId> reader, boolean isProven) {
    private static final String OUT_OF_RESOURCES = "out-of-resources";

    /** Whether the node has stopped a query, rather than the contract. */
    static boolean isAborted(QueryResult.Reverted result) {
        return result.code().equals(OUT_OF_RESOURCES) && result.reason().isEmpty();
    }

    /** Runs a query against the state after a block. */
    public QueryResult run(ContractId id, Bytes request, StateReads state, BlockRef at) {
        Contract<?> contract = contracts.find(id).orElse(null);
        if (contract == null) {
            return new QueryResult.Reverted(
                    "unknown-contract",
                    ReleaseRules.describeMissing(id.name())
                            + (ReleaseRules.isBuiltIn(id.name()) ? "" : ", or this node lacks its version"));
        }
        Parameters parameters = head.epochInfo().config().parameters();
        ContractStateReader exact = new ContractStateReader(contracts, id, state::get).withReader(reader);
        ContractStateReader ofHead = isProven ? exact : exact.forResultOnly();
        StateReader nodeReads = at.height() < head.height() ? ofHead.forPastState() : ofHead;
        try {
            return new QueryResult.Answer(contracts.query(contract, request, nodeReads, parameters), at);
        } catch (ContractRevert e) {
            return new QueryResult.Reverted(
                    e.code(), e.getMessage(), e.contract().map(by -> new Outcome.Reverted(by, e.code(), e.values())));
        } catch (ResourceMeter.Exhausted e) {
            return new QueryResult.Reverted(
                    OUT_OF_RESOURCES,
                    "a query may use " + ContractStateReader.QUERY_LIMIT + " resource units; narrow the query");
        } catch (ExecutionLimitError e) {
            return new QueryResult.Reverted(OUT_OF_RESOURCES, "the query failed with " + ContractSet.describe(e));
        } catch (LedgerException e) { // a node failure, such as a store error
            throw e;
        } catch (Throwable e) {
            throw ContractSet.failedQuery(contract.id(), e);
        }
    }
}
