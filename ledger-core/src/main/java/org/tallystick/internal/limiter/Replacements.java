package org.tallystick.internal.limiter;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.List;
import java.util.ListIterator;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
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
    static <T> T compared(T value) {
        // Tests for classes only: a failed test for an interface takes longer than most comparisons.
        if (value instanceof String
                || value instanceof StringBuilder
                || value instanceof Bytes
                || value instanceof BigInteger
                || value instanceof BigDecimal) {
            ExecutionLimiter limiter = ExecutionLimiter.current();
            limiter.scan(Sizes.shallow(value));
            if (value instanceof BigDecimal) {
                limiter.beforeComparingDecimal();
            }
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
        if (list instanceof LinkedList<T>) {
            ListIterator<T> position = list.listIterator();
            for (T item : sorted) {
                position.next();
                position.set(item);
            }
            return;
        }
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

    /** Meters a function that the JDK has composed of the given parts. */
    @SuppressWarnings("unchecked") // the decorator implements the same interface
    static <F> F linked(F outer, Object... parts) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        long links = 0;
        for (Object part : parts) {
            links += limiter.links(part);
        }
        return (F) limiter.link(outer, links);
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

    /** Replaces {@link List#subList}; see {@link SubList}. These are the only growable lists available to contracts. */
    public static <T> List<T> subList(List<T> list, int from, int to) {
        return list instanceof ArrayList<T> || list instanceof LinkedList<T> || list instanceof SubList<T>
                ? new SubList<>(list, from, to)
                : list.subList(from, to);
    }

    /** For {@link Collections#unmodifiableList}, which must not wrap a {@link ReversedList}. */
    public static <T> List<T> unmodifiableList(List<T> list) {
        return list instanceof ReversedList<T> view
                ? new ReversedList<>(Collections.unmodifiableList(view.original()))
                : Collections.unmodifiableList(list);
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
                || items instanceof PriorityQueue<?>
                || items instanceof OrderedSet<?>
                || OrderedMap.isView(items)
                || (items instanceof TreeSet<?> && items.spliterator().hasCharacteristics(Spliterator.SIZED));
        return isKnown ? items.size() : counted(items.size());
    }

    /** For {@link Map#size}. */
    public static int size(Map<?, ?> map) {
        return map instanceof TreeMap<?, ?> || map instanceof OrderedMap<?, ?> ? map.size() : counted(map.size());
    }

    private static int counted(int size) {
        ExecutionLimiter.current().scan((long) Sizes.ELEMENT * size);
        return size;
    }

    /** Replaces {@link Iterable#iterator}; see {@link MeteredIterator}. */
    public static <T> Iterator<T> iterator(Iterable<T> items) {
        return MeteredIterator.of(items, items.iterator());
    }

    /** Replaces {@link Collection#containsAll}. */
    public static boolean containsAll(Collection<?> receiver, Collection<?> items) {
        chargeSearches(receiver, items);
        return receiver.containsAll(items);
    }

    /** Replaces {@link Collection#retainAll}. */
    public static boolean retainAll(Collection<?> receiver, Collection<?> items) {
        if (isHashed(items)) {
            chargeSearches(items, receiver);
        } else {
            chargeAllPairs(receiver, items);
        }
        return receiver.retainAll(items);
    }

    /** Replaces {@link Collection#removeAll}. The JDK's sets search the larger operand, even if that is a list. */
    public static boolean removeAll(Collection<?> receiver, Collection<?> items) {
        if (isHashed(receiver) && (isHashed(items) || items instanceof List<?>)) {
            chargeSearches(receiver, items);
            boolean isChanged = false;
            for (Object item : items.toArray()) { // it may be a view of the receiver
                isChanged |= receiver.remove(item);
            }
            return isChanged;
        } else if (isHashed(items) && !(receiver instanceof Set<?>)) {
            chargeSearches(items, receiver);
        } else {
            chargeAllPairs(receiver, items);
        }
        return receiver.removeAll(items);
    }

    /** Charges for searching a collection for each element of another. A hash set charges for its own comparisons. */
    static void chargeSearches(Collection<?> searched, Collection<?> wanted) {
        if (isHashed(searched)) {
            ExecutionLimiter limiter = ExecutionLimiter.current();
            limiter.scan(limiter.searchedSize(wanted));
        } else {
            chargeAllPairs(searched, wanted);
        }
    }

    /** The same as the charge {@code product} of the allow list. */
    private static void chargeAllPairs(Collection<?> receiver, Collection<?> argument) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        long ofArgument = ExecutionLimiter.product(0, limiter.searchedSize(argument));
        limiter.scan(ExecutionLimiter.product(ofArgument, limiter.searchedSize(receiver)));
    }

    private static boolean isHashed(Collection<?> items) {
        return items instanceof OrderedSet<?> || (items instanceof Set<?> && OrderedMap.isView(items));
    }

    /** Replaces {@link Object#getClass}. The classes of the JDK's collections and of lambdas differ between nodes. */
    public static Class<?> getClass(Object value) {
        ValueKind kind = ValueKind.of(value);
        if (kind.isPlain() || kind.isMetered() || value instanceof Enum<?> || CoreRecords.isInstance(value)) {
            return value.getClass();
        }
        throw ExecutionLimiter.current()
                .unsupported("calls getClass on " + ValueKind.describe(value) + "; use instanceof");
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
