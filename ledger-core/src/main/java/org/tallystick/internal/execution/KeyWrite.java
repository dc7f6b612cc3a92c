package org.tallystick.internal.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.codec.StateKeys;
import org.tallystick.contract.store.LogContract;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateKey;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * A write to contract state, for the history of its key. It has no effect on receipts or roots.
 *
 * @param key the hashed state key
 * @param value empty for a removal; without bytes if the key {@linkplain #isWrittenOnce is written once}
 * @param position the index of the transaction in its block; the number of transactions for a write after the last one
 */
public record KeyWrite(Hash key, Optional<Bytes> value, int position) {
    private static final byte LOG_ENTRIES_TABLE = 1;

    /** Excludes the ledger's own keys, and the nodes of table indexes, whose keys start with a zero byte. */
    public static boolean hasHistory(StateKey key) {
        return !key.space().isEmpty() && key.key().size() > 0 && key.key().get(0) != 0;
    }

    /** Whether a key has the content of a log segment. It never changes, so its history refers to the state instead of copying it. */
    public static boolean isWrittenOnce(StateKey key) {
        return key.space().equals(LogContract.ID.name())
                && key.key().size() > 0
                && key.key().get(0) == LOG_ENTRIES_TABLE;
    }

    /** Creates the write of a key that {@linkplain #hasHistory has a history}. */
    static KeyWrite of(HashedKey key, Optional<Bytes> value, int position) {
        return new KeyWrite(key.hash(), isWrittenOnce(key.key()) ? value.map(unused -> Bytes.EMPTY) : value, position);
    }

    /** Returns the key whose history lists the blocks with a transaction of an account. It never has a value. */
    public static StateKey senderKey(AccountId sender) {
        return new StateKey(StateKeys.LEDGER, StateKeys.lanes(sender));
    }

    /** Returns the writes of changes that were all made at one position. */
    public static List<KeyWrite> allOf(Map<HashedKey, Optional<Bytes>> changes, int position) {
        List<KeyWrite> writes = new ArrayList<>();
        changes.forEach((key, value) -> {
            if (hasHistory(key.key())) {
                writes.add(of(key, value, position));
            }
        });
        return writes;
    }
}
