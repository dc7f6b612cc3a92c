package org.tallystick.internal.execution.state;

import org.tallystick.codec.StateKeys;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;

/**
 * A state key with its namespace. The ledger's own namespace has the empty name, which no contract can have.
 *
 * @param space the namespace
 * @param key the key within it
 */
public record StateKey(String space, Bytes key) {
    public static StateKey of(ContractId contract, Bytes key) {
        return new StateKey(contract.name(), key);
    }

    /** Returns the key of an account record, which is absent if the account has only its initial key. */
    public static StateKey account(AccountId account) {
        return new StateKey(StateKeys.LEDGER, StateKeys.account(account));
    }

    /** The key of the next sequence number of a lane; absent means 0. */
    public static StateKey lane(AccountId account, int lane) {
        return new StateKey(StateKeys.LEDGER, StateKeys.lane(account, lane));
    }

    public Hash hash() {
        return StateKeys.hash(space, key);
    }
}
