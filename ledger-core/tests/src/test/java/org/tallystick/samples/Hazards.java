package org.tallystick.samples;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collector;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractRevert;
import org.tallystick.contract.Query;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;
import org.tallystick.model.MaxBytes;
import org.tallystick.model.MaxItems;

/** A contract that passes verification, but would loop forever or exhaust memory without the execution limiter. */
@SuppressWarnings({"Finally", "finally", "InfiniteRecursion", "ModifiedButNotUsed", "CollectionIncompatibleType"})
public final class Hazards extends RecordContract {
    /** What goes wrong. */
    public enum Hazard {
        LOOP,
        LOOP_WITH_FINALLY_THAT_RETURNS,
        LOOP_THAT_CATCHES,
        LOOP_OVER_JDK_WORK,
        LOOP_OVER_EQUAL_RECORDS,
        HEAVY_COMPARATOR,
        HEAVY_COMPARATOR_OF_A_TREE,
        CONSTANT_COMPARATOR,
        COMPARATOR_OF_CONSTANTS,
        STREAM_STAGES,
        COMPOSED_PREDICATE,
        COMPOSED_COLLECTOR,
        RECURSION,
        RECURSION_THROUGH_A_STREAM,
        RECURSION_WITH_FINALLY,
        LIST_THAT_HOLDS_ITSELF,
        LIST_THAT_DOUBLES,
        RANGE,
        HUGE_ARRAY,
        NESTED_ARRAYS,
        ARRAYS_BY_REFERENCE,
        CAPACITY_BY_REFERENCE,
        TEXT_THAT_DOUBLES,
        BUILDER_THAT_DOUBLES,
        COPIES,
        EXCEPTIONS,
        ENCODING,
        REASON
    }

    /** Runs into a hazard. */
    public record Run(Hazard hazard) implements Call<Long> {}

    /** The same as a query. */
    public record Ask(Hazard hazard) implements Query<Long> {}

    /** Goes round a loop, and ends. */
    public record Spin(long rounds) implements Call<Long> {}

    /** Takes its time while it is decoded. */
    public record Slow(long rounds) implements Call<Long> {
        /** Goes round a loop. */
        public Slow {
            spin(rounds);
        }
    }

    /** Small in memory, and huge when it is encoded. */
    public record Texts(List<String> texts) {}

    /** Small in memory, and huge when it is printed. */
    public record Wordy(@MaxItems(1) List<@MaxBytes(1) String> words) implements Reason {}

    private static final Comparator<Integer> HEAVY = Comparator.comparingLong(number -> number + spin(10_000));
    private static final Comparator<Integer> LONG_CHAIN = chainOf((unusedFirst, unusedSecond) -> 0);

    private final StateMap<Long, Texts> table = unorderedTable("table", Long.class, Texts.class);

    /** Registers the rules. */
    public Hazards() {
        super("hazards", 1);
        call(Run.class, (run, context) -> run(run.hazard()));
        call(Spin.class, (spin, context) -> spin(spin.rounds()));
        call(Slow.class, (slow, context) -> 0L);
        query(Ask.class, (ask, state) -> run(ask.hazard()));
    }

