package org.tallystick.p2p;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.Hash;

/**
 * A FIFO cache of one topic's recently sent or announced items. It tracks which peers have each item and, capacity permitting,
 * retains the item to serve requests. Bounded in count and bytes. I/O thread only.
 *
 * <p>Each item has a number, valid until the next insertion, and an index in flat arrays that the garbage collector neither
 * copies nor scans. Bucket chains run from newest to oldest and end at the first overwritten entry, so nothing is ever
 * unlinked. Buckets are derived from a secret salt and 64 bits of the id, to prevent hash flooding.
 */
final class ItemCache {
    /** The item number returned for an item that this node has not sent or offered recently. */
    static final long ABSENT = -1;

    /** The initial capacity, which is enough for a quiet ledger. */
    private static final int MIN_SIZE = 16;

    private final int maxItems;
    private final long maxBytes;
    private final ByteBudget.Share share;
    private final long multiplier;
    private final int wordsOfPeers;
    private byte[] ids; // by index, like the next three
    private long[] known; // one bit per slot for the peers that have the item
    private boolean[] published;
    private long[] before; // the previous item in its bucket
    private long[] newest; // by bucket
    private int capacity;
    private final Map<Hash, OutFrame> frames = new LinkedHashMap<>();
    private long count;
    private long storedBytes;
    private boolean recentlyStored;

    /**
     * Creates an empty cache.
     *
     * @param maxPeers the maximum number of peers tracked
     * @param salt a secret random number
     * @param share is charged for items and for growth beyond the initial capacity; when it runs short, fewer are cached
     */
    ItemCache(int maxItems, long maxBytes, int maxPeers, long salt, ByteBudget.Share share) {
        this.share = share;
        this.maxItems = maxItems;
        this.maxBytes = maxBytes;
        this.multiplier = salt | 1;
        this.wordsOfPeers = (maxPeers + Long.SIZE - 1) / Long.SIZE;
        this.capacity = Math.min(maxItems, MIN_SIZE);
        this.ids = new byte[capacity * Hash.SIZE];
        this.known = new long[capacity * wordsOfPeers];
        this.published = new boolean[capacity];
        this.before = new long[capacity];
        this.newest = buckets();
    }

    private long[] buckets() {
        long[] empty = new long[2 * Integer.highestOneBit(capacity)];
        Arrays.fill(empty, ABSENT);
        return empty;
    }

    /** Grows the arrays when the oldest item is at index 0, so that each item can use its index as its number. */
    private void grow() {
        int wanted = (int) Math.min(maxItems, 2L * capacity);
        long placeBytes = Hash.SIZE + 1 + (wordsOfPeers + 3L) * Long.BYTES;
        if (wanted * placeBytes > share.allowance() / 2) {
            return;
        }
        share.forceAcquire((wanted - capacity) * placeBytes);
        count = capacity;
        capacity = wanted;
        ids = Arrays.copyOf(ids, capacity * Hash.SIZE);
        known = Arrays.copyOf(known, capacity * wordsOfPeers);
        published = Arrays.copyOf(published, capacity);
        before = Arrays.copyOf(before, capacity);
        newest = buckets();
        for (int item = 0; item < count; item++) {
            chain(item, Hash.of(ids, item * Hash.SIZE));
        }
    }

    /** The number of an item, or {@link #ABSENT}. */
    long find(Hash id) {
        long item = newest[bucketOf(id)];
        while (item >= Math.max(0, count - capacity)) {
            if (Hash.of(ids, indexOf(item) * Hash.SIZE).equals(id)) {
                return item;
            }
            item = before[indexOf(item)];
        }
        return ABSENT;
    }

    /** Returns an item's number, inserting it if absent. */
    long findOrAdd(Hash id) {
        long item = find(id);
        return item != ABSENT ? item : add(id);
    }

    private long add(Hash id) {
        if (capacity < maxItems && count > 0 && indexOf(count) == 0) {
            grow();
        }
        long item = count++;
        int place = indexOf(item);
        id.copyTo(ids, place * Hash.SIZE);
        Arrays.fill(known, place * wordsOfPeers, (place + 1) * wordsOfPeers, 0);
        published[place] = false;
        chain(item, id);
        return item;
    }

    private void chain(long item, Hash id) {
        int bucket = bucketOf(id);
        before[indexOf(item)] = newest[bucket];
        newest[bucket] = item;
    }

    /** Marks an item as published to all peers; returns false if it already was. */
    boolean publish(long item) {
        boolean first = !published[indexOf(item)];
        published[indexOf(item)] = true;
        return first;
    }

    /** Whether the peer in a slot is known to have an item. */
    boolean isKnown(long item, int slot) {
        return slot < wordsOfPeers * Long.SIZE && (known[wordOf(item, slot)] & 1L << slot) != 0;
    }

    /** Notes that the peer in a slot has an item. */
    void setKnown(long item, int slot) {
        if (slot < wordsOfPeers * Long.SIZE) {
            known[wordOf(item, slot)] |= 1L << slot;
        }
    }

    /** Notes that the peer in a slot may have discarded an item. */
    void clearKnown(long item, int slot) {
        if (isKnown(item, slot)) {
            known[wordOf(item, slot)] &= ~(1L << slot);
        }
    }

    /** Clears a peer slot's bits before the slot is reused. */
    void clearPeer(int slot) {
        for (int place = 0; place < Math.min(count, capacity); place++) {
            clearKnown(place, slot);
        }
    }

    /** The frame that delivers an item, or null if it is not cached. */
    OutFrame frame(Hash id) {
        return frames.get(id);
    }

    /** Caches an item's frame to serve it. A frame larger than the entire cache is retained alone. */
    void store(Hash id, OutFrame frame) {
        if (frames.putIfAbsent(id, frame) == null) {
            storedBytes += frame.cost();
            share.forceAcquire(frame.cost());
            recentlyStored = true;
            shrinkToFit();
        }
    }

    /** Called from periodic maintenance; otherwise an inactive cache would retain memory that is now scarce. */
    void trim() {
        shrinkToFit();
        recentlyStored = false;
    }

    private void shrinkToFit() {
        Iterator<OutFrame> oldest = frames.values().iterator();
        while (mustShrink()) {
            int cost = oldest.next().cost();
            storedBytes -= cost;
            share.release(cost);
            oldest.remove();
        }
    }

    private boolean mustShrink() {
        if (frames.size() > 1) {
            return storedBytes > maxBytes || !share.hasCapacity(0);
        }
        return frames.size() == 1 && !recentlyStored && !share.hasCapacity(0);
    }

    /** Releases its memory to the port. */
    void close() {
        share.close();
    }

    private int indexOf(long item) {
        return (int) (item % capacity);
    }

    private int wordOf(long item, int slot) {
        return indexOf(item) * wordsOfPeers + slot / Long.SIZE;
    }

    private int bucketOf(Hash id) {
        return (int) ((id.word(0) * multiplier) >>> (Long.numberOfLeadingZeros(newest.length) + 1));
    }
}
