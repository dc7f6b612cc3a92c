package org.tallystick.internal.limiter;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Spliterator;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.model.Bytes;

/**
 * Metered replacements for allowed members whose cost cannot be derived from their operands. Each method has the name and
 * semantics of the member that it replaces, takes the receiver as its first argument, and charges the {@link ExecutionLimiter}
 * incrementally. Requires an active limiter.
 */
public final class Replacements {
    private static final int STEPS_PER_ELEMENT = 2;
    private static final Comparator<Object> NATURAL_ORDER = Replacements::compare;

    private Replacements() {}

    @SuppressWarnings("unchecked")
    private static int compare(Object first, Object second) {
        return ((Comparable<Object>) compared(first)).compareTo(second);
    }

    /** Charges for comparing a value. A contract-defined {@code compareTo} is metered as it runs. */
    private static <T> T compared(T value) {
        if (value instanceof CharSequence || value instanceof Bytes) {
            ExecutionLimiter.current().scan(Sizes.shallow(value));
        }
        return value;
    }

    private static <T, K> Function<T, K> comparedResults(Function<T, K> function) {
        return item -> compared(function.apply(item));
    }

    /** For {@link Comparator#naturalOrder}. */
    public static Comparator<Object> naturalOrder() {
        return NATURAL_ORDER;
    }

    /** For {@link Comparator#reverseOrder}. */
    public static Comparator<Object> reverseOrder() {
        return linked(NATURAL_ORDER.reversed());
    }

    /** For {@link Comparator#comparing(Function)}. */
    public static <T> Comparator<T> comparing(Function<T, ?> key) {
        return linked(Comparator.comparing(key, NATURAL_ORDER));
    }

    /** For {@link Comparator#thenComparing(Function)}. */
    public static <T, K extends Comparable<K>> Comparator<T> thenComparing(Comparator<T> first, Function<T, K> key) {
        return linked(first.thenComparing(comparedResults(key)), first);
    }

    /** For {@link Map.Entry#comparingByKey()}. */
    public static <K, V> Comparator<Map.Entry<K, V>> comparingByKey() {
        return linked(Map.Entry.comparingByKey(NATURAL_ORDER));
    }

    /** For {@link Map.Entry#comparingByValue()}. */
    public static <K, V> Comparator<Map.Entry<K, V>> comparingByValue() {
        return linked(Map.Entry.comparingByValue(NATURAL_ORDER));
    }

    /** For {@link java.util.Collections#sort(List)}. */
    public static <T> void sort(List<T> list) {
        sort(list, null);
    }

    /** Replaces {@link List#sort}; see {@link MergeSort}. */
    public static <T> void sort(List<T> list, Comparator<? super T> order) {
        if (list.size() < 2) {
            list.sort(order); // no comparisons, but throws if the list is unmodifiable
            return;
        }
        List<T> sorted = MergeSort.sorted(list, order == null ? NATURAL_ORDER : order);
        for (int i = 0; i < sorted.size(); i++) {
            list.set(i, sorted.get(i));
        }
    }

    /** For {@link Stream#sorted()}. */
    public static <T> Stream<T> sorted(Stream<T> stream) {
        return sorted(stream, NATURAL_ORDER);
    }

    /** For {@link Stream#sorted(Comparator)}. Evaluates the preceding stages eagerly. */
    public static <T> Stream<T> sorted(Stream<T> stream, Comparator<? super T> order) {
        return MergeSort.<T>sorted(stream.toList(), order).stream();
    }

    /** Replaces {@link Collection#stream}. The collection may grow before the stream runs. */
    public static <T> Stream<T> stream(Collection<T> items) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.allocate(Sizes.shallow(items));
        return items.stream().peek(item -> limiter.step(STEPS_PER_ELEMENT));
    }

    /** Replaces {@link Stream#collect(Collector)}, which may fill a sorted set. */
    public static <T> Object collect(Stream<T> stream, Collector<T, ?, ?> collector) {
        return stream.map(Replacements::compared).collect(collector);
    }

    /** For {@link Collectors#mapping}. */
    public static <T, U> Collector<T, ?, ?> mapping(Function<T, U> mapper, Collector<U, ?, ?> next) {
        return linked(Collectors.mapping(comparedResults(mapper), next), next);
    }

    /** Replaces {@link Collectors#groupingBy(Function, Supplier, Collector)}. */
    public static <T, K, D> Collector<T, ?, ?> groupingBy(
            Function<T, K> key, Supplier<Map<K, D>> maps, Collector<T, ?, D> next) {
        Collector<T, ?, D> charging = Collectors.mapping(Replacements::compared, next);
        return linked(Collectors.groupingBy(comparedResults(key), maps, charging), next);
    }

    private static <F> F linked(F function) {
        return linked(function, null);
    }

    @SuppressWarnings("unchecked") // the decorator implements the same interface
    private static <F> F linked(F outer, Object inner) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        return (F) limiter.link(outer, limiter.links(inner));
    }

    /** Replaces {@link Collectors#toMap(Function, Function, BinaryOperator, Supplier)}. */
    public static <T, K, V> Collector<T, ?, ?> toMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge, Supplier<Map<K, V>> maps) {
        return linked(Collectors.toMap(comparedResults(key), value, merge, maps));
    }

    /** For {@link Collectors#joining()}. */
    public static Collector<CharSequence, ?, String> joining() {
        return joining("");
    }

    /** For {@link Collectors#joining(CharSequence)}. */
    public static Collector<CharSequence, ?, String> joining(CharSequence separator) {
        String between = separator.toString();
        ExecutionLimiter.current().allocate(between.length());
        return linked(Collectors.mapping(
                text -> {
                    ExecutionLimiter.current().allocate(Sizes.shallow(text) + between.length());
                    return text;
                },
                Collectors.joining(between)));
    }

    /** Replaces {@link List#subList}; see {@link SubList}. ArrayList is the only growable list available to contracts. */
    public static <T> List<T> subList(List<T> list, int from, int to) {
        return list instanceof ArrayList<T> || list instanceof SubList<T>
                ? new SubList<>(list, from, to)
                : list.subList(from, to);
    }

    /** Replaces {@link List#addAll(Collection)}, whose cost is independent of the target list's size. */
    public static <T> boolean addAll(List<T> list, Collection<T> items) {
        ExecutionLimiter.current().allocate(Sizes.shallow(items));
        return list.addAll(items);
    }

    /** Replaces {@link Collection#size}. A range view of a sorted set or map has to count its elements. */
    public static int size(Collection<?> items) {
        boolean isKnown = items instanceof List<?>
                || items instanceof Deque<?>
                || (items instanceof TreeSet<?> && items.spliterator().hasCharacteristics(Spliterator.SIZED));
        return isKnown ? items.size() : counted(items.size());
    }

    /** For {@link Map#size}. */
    public static int size(Map<?, ?> map) {
        return map instanceof TreeMap<?, ?> ? map.size() : counted(map.size());
    }

    private static int counted(int size) {
        ExecutionLimiter.current().scan((long) Sizes.ELEMENT * size);
        return size;
    }

    /** Replaces {@link String#substring(int, int)}; charges for the substring only. */
    public static String substring(String text, int from, int to) {
        String part = text.substring(from, to);
        ExecutionLimiter.current().allocate(part.length());
        return part;
    }

    /** Replaces {@link Bytes#slice}; charges for the slice only. */
    public static Bytes slice(Bytes bytes, int from, int count) {
        Bytes part = bytes.slice(from, count);
        ExecutionLimiter.current().allocate(count);
        return part;
    }
}
