package org.tallystick.contract.store;

import java.util.Optional;
import org.tallystick.contract.CallContext;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.StateMap;
import org.tallystick.contract.store.StoreRecords.OutOfOrder;
import org.tallystick.contract.store.StoreRecords.Writer;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Keeps the batches that an account has in flight in order: a batch that names a predecessor succeeds only directly after it.
 * Sequence numbers alone cannot ensure that, since the predecessor may revert, or lose its number to another transaction.
 *
 * @param lastBatches the hash of the nonce of each writer's last successful batch. The nonce itself would let the proof of a
 *     transaction disclose the salts of its predecessor
 */
record BatchOrder(StateMap<Writer, Hash> lastBatches) {
    void advance(CallContext context, String name, Bytes nonce, Optional<Hash> after) throws ContractRevert {
        Writer writer = new Writer(name, context.sender());
        if (after.isPresent() && !after.equals(lastBatches.get(context, writer))) {
            throw new ContractRevert(new OutOfOrder(name));
        }
        lastBatches.put(context, writer, Sha256.hash(nonce));
    }
}
