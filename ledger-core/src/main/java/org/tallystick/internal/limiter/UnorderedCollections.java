package org.tallystick.internal.limiter;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/**
 * Substitutes for the members that create a collection whose iteration order Java leaves unspecified. In contract code, maps and
 * sets iterate in insertion order. Each method has the name and semantics of the member that it replaces. Requires an active
 * limiter.
 */
@SuppressWarnings("NonApiType") // the descriptors are those of the JDK's members
public final class UnorderedCollections {
    private UnorderedCollections() {}

    /** For {@link HashMap#HashMap()}. */
    public static <K, V> HashMap<K, V> newHashMap() {
        return CollectionSubstitutes.newLinkedHashMap();
    }

    /** For {@link HashMap#HashMap(int)}. */
    public static <K, V> HashMap<K, V> newHashMap(int capacity) {
        return CollectionSubstitutes.newLinkedHashMap(capacity);
    }

    /** For {@link HashMap#HashMap(Map)}. */
    public static <K, V> HashMap<K, V> newHashMap(Map<K, V> entries) {
        return CollectionSubstitutes.newLinkedHashMap(entries);
    }

    /** For {@link HashSet#HashSet()}. */
    public static <T> HashSet<T> newHashSet() {
        return CollectionSubstitutes.newLinkedHashSet();
    }

    /** For {@link HashSet#HashSet(int)}. */
    public static <T> HashSet<T> newHashSet(int capacity) {
        return CollectionSubstitutes.newLinkedHashSet(capacity);
    }

    /** For {@link HashSet#HashSet(Collection)}. */
    public static <T> HashSet<T> newHashSet(Collection<T> items) {
        return CollectionSubstitutes.newLinkedHashSet(items);
    }

    /** For {@link Map#ofEntries}. */
    public static <K, V> Map<K, V> ofEntries(Map.Entry<K, V>[] entries) {
        Map<K, V> map = new OrderedMap<>(false);
        for (Map.Entry<K, V> entry : entries) {
            if (map.put(entry.getKey(), entry.getValue()) != null) {
                throw new IllegalArgumentException("duplicate key");
            }
        }
        return Collections.unmodifiableMap(map);
    }

    /** For {@link Map#copyOf}. */
    public static <K, V> Map<K, V> copyOf(Map<K, V> entries) {
        Map<K, V> map = new OrderedMap<>(false);
        map.putAll(entries);
        return Collections.unmodifiableMap(map);
    }

    /** For {@link Set#copyOf}. */
    public static <T> Set<T> copyOf(Collection<T> items) {
        Set<T> set = new OrderedSet<>(false);
        set.addAll(items);
        return Collections.unmodifiableSet(set);
    }

    /** For {@link Collectors#toSet}. */
    public static <T> Collector<T, ?, Set<T>> toSet() {
        return Replacements.linked(Collectors.toCollection(OrderedSet::new));
    }

    /** For {@link Collectors#toUnmodifiableSet}. */
    public static <T> Collector<T, ?, Set<T>> toUnmodifiableSet() {
        Collector<T, ?, Set<T>> sets = Collectors.toCollection(() -> new OrderedSet<>(false));
        return Replacements.linked(Collectors.collectingAndThen(sets, Collections::unmodifiableSet));
    }

    /** For {@link Collectors#toMap(Function, Function)}. */
    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(Function<T, K> key, Function<T, V> value) {
        return toMap(key, value, UnorderedCollections::rejectDuplicate);
    }

