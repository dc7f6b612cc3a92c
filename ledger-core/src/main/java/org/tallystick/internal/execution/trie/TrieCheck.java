package org.tallystick.internal.execution.trie;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.StoreReader;

/** Verifies all buckets of a trie against their hashes, reading a few hundred at a time. Not thread-safe. */
final class TrieCheck {
    private static final int PAGE = 256;

    private final StoreReader reader;
    private final TrieWork work;
    private final BiConsumer<Hash, String> onCorruption;
    private final TrieHasher hasher = new TrieHasher();
    private final TriePath path = new TriePath();
    private final List<TrieStore.BucketRead> page = new ArrayList<>();
    private long keys;

    TrieCheck(StoreReader reader, TrieWork work, BiConsumer<Hash, String> onCorruption) {
        this.reader = reader;
        this.work = work;
        this.onCorruption = onCorruption;
    }

    long run(Subtree top) {
        walk(top.node(), top.hash());
        readPage();
        return keys;
    }

    private void walk(TrieNode node, Hash hash) {
        if (node instanceof TrieNode.Bucket bucket) {
            keys += bucket.count;
            page.add(new TrieStore.BucketRead(bucket, hash, path, null));
            if (page.size() == PAGE) {
                readPage();
            }
        } else if (node instanceof TrieNode.Branch branch) {
            path.down(0);
            walk(branch.zeros, branch.hash(0));
            path.up();
            path.down(1);
            walk(branch.ones, branch.hash(1));
            path.up();
        }
    }

    private void readPage() {
        try {
            TrieStore.read(reader, page, hasher, work);
        } catch (StorageException e) {
            e.requireCorrupt();
            page.forEach(this::readAlone);
        }
        page.clear();
    }

    private void readAlone(TrieStore.BucketRead wanted) {
        try {
            wanted.reset();
            TrieStore.read(reader, List.of(wanted), hasher, work);
        } catch (StorageException e) {
            e.requireCorrupt();
            onCorruption.accept(Hash.of(wanted.range.from()), e.getMessage());
        }
    }
}
