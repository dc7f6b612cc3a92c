package org.tallystick.internal.limiter;

import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.Spliterator;

/** The hash set of contract code: the keys of an {@link OrderedMap}. As there, the inherited table stays empty. */
@SuppressWarnings("serial") // contracts cannot serialise
final class OrderedSet<T> extends LinkedHashSet<T> {
    private static final int BYTES_PER_SET = 128;

    private final OrderedMap<T, Boolean> map;
    private final Set<T> keys;

    OrderedSet() {
        this(true);
    }

    /** @param allowsNull false to throw for null, also in a lookup, as the sets of {@link Set#of} do */
    OrderedSet(boolean allowsNull) {
        ExecutionLimiter.current().allocate(BYTES_PER_SET);
        map = new OrderedMap<>(allowsNull);
        keys = map.keySet();
    }

    OrderedMap<T, Boolean> map() {
        return map;
    }

    @Override
    public int size() {
        return map.size();
    }

    @Override
    public boolean isEmpty() {
        return map.isEmpty();
    }

    @Override
    public boolean contains(Object item) {
        return map.containsKey(item);
    }

    @Override
    public boolean add(T item) {
        return map.put(item, true) == null;
    }

    @Override
    public boolean remove(Object item) {
        return map.remove(item) != null;
    }

    @Override
    public void clear() {
        map.clear();
    }

    @Override
    public Iterator<T> iterator() {
        return keys.iterator();
    }

    @Override
    public Spliterator<T> spliterator() {
        return keys.spliterator();
    }

    @Override
    public Object[] toArray() {
        return keys.toArray();
    }

    @Override
    public <E> E[] toArray(E[] array) {
        return keys.toArray(array);
    }

    @Override
    public Object clone() {
        OrderedSet<T> copy = new OrderedSet<>();
        copy.addAll(this);
        return copy;
    }
}
