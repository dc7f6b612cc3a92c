package org.tallystick.internal.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.internal.state.HashedKey;
import org.tallystick.internal.state.StateKey;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A write to contract state, for the history of its key. It has no effect on receipts or roots.
 *
 * @param key the hashed state key
 * @param value empty for a removal
 * @param position the index of the transaction in its block; the number of transactions for a write after the last one
 */
public record KeyWrite(Hash key, Optional<Bytes> value, int position) {
    /** Excludes the ledger's own keys, and the nodes of table indexes, whose keys start with a zero byte. */
    public static boolean hasHistory(StateKey key) {
        return !key.space().isEmpty() && key.key().size() > 0 && key.key().get(0) != 0;
    }

    /** Returns the writes of changes that were all made at one position. */
    public static List<KeyWrite> allOf(Map<HashedKey, Optional<Bytes>> changes, int position) {
        List<KeyWrite> writes = new ArrayList<>();
        changes.forEach((key, value) -> {
            if (hasHistory(key.key())) {
                writes.add(new KeyWrite(key.hash(), value, position));
            }
        });
        return writes;
    }
}
