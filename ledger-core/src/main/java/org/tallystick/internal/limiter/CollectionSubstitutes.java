package org.tallystick.internal.limiter;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.SortedSet;
import java.util.function.IntFunction;

/**
 * Substitutes for members of collections and arrays. Each method has the name and semantics of the member that it replaces, and
 * takes the receiver as its first argument. Requires an active limiter.
 */
@SuppressWarnings({"NonApiType", "JdkObsolete"}) // the descriptors are those of the JDK's members
public final class CollectionSubstitutes {
    private CollectionSubstitutes() {}

    /** For {@link LinkedHashMap#LinkedHashMap()}. */
    public static <K, V> LinkedHashMap<K, V> newLinkedHashMap() {
        return new OrderedMap<>();
    }

    /** For {@link LinkedHashMap#LinkedHashMap(int)}. */
    public static <K, V> LinkedHashMap<K, V> newLinkedHashMap(int capacity) {
        requireCapacity(capacity);
        return new OrderedMap<>();
    }

    /** For {@link LinkedHashMap#LinkedHashMap(Map)}. */
    public static <K, V> LinkedHashMap<K, V> newLinkedHashMap(Map<K, V> entries) {
        LinkedHashMap<K, V> map = new OrderedMap<>();
        map.putAll(entries);
        return map;
    }

    /** For {@link LinkedHashSet#LinkedHashSet()}. */
    public static <T> LinkedHashSet<T> newLinkedHashSet() {
        return new OrderedSet<>();
    }

    /** For {@link LinkedHashSet#LinkedHashSet(int)}. */
    public static <T> LinkedHashSet<T> newLinkedHashSet(int capacity) {
        requireCapacity(capacity);
        return new OrderedSet<>();
    }

    /** For {@link LinkedHashSet#LinkedHashSet(Collection)}. */
    public static <T> LinkedHashSet<T> newLinkedHashSet(Collection<T> items) {
        LinkedHashSet<T> set = new OrderedSet<>();
        set.addAll(items);
        return set;
    }

    private static void requireCapacity(int capacity) {
        if (capacity < 0) {
            throw new IllegalArgumentException("the capacity is negative");
        }
    }

    /** For {@link List#copyOf}. Some JDKs first call {@code isEmpty}, which runs the comparator of a range view. */
    @SuppressWarnings("unchecked")
    public static <T> List<T> copyOf(Collection<T> items) {
        return items instanceof List<T> ? List.copyOf(items) : List.of((T[]) items.toArray());
    }

    /** For {@link Collections#singleton}. */
    public static <T> Set<T> singleton(T item) {
        return Collections.unmodifiableSet(newLinkedHashSet(Collections.singletonList(item)));
    }

    /** For {@link Collections#singletonMap}. */
    public static <K, V> Map<K, V> singletonMap(K key, V value) {
        Map<K, V> map = new OrderedMap<>();
        map.put(key, value);
        return Collections.unmodifiableMap(map);
    }

    /** For {@link Collections#nCopies}. */
    public static List<Object> nCopies(int count, Object item) {
        requireCapacity(count);
        Object[] copies = new Object[count];
        Arrays.fill(copies, item);
        return Collections.unmodifiableList(Arrays.asList(copies));
    }

