package org.tallystick.contract;

import java.util.Optional;
import org.tallystick.internal.code.CodePackager;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.ContractRef;

/**
 * A contract: deterministic Java code that every node executes for the same calls in the same order. It may use only its
 * call and its {@link CallContext}: no clock, randomness, files, network, mutable fields, iteration over hash maps, or
 * floating point.
 *
 * <p>A {@link ContractRevert} declines the call and any other exception fails it; both are outcomes, and the ledger goes
 * on. After an Error there is no outcome, since another node may not have met it: the transaction is left out of blocks. Only
 * a node that meets one in a block that a quorum has accepted is FAILED.
 *
 * <p>Nodes run the classes that stand on the ledger, in its genesis or by a release; never the host's own. One thread executes blocks, but queries and checks of new
 * transactions come from others, so implementations are stateless.
 *
 * @param <C> the type of a decoded call
 */
public interface Contract<C> {
    /** The name by which transactions call it, and the namespace of its state. */
    ContractId id();

    /** The version of its behaviour. A change of behaviour needs a new one, or nodes diverge. */
    int version();

    /**
     * The record that its constructor was given; empty if that takes nothing. The settings are part of a version, and every
     * node constructs the contract with them. So a contract has no other constructors than these two.
     */
    default Optional<Record> settings() {
        return Optional.empty();
    }

    /**
     * The contract as a genesis lists it, with its code unless it is built in. Blocks while it reads and checks the class files.
     * Another compiler, or an edit that moves a line, gives other code and so another chain id: keep a genesis in a file.
     *
     * @throws IllegalArgumentException when no node would run the classes, with each problem and its line
     */
    default ContractRef ref() {
        return ContractRef.of(CodePackager.of(this));
    }

    /** This contract, or the one that it wraps, if it is made of records. */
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
     * @return an answer for the receipt, at most {@link org.tallystick.model.Outcome#MAX_RESULT} bytes; may be empty
     */
    Bytes execute(C call, CallContext context) throws ContractRevert;

    /**
     * Answers a read-only query, in an encoding of its own. May block: other reads and queries continue meanwhile.
     *
     * @throws ContractRevert when the query cannot be answered
     */
    default Bytes query(Bytes request, StateReader state) throws ContractRevert {
        throw new ContractRevert("no-queries", "contract " + id() + " answers no queries");
    }
}
