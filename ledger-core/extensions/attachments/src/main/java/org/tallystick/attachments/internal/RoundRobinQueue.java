package org.tallystick.attachments.internal;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Bounded fair queue that serves payers round-robin. A payer gets no more slots than remain free. Thread-safe. */
final class RoundRobinQueue<P, T> {
    private final int capacity;
    private final Map<P, Deque<T>> waiting = new LinkedHashMap<>(); // in round-robin order
    private int size;

    RoundRobinQueue(int capacity) {
        this.capacity = capacity;
    }

    /** Returns false if the payer has no capacity. */
    synchronized boolean offer(P payer, T item) {
        int own = waiting.containsKey(payer) ? waiting.get(payer).size() : 0;
        if (own >= capacity - size) {
            return false;
        }
        waiting.computeIfAbsent(payer, unused -> new ArrayDeque<>()).add(item);
        size++;
        return true;
    }

    /** Removes the oldest item of the next payer. */
    synchronized Optional<T> poll() {
        if (size == 0) {
            return Optional.empty();
        }
        P payer = waiting.keySet().iterator().next();
        Deque<T> items = waiting.remove(payer);
        T item = items.remove();
        if (!items.isEmpty()) {
            waiting.put(payer, items);
        }
        size--;
        return Optional.of(item);
    }
}
