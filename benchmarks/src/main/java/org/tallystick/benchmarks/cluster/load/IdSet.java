package org.tallystick.benchmarks.cluster.load;

import java.nio.ByteBuffer;
import org.tallystick.model.Hash;

/**
 * A compact set of transaction ids, at about 40 bytes each, for runs with millions of transactions. Stores the first 16 bytes
 * of each id, which are unique in practice. Not thread-safe.
 */
public final class IdSet {
    private long[] table = new long[2 << 10];
    private int size;

    /** Adds an id; returns false if it is already present. */
    public boolean add(Hash id) {
        if (4L * size > table.length) {
            grow();
        }
        ByteBuffer bytes = ByteBuffer.wrap(id.toArray());
        boolean added = insert(table, bytes.getLong(), bytes.getLong());
        if (added) {
            size++;
        }
        return added;
    }

    public boolean contains(Hash id) {
        ByteBuffer bytes = ByteBuffer.wrap(id.toArray());
        long high = bytes.getLong();
        long low = bytes.getLong();
        int at = find(table, high, low);
        return table[at] == high && table[at + 1] == low;
    }

    /** Counts the ids in the given set that are missing from this one. */
    public int missing(IdSet expected) {
        int missing = 0;
        for (int i = 0; i < expected.table.length; i += 2) {
            long high = expected.table[i];
            long low = expected.table[i + 1];
            if ((high | low) != 0) {
                int at = find(table, high, low);
                missing += table[at] == high && table[at + 1] == low ? 0 : 1;
            }
        }
        return missing;
    }

    int size() {
        return size;
    }

    private void grow() {
        long[] larger = new long[2 * table.length];
        for (int i = 0; i < table.length; i += 2) {
            if ((table[i] | table[i + 1]) != 0) {
                insert(larger, table[i], table[i + 1]);
            }
        }
        table = larger;
    }

    private static boolean insert(long[] table, long high, long low) {
        int at = find(table, high, low);
        if (table[at] == high && table[at + 1] == low) {
            return false;
        }
        table[at] = high;
        table[at + 1] = low;
        return true;
    }

    /** Returns the slot of an id, or the free slot for it. Sixteen zero bytes mark a free slot. */
    private static int find(long[] table, long high, long low) {
        int mask = table.length / 2 - 1;
        int place = (int) high & mask;
        while (true) {
            int at = 2 * place;
            boolean free = (table[at] | table[at + 1]) == 0;
            if (free || (table[at] == high && table[at + 1] == low)) {
                return at;
            }
            place = (place + 1) & mask;
        }
    }
}