    /** For {@link Collectors#toMap(Function, Function, BinaryOperator)}. */
    public static <T, K, V> Collector<T, ?, Map<K, V>> toMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        return Replacements.linked(Collectors.toMap(key, value, merge, OrderedMap::new));
    }

    /** For {@link Collectors#toUnmodifiableMap(Function, Function)}. */
    public static <T, K, V> Collector<T, ?, Map<K, V>> toUnmodifiableMap(Function<T, K> key, Function<T, V> value) {
        return toUnmodifiableMap(key, value, UnorderedCollections::rejectDuplicate);
    }

    /** For {@link Collectors#toUnmodifiableMap(Function, Function, BinaryOperator)}. */
    public static <T, K, V> Collector<T, ?, Map<K, V>> toUnmodifiableMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        Collector<T, ?, Map<K, V>> maps = Collectors.toMap(
                Objects.requireNonNull(key),
                Objects.requireNonNull(value),
                Objects.requireNonNull(merge),
                () -> new OrderedMap<>(false));
        return Replacements.linked(Collectors.collectingAndThen(maps, Collections::unmodifiableMap));
    }

    /** The JDK's message would convert the key and the values to strings. */
    @SuppressWarnings({"UnusedVariable", "DoNotCallSuggester"}) // it is a merge function
    private static <V> V rejectDuplicate(V first, V second) {
        throw new IllegalStateException("duplicate key; pass a merge function to toMap");
    }

    /** For {@link Collectors#groupingBy(Function)}. */
    public static <T, K> Collector<T, ?, ?> groupingBy(Function<T, K> key) {
        return groupingBy(key, Collectors.toList());
    }

    /** For {@link Collectors#groupingBy(Function, Collector)}. */
    public static <T, K, D> Collector<T, ?, ?> groupingBy(Function<T, K> key, Collector<T, ?, D> next) {
        return Replacements.groupingBy(key, OrderedMap::new, next);
    }

    /** For {@link PriorityQueue#PriorityQueue(Collection)}. */
    public static <T> PriorityQueue<T> newPriorityQueue(Collection<T> items) {
        PriorityQueue<T> queue = CollectionSubstitutes.newPriorityQueue(CollectionSubstitutes.orderOf(items));
        queue.addAll(items);
        return queue;
    }

    /** Substitutes for the factories of {@link Map}, which have the names and parameters of those of {@link Set}. */
    public static final class Maps {
        private Maps() {}

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of() {
            return ofPairs();
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(K k1, V v1) {
            return ofPairs(k1, v1);
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(K k1, V v1, K k2, V v2) {
            return ofPairs(k1, v1, k2, v2);
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(K k1, V v1, K k2, V v2, K k3, V v3) {
            return ofPairs(k1, v1, k2, v2, k3, v3);
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(K k1, V v1, K k2, V v2, K k3, V v3, K k4, V v4) {
            return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4);
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(K k1, V v1, K k2, V v2, K k3, V v3, K k4, V v4, K k5, V v5) {
            return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5);
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(K k1, V v1, K k2, V v2, K k3, V v3, K k4, V v4, K k5, V v5, K k6, V v6) {
            return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6);
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(
                K k1, V v1, K k2, V v2, K k3, V v3, K k4, V v4, K k5, V v5, K k6, V v6, K k7, V v7) {
            return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7);
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(
                K k1, V v1, K k2, V v2, K k3, V v3, K k4, V v4, K k5, V v5, K k6, V v6, K k7, V v7, K k8, V v8) {
            return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7, k8, v8);
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(
                K k1,
                V v1,
                K k2,
                V v2,
                K k3,
                V v3,
                K k4,
                V v4,
                K k5,
                V v5,
                K k6,
                V v6,
                K k7,
                V v7,
                K k8,
                V v8,
                K k9,
                V v9) {
            return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7, k8, v8, k9, v9);
        }

        /** For {@code Map.of}. */
        public static <K, V> Map<K, V> of(
                K k1,
                V v1,
                K k2,
                V v2,
                K k3,
                V v3,
                K k4,
                V v4,
                K k5,
                V v5,
                K k6,
                V v6,
                K k7,
                V v7,
                K k8,
                V v8,
                K k9,
                V v9,
                K k10,
                V v10) {
            return ofPairs(k1, v1, k2, v2, k3, v3, k4, v4, k5, v5, k6, v6, k7, v7, k8, v8, k9, v9, k10, v10);
        }

        @SuppressWarnings("unchecked") // keys and values alternate
        private static <K, V> Map<K, V> ofPairs(Object... pairs) {
            Map.Entry<?, ?>[] entries = new Map.Entry<?, ?>[pairs.length / 2];
            Arrays.setAll(entries, i -> Map.entry(pairs[2 * i], pairs[2 * i + 1]));
            return ofEntries((Map.Entry<K, V>[]) entries);
        }
    }

    /** Substitutes for the factories of {@link Set}. */
    public static final class Sets {
        private Sets() {}

        /** For {@code Set.of}. */
        public static Set<Object> of() {
            return of(new Object[] {});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(Object e1) {
            return of(new Object[] {e1});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(Object e1, Object e2) {
            return of(new Object[] {e1, e2});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(Object e1, Object e2, Object e3) {
            return of(new Object[] {e1, e2, e3});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(Object e1, Object e2, Object e3, Object e4) {
            return of(new Object[] {e1, e2, e3, e4});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(Object e1, Object e2, Object e3, Object e4, Object e5) {
            return of(new Object[] {e1, e2, e3, e4, e5});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(Object e1, Object e2, Object e3, Object e4, Object e5, Object e6) {
            return of(new Object[] {e1, e2, e3, e4, e5, e6});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(Object e1, Object e2, Object e3, Object e4, Object e5, Object e6, Object e7) {
            return of(new Object[] {e1, e2, e3, e4, e5, e6, e7});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(
                Object e1, Object e2, Object e3, Object e4, Object e5, Object e6, Object e7, Object e8) {
            return of(new Object[] {e1, e2, e3, e4, e5, e6, e7, e8});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(
                Object e1, Object e2, Object e3, Object e4, Object e5, Object e6, Object e7, Object e8, Object e9) {
            return of(new Object[] {e1, e2, e3, e4, e5, e6, e7, e8, e9});
        }

        /** For {@code Set.of}. */
        public static Set<Object> of(
                Object e1,
                Object e2,
                Object e3,
                Object e4,
                Object e5,
                Object e6,
                Object e7,
                Object e8,
                Object e9,
                Object e10) {
            return of(new Object[] {e1, e2, e3, e4, e5, e6, e7, e8, e9, e10});
        }

        /** For {@link Set#of(Object[])}. */
        public static Set<Object> of(Object[] items) {
            Set<Object> set = new OrderedSet<>(false);
            for (Object item : items) {
                if (!set.add(item)) {
                    throw new IllegalArgumentException("duplicate element");
                }
            }
            return Collections.unmodifiableSet(set);
        }
    }
}
