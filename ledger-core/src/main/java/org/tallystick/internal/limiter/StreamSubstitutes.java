package org.tallystick.internal.limiter;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.LongFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Substitutes for members of streams and collectors that the JDK implements with hash codes, with a version-specific number of
 * calls, or with unbounded work. Each method has the name and semantics of the member that it replaces, and takes the receiver
 * as its first argument. Requires an active limiter.
 */
public final class StreamSubstitutes {
    private static final int BYTES_PER_CONTAINER = 64;
    private static final int STEPS_PER_ELEMENT = 16;
    private static final int STEPS_PER_COMPARISON = 2;

    private StreamSubstitutes() {}

    /** For {@link Stream#count}. Unlike the JDK's, it always evaluates the preceding stages. */
    public static long count(Stream<?> stream) {
        return stream.filter(item -> true).count();
    }

    /** For {@link IntStream#count}. */
    public static long count(IntStream stream) {
        return stream.filter(number -> true).count();
    }

    /** For {@link LongStream#count}. */
    public static long count(LongStream stream) {
        return stream.filter(number -> true).count();
    }

    /** For {@link Stream#findAny}. */
    public static <T> Optional<T> findAny(Stream<T> stream) {
        return stream.findFirst();
    }

    /** For {@link Stream#distinct}. */
    public static <T> Stream<T> distinct(Stream<T> stream) {
        Set<T> seen = new OrderedSet<>();
        return stream.filter(seen::add);
    }

    /** For {@link IntStream#distinct}. */
    public static IntStream distinct(IntStream stream) {
        Set<Integer> seen = new OrderedSet<>();
        return stream.filter(seen::add);
    }

    /** For {@link LongStream#distinct}. */
    public static LongStream distinct(LongStream stream) {
        Set<Long> seen = new OrderedSet<>();
        return stream.filter(seen::add);
    }

    /** For {@link IntStream#sorted}. Evaluates the preceding stages eagerly. */
    public static IntStream sorted(IntStream stream) {
        int[] numbers = stream.toArray();
        chargeSort(numbers.length);
        Arrays.sort(numbers);
        return Arrays.stream(numbers);
    }

    /** For {@link LongStream#sorted}. Evaluates the preceding stages eagerly. */
    public static LongStream sorted(LongStream stream) {
        long[] numbers = stream.toArray();
        chargeSort(numbers.length);
        Arrays.sort(numbers);
        return Arrays.stream(numbers);
    }

