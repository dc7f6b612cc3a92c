package org.tallystick.internal.limiter;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.NoSuchElementException;
import java.util.SortedSet;
import org.tallystick.internal.limiter.OrderedMap.End;

/**
 * Substitutes for methods that Java 17 lacks, so that a contract compiled for a later release runs on every node. Each has the
 * name and semantics of the method in Java 21, and takes the receiver as its first argument.
 */
@SuppressWarnings("NonApiType") // a substitute takes the type that declares the method
public final class Java21Methods {
    private Java21Methods() {}

    /** For {@code List.getFirst}. */
    public static <T> T getFirst(List<T> list) {
        return list.get(requireElement(list, 0));
    }

    /** For {@code List.getLast}. */
    public static <T> T getLast(List<T> list) {
        return list.get(requireElement(list, list.size() - 1));
    }

    /** For {@code List.addFirst}. */
    public static <T> void addFirst(List<T> list, T item) {
        list.add(0, item);
    }

    /** For {@code List.addLast}. */
    public static <T> void addLast(List<T> list, T item) {
        list.add(item);
    }

    /** For {@code List.removeFirst}. */
    public static <T> T removeFirst(List<T> list) {
        return remove(list, 0);
    }

    /** For {@code List.removeLast}. */
    public static <T> T removeLast(List<T> list) {
        return remove(list, list.size() - 1);
    }

    private static <T> T remove(List<T> list, int index) {
        if (list.isEmpty()) {
            list.clear(); // throws first if the list is unmodifiable
        }
        return list.remove(requireElement(list, index));
    }

    private static int requireElement(List<?> list, int index) {
        if (list.isEmpty()) {
            throw new NoSuchElementException();
        }
        return index;
    }

    /** For {@code List.reversed}, but read-only. */
    public static <T> List<T> reversed(List<T> list) {
        return list instanceof ReversedList<T> view ? view.original() : new ReversedList<>(list);
    }

    /** For {@code NavigableSet.reversed}. */
    public static <T> NavigableSet<T> reversed(NavigableSet<T> set) {
        return set.descendingSet();
    }

    /** For {@code NavigableMap.reversed}. */
    public static <K, V> NavigableMap<K, V> reversed(NavigableMap<K, V> map) {
        return map.descendingMap();
    }

    /** For {@code SortedSet.getFirst}. */
    public static <T> T getFirst(SortedSet<T> set) {
        return set.first();
    }

    /** For {@code SortedSet.getLast}. */
    public static <T> T getLast(SortedSet<T> set) {
        return set.last();
    }

    /** For {@code NavigableSet.removeFirst}. */
    public static <T> T removeFirst(NavigableSet<T> set) {
        T first = set.first();
        set.pollFirst();
        return first;
    }

    /** For {@code NavigableSet.removeLast}. */
    public static <T> T removeLast(NavigableSet<T> set) {
        T last = set.last();
        set.pollLast();
        return last;
    }

    /** For {@code LinkedHashMap.firstEntry}. */
    public static <K, V> Map.Entry<K, V> firstEntry(LinkedHashMap<K, V> map) {
        return ordered(map).peekAt(End.FIRST);
    }

    /** For {@code LinkedHashMap.pollFirstEntry}. */
    public static <K, V> Map.Entry<K, V> pollFirstEntry(LinkedHashMap<K, V> map) {
        return ordered(map).pollAt(End.FIRST);
    }

    /** For {@code LinkedHashMap.putFirst}. */
    public static <K, V> V putFirst(LinkedHashMap<K, V> map, K key, V value) {
        return ordered(map).putAt(End.FIRST, key, value);
    }

    /** For {@code LinkedHashSet.getFirst}. */
    public static <T> T getFirst(LinkedHashSet<T> set) {
        return keyOf(ordered(set).peekAt(End.FIRST));
    }

    /** For {@code LinkedHashSet.removeFirst}. */
    public static <T> T removeFirst(LinkedHashSet<T> set) {
        return keyOf(ordered(set).pollAt(End.FIRST));
    }

    /** For {@code LinkedHashSet.addFirst}. */
    public static <T> void addFirst(LinkedHashSet<T> set, T item) {
        ordered(set).putAt(End.FIRST, item, true);
    }

    /** For {@code LinkedHashMap.lastEntry}. */
    public static <K, V> Map.Entry<K, V> lastEntry(LinkedHashMap<K, V> map) {
        return ordered(map).peekAt(End.LAST);
    }

    /** For {@code LinkedHashMap.pollLastEntry}. */
    public static <K, V> Map.Entry<K, V> pollLastEntry(LinkedHashMap<K, V> map) {
        return ordered(map).pollAt(End.LAST);
    }

    /** For {@code LinkedHashMap.putLast}. */
    public static <K, V> V putLast(LinkedHashMap<K, V> map, K key, V value) {
        return ordered(map).putAt(End.LAST, key, value);
    }

    /** For {@code LinkedHashSet.getLast}. */
    public static <T> T getLast(LinkedHashSet<T> set) {
        return keyOf(ordered(set).peekAt(End.LAST));
    }

    /** For {@code LinkedHashSet.removeLast}. */
    public static <T> T removeLast(LinkedHashSet<T> set) {
        return keyOf(ordered(set).pollAt(End.LAST));
    }

    /** For {@code LinkedHashSet.addLast}. */
    public static <T> void addLast(LinkedHashSet<T> set, T item) {
        ordered(set).putAt(End.LAST, item, true);
    }

    /** Contract code can obtain no other {@link LinkedHashMap}. */
    private static <K, V> OrderedMap<K, V> ordered(LinkedHashMap<K, V> map) {
        return (OrderedMap<K, V>) map;
    }

    private static <T> OrderedMap<T, Boolean> ordered(LinkedHashSet<T> set) {
        return ((OrderedSet<T>) set).map();
    }

    private static <T> T keyOf(Map.Entry<T, ?> entry) {
        if (entry == null) {
            throw new NoSuchElementException();
        }
        return entry.getKey();
    }

    /** For {@code Duration.isPositive}. */
    public static boolean isPositive(Duration duration) {
        return !duration.isNegative() && !duration.isZero();
    }

    /** For {@code Math.ceilDiv(int, int)}. */
    public static int ceilDiv(int dividend, int divisor) {
        return (int) ceilDiv((long) dividend, (long) divisor);
    }

    /** For {@code Math.ceilDiv(long, int)}. */
    public static long ceilDiv(long dividend, int divisor) {
        return ceilDiv(dividend, (long) divisor);
    }

    /** For {@code Math.ceilDiv(long, long)}. */
    public static long ceilDiv(long dividend, long divisor) {
        return Math.floorDiv(dividend, divisor) + (dividend % divisor == 0 ? 0 : 1);
    }

    /** For {@code Math.ceilMod(long, long)}. */
    public static long ceilMod(long dividend, long divisor) {
        return dividend - ceilDiv(dividend, divisor) * divisor;
    }

    /** For {@code Math.clamp(long, int, int)}. */
    public static int clamp(long value, int min, int max) {
        return (int) clamp(value, (long) min, (long) max);
    }

    /** For {@code Math.clamp(long, long, long)}. */
    public static long clamp(long value, long min, long max) {
        if (min > max) {
            throw new IllegalArgumentException("the minimum " + min + " exceeds the maximum " + max);
        }
        return Math.max(min, Math.min(value, max));
    }
}
