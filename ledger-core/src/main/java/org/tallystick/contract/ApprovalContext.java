package org.tallystick.contract;

import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The four-eyes order or governance proposal that a call belongs to; see {@link CallContext#approvals()}. */
public interface ApprovalContext {
    /**
     * The order on whose behalf an office sends a call.
     *
     * @param id the order's id in the {@code approvals} contract
     * @param preparer the pseudonym of the person who prepared it
     * @param approver the pseudonym of the person who approved it
     */
    record ApprovedOrder(Hash id, Hash preparer, Hash approver) {}

    /**
     * Reverts the call unless it is part of an office's order with four-eyes approval, or of an approved governance proposal.
     * Does not check which office sent it, so also use {@link CallContext#requireRole}.
     */
    void requireApproval() throws ContractRevert;

    /** Returns the order that contains this call; empty unless the sender is an office, and thus empty for governance proposals. */
    Optional<ApprovedOrder> order();

    /**
     * Records an action that no older order or proposal may undo. Stores one row per kind and subject.
     *
     * @param kind the type of action, such as {@code "block"}
     * @param subject its target, such as the {@link StateMap#stateKey} of a row
     */
    void recordAction(String kind, Bytes subject);

    /**
     * Reverts with the code {@code overtaken} if this call is part of an order or proposal, and a matching action was
     * {@linkplain #recordAction recorded} in or after the block in which that was prepared. Its own actions are ignored.
     */
    void requireNotSuperseded(String kind, Bytes subject) throws ContractRevert;
}
