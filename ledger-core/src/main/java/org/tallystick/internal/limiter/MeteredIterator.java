package org.tallystick.internal.limiter;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;

/** Decorator for the iterator of an array-based collection. It charges for the elements that {@code remove} shifts. */
final class MeteredIterator<T> implements Iterator<T> {
    private final Collection<T> items;
    private final Iterator<T> iterator;

    private MeteredIterator(Collection<T> items, Iterator<T> iterator) {
        this.items = items;
        this.iterator = iterator;
    }

    /** Decorates an iterator if its collection needs it. */
    static <T> Iterator<T> of(Iterable<T> items, Iterator<T> iterator) {
        return items instanceof ArrayList<T> || items instanceof ArrayDeque<T>
                ? new MeteredIterator<>((Collection<T>) items, iterator)
                : iterator;
    }

    @Override
    public boolean hasNext() {
        return iterator.hasNext();
    }

    @Override
    public T next() {
        return iterator.next();
    }

    @Override
    public void remove() {
        ExecutionLimiter.current().scan(items.size()); // moving references is much faster than visiting them
        iterator.remove();
    }
}
