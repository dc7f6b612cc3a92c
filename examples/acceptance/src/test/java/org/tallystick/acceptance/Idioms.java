package org.tallystick.acceptance;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.tallystick.contract.Call;
import org.tallystick.contract.Reason;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.StateMap;

/** Has the JDK call contract code in many ways, on numbers that follow from a seed. */
public final class Idioms extends RecordContract {
    /** Returns a checksum. Large sizes run out of resource units. */
    public record Compute(int seed, int size) implements Call<Long> {}

    /** Tests the type of a collector. In plain Java, the result would depend on the JDK. */
    public record Inspect() implements Call<Long> {}

    public record Unlucky(long sum) implements Reason {}

    private enum Colour {
        RED,
        GREEN,
        BLUE
    }

    private record Name(String text) {}

    private record Item(Name name, int weight, Optional<Name> alias, Colour colour) implements Comparable<Item> {
        @Override
        public int compareTo(Item other) {
            return ORDER.compare(this, other);
        }
    }

    private static final Comparator<Item> ORDER = Comparator.comparing(Item::colour)
            .thenComparingInt(Item::weight)
            .reversed()
            .thenComparing(item -> item.name().text());

    public Idioms() {
        super("idioms", 1);
        call(Inspect.class, (inspect, context) -> types());
        call(Compute.class, (compute, context) -> {
            List<Item> items = IntStream.range(0, compute.size())
                    .mapToObj(i -> item(compute.seed() * (2 * i + 1)))
                    .toList();
            long sum = search(items) + trees(items) + streams(items);
            require(sum % 7 != 0, new Unlucky(sum));
            return sum;
        });
    }

    private static Item item(int bits) {
        Optional<Name> alias = Optional.of(new Name("alias")).filter(name -> (bits & 64) == 0);
        return new Item(
                new Name("n" + (bits >>> 29)),
                (bits >>> 8) % 5,
                alias,
                List.of(Colour.values()).get((bits >>> 16) % 3));
    }

    private static long search(List<Item> items) {
        long sum = 0;
        for (Item item : items) {
            sum += items.indexOf(item) + Collections.frequency(items, item);
            sum += new StateMap.Entry<>(item, item.name()).equals(new StateMap.Entry<>(items.get(0), new Name("n1")))
                    ? 1
                    : 0;
        }
        List<Item> rest = new ArrayList<>(items);
        rest.removeAll(items.subList(0, 1));
        rest.sort(ORDER);
        return sum + (rest.equals(items) || new ArrayDeque<>(rest).contains(item(7)) ? 1 : 0);
    }

    private static long trees(List<Item> items) {
        TreeMap<Item, Integer> counts = new TreeMap<>();
        items.forEach(item -> counts.merge(item, 1, Integer::sum));
        TreeSet<Item> set = new TreeSet<>(ORDER.reversed());
        set.addAll(counts.descendingKeySet());
        set.removeIf(Predicate.not(item -> item.weight() > 1));
        try {
            return (long) set.tailSet(items.get(0)).size()
                    + counts.subMap(item(3), items.get(0)).size();
        } catch (IllegalArgumentException e) {
            return Collections.max(items).weight();
        }
    }

    private static long streams(List<Item> items) {
        Map<Colour, String> names = items.stream()
                .skip(1)
                .collect(Collectors.groupingBy(
                        Item::colour,
                        () -> new EnumMap<>(Colour.class),
                        Collectors.mapping(item -> item.name().text(), Collectors.joining(","))));
        return String.join(";", names.values())
                        .chars()
                        .filter(letter -> letter > '3')
                        .count()
                + items.stream()
                        .sorted()
                        .dropWhile(item -> item.weight() > 3)
                        .limit(5)
                        .mapToLong(Item::weight)
                        .sum()
                + items.stream()
                        .takeWhile(item -> item.weight() > 0)
                        .min(ORDER)
                        .map(Item::weight)
                        .orElse(0);
    }

    /** The JDK's own collector is a record on Java 25, and not on Java 17. */
    private static long types() {
        Object collector = Collectors.toList();
        Object[] records = new Record[1];
        try {
            System.arraycopy(new Object[] {collector}, 0, records, 0, 1);
            return 2;
        } catch (RuntimeException e) {
            return collector instanceof Record ? 1 : 0;
        }
    }
}
