package org.tallystick.internal.limiter;

import java.util.AbstractCollection;
import java.util.AbstractMap;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.ConcurrentModificationException;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The hash map of contract code. It iterates in insertion order, and its calls of {@code hashCode} and {@code equals} depend only
 * on the keys: a lookup computes one {@link HashCodes hash code}, and compares the key with the others of its {@link Bucket},
 * newest first. Each comparison is billed.
 *
 * <p>It extends {@link LinkedHashMap} only to fit the variables of contract code; the inherited table stays empty. Lookups and
 * changes require an active limiter. Iteration does not, and is billed where it starts, as for the JDK's collections. Reading
 * changes nothing, so threads can share a map that is no longer modified.
 */
@SuppressWarnings({"serial", "ReferenceEquality"}) // contracts cannot serialise; nodes are linked by identity
final class OrderedMap<K, V> extends LinkedHashMap<K, V> {
    private static final int BYTES_PER_MAP = 256;
    private static final int BYTES_PER_ENTRY = 112;
    private static final int STEPS_PER_LOOKUP = 24;
    private static final int STEPS_PER_COMPARISON = 8;

    /** Precedes the first entry and follows the last. */
    private final Node<K, V> ends = new Node<>(null, null, null);

    private final boolean allowsNull;
    private Map<Bucket, Node<K, V>> newestByBucket = new HashMap<>();
    private int size;
    private int changes;

    /** An end of the iteration order. */
    enum End {
        FIRST,
        LAST
    }

    /**
     * The keys that a lookup must compare. A string, number or similar value has a bucket of its own, so colliding hash codes
     * cost nothing more: the JDK finds a comparable bucket in logarithmic time, without running contract code.
     *
     * @param value the key if it is such a value, else null
     */
    private record Bucket(int hash, Comparable<Object> value) implements Comparable<Bucket> {
        @SuppressWarnings("unchecked") // it is compared only with values of its own class
        static Bucket of(Object key) {
            boolean isPlain = key instanceof Comparable<?> && ValueKind.of(key).isPlain();
            return new Bucket(HashCodes.hashCode(key), isPlain ? (Comparable<Object>) key : null);
        }

        @Override
        public int compareTo(Bucket other) {
            if (hash != other.hash) {
                return Integer.compare(hash, other.hash);
            } else if (value == null || other.value == null) {
                return Boolean.compare(value != null, other.value != null);
            }
            int byClass =
                    value.getClass().getName().compareTo(other.value.getClass().getName());
            return byClass != 0 ? byClass : value.compareTo(other.value);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Bucket bucket && compareTo(bucket) == 0;
        }

        @Override
        public int hashCode() {
            return hash;
        }
    }

    private static final class Node<K, V> implements Map.Entry<K, V> {
        private final Bucket bucket;
        private final K key;
        private V value;
        private Node<K, V> olderInBucket;
        private Node<K, V> previous = this;
        private Node<K, V> next = this;

        Node(Bucket bucket, K key, V value) {
            this.bucket = bucket;
            this.key = key;
            this.value = value;
        }

        @Override
        public K getKey() {
            return key;
        }

        @Override
        public V getValue() {
            return value;
        }

        @Override
        public V setValue(V newValue) {
            V old = value;
            value = newValue;
            return old;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Map.Entry<?, ?> entry
                    && Objects.equals(key, entry.getKey())
                    && Objects.equals(value, entry.getValue());
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(key) ^ Objects.hashCode(value);
        }

        @Override
        public String toString() {
            return key + "=" + value;
        }
    }

    OrderedMap() {
        this(true);
    }

    /** @param allowsNull false to throw for null, also in a lookup, as the maps of {@link Map#of} do */
    OrderedMap(boolean allowsNull) {
        ExecutionLimiter.current().allocate(BYTES_PER_MAP);
        this.allowsNull = allowsNull;
    }

    /** Whether a collection is a view of such a map, so that it knows its size. */
    static boolean isView(Collection<?> items) {
        return items instanceof OrderedMap<?, ?>.View<?> || items instanceof OrderedMap<?, ?>.Values;
    }

