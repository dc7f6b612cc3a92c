package org.tallystick.p2p;

import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.tallystick.model.Hash;

/**
 * The items of one topic that this node has sent or offered lately: which peers are known to have them, and, while there
 * is room, the items themselves, to serve those that ask. Bounded in number and in bytes; the oldest make way. I/O thread
 * only.
 *
 * <p>Each item noted has a number, which holds until the next is noted, and a place in flat arrays, which the garbage collector neither copies nor
 * looks through. Items whose ids fall into one bucket are chained from the newest to the oldest, so that a chain simply
 * ends at the first that has been overwritten, and nothing is ever taken out of one. Buckets depend on a number that only
 * this node knows and on 64 bits of an id, or a peer could make ids that all fall into one.
 */
final class ItemCache {
    /** The number of an item that this node has not sent or offered lately. */
    static final long ABSENT = -1;

    /** The initial number of places, which is enough for a quiet ledger. */
    private static final int MIN_SIZE = 16;

    private final int maxItems;
    private final long maxBytes;
    private final ByteBudget.Share share;
    private final long multiplier;
    private final int wordsOfPeers;
    private byte[] ids; // by place, as the next three
    private long[] known; // the slots of the peers that have it, a bit for each
    private boolean[] published;
    private long[] before; // the one noted before it in its bucket
    private long[] newest; // by bucket
    private int room;
    private final Map<Hash, OutFrame> frames = new LinkedHashMap<>();
    private long count;
    private long storedBytes;
    private boolean storedLately;

    /**
     * An empty cache.
     *
     * @param maxPeers the most peers that are tracked
     * @param salt a random number, which others must not know
     * @param share pays for the items and for places beyond the first; when it is short, fewer are kept
     */
    ItemCache(int maxItems, long maxBytes, int maxPeers, long salt, ByteBudget.Share share) {
        this.share = share;
        this.maxItems = maxItems;
        this.maxBytes = maxBytes;
        this.multiplier = salt | 1;
        this.wordsOfPeers = (maxPeers + Long.SIZE - 1) / Long.SIZE;
        this.room = Math.min(maxItems, MIN_SIZE);
        this.ids = new byte[room * Hash.SIZE];
        this.known = new long[room * wordsOfPeers];
        this.published = new boolean[room];
        this.before = new long[room];
        this.newest = buckets();
    }

    private long[] buckets() {
        long[] empty = new long[2 * Integer.highestOneBit(room)];
        Arrays.fill(empty, ABSENT);
        return empty;
    }

    /** Makes more room when the oldest item is at the first place, so that each can take its place as its number. */
    private void grow() {
        int wanted = (int) Math.min(maxItems, 2L * room);
        long placeBytes = Hash.SIZE + 1 + (wordsOfPeers + 3L) * Long.BYTES;
        if (wanted * placeBytes > share.allowance() / 2) {
            return;
        }
        share.force((wanted - room) * placeBytes);
        count = room;
        room = wanted;
        ids = Arrays.copyOf(ids, room * Hash.SIZE);
        known = Arrays.copyOf(known, room * wordsOfPeers);
        published = Arrays.copyOf(published, room);
        before = Arrays.copyOf(before, room);
        newest = buckets();
        for (int item = 0; item < count; item++) {
            chain(item, Hash.of(ids, item * Hash.SIZE));
        }
    }

    /** The number of an item, or {@link #ABSENT}. */
    long find(Hash id) {
        long item = newest[bucketOf(id)];
        while (item >= Math.max(0, count - room)) {
            if (Hash.of(ids, place(item) * Hash.SIZE).equals(id)) {
                return item;
            }
            item = before[place(item)];
        }
        return ABSENT;
    }

    /** The number of an item, which is noted now if it was not. */
    long note(Hash id) {
        long item = find(id);
        return item != ABSENT ? item : add(id);
    }

    private long add(Hash id) {
        if (room < maxItems && count > 0 && place(count) == 0) {
            grow();
        }
        long item = count++;
        int place = place(item);
        id.copyTo(ids, place * Hash.SIZE);
        Arrays.fill(known, place * wordsOfPeers, (place + 1) * wordsOfPeers, 0);
        published[place] = false;
        chain(item, id);
        return item;
    }

    private void chain(long item, Hash id) {
        int bucket = bucketOf(id);
        before[place(item)] = newest[bucket];
        newest[bucket] = item;
    }

    /** Notes that an item is offered to all; false when it was before. */
    boolean publish(long item) {
        boolean first = !published[place(item)];
        published[place(item)] = true;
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

    /** Forgets what the peer in a slot has, since the slot gets another peer. */
    void forgetPeer(int slot) {
        for (int place = 0; place < Math.min(count, room); place++) {
            if (isKnown(place, slot)) {
                known[wordOf(place, slot)] &= ~(1L << slot);
            }
        }
    }

    /** The frame that delivers an item, or null when it is not kept. */
    OutFrame frame(Hash id) {
        return frames.get(id);
    }

    /** Keeps an item's frame to serve it. One that is larger than the whole room is kept alone. */
    void store(Hash id, OutFrame frame) {
        if (frames.putIfAbsent(id, frame) == null) {
            storedBytes += frame.cost();
            share.force(frame.cost());
            storedLately = true;
            shrinkToRoom();
        }
    }

    /** For the slow rounds of the port: a cache that stores nothing would keep what it took while there was room. */
    void trim() {
        shrinkToRoom();
        storedLately = false;
    }

    private void shrinkToRoom() {
        Iterator<OutFrame> oldest = frames.values().iterator();
        while (mustShrink()) {
            int cost = oldest.next().cost();
            storedBytes -= cost;
            share.giveBack(cost);
            oldest.remove();
        }
    }

    private boolean mustShrink() {
        if (frames.size() > 1) {
            return storedBytes > maxBytes || !share.hasRoom(0);
        }
        return frames.size() == 1 && !storedLately && !share.hasRoom(0);
    }

    /** Gives its memory back to the port. */
    void close() {
        share.close();
    }

    private int place(long item) {
        return (int) (item % room);
    }

    private int wordOf(long item, int slot) {
        return place(item) * wordsOfPeers + slot / Long.SIZE;
    }

    private int bucketOf(Hash id) {
        return (int) ((id.word(0) * multiplier) >>> (Long.numberOfLeadingZeros(newest.length) + 1));
    }
}
