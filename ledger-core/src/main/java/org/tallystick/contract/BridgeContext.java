package org.tallystick.contract;

/** A call's access to the events of other ledgers; see {@link CallContext#bridge()}. */
public interface BridgeContext {
    /**
     * Verifies that an event is final on another ledger, and marks it as consumed by this contract. Costs about 500 resource
     * units per signature in the proof.
     *
     * @param ledger the name of the required source ledger. Passing {@code proven.ledger()} trusts every registered ledger.
     * @param contract the id of the source contract that must have emitted it
     * @throws ContractRevert with a reason of {@code bridge} if the event is not accepted, or of {@code access} while the
     *     bridge is paused
     */
    <T extends Event> T accept(Proven<T> proven, String ledger, String contract) throws ContractRevert;
}