    /** Calls {@code equals}, after charging for the work that the JDK does in it. */
    static boolean areEqual(Object wanted, Object stored) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.step(STEPS_PER_COMPARISON);
        limiter.scan(limiter.comparedSize(wanted) + limiter.comparedSize(stored));
        return Objects.equals(wanted, stored);
    }

    private <T> T checked(T keyOrValue) {
        return allowsNull ? keyOrValue : Objects.requireNonNull(keyOrValue);
    }

    private Node<K, V> find(Object key) {
        return find(Bucket.of(checked(key)), key);
    }

    private Node<K, V> find(Bucket bucket, Object key) {
        ExecutionLimiter.current().step(STEPS_PER_LOOKUP);
        Node<K, V> node = newestByBucket.get(bucket);
        while (node != null && !areEqual(key, node.key)) {
            node = node.olderInBucket;
        }
        return node;
    }

    private void append(Bucket bucket, K key, V value) {
        ExecutionLimiter.current().allocate(BYTES_PER_ENTRY);
        Node<K, V> node = new Node<>(bucket, key, value);
        node.olderInBucket = newestByBucket.put(bucket, node);
        insertAfter(ends.previous, node);
        size++;
    }

    private void insertAfter(Node<K, V> previous, Node<K, V> node) {
        node.previous = previous;
        node.next = previous.next;
        previous.next.previous = node;
        previous.next = node;
        changes++;
    }

    /** Returns a read-only copy of the first or last entry; null if the map is empty. */
    Map.Entry<K, V> peekAt(End end) {
        return isEmpty() ? null : new AbstractMap.SimpleImmutableEntry<>(nodeAt(end));
    }

    /** Like {@link #peekAt}, and removes the entry. */
    Map.Entry<K, V> pollAt(End end) {
        Map.Entry<K, V> entry = peekAt(end);
        if (entry != null) {
            unlink(nodeAt(end));
        }
        return entry;
    }

    /** Like {@link #put}, and makes the entry the first or last, also if the key was present. */
    V putAt(End end, K key, V value) {
        checked(value);
        Bucket bucket = Bucket.of(checked(key));
        Node<K, V> node = find(bucket, key);
        if (node == null) {
            append(bucket, key, null);
            node = ends.previous;
        }
        if (node != nodeAt(end)) {
            node.previous.next = node.next;
            node.next.previous = node.previous;
            insertAfter(end == End.FIRST ? ends : ends.previous, node);
        }
        return node.setValue(value);
    }

    private Node<K, V> nodeAt(End end) {
        return end == End.FIRST ? ends.next : ends.previous;
    }

    private void unlink(Node<K, V> node) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.step(STEPS_PER_LOOKUP);
        limiter.scan(Sizes.shallow(node.bucket.value()));
        Node<K, V> newer = newestByBucket.get(node.bucket);
        if (newer != node) {
            for (; newer.olderInBucket != node; newer = newer.olderInBucket) {
                limiter.step(1);
            }
            newer.olderInBucket = node.olderInBucket;
        } else if (node.olderInBucket == null) {
            newestByBucket.remove(node.bucket);
        } else {
            newestByBucket.put(node.bucket, node.olderInBucket);
        }
        node.previous.next = node.next;
        node.next.previous = node.previous;
        size--;
        changes++;
    }

    private boolean unlinkIfPresent(Node<K, V> node) {
        if (node != null) {
            unlink(node);
        }
        return node != null;
    }

    private void requireUnchangedSince(int expectedChanges) {
        if (changes != expectedChanges) {
            throw new ConcurrentModificationException();
        }
    }

    @Override
    public int size() {
        return size;
    }

    @Override
    public boolean isEmpty() {
        return size == 0;
    }

    @Override
    public boolean containsKey(Object key) {
        return find(key) != null;
    }

    @Override
    public boolean containsValue(Object value) {
        checked(value);
        for (Node<K, V> node = ends.next; node != ends; node = node.next) {
            if (Objects.equals(value, node.value)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public V get(Object key) {
        return getOrDefault(key, null);
    }

    @Override
    public V getOrDefault(Object key, V otherwise) {
        Node<K, V> node = find(key);
        return node == null ? otherwise : node.value;
    }

    @Override
    public V put(K key, V value) {
        return put(key, value, true);
    }

    @Override
    public V putIfAbsent(K key, V value) {
        return put(key, value, false);
    }

    private V put(K key, V value, boolean replaces) {
        checked(value);
        Bucket bucket = Bucket.of(checked(key));
        Node<K, V> node = find(bucket, key);
        if (node == null) {
            append(bucket, key, value);
            return null;
        }
        return replaces || node.value == null ? node.setValue(value) : node.value;
    }

    @Override
    public void putAll(Map<? extends K, ? extends V> other) {
        for (Map.Entry<? extends K, ? extends V> entry : other.entrySet()) {
            put(entry.getKey(), entry.getValue());
        }
    }

    @Override
    public V remove(Object key) {
        Node<K, V> node = find(key);
        return unlinkIfPresent(node) ? node.value : null;
    }

    @Override
    public boolean remove(Object key, Object value) {
        return unlinkIfPresent(findEntry(key, value));
    }

    private Node<K, V> findEntry(Object key, Object value) {
        Node<K, V> node = find(key);
        return node != null && areEqual(value, node.value) ? node : null;
    }

    @Override
    public V replace(K key, V value) {
        Node<K, V> node = find(key);
        return node == null ? null : node.setValue(value);
    }

    @Override
    public boolean replace(K key, V oldValue, V newValue) {
        Node<K, V> node = findEntry(key, oldValue);
        if (node != null) {
            node.value = newValue;
        }
        return node != null;
    }

    @Override
    public V computeIfAbsent(K key, Function<? super K, ? extends V> function) {
        Objects.requireNonNull(function);
        return update(key, old -> old == null ? function.apply(key) : old, false);
    }

    @Override
    public V computeIfPresent(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function);
        Node<K, V> node = find(key);
        if (node == null || node.value == null) {
            return null;
        }
        return update(node.bucket, key, node, old -> function.apply(key, old), true);
    }

    @Override
    public V compute(K key, BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function);
        return update(key, old -> function.apply(key, old), true);
    }

    @Override
    public V merge(K key, V value, BiFunction<? super V, ? super V, ? extends V> function) {
        Objects.requireNonNull(value);
        Objects.requireNonNull(function);
        return update(key, old -> old == null ? value : function.apply(old, value), true);
    }

    private V update(K key, Function<V, V> function, boolean removesOnNull) {
        Bucket bucket = Bucket.of(checked(key));
        return update(bucket, key, find(bucket, key), function, removesOnNull);
    }

    /** @param node the key's entry, or null */
    private V update(Bucket bucket, K key, Node<K, V> node, Function<V, V> function, boolean removesOnNull) {
        int expectedChanges = changes;
        V value = function.apply(node == null ? null : node.value);
        requireUnchangedSince(expectedChanges);
        if (value == null) {
            unlinkIfPresent(removesOnNull ? node : null);
        } else if (node == null) {
            append(bucket, key, value);
        } else {
            node.value = value;
        }
        return value;
    }

    @Override
    public void forEach(BiConsumer<? super K, ? super V> action) {
        Objects.requireNonNull(action);
        int expectedChanges = changes;
        for (Node<K, V> node = ends.next; node != ends; node = node.next) {
            action.accept(node.key, node.value);
            requireUnchangedSince(expectedChanges);
        }
    }

    @Override
    public void replaceAll(BiFunction<? super K, ? super V, ? extends V> function) {
        Objects.requireNonNull(function);
        int expectedChanges = changes;
        for (Node<K, V> node = ends.next; node != ends; node = node.next) {
            node.value = function.apply(node.key, node.value);
            requireUnchangedSince(expectedChanges);
        }
    }

    @Override
    public void clear() {
        newestByBucket = new HashMap<>(); // clearing the table would take time in proportion to its greatest size
        ends.next = ends;
        ends.previous = ends;
        size = 0;
        changes++;
    }

    @Override
    public Object clone() {
        OrderedMap<K, V> copy = new OrderedMap<>(allowsNull);
        copy.putAll(this);
        return copy;
    }

    @Override
    public Set<K> keySet() {
        return new View<>(Node::getKey, this::find);
    }

    @Override
    public Set<Map.Entry<K, V>> entrySet() {
        return new View<>(
                node -> node,
                item -> item instanceof Map.Entry<?, ?> entry ? findEntry(entry.getKey(), entry.getValue()) : null);
    }

    @Override
    public Collection<V> values() {
        return new Values();
    }

    private final class View<T> extends AbstractSet<T> {
        private final Function<Node<K, V>, T> toElement;
        private final Function<Object, Node<K, V>> finder;

        View(Function<Node<K, V>, T> toElement, Function<Object, Node<K, V>> finder) {
            this.toElement = toElement;
            this.finder = finder;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public Iterator<T> iterator() {
            return new NodeIterator<>(toElement);
        }

        @Override
        public Spliterator<T> spliterator() {
            return Spliterators.spliterator(this, Spliterator.ORDERED);
        }

        @Override
        public boolean contains(Object item) {
            return finder.apply(item) != null;
        }

        @Override
        public boolean remove(Object item) {
            return unlinkIfPresent(finder.apply(item));
        }

        @Override
        public void clear() {
            OrderedMap.this.clear();
        }
    }

    private final class Values extends AbstractCollection<V> {
        @Override
        public int size() {
            return size;
        }

        @Override
        public Iterator<V> iterator() {
            return new NodeIterator<>(Node::getValue);
        }

        @Override
        public Spliterator<V> spliterator() {
            return Spliterators.spliterator(this, Spliterator.ORDERED);
        }

        @Override
        public boolean contains(Object value) {
            return containsValue(value);
        }

        @Override
        public void clear() {
            OrderedMap.this.clear();
        }
    }

    private final class NodeIterator<T> implements Iterator<T> {
        private final Function<Node<K, V>, T> toElement;
        private Node<K, V> next = ends.next;
        private Node<K, V> current;
        private int expectedChanges = changes;

        NodeIterator(Function<Node<K, V>, T> toElement) {
            this.toElement = toElement;
        }

        @Override
        public boolean hasNext() {
            return next != ends;
        }

        @Override
        public T next() {
            requireUnchangedSince(expectedChanges);
            if (next == ends) {
                throw new NoSuchElementException();
            }
            current = next;
            next = next.next;
            return toElement.apply(current);
        }

        @Override
        public void remove() {
            if (current == null) {
                throw new IllegalStateException();
            }
            requireUnchangedSince(expectedChanges);
            unlink(current);
            current = null;
            expectedChanges = changes;
        }
    }
}
