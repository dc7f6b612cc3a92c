package org.tallystick.contract;

import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

/**
 * A smart contract: deterministic Java code that every node executes for the same calls in the same order. It may use only its
 * call and its {@link CallContext}: no clock, randomness, files, network, mutable fields, or floating point.
 *
 * <p>A {@link ContractRevert} reverts the call, and any other exception fails it; both are regular outcomes. An Error produces
 * no outcome, since it may not occur on other nodes: the transaction is excluded from blocks. A node fails only if it
 * encounters an Error in a block that a quorum has accepted.
 *
 * <p>Nodes run the on-chain classes from the genesis or a release, never the host's copy. One thread executes blocks while
 * others run queries and admission checks, so implementations must be stateless.
 *
 * @param <C> the type of a decoded call
 */
public interface Contract<C> {
    /** Returns the contract id, which transactions use to address it and which is also its state namespace. */
    ContractId id();

    /** Returns the contract version. Any change in behaviour requires a new version, or nodes will diverge. */
    int version();

    /**
     * Returns the record passed to the constructor; empty if it takes no argument. Settings are part of a version, and every
     * node constructs the contract with them, so no other constructors are supported.
     */
    default Optional<Record> settings() {
        return Optional.empty();
    }

    /** Returns this contract, or the one that it wraps, if it is a record contract. */
    default Optional<RecordContract> asRecords() {
        return Optional.empty();
    }

    /**
     * Decodes a call, or reverts it as malformed. Must depend on the bytes only: nodes reject a transaction that fails here
     * on submission.
     */
    C decode(Bytes call) throws ContractRevert;

    /**
     * Executes a call.
     *
     * @return the result for the receipt, at most {@link org.tallystick.model.Outcome#MAX_RESULT} bytes; may be empty
     */
    Bytes execute(C call, CallContext context) throws ContractRevert;

    /**
     * Executes a read-only query in the contract's encoding. May block without delaying other reads and queries.
     *
     * @throws ContractRevert if the contract rejects the query
     */
    default Bytes query(Bytes request, StateReader state) throws ContractRevert {
        throw ContractRevert.withLocalMessage("no-queries", "contract " + id() + " answers no queries");
    }
}
