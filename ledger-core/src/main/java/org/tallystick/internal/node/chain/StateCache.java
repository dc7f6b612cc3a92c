package org.tallystick.internal.node.chain;

import java.util.Arrays;
import java.util.function.Predicate;
import org.tallystick.internal.common.index.HashIndex;
import org.tallystick.internal.execution.state.HashedKey;
import org.tallystick.internal.execution.state.StateReads;
import org.tallystick.internal.execution.state.StateRows;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.StoreReader;

/**
 * Read-through cache of recently read or written state, with CLOCK eviction (Corbató, 1968). A transfer reads about ten keys,
 * most of them repeatedly, and a round trip to the store dominates the cost of using a value. Thread-safe.
 */
final class StateCache implements StateReads {
    /** Memory overhead per entry: its key and its array slots, including spare capacity. */
    private static final int ENTRY_OVERHEAD = 64;

    /** Memory overhead per value: its wrapper objects. */
    private static final int VALUE_OVERHEAD = 48;

    private static final int MIN_SIZE = 64;
    private static final byte FREE = 0;
    private static final byte HELD = 1;
    private static final byte USED = 2;

    private final StoreReader store;
    private final int salt;
    private long bound; // all guarded by this
    private HashIndex index;
    private Bytes[] values = new Bytes[MIN_SIZE]; // by slot; null for none
    private byte[] states = new byte[MIN_SIZE]; // by slot
    private int[] free = new int[MIN_SIZE]; // released slots
    private int slots;
    private int freeSlots;
    private int hand;
    private long bytes;
    private long commits;
    private Predicate<Hash> absenceFilter = key -> false; // for the committed state; guarded by this

    /** Creates a cache of at most {@code bound} bytes. See {@link HashIndex} for the salt. */
    StateCache(StoreReader store, long bound, int salt) {
        this.store = store;
        this.salt = salt;
        this.bound = bound;
        this.index = new HashIndex(MIN_SIZE, salt);
    }

    /** Sets a filter for keys that are definitely absent from the store. Reads of these keys skip the store. */
    synchronized void setAbsenceFilter(Predicate<Hash> certain) {
        absenceFilter = certain;
    }

    @Override
    public Bytes get(HashedKey key) {
        long before;
        Predicate<Hash> absent;
        synchronized (this) {
            int slot = index.find(key.hash());
            if (slot != HashIndex.ABSENT) {
                states[slot] = USED;
                return values[slot];
            }
            before = commits;
            absent = absenceFilter; // as of the same commit
        }
        Bytes read = absent.test(key.hash()) ? null : StateRows.read(store, key);
        synchronized (this) {
            if (commits == before) { // otherwise it may have changed since it was read
                insert(key.hash(), read);
            }
        }
        return read;
    }

    /** Applies the changes of committed blocks; {@code certain} is as in {@link #setAbsenceFilter}. */
    synchronized void committed(StateChanges changes, Predicate<Hash> certain) {
        commits++;
        absenceFilter = certain;
        for (int i = 0; i < changes.size(); i++) {
            insert(changes.key(i), changes.value(i));
        }
    }

    private void insert(Hash key, Bytes value) {
        int slot = index.find(key);
        if (slot == HashIndex.ABSENT) {
            slot = allocateSlot(key);
        } else {
            bytes -= cost(values[slot]);
        }
        values[slot] = value;
        states[slot] = USED;
        bytes += cost(value);
        while (bytes > bound) {
            advanceHand();
        }
    }

    private int allocateSlot(Hash key) {
        int slot = freeSlots > 0 ? free[--freeSlots] : slots++;
        if (slot == index.capacity()) {
            int capacity = slot + (slot >> 1);
            index.grow(capacity);
            values = Arrays.copyOf(values, capacity);
            states = Arrays.copyOf(states, capacity);
        }
        index.put(slot, key);
        return slot;
    }

    /** Advances the clock hand by one slot. */
    private void advanceHand() {
        if (states[hand] == USED) {
            states[hand] = HELD;
        } else if (states[hand] == HELD) {
            index.remove(hand);
            bytes -= cost(values[hand]);
            values[hand] = null;
            states[hand] = FREE;
            free = freeSlots == free.length ? Arrays.copyOf(free, 2 * freeSlots) : free;
            free[freeSlots++] = hand;
        }
        hand = (hand + 1) % slots;
    }

    private static int cost(Bytes value) {
        return ENTRY_OVERHEAD + (value == null ? 0 : VALUE_OVERHEAD + value.size());
    }

    /** Changes the size limit. Greatly oversized arrays are discarded with their entries. */
    synchronized void limit(long maxBytes) {
        bound = maxBytes;
        if (index.capacity() > MIN_SIZE && (long) index.capacity() * ENTRY_OVERHEAD > 2 * maxBytes) {
            index = new HashIndex(MIN_SIZE, salt);
            values = new Bytes[MIN_SIZE];
            states = new byte[MIN_SIZE];
            free = new int[MIN_SIZE];
            slots = 0;
            freeSlots = 0;
            hand = 0;
            bytes = 0;
        }
        while (bytes > bound) {
            advanceHand();
        }
    }

    synchronized long bytes() {
        return bytes;
    }
}
