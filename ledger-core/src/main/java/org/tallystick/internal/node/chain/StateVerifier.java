package org.tallystick.internal.node.chain;

import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.internal.execution.state.StateRecords;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.internal.execution.trie.BucketTrie;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/** Verifies the stored state: the trie must have the expected root, and be consistent with the values. */
record StateVerifier(StoreReader store, StoreFindings findings) {
    void run(Hash root, boolean full) {
        try {
            BucketTrie tree = BucketTrie.open(store, 0);
            if (!tree.root().equals(root)) {
                findings.state(Hash.ZERO, "the state has root " + tree.root() + ", but the last block has " + root);
            }
            if (full) {
                long inBuckets = tree.check(store, findings::state);
                long values = checkNames();
                if (inBuckets != values) {
                    findings.state(Hash.ZERO, "there are " + values + " values, but " + inBuckets + " in buckets");
                }
            }
        } catch (StorageException e) {
            e.requireCorrupt();
            findings.state(Hash.ZERO, e.getMessage());
        }
    }

    /** Checks each record's name against its key, and returns the key count. */
    private long checkNames() {
        long[] large = new long[2]; // counted by key rows, and in the large-value column
        store.scan(ColumnFamily.STATE, new byte[0], null, (key, row) -> {
            findings.keys++;
            byte[] record = StateRows.record(store, key, row);
            if (record != row) {
                large[0]++;
            }
            checkRecord(key, row, record);
            return true;
        });
        store.scan(ColumnFamily.LARGE_VALUES, new byte[0], null, (key, record) -> {
            large[1]++;
            return true;
        });
        if (large[0] != large[1]) {
            findings.state(Hash.ZERO, "there are " + large[1] + " large values, but " + large[0] + " keys with one");
        }
        return findings.keys;
    }

    private void checkRecord(byte[] key, byte[] row, byte[] record) {
        if (key.length != Hash.SIZE) {
            findings.state(Hash.ZERO, "a value has a key of " + key.length + " bytes");
            return;
        }
        Hash hashed = Hash.of(key);
        try {
            if (record == null) {
                findings.state(hashed, "the value is missing");
            } else if (!StateRecords.keyIn(record).hash().equals(hashed)) {
                findings.state(hashed, "the value belongs to a different key");
            } else if (record != row
                    && !Sha256.hash(StateRecords.valueIn(record)).equals(StateRows.valueHash(row))) {
                findings.state(hashed, "the value does not match the hash in its row");
            }
        } catch (MalformedException e) {
            findings.state(hashed, "the value cannot be read: " + e.getMessage());
        }
    }
}
