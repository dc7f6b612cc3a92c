package org.tallystick.internal.execution.trie;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.Hash;
import org.tallystick.model.KeyProof;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * An authenticated map from hashed keys to value hashes, as of one block. Immutable, so the states of competing blocks coexist,
 * and discarding one costs nothing. Other packages see only this interface, so any structure with the same root can replace it.
 */
public interface StateTree {
    /** One change of a hashed key: SHA-256 of the new value, or null to remove the key. */
    record Change(Hash key, Hash valueHash) {}

    /** The root; {@link Hash#ZERO} when there are no keys. */
    Hash root();

    /** Whether a key is known to be absent without reading the store; never blocks. */
    boolean lacks(Hash key);

    /**
     * Returns the tree with the changes applied. May block on the store. May run while an ancestor is being persisted, but not
     * while any other tree is.
     *
     * @param changes the changes in strictly ascending key order
     */
    StateTree with(List<Change> changes);

    /**
     * Limits the read cache shared by all versions of this tree. Thread-safe.
     *
     * @return the bytes in use now
     */
    default long limitCache(long maxBytes) {
        return 0;
    }

    /** To be notified once the batch has been committed. */
    @FunctionalInterface
    interface Stored {
        /** Signals that the batch is stored, so the memory that held its data may be released. */
        void committed();
    }

    /**
     * Adds to a batch the writes that turn the stored tree into this one, except the value rows (the leaves), which the caller
     * adds to the same batch.
     *
     * @param stored the tree in the store, from which this one was made in one or several steps
     */
    Stored store(StateTree stored, WriteBatch batch);

    /** The in-memory upper levels of the subtree at a prefix; empty if no branch is in memory. */
    Optional<PartialSubtree> outline(TriePrefix prefix, int levels);

    /**
     * Builds an inclusion or exclusion proof for a key. May block on the store.
     *
     * @param key the hashed key
     * @param reader a store snapshot from when this tree's block was the latest final block; the live store may be passed only
     *     on its writer thread
     */
    KeyProof prove(Hash key, StoreReader reader);
}
