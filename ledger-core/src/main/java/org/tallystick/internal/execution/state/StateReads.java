package org.tallystick.internal.execution.state;

import java.util.Optional;
import org.tallystick.contract.StateReader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;

/** Reads state values by key, as of one block. */
@FunctionalInterface
public interface StateReads {
    /** The value, or null when there is none. */
    Bytes get(HashedKey key);

    /** Returns a view of one contract's state. */
    default StateReader of(ContractId contract) {
        return key -> Optional.ofNullable(get(HashedKey.of(StateKey.of(contract, key))));
    }
}
