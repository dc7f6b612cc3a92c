package org.tallystick.internal.execution;

import java.util.List;
import org.tallystick.internal.limiter.LogBuffer;
import org.tallystick.model.ContractId;

/** Receives what contract code has logged, after the call has ended. Thread-safe. */
@FunctionalInterface
public interface ContractLog {
    /** Discards everything. */
    ContractLog NONE = (contract, origin, entries) -> {};

    /**
     * Takes the lines of one transaction or query. It must neither block nor throw.
     *
     * @param contract the contract that was called
     * @param origin names the transaction, or says that it was a query
     */
    void write(ContractId contract, String origin, List<LogBuffer.Entry> entries);
}
