package org.tallystick.api;

import java.util.concurrent.CompletableFuture;
import org.tallystick.contract.Query;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

/**
 * Runs contract queries against a node's state. {@link LedgerState} reads the latest final block, and returns clients for
 * {@linkplain LedgerState#atHeight an earlier block} or {@linkplain LedgerState#asReader a reader}. Thread-safe and non-blocking.
 */
public interface QueryClient {
    /**
     * Runs a query of the contract that declares its record.
     *
     * @return fails with {@link RevertedException} if the query reverts, and with {@link org.tallystick.model.LedgerException}
     *     if this node does not have the state
     */
    <R> CompletableFuture<R> query(Query<R> query);

    /**
     * Runs an encoded query. The result identifies the block that was read.
     *
     * @param request in the contract's own encoding
     */
    CompletableFuture<QueryResult> query(ContractId contract, Bytes request);
}
