package org.tallystick.ballot.contract;

import org.tallystick.ballot.contract.PollRecords.Invalid;
import org.tallystick.ballot.contract.model.PollFault;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Reason;

/** Precondition checks that revert calls of {@link Poll}. */
final class PollChecks {
    private PollChecks() {}

    static void require(boolean condition, PollFault otherwise) throws ContractRevert {
        require(condition, new Invalid(otherwise));
    }

    static void require(boolean condition, Reason otherwise) throws ContractRevert {
        if (!condition) {
            throw new ContractRevert(otherwise);
        }
    }
}
