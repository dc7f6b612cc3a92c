package org.tallystick.internal.execution.trie;

import java.util.List;

/**
 * Changes in ascending key order, with the keys' leading bits in a parallel array, so that split points are found without
 * dereferencing the objects. Immutable.
 */
final class TrieChanges {
    private final List<StateTree.Change> changes;
    private final long[] first;

    /** Takes ownership of the changes, which must be in ascending order. */
    TrieChanges(List<StateTree.Change> changes) {
        this.changes = changes;
        this.first = new long[changes.size()];
        for (int i = 0; i < first.length; i++) {
            if (i > 0 && changes.get(i - 1).key().compareTo(changes.get(i).key()) >= 0) {
                throw new IllegalArgumentException("changes must ascend");
            }
            first[i] = changes.get(i).key().word(0);
        }
    }

    int size() {
        return first.length;
    }

    StateTree.Change get(int index) {
        return changes.get(index);
    }

    List<StateTree.Change> list() {
        return changes;
    }

    /** Finds the first change in the range whose key has a 1 bit at the given depth. The keys share all preceding bits. */
    int split(int depth, int from, int to) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (bit(middle, depth) == 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }

    private int bit(int index, int depth) {
        return depth < Long.SIZE
                ? (int) (first[index] >>> (Long.SIZE - 1 - depth)) & 1
                : changes.get(index).key().bit(depth);
    }
}
