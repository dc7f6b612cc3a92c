package org.tallystick.support.internal;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToLongFunction;

/**
 * A FIFO queue for each key, such as a peer or an account, served round-robin. However many items one key adds, the first item
 * of another waits for at most one of them. The order depends only on the calls, never on hash codes. Not thread-safe.
 *
 * <p>The caller bounds the queue. It either rejects an item, given the {@linkplain #size(Object) size} or
 * {@linkplain #cost cost} of its key's queue, or adds it and calls {@link #trim}. A key without items uses no memory.
 *
 * @param <K> the key; {@link Comparable} if a client can choose it, to resist hash flooding
 * @param <T> the items
 */
public final class FairQueue<K, T> {

    /** The items of one key, as an eviction order sees them. */
    public interface KeyBacklog {
        /** Returns the number of items, which is positive. */
        int size();

        /** Returns the total cost of the items. */
        long cost();
    }

    /** A node of the circular list that gives the order of service. */
    private static final class KeyQueue<K, T> implements KeyBacklog {
        final K key;
        final Deque<T> items = new ArrayDeque<>();
        long cost;
        KeyQueue<K, T> previous = this;
        KeyQueue<K, T> next = this;

        KeyQueue(K key) {
            this.key = key;
        }

        @Override
        public int size() {
            return items.size();
        }

        @Override
        public long cost() {
            return cost;
        }

        void unlink() {
            previous.next = next;
            next.previous = previous;
        }

        void linkBefore(KeyQueue<K, T> successor) {
            previous = successor.previous;
            next = successor;
            previous.next = this;
            next.previous = this;
        }
    }

    private final ToLongFunction<? super T> costOf;
    private final Map<K, KeyQueue<K, T>> queues = new HashMap<>();
    private final KeyQueue<K, T> sentinel = new KeyQueue<>(null); // its successor is served next
    private int size;
    private long totalCost;

    /** Creates a queue in which each item costs 1. */
    public FairQueue() {
        this(item -> 1);
    }

    /**
     * Creates a queue whose items have a cost, such as their size in bytes. Costs affect bounds, but not the order of service.
     *
     * @param costOf returns the same value, which is not negative, each time for an item
     */
    public FairQueue(ToLongFunction<? super T> costOf) {
        this.costOf = costOf;
    }

    /** Appends an item, which must not be null, to its key's queue. A key that had no items is served after all other keys. */
    public void add(K key, T item) {
        long cost = costOf.applyAsLong(Objects.requireNonNull(item, "item"));
        KeyQueue<K, T> queue = queues.get(key);
        if (queue == null) {
            queue = new KeyQueue<>(key);
            queues.put(key, queue);
            queue.linkBefore(sentinel);
        }
        queue.items.addLast(item);
        queue.cost += cost;
        totalCost += cost;
        size++;
    }

    /** Removes the oldest item of the next key, which then goes last. Returns null if there is no item. */
    public T poll() {
        if (isEmpty()) {
            return null;
        }
        KeyQueue<K, T> queue = sentinel.next;
        queue.unlink();
        queue.linkBefore(sentinel);
        return onRemoved(queue, queue.items.removeFirst());
    }

    /** Removes the oldest item of a key, without changing the order of the keys. Returns null if it has no item. */
    public T poll(K key) {
        KeyQueue<K, T> queue = queues.get(key);
        return queue == null ? null : onRemoved(queue, queue.items.removeFirst());
    }

    /** Drops a key's newest items until it has at most {@code maxSize}, which must not be negative. */
    public void truncate(K key, int maxSize) {
        KeyQueue<K, T> queue = queues.get(key);
        while (queue != null && queue.size() > maxSize) {
            onRemoved(queue, queue.items.removeLast());
        }
    }

    /**
     * Drops items until their total cost is at most {@code maxCost}. Each is the newest item of the greatest backlog. Of equal
     * backlogs, the one that would be served last loses it, so a new key cannot displace an equivalent older one. Each dropped
     * item takes time proportional to the number of keys.
     *
     * @param maxCost not negative
     * @param evictionOrder if it compares costs, a key within an equal share of {@code maxCost} loses nothing
     */
    public void trim(long maxCost, Comparator<? super KeyBacklog> evictionOrder) {
        while (totalCost > maxCost) {
            KeyQueue<K, T> greatest = sentinel.next;
            for (KeyQueue<K, T> queue = greatest.next; queue != sentinel; queue = queue.next) {
                if (evictionOrder.compare(queue, greatest) >= 0) {
                    greatest = queue;
                }
            }
            onRemoved(greatest, greatest.items.removeLast());
        }
    }

    /** Returns whether no key has an item. */
    public boolean isEmpty() {
        return size == 0;
    }

    /** Returns the number of items of all keys. */
    public int size() {
        return size;
    }

    /** Returns the number of a key's items. */
    public int size(K key) {
        KeyQueue<K, T> queue = queues.get(key);
        return queue == null ? 0 : queue.size();
    }

    /** Returns the total cost of a key's items. */
    public long cost(K key) {
        KeyQueue<K, T> queue = queues.get(key);
        return queue == null ? 0 : queue.cost;
    }

    /** Returns the number of keys that have items, which is the length of a round. */
    public int keyCount() {
        return queues.size();
    }

    private T onRemoved(KeyQueue<K, T> queue, T item) {
        long cost = costOf.applyAsLong(item);
        queue.cost -= cost;
        totalCost -= cost;
        size--;
        if (queue.items.isEmpty()) {
            queue.unlink();
            queues.remove(queue.key);
        }
        return item;
    }
}