    private long run(Hazard hazard) throws ContractRevert {
        return switch (hazard) {
            case LOOP -> spin(Long.MAX_VALUE);
            case LOOP_WITH_FINALLY_THAT_RETURNS -> swallow();
            case LOOP_THAT_CATCHES -> retry();
            case LOOP_OVER_JDK_WORK -> search();
            case LOOP_OVER_EQUAL_RECORDS -> compare();
            case HEAVY_COMPARATOR -> numbers().sorted(HEAVY).toList().size();
            case HEAVY_COMPARATOR_OF_A_TREE ->
                numbers()
                        .collect(Collectors.toCollection(() -> new TreeSet<>(HEAVY)))
                        .size();
            case CONSTANT_COMPARATOR -> numbers().max(LONG_CHAIN).orElseThrow();
            case COMPARATOR_OF_CONSTANTS -> chainOf(LONG_CHAIN).compare(1, 2);
            case STREAM_STAGES ->
                repeated(numbers(), stream -> stream.skip(1)).toList().size();
            case COMPOSED_PREDICATE ->
                numbers().anyMatch(Hazards.<Predicate<Integer>>repeated(n -> false, Predicate::negate)) ? 1 : 0;
            case COMPOSED_COLLECTOR ->
                numbers()
                        .collect(Hazards.<Collector<Integer, ?, Long>>repeated(
                                Collectors.counting(), inner -> Collectors.mapping(n -> n, inner)));
            case RECURSION -> descend(0);
            case RECURSION_THROUGH_A_STREAM -> descendInStream(0);
            case RECURSION_WITH_FINALLY -> descendTwice();
            case LIST_THAT_HOLDS_ITSELF -> cycle();
            case LIST_THAT_DOUBLES -> doubled().equals(doubled()) ? 1 : 0;
            case RANGE -> LongStream.range(0, Long.MAX_VALUE).map(Math::abs).sum();
            case HUGE_ARRAY -> new long[Integer.MAX_VALUE - 8].length;
            case NESTED_ARRAYS -> new byte[100_000][100_000][0].length;
            case ARRAYS_BY_REFERENCE -> made(long[]::new);
            case CAPACITY_BY_REFERENCE -> made(ArrayList::new);
            case TEXT_THAT_DOUBLES -> doubleText();
            case BUILDER_THAT_DOUBLES -> doubleBuilder();
            case COPIES -> Arrays.copyOf(new long[1], Integer.MAX_VALUE - 8).length;
            case EXCEPTIONS -> hoardExceptions();
            case ENCODING -> table.encode(new Texts(manyTimes(longText()))).size();
            case REASON -> throw new ContractRevert(new Wordy(manyTimes(longText())));
        };
    }

    private static Stream<Integer> numbers() {
        return IntStream.range(0, 100_000).boxed();
    }

    private static Comparator<Integer> chainOf(Comparator<Integer> link) {
        return repeated(link, chain -> chain.thenComparing(link));
    }

    private static <T> T repeated(T first, UnaryOperator<T> extend) {
        T last = first;
        for (int i = 0; i < 64; i++) {
            last = extend.apply(last);
        }
        return last;
    }

    private static long spin(long rounds) {
        long sum = 0;
        for (long i = 0; i < rounds; i++) {
            sum += i;
        }
        return sum;
    }

    private static long swallow() {
        try {
            return spin(Long.MAX_VALUE);
        } finally {
            return 1;
        }
    }

    private static long retry() {
        for (long divisor = 0; ; ) {
            try {
                return 1 / divisor;
            } catch (ArithmeticException e) {
                divisor *= 2;
            }
        }
    }

    private static long search() {
        List<String> many = manyTimes("a");
        return manyTimes("b").stream().filter(many::contains).count();
    }

    private static long compare() {
        Texts first = new Texts(manyTimes(longText()));
        return first.equals(new Texts(manyTimes(longText()))) ? 1 : 0;
    }

    private static long descend(long depth) {
        return descend(depth + 1) + 1;
    }

    private static long descendInStream(long depth) {
        return LongStream.rangeClosed(depth, depth)
                .map(Hazards::descendInStream)
                .sum();
    }

    private static long descendTwice() {
        try {
            return descendTwice();
        } finally {
            descendTwice();
        }
    }

    private static long cycle() {
        List<Object> first = new ArrayList<>();
        List<Object> second = new ArrayList<>();
        first.add(second);
        second.add(first);
        return first.equals(second) ? 1 : 0;
    }

    private static List<Object> doubled() {
        List<Object> list = List.of();
        for (int i = 0; i < 60; i++) {
            list = List.of(list, list);
        }
        return list;
    }

    private static long made(IntFunction<Object> maker) {
        return maker.apply(Integer.MAX_VALUE - 8) == null ? 0 : 1;
    }

    private static long doubleText() {
        String text = "a";
        while (!text.isEmpty()) {
            text = text + text;
        }
        return 0;
    }

    private static long doubleBuilder() {
        StringBuilder text = new StringBuilder("a");
        while (text.length() > 0) {
            text.append(text.toString());
        }
        return 0;
    }

    private static long hoardExceptions() {
        List<Exception> hoard = new ArrayList<>();
        while (hoard.size() < Integer.MAX_VALUE) {
            hoard.add(new IllegalStateException("kept"));
        }
        return 0;
    }

    private static String longText() {
        String text = "a";
        for (int i = 0; i < 15; i++) {
            text = text + text;
        }
        return text;
    }

    private static List<String> manyTimes(String text) {
        return IntStream.range(0, 60_000).mapToObj(i -> text).toList();
    }
}
