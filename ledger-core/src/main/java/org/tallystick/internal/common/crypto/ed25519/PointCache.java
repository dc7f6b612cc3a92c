package org.tallystick.internal.common.crypto.ed25519;

import org.tallystick.model.Bytes;

/**
 * A four-way set-associative cache of the decoded points of keys that had a valid signature. Recovering x from y takes a
 * seventh of a batched verification, and an entry takes 72 bytes, so this holds far more keys than {@link KeyCache}. Grows up
 * to its capacity; a full set evicts an older key. Thread-safe.
 */
final class PointCache {
    private static final int MIN_SIZE = 256;
    private static final int WAYS = 4;
    private static final int KEY_WORDS = 4;
    private static final int SLOT_WORDS = KEY_WORDS + FieldElement.LIMBS;

    private final int maxCapacity;
    private long[] slots; // each slot holds a key and its x coordinate (zero if empty); guarded by this
    private int taken; // guarded by this
    private int victim; // guarded by this

    /** Creates a cache whose capacity is rounded up to a power of two of at least 256; zero disables it. */
    PointCache(int maxKeys) {
        this.maxCapacity = maxKeys == 0 ? 0 : Math.max(MIN_SIZE, Integer.highestOneBit(2 * maxKeys - 1));
        this.slots = new long[Math.min(maxCapacity, MIN_SIZE) * SLOT_WORDS];
    }

    /** Looks up a key; on a hit, sets {@code x} to that of its point. */
    synchronized boolean find(Bytes key, FieldElement x) {
        int slot = maxCapacity == 0 ? -1 : slotOf(key);
        if (slot < 0) {
            return false;
        }
        x.load(slots, slot + KEY_WORDS);
        return true;
    }

    /** Caches a key that had a valid signature. */
    synchronized void put(Bytes key, FieldElement x) {
        if (maxCapacity == 0 || slotOf(key) >= 0) {
            return;
        }
        int capacity = slots.length / SLOT_WORDS;
        if (2 * taken >= capacity && capacity < maxCapacity) { // sets fill unevenly
            grow();
        }
        int slot = slotFor(key.littleEndianAt(0), key.littleEndianAt(8));
        for (int i = 0; i < KEY_WORDS; i++) {
            slots[slot + i] = key.littleEndianAt(Long.BYTES * i);
        }
        x.store(slots, slot + KEY_WORDS);
    }

    private void grow() {
        long[] before = slots;
        slots = new long[2 * before.length];
        taken = 0;
        for (int from = 0; from < before.length; from += SLOT_WORDS) {
            if (isTaken(before, from)) {
                System.arraycopy(before, from, slots, slotFor(before[from], before[from + 1]), SLOT_WORDS);
            }
        }
    }

    /** The slot of a key, or a negative number. */
    private int slotOf(Bytes key) {
        long first = key.littleEndianAt(0);
        int set = setOf(first, key.littleEndianAt(8));
        for (int slot = set; slot < set + WAYS * SLOT_WORDS; slot += SLOT_WORDS) {
            if (slots[slot] == first && isTaken(slots, slot) && isAt(slot, key)) {
                return slot;
            }
        }
        return -1;
    }

    private boolean isAt(int slot, Bytes key) {
        for (int i = 1; i < KEY_WORDS; i++) {
            if (slots[slot + i] != key.littleEndianAt(Long.BYTES * i)) {
                return false;
            }
        }
        return true;
    }

    /** A slot that a key may take. */
    private int slotFor(long first, long second) {
        int set = setOf(first, second);
        for (int slot = set; slot < set + WAYS * SLOT_WORDS; slot += SLOT_WORDS) {
            if (!isTaken(slots, slot)) {
                taken++;
                return slot;
            }
        }
        victim = (victim + 1) % WAYS;
        return set + victim * SLOT_WORDS;
    }

    /** Points with x = 0 have small order, so they are never valid keys. */
    private static boolean isTaken(long[] slots, int slot) {
        long all = 0;
        for (int i = 0; i < FieldElement.LIMBS; i++) {
            all |= slots[slot + KEY_WORDS + i];
        }
        return all != 0;
    }

    private int setOf(long first, long second) {
        long mark = (first ^ second * 0x9E3779B97F4A7C15L) * 0x9E3779B97F4A7C15L;
        int sets = slots.length / SLOT_WORDS / WAYS; // a power of two
        return (int) (mark >>> 33 & (sets - 1)) * WAYS * SLOT_WORDS;
    }
}