    private static void chargeSort(int count) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.allocate(ExecutionLimiter.arraySize(Sizes.ELEMENT, count));
        limiter.step(STEPS_PER_COMPARISON * count * (Integer.SIZE - Integer.numberOfLeadingZeros(count)));
    }

    /** For {@link Stream#toArray(IntFunction)}. The generator is called after the preceding stages. */
    public static Object[] toArray(Stream<?> stream, IntFunction<Object[]> generator) {
        Object[] items = stream.toArray();
        Object[] array = generator.apply(items.length);
        if (array.length != items.length) {
            throw new IllegalStateException("the generator returns an array of another length");
        }
        System.arraycopy(items, 0, array, 0, items.length);
        return array;
    }

    /** For {@link Stream#flatMap}. */
    public static <T, R> Stream<R> flatMap(Stream<T> stream, Function<T, Stream<R>> mapper) {
        return FlatSpliterator.stream(stream, Objects.requireNonNull(mapper));
    }

    /** For {@link IntStream#flatMap}. */
    public static IntStream flatMap(IntStream stream, IntFunction<IntStream> mapper) {
        return flatMapToInt(stream.boxed(), mapper::apply);
    }

    /** For {@link LongStream#flatMap}. */
    public static LongStream flatMap(LongStream stream, LongFunction<LongStream> mapper) {
        return flatMapToLong(stream.boxed(), mapper::apply);
    }

    /** For {@link Stream#flatMapToInt}. */
    public static <T> IntStream flatMapToInt(Stream<T> stream, Function<T, IntStream> mapper) {
        return flatMap(stream, mapper.andThen(numbers -> numbers == null ? null : numbers.boxed()))
                .mapToInt(Integer::intValue);
    }

    /** For {@link Stream#flatMapToLong}. */
    public static <T> LongStream flatMapToLong(Stream<T> stream, Function<T, LongStream> mapper) {
        return flatMap(stream, mapper.andThen(numbers -> numbers == null ? null : numbers.boxed()))
                .mapToLong(Long::longValue);
    }

    /** For {@link Stream#concat}. */
    public static <T> Stream<T> concat(Stream<T> first, Stream<T> second) {
        return flatMap(List.of(first, second).stream(), Function.identity());
    }

    /** For {@link IntStream#concat}. */
    public static IntStream concat(IntStream first, IntStream second) {
        return flatMapToInt(List.of(first, second).stream(), Function.identity());
    }

    /** For {@link LongStream#concat}. */
    public static LongStream concat(LongStream first, LongStream second) {
        return flatMapToLong(List.of(first, second).stream(), Function.identity());
    }

    /** For {@link Stream#iterate(Object, UnaryOperator)}. */
    public static <T> Stream<T> iterate(T seed, UnaryOperator<T> next) {
        return iterate(seed, item -> true, next);
    }

    /** For {@link Stream#iterate(Object, Predicate, UnaryOperator)}. */
    public static <T> Stream<T> iterate(T seed, Predicate<T> hasNext, UnaryOperator<T> next) {
        return StreamSupport.stream(new IteratingSpliterator<>(seed, hasNext, next), false);
    }

    /** For {@link IntStream#iterate(int, IntUnaryOperator)}. */
    public static IntStream iterate(int seed, IntUnaryOperator next) {
        return iterate(seed, number -> true, next);
    }

    /** For {@link IntStream#iterate(int, IntPredicate, IntUnaryOperator)}. */
    public static IntStream iterate(int seed, IntPredicate hasNext, IntUnaryOperator next) {
        Spliterator<Integer> numbers = new IteratingSpliterator<>(seed, hasNext::test, next::applyAsInt);
        return StreamSupport.stream(numbers, false).mapToInt(Integer::intValue);
    }

    /** For {@link Stream#generate}. */
    public static <T> Stream<T> generate(Supplier<T> supplier) {
        Objects.requireNonNull(supplier);
        return iterate(supplier, same -> same).map(Supplier::get);
    }

    /** For {@link Collectors#joining(CharSequence, CharSequence, CharSequence)}. */
    public static Collector<CharSequence, ?, String> joining(
            CharSequence separator, CharSequence prefix, CharSequence suffix) {
        ExecutionLimiter.current().allocate(Sizes.shallow(prefix) + Sizes.shallow(suffix));
        String before = prefix.toString();
        String after = suffix.toString();
        return collectingAndThen(Replacements.joining(separator), text -> {
            ExecutionLimiter.current().allocate((long) before.length() + text.length() + after.length());
            return before + text + after;
        });
    }

    /** For {@link Collectors#collectingAndThen}. */
    public static <T, A, R, S> Collector<T, A, S> collectingAndThen(Collector<T, A, R> next, Function<R, S> finisher) {
        Objects.requireNonNull(finisher);
        Function<R, S> metered = result -> {
            ExecutionLimiter.current().step(STEPS_PER_ELEMENT);
            return finisher.apply(result);
        };
        return Replacements.linked(Collectors.collectingAndThen(next, metered), next);
    }

    /** For {@link Collectors#flatMapping}. */
    public static <T, U, A, R> Collector<T, A, R> flatMapping(Function<T, Stream<U>> mapper, Collector<U, A, R> next) {
        BiConsumer<A, U> accumulator = next.accumulator();
        BiConsumer<A, T> flattening = (container, item) -> flatMap(Stream.of(item), mapper)
                .forEach(part -> accumulator.accept(container, Replacements.compared(part)));
        return Replacements.linked(Collector.of(next.supplier(), flattening, next.combiner(), next.finisher()), next);
    }

    /** For {@link Collectors#partitioningBy(Predicate)}. */
    public static <T> Collector<T, ?, ?> partitioningBy(Predicate<T> predicate) {
        return partitioningBy(predicate, Collectors.toList());
    }

    /** For {@link Collectors#partitioningBy(Predicate, Collector)}. */
    public static <T, A, R> Collector<T, ?, Map<Boolean, R>> partitioningBy(
            Predicate<T> predicate, Collector<T, A, R> next) {
        Collector<T, ?, Map<Boolean, R>> partitioning = Collectors.collectingAndThen(
                Collectors.partitioningBy(predicate, withMeteredContainers(next)), parts -> {
                    Map<Boolean, R> map = new OrderedMap<>();
                    map.put(false, parts.get(false));
                    map.put(true, parts.get(true));
                    return Collections.unmodifiableMap(map);
                });
        return Replacements.linked(partitioning, next);
    }

    /** For {@link Collectors#teeing}. */
    public static <T, A, B, R> Collector<T, ?, R> teeing(
            Collector<T, ?, A> first, Collector<T, ?, B> second, BiFunction<A, B, R> merger) {
        return Replacements.linked(
                Collectors.teeing(withMeteredContainers(first), withMeteredContainers(second), merger), first, second);
    }

    /** Nested collectors that each create two containers would create exponentially many, even for no elements. */
    private static <T, A, R> Collector<T, A, R> withMeteredContainers(Collector<T, A, R> collector) {
        Supplier<A> supplier = collector.supplier();
        Supplier<A> metered = () -> {
            ExecutionLimiter.current().allocate(BYTES_PER_CONTAINER);
            return supplier.get();
        };
        return Collector.of(metered, collector.accumulator(), collector.combiner(), collector.finisher());
    }

    /** The source of an {@code iterate} stream, which charges for each element as if it were collected. */
    private static final class IteratingSpliterator<T> extends Spliterators.AbstractSpliterator<T> {
        private final Predicate<T> hasNext;
        private final UnaryOperator<T> next;
        private T current;
        private boolean isStarted;
        private boolean isFinished;

        IteratingSpliterator(T seed, Predicate<T> hasNext, UnaryOperator<T> next) {
            super(Long.MAX_VALUE, ORDERED);
            this.current = seed;
            this.hasNext = Objects.requireNonNull(hasNext);
            this.next = Objects.requireNonNull(next);
        }

        @Override
        public boolean tryAdvance(Consumer<? super T> action) {
            if (isFinished) {
                return false;
            }
            ExecutionLimiter limiter = ExecutionLimiter.current();
            limiter.step(STEPS_PER_ELEMENT);
            limiter.allocate(Sizes.BOXED_ELEMENT);
            current = isStarted ? next.apply(current) : current;
            isStarted = true;
            isFinished = !hasNext.test(current);
            if (!isFinished) {
                action.accept(current);
            }
            return !isFinished;
        }
    }
}
