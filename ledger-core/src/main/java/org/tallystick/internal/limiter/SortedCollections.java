package org.tallystick.internal.limiter;

import java.util.Collection;
import java.util.Comparator;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Substitutes for the constructors of sorted sets and maps, which give every tree a metered comparator. A charge at the call site
 * cannot see all that a tree compares: a range view compares its bounds again on each use. Requires an active limiter.
 */
@SuppressWarnings("NonApiType") // the descriptors are those of the JDK's members
public final class SortedCollections {
    private static final int STEPS_PER_COMPARISON = 4;

    /** One instance, so that the JDK copies one tree into another without comparing. */
    private static final Comparator<Object> NATURAL_ORDER = (first, second) -> {
        ExecutionLimiter.current().step(STEPS_PER_COMPARISON);
        return Replacements.naturalOrder().compare(first, second);
    };

    private SortedCollections() {}

    /** For {@link TreeSet#TreeSet()}. */
    public static <T> TreeSet<T> newTreeSet() {
        return new TreeSet<>(NATURAL_ORDER);
    }

    /** For {@link TreeSet#TreeSet(Comparator)}. */
    public static <T> TreeSet<T> newTreeSet(Comparator<? super T> order) {
        return order == null ? newTreeSet() : new TreeSet<>(order);
    }

    /** For {@link TreeSet#TreeSet(Collection)}. */
    public static <T> TreeSet<T> newTreeSet(Collection<T> items) {
        TreeSet<T> tree = newTreeSet();
        tree.addAll(items);
        return tree;
    }

    /** For {@link TreeSet#TreeSet(SortedSet)}. */
    public static <T> TreeSet<T> newTreeSet(SortedSet<T> items) {
        TreeSet<T> tree = newTreeSet(items.comparator());
        tree.addAll(items);
        return tree;
    }

    /** For {@link TreeMap#TreeMap()}. */
    public static <K, V> TreeMap<K, V> newTreeMap() {
        return new TreeMap<>(NATURAL_ORDER);
    }

    /** For {@link TreeMap#TreeMap(Comparator)}. */
    public static <K, V> TreeMap<K, V> newTreeMap(Comparator<? super K> order) {
        return order == null ? newTreeMap() : new TreeMap<>(order);
    }

    /** For {@link TreeMap#TreeMap(Map)}. */
    public static <K, V> TreeMap<K, V> newTreeMap(Map<K, V> entries) {
        TreeMap<K, V> tree = newTreeMap();
        tree.putAll(entries);
        return tree;
    }

    /** For {@link TreeMap#TreeMap(SortedMap)}. */
    public static <K, V> TreeMap<K, V> newTreeMap(SortedMap<K, V> entries) {
        TreeMap<K, V> tree = newTreeMap(entries.comparator());
        tree.putAll(entries);
        return tree;
    }
}
