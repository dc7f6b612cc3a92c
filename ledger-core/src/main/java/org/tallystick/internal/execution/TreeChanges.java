package org.tallystick.internal.execution;

import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.trie.StateTree;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** Orders a block's state changes for the authenticated tree and the store. An empty value is a deletion. */
public final class TreeChanges {
    private TreeChanges() {}

    /** Sorts the changes by hashed key once, for both the trie and the store. */
    static Map<HashedKey, Optional<Bytes>> ascending(Map<HashedKey, Optional<Bytes>> changes) {
        List<Map.Entry<HashedKey, Optional<Bytes>>> sorted = new ArrayList<>(changes.entrySet());
        sorted.sort((change, other) ->
                change.getKey().hash().compareTo(other.getKey().hash()));
        Map<HashedKey, Optional<Bytes>> ascending = new LinkedHashMap<>(2 * sorted.size());
        sorted.forEach(change -> ascending.put(change.getKey(), change.getValue()));
        return Collections.unmodifiableMap(ascending);
    }

    /** Converts the changes for the authenticated tree, sorted by ascending hashed key. */
    public static List<StateTree.Change> of(Map<HashedKey, Optional<Bytes>> changes) {
        List<StateTree.Change> ascending = new ArrayList<>(changes.size());
        MessageDigest digest = Sha256.digest();
        changes.forEach((key, value) -> ascending.add(new StateTree.Change(key.hash(), valueHash(value, digest))));
        ascending.sort((change, other) -> change.key().compareTo(other.key()));
        return ascending;
    }

    private static Hash valueHash(Optional<Bytes> value, MessageDigest digest) {
        if (value.isEmpty()) {
            return null;
        }
        value.get().updateDigest(digest);
        return Hash.of(digest.digest());
    }
}
