package org.tallystick.internal.common.schema;

import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.model.Bytes;

/**
 * A decoded map, in the order of its encoded keys. A lookup encodes its argument and uses binary search. It never calls
 * {@code hashCode}, so the choice of keys cannot slow it down, and it costs a contract the same on every JDK. Immutable.
 */
final class DecodedMap<K, V> extends AbstractMap<K, V> {
    /** The charge for the exception that rejects an argument of another type, in bytes. */
    private static final int BYTES_PER_MISFIT = 16 << 10;

    private final ValueCodec<K> codec;
    private final List<Bytes> encodedKeys;
    private final List<K> keys;
    private final List<V> values;

    /** Takes ownership of three lists of the same size. */
    DecodedMap(ValueCodec<K> codec, List<Bytes> encodedKeys, List<K> keys, List<V> values) {
        this.codec = codec;
        this.encodedKeys = encodedKeys;
        this.keys = keys;
        this.values = values;
    }

    /** Returns a negative number if the key is absent. */
    @SuppressWarnings("unchecked")
    private int indexOf(Object key) {
        try {
            return Collections.binarySearch(encodedKeys, SortedEntriesCodec.encodeKey(codec, (K) key));
        } catch (ClassCastException | IllegalArgumentException notAPossibleKey) {
            ExecutionLimiter.allocateIfActive(BYTES_PER_MISFIT);
            return -1;
        }
    }

    @Override
    public int size() {
        return keys.size();
    }

    @Override
    public boolean containsKey(Object key) {
        return indexOf(key) >= 0;
    }

    @Override
    public V get(Object key) {
        return getOrDefault(key, null);
    }

    @Override
    public V getOrDefault(Object key, V otherwise) {
        int index = indexOf(key);
        return index < 0 ? otherwise : values.get(index);
    }

    @Override
    public Set<K> keySet() {
        return new View<>(keys.size(), keys::get, this::containsKey);
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new View<>(
                keys.size(), index -> new SimpleImmutableEntry<>(keys.get(index), values.get(index)), this::hasEntry);
    }

    @Override
    public Collection<V> values() {
        return Collections.unmodifiableCollection(values);
    }

    private boolean hasEntry(Object other) {
        if (!(other instanceof Map.Entry<?, ?> entry)) {
            return false;
        }
        V value = get(entry.getKey());
        return value != null && value.equals(entry.getValue());
    }

    private static final class View<E> extends AbstractSet<E> {
        private final int size;
        private final IntFunction<E> items;
        private final Predicate<Object> isMember;

        View(int size, IntFunction<E> items, Predicate<Object> isMember) {
            this.size = size;
            this.items = items;
            this.isMember = isMember;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public boolean contains(Object item) {
            return isMember.test(item);
        }

        @Override
        public Iterator<E> iterator() {
            return new Iterator<>() {
                private int next;

                @Override
                public boolean hasNext() {
                    return next < size;
                }

                @Override
                public E next() {
                    if (next == size) {
                        throw new NoSuchElementException();
                    }
                    return items.apply(next++);
                }
            };
        }

        @Override
        public Spliterator<E> spliterator() {
            return Spliterators.spliterator(this, Spliterator.ORDERED | Spliterator.DISTINCT);
        }
    }
}
