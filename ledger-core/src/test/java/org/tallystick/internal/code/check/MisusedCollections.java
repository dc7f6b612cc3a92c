package org.tallystick.internal.code.check;

import java.time.Month;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Records what the running JDK does where Java promises nothing, so that JDKs can be compared. */
final class MisusedCollections {
    private static final List<Month> MONTHS = List.of(Month.values()).subList(1, 6);

    private final StringBuilder record = new StringBuilder();

    /** A collection to go through, and the one behind it. */
    private record Source(Collection<Month> view, Collection<Month> backing) {
        static Source of(Collection<Month> both) {
            return new Source(both, both);
        }
    }

    /** For every collection, way through it and change on the way: what was seen, what was thrown, and what is left. */
    String changedOnTheWay() {
        for (Supplier<Source> maker : sources()) {
            for (BiConsumer<Collection<Month>, Predicate<Month>> way : ways()) {
                for (Consumer<Collection<Month>> change : changes()) {
                    for (Month at : List.of(Month.FEBRUARY, Month.MAY, Month.JUNE)) {
                        record(maker.get(), way, change, at);
                    }
                }
            }
        }
        return record.toString();
    }

    private void record(
            Source source,
            BiConsumer<Collection<Month>, Predicate<Month>> way,
            Consumer<Collection<Month>> change,
            Month at) {
        List<Month> seen = new ArrayList<>();
        attempt(() -> way.accept(source.view(), month -> {
            if (month == at && !seen.contains(at)) {
                change.accept(source.backing());
            }
            return seen.add(month) && month == Month.MARCH;
        }));
        attempt(() -> record.append(seen).append(source.backing()).append(source.view()));
        record.append('\n');
    }

    private void attempt(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException e) {
            record.append(JdkBehaviour.catchableAs(e.getClass()));
        }
    }

    private static List<Supplier<Source>> sources() {
        return List.of(
                () -> Source.of(new ArrayList<>(MONTHS)),
                () -> Source.of(new ArrayList<>(MONTHS).subList(0, 4)),
                () -> Source.of(Arrays.asList(MONTHS.toArray(Month[]::new))),
                () -> Source.of(new ArrayDeque<>(MONTHS)),
                () -> Source.of(new TreeSet<>(MONTHS)),
                () -> Source.of(new TreeSet<>(MONTHS).descendingSet()),
                () -> Source.of(EnumSet.copyOf(MONTHS)),
                () -> Source.of(filled(new TreeMap<>()).keySet()),
                () -> Source.of(filled(new TreeMap<>()).values()),
                () -> Source.of(filled(new TreeMap<>()).headMap(Month.JULY).values()),
                () -> Source.of(filled(new EnumMap<>(Month.class)).keySet()),
                () -> Source.of(filled(new EnumMap<>(Month.class)).values()),
                () -> Source.of(MONTHS),
                () -> Source.of(MONTHS.stream().toList()),
                () -> Source.of(MONTHS.stream().collect(Collectors.toList())),
                () -> Source.of(Collections.singletonList(Month.MAY)),
                () -> Source.of(Collections.emptyList()),
                () -> {
                    List<Month> all = new ArrayList<>(MONTHS);
                    return new Source(all.subList(0, 4), all);
                },
                () -> {
                    List<Month> all = new ArrayList<>(MONTHS);
                    return new Source(Collections.unmodifiableList(all), all);
                },
                () -> {
                    TreeSet<Month> all = new TreeSet<>(MONTHS);
                    return new Source(all.headSet(Month.JULY), all);
                });
    }

    private static <M extends Map<Month, Month>> M filled(M map) {
        MONTHS.forEach(month -> map.put(month, month));
        return map;
    }

    @SuppressWarnings("ReturnValueIgnored")
    private static List<BiConsumer<Collection<Month>, Predicate<Month>>> ways() {
        return List.of(
                (all, visit) -> {
                    for (Month month : all) {
                        visit.test(month);
                    }
                },
                (all, visit) -> all.forEach(visit::test),
                Collection::removeIf,
                (all, visit) -> all.stream().filter(visit).toList(),
                (all, visit) -> all.stream().filter(visit).limit(3).toList(),
                (all, visit) -> ((List<Month>) all).replaceAll(month -> visit.test(month) ? Month.JULY : month),
                (all, visit) -> {
                    Stream<Month> early = all.stream();
                    visit.test(Month.MAY);
                    early.forEach(visit::test);
                });
    }

    private static List<Consumer<Collection<Month>>> changes() {
        return List.of(
                all -> all.add(Month.DECEMBER),
                all -> all.addAll(List.of()),
                all -> all.addAll(List.of(Month.values())),
                all -> all.remove(Month.APRIL),
                all -> all.remove(Month.DECEMBER),
                all -> all.removeIf(month -> month == Month.FEBRUARY),
                all -> all.removeIf(month -> false),
                all -> all.removeAll(List.of(Month.JUNE)),
                all -> all.retainAll(MONTHS),
                Collection::clear,
                all -> ((List<Month>) all).set(3, Month.JANUARY),
                all -> ((List<Month>) all).replaceAll(month -> month),
                all -> ((List<Month>) all).sort(Comparator.reverseOrder()),
                all -> Collections.reverse((List<Month>) all));
    }

    /**
     * Records the compared pairs and results of the JDK methods that the execution limiter does not replace, given an
     * inconsistent comparator. A throwing comparator therefore throws at the same pair.
     */
    String withoutAnOrder() {
        Comparator<Integer> none = (a, b) -> {
            record.append(a).append('?').append(b).append(' ');
            return (a * 31 + b * 17) % 7 - 3;
        };
        List<Integer> numbers =
                IntStream.range(0, 40).map(n -> n * 37 % 41).boxed().toList();
        TreeMap<Integer, Integer> map = new TreeMap<>(none);
        TreeSet<Integer> set = new TreeSet<>(none);
        set.addAll(numbers);
        for (Integer n : numbers) {
            List<Supplier<Object>> members = List.of(
                    () -> map.put(n, n),
                    () -> map.putIfAbsent(n + 1, n),
                    () -> map.merge(n + 2, n, Integer::sum),
                    () -> map.compute(n + 3, (key, value) -> key),
                    () -> map.computeIfAbsent(n + 4, key -> key),
                    () -> map.computeIfPresent(n, (key, value) -> key),
                    () -> map.remove(n / 2),
                    () -> map.getOrDefault(n, 0),
                    () -> Arrays.asList(map.floorKey(n), map.ceilingKey(n), map.lowerKey(n), map.higherKey(n)),
                    () -> map.subMap(n, n + 9).firstKey(),
                    () -> map.descendingMap().headMap(n, true).isEmpty(),
                    () -> set.tailSet(n).contains(n + 1),
                    () -> set.remove(n + 20));
            members.forEach(member -> attempt(() -> record.append(member.get())));
        }
        record.append(Collections.max(numbers, none)).append(Collections.min(numbers, none));
        record.append(numbers.stream().max(none)).append(numbers.stream().min(none));
        record.append(set.equals(new TreeSet<>(set))).append(map.equals(new TreeMap<>(map)));
        return record.append(set.removeAll(numbers)).append(set).append(map).toString();
    }
}