    /** For {@link Collections#addAll}, whose cost is independent of the target's size. */
    public static <T> boolean addAll(Collection<T> target, T[] items) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.allocate(limiter.deepSize(items));
        boolean isChanged = false;
        for (T item : items) {
            isChanged |= target.add(item);
        }
        return isChanged;
    }

    /** For {@link Collections#disjoint}. */
    public static boolean disjoint(Collection<?> first, Collection<?> second) {
        boolean searchesFirst = first instanceof Set<?>;
        Collection<?> searched = searchesFirst ? first : second;
        Collection<?> wanted = searchesFirst ? second : first;
        Replacements.chargeSearches(searched, wanted);
        for (Object item : wanted) {
            if (searched.contains(item)) {
                return false;
            }
        }
        return true;
    }

    /** For {@link Collections#reverseOrder(Comparator)}. */
    public static <T> Comparator<? super T> reverseOrder(Comparator<T> order) {
        return Replacements.linked(Collections.reverseOrder(orNatural(order)), order);
    }

    /** For {@link Map#remove(Object, Object)}. */
    public static boolean remove(Map<?, ?> map, Object key, Object value) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.scan(limiter.deepSize(key) + limiter.comparedSize(value));
        return map.remove(key, value);
    }

    /** For {@link Collection#toArray(IntFunction)}. The JDK's would expose the mutable entries of an unmodifiable map. */
    public static Object[] toArray(Collection<?> items, IntFunction<Object[]> generator) {
        return items.toArray(generator.apply(0));
    }

    /** For {@link Deque#descendingIterator}. */
    public static <T> Iterator<T> descendingIterator(Deque<T> items) {
        return MeteredIterator.of(items, items.descendingIterator());
    }

    /** For {@link LinkedList#LinkedList()}. */
    public static <T> LinkedList<T> newLinkedList() {
        return new MeteredLinkedList<>();
    }

    /** For {@link LinkedList#LinkedList(Collection)}. */
    public static <T> LinkedList<T> newLinkedList(Collection<T> items) {
        LinkedList<T> list = new MeteredLinkedList<>();
        list.addAll(items);
        return list;
    }

    /** For {@link PriorityQueue#PriorityQueue()}. */
    public static <T> PriorityQueue<T> newPriorityQueue() {
        return new PriorityQueue<>(orNatural(null));
    }

    /** For {@link PriorityQueue#PriorityQueue(Comparator)}. */
    public static <T> PriorityQueue<T> newPriorityQueue(Comparator<? super T> order) {
        return new PriorityQueue<>(orNatural(order));
    }

    /** Returns the order that a priority queue takes over from a collection, or null. */
    static <T> Comparator<? super T> orderOf(Collection<T> items) {
        if (items instanceof SortedSet<T> set) {
            return set.comparator();
        }
        return items instanceof PriorityQueue<T> queue ? queue.comparator() : null;
    }

    /** The JDK's own natural order would not charge for comparing long strings. */
    private static <T> Comparator<? super T> orNatural(Comparator<? super T> order) {
        return order != null
                ? order
                : Replacements.linked(Comparator.comparing(item -> item, Replacements.naturalOrder()));
    }

    /** For {@link Arrays#sort(Object[])}. */
    public static void sort(Object[] items) {
        sort(items, null);
    }

    /** For {@link Arrays#sort(Object[], Comparator)}. */
    public static <T> void sort(T[] items, Comparator<? super T> order) {
        Replacements.sort(Arrays.asList(items), order);
    }

    /** For {@link Arrays#equals(Object[], Object[])}. */
    public static boolean equals(Object[] first, Object[] second) {
        return OrderedMap.areEqual(
                first == null ? null : Arrays.asList(first), second == null ? null : Arrays.asList(second));
    }

    /** For {@link Arrays#copyOfRange(byte[], int, int)}. */
    public static byte[] copyOfRange(byte[] items, int from, int to) {
        allocateRange(1, from, to);
        return Arrays.copyOfRange(items, from, to);
    }

    /** For {@link Arrays#copyOfRange(int[], int, int)}. */
    public static int[] copyOfRange(int[] items, int from, int to) {
        allocateRange(Sizes.ELEMENT, from, to);
        return Arrays.copyOfRange(items, from, to);
    }

    /** For {@link Arrays#copyOfRange(long[], int, int)}. */
    public static long[] copyOfRange(long[] items, int from, int to) {
        allocateRange(Sizes.ELEMENT, from, to);
        return Arrays.copyOfRange(items, from, to);
    }

    /** For {@link Arrays#copyOfRange(Object[], int, int)}. */
    public static <T> T[] copyOfRange(T[] items, int from, int to) {
        allocateRange(Sizes.ELEMENT, from, to);
        return Arrays.copyOfRange(items, from, to);
    }

    /** Checks the range first, since JDKs do so in different orders. */
    private static void allocateRange(int elementBytes, int from, int to) {
        if (from > to) {
            throw new IllegalArgumentException("the range ends before it starts");
        } else if (from < 0) {
            throw new ArrayIndexOutOfBoundsException(from);
        }
        ExecutionLimiter.current().allocate(ExecutionLimiter.arraySize(elementBytes, to - from));
    }

    /**
     * A linked list that charges for walking to an index. Short walks are free, so the charge does not depend on whether the JDK
     * reaches the elements of a small list, or the ends of a large one, by index or by iterator.
     */
    @SuppressWarnings("serial") // contracts cannot serialise
    private static final class MeteredLinkedList<T> extends LinkedList<T> {
        private static final int FREE_DISTANCE = 16;

        @Override
        public T get(int index) {
            walkTo(index);
            return super.get(index);
        }

        @Override
        public T set(int index, T item) {
            walkTo(index);
            return super.set(index, item);
        }

        @Override
        public ListIterator<T> listIterator(int index) {
            walkTo(index);
            return super.listIterator(index);
        }

        @Override
        public boolean addAll(int index, Collection<? extends T> items) {
            ExecutionLimiter.current().allocate((long) Sizes.BOXED_ELEMENT * items.size());
            return super.addAll(index, items);
        }

        private void walkTo(int index) {
            int distance = index < 0 ? 0 : Math.min(index, size() - index);
            if (distance > FREE_DISTANCE) {
                ExecutionLimiter.current().step(distance);
            }
        }
    }
}
