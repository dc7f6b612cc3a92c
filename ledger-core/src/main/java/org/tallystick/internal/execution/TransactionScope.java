package org.tallystick.internal.execution;

import org.tallystick.codec.StateKeys;
import org.tallystick.model.Hash;
import org.tallystick.model.Transaction;

/**
 * What a transaction's call shares with all calls nested in it.
 *
 * @param parent the state after the previous block
 * @param timestamp the block's time, in milliseconds since the epoch
 */
record TransactionScope(
        ContractSet contracts,
        Hash id,
        Transaction transaction,
        BlockState parent,
        long timestamp,
        ResourceMeter meter,
        StateKeys.Hasher hasher) {}
