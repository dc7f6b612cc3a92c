package org.tallystick.internal.execution.trie;

import java.util.ArrayList;
import java.util.List;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;
import org.tallystick.spi.storage.WriteBatch;

/**
 * The trie's storage layout. Its leaves are the state's own rows, {@link StateRows}: value hashes are recomputed when a bucket
 * is read, so a changed key costs one row. {@link ColumnFamily#BUCKETS} has a row per bucket, from which the upper trie is
 * rebuilt when the store is opened.
 */
final class TrieStore {
    static final int ROW = 2 + Hash.SIZE;

    private TrieStore() {}

    /** A bucket read request and its result. */
    static final class BucketRead {
        final TrieNode.Bucket bucket;
        final Hash hash;
        final int depth;
        final StoreReader.Range range;
        byte[] entries;
        private int filled;

        /** Takes the bucket's cached entries, or null to load them from the store. */
        BucketRead(TrieNode.Bucket bucket, Hash hash, TriePath path, byte[] entries) {
            this.bucket = bucket;
            this.hash = hash;
            this.depth = path.depth();
            this.entries = entries;
            this.range = entries == null ? new StoreReader.Range(path.first(), path.beyond()) : null;
        }

        /** Discards what was read. */
        void reset() {
            entries = null;
            filled = 0;
        }
    }

    /** Reads the uncached buckets in ascending order, and returns their number. Throws CORRUPT for a corrupt one. */
    static int read(StoreReader store, List<BucketRead> wanted, TrieHasher hasher, TrieWork work) {
        List<BucketRead> missing = new ArrayList<>();
        List<StoreReader.Range> ranges = new ArrayList<>();
        for (BucketRead read : wanted) {
            if (read.entries == null) {
                read.entries = new byte[read.bucket.count * BucketEntries.SIZE];
                missing.add(read);
                ranges.add(read.range);
            }
        }
        if (missing.isEmpty()) {
            return 0;
        }
        store.scanAll(ColumnFamily.STATE, ranges, (index, key, row) -> {
            BucketRead part = missing.get(index);
            if (part.filled == part.entries.length
                    || key.length != Hash.SIZE
                    || !hasher.value(row, part.entries, part.filled + Hash.SIZE)) {
                throw corrupt("has a value that cannot be read, or more than " + part.bucket.count, part);
            }
            System.arraycopy(key, 0, part.entries, part.filled, Hash.SIZE);
            part.filled += BucketEntries.SIZE;
        });
        int leaves = 0;
        for (BucketRead read : missing) {
            leaves += read.bucket.count;
            if (read.filled != read.entries.length) {
                throw corrupt("lacks values", read);
            }
            if (!hasher.subtree(read.entries, 0, read.bucket.count, read.depth).equals(read.hash)) {
                throw corrupt("has values that do not give its hash", read);
            }
        }
        work.add(hasher, missing.size(), leaves);
        return missing.size();
    }

    private static StorageException corrupt(String what, BucketRead part) {
        return new StorageException(
                StorageException.Kind.CORRUPT,
                "the state's part that begins at key " + Hash.of(part.range.from()) + " " + what);
    }

    static void putBucket(WriteBatch batch, TriePath path, TrieNode.Bucket bucket, Hash hash) {
        byte[] row = new byte[ROW];
        row[0] = (byte) path.depth();
        row[1] = (byte) bucket.count;
        hash.copyTo(row, 2);
        batch.put(ColumnFamily.BUCKETS, path.rowKey(), row);
    }

    static void removeBucket(WriteBatch batch, TriePath path) {
        batch.delete(ColumnFamily.BUCKETS, path.rowKey());
    }

    /** Rebuilds the trie above the stored buckets; throws CORRUPT if they are inconsistent. */
    static Subtree load(StoreReader store, TrieHasher hasher) {
        TrieLoader spine = new TrieLoader(hasher);
        store.scan(ColumnFamily.BUCKETS, new byte[0], null, (key, row) -> {
            spine.add(key, row);
            return true;
        });
        return spine.finish();
    }
}
