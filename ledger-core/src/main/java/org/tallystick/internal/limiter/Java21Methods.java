package org.tallystick.internal.limiter;

import java.time.Duration;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.NoSuchElementException;
import java.util.SortedSet;

/**
 * Substitutes for methods that Java 17 lacks, so that a contract compiled for a later release runs on every node. Each has the
 * name and semantics of the method in Java 21, and takes the receiver as its first argument.
 */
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
