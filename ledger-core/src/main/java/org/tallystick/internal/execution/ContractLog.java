package org.tallystick.internal.execution;

import java.util.List;
import java.util.function.Supplier;
import org.tallystick.contract.ContractRevert;
import org.tallystick.internal.limiter.ExecutionLimiter;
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

    /**
     * Runs a transaction's call or a query. An implementation may log what it throws, and must pass that on unchanged.
     *
     * @param origin as for {@link #write}
     */
    default <T> T watch(ContractId contract, Supplier<String> origin, ExecutionLimiter.Work<T, ContractRevert> work)
            throws ContractRevert {
        return work.run();
    }
}
