package org.tallystick.internal.common.contract;

import java.util.Optional;
import org.tallystick.contract.ApprovalContext;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

/** Implements {@link ApprovalContext}'s record of actions, for the context of any contract. */
public interface DecisionContext extends CallContext, ApprovalContext {
    /** Returns the order or proposal this call belongs to. */
    Optional<Decision> decision();

    /** Reads the state of a contract. Metered. */
    StateReader readOnlyStateOf(ContractId of);

    @Override
    default ApprovalContext approvals() {
        return this;
    }

    @Override
    default void recordAction(String kind, Bytes subject) {
        ActionTracker.note(this, kind, subject);
    }

    @Override
    default void requireNotSuperseded(String kind, Bytes subject) throws ContractRevert {
        if (ActionTracker.isOvertaken(this, kind, subject)) {
            throw ActionTracker.overtaken();
        }
    }
}
