package org.tallystick.contract.store;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.store.StoreRecords.OutOfOrder;
import org.tallystick.contract.store.StoreRecords.Writer;
import org.tallystick.model.Bytes;

/**
 * Keeps the batches that an account has in flight in order: a batch that names a predecessor succeeds only directly after it.
 * Sequence numbers alone cannot ensure that, since the predecessor may revert, or lose its number to another transaction.
 *
 * @param lastNonces the nonce of each writer's last successful batch
 */
record BatchOrder(StateMap<Writer, Bytes> lastNonces) {
    void advance(CallContext context, String name, Bytes nonce, Optional<Bytes> after) throws ContractRevert {
        Writer writer = new Writer(name, context.sender());
        if (after.isPresent() && !after.equals(lastNonces.get(context, writer))) {
            throw new ContractRevert(new OutOfOrder(name));
        }
        lastNonces.put(context, writer, nonce);
    }
}
