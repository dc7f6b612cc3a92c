package org.tallystick.testkit;

import java.time.Clock;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.Temporal;
import java.util.AbstractSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * What Java gives on another node: clocks are 400 days ahead, and sets and maps without an order of their own have the
 * opposite one. Called by code that {@link ElsewhereLoader} has changed.
 */
public final class Elsewhere {
    private static final Duration AHEAD = Duration.ofDays(400);
    private static final ZoneOffset OTHER_ZONE = ZoneOffset.ofHours(14);

    private Elsewhere() {}

    /** The wall clock, in milliseconds. */
    public static long now() {
        return later(System.currentTimeMillis());
    }

    /** A reading of a clock, in whatever unit, as it is there. */
    public static long later(long reading) {
        return reading + AHEAD.toMillis();
    }

    /** The other node's form of a time, clock, zone, set or map. Any other object is returned unchanged. */
    public static Object other(Object here) {
        if (here instanceof Clock clock) {
            return Clock.offset(clock, AHEAD);
        } else if (here instanceof Temporal time && time.isSupported(ChronoUnit.DAYS)) {
            return time.plus(AHEAD.toDays(), ChronoUnit.DAYS);
        } else if (here instanceof Temporal time && time.isSupported(ChronoUnit.HALF_DAYS)) {
            return time.plus(1, ChronoUnit.HALF_DAYS);
        } else if (here instanceof ZoneId) {
            return OTHER_ZONE;
        } else if (here.getClass() == HashSet.class) {
            return new ReversedSet<>((HashSet<?>) here);
        } else if (here.getClass() == HashMap.class) {
            return new ReversedMap<>((HashMap<?, ?>) here);
        } else if (here instanceof Set<?> set && hasNoOrder(here)) {
            return Collections.unmodifiableSet(new LinkedHashSet<>(reversed(set)));
        } else if (here instanceof Map<?, ?> map && hasNoOrder(here)) {
            Map<Object, Object> backwards = new LinkedHashMap<>();
            reversed(map.entrySet()).forEach(entry -> backwards.put(entry.getKey(), entry.getValue()));
            return Collections.unmodifiableMap(backwards);
        }
        return here;
    }

    private static boolean hasNoOrder(Object collection) {
        return collection.getClass().getName().startsWith("java.util.ImmutableCollections");
    }

    private static <T> List<T> reversed(Collection<T> all) {
        List<T> list = new ArrayList<>(all);
        Collections.reverse(list);
        return list;
    }

    /** A hash map that iterates in the reverse of its usual order. */
    public static final class ReversedMap<K, V> extends HashMap<K, V> {
        private static final long serialVersionUID = 1L;

        /** Stands in for the constructor without parameters. */
        public ReversedMap() {}

        /** Stands in for the constructor with the same parameters. */
        public ReversedMap(int capacity) {
            super(capacity);
        }

        /** Stands in for the constructor with the same parameters. */
        public ReversedMap(int capacity, float load) {
            super(capacity, load);
        }

        /** A copy. */
        public ReversedMap(Map<? extends K, ? extends V> other) {
            super(other);
        }

        @Override
        public Set<Map.Entry<K, V>> entrySet() {
            return new View<>(entry -> entry);
        }

        @Override
        public Set<K> keySet() {
            return new View<>(Map.Entry::getKey);
        }

        @Override
        public Collection<V> values() {
            return new View<>(Map.Entry::getValue);
        }

        @Override
        public void forEach(BiConsumer<? super K, ? super V> action) {
            entrySet().forEach(entry -> action.accept(entry.getKey(), entry.getValue()));
        }

        private List<Map.Entry<K, V>> reversedEntries() {
            return reversed(super.entrySet());
        }

        /** The keys, values or entries of the map, in reverse. For the values it is no true set, as one can occur twice. */
        private final class View<T> extends AbstractSet<T> {
            private final Function<Map.Entry<K, V>, T> part;

            View(Function<Map.Entry<K, V>, T> part) {
                this.part = part;
            }

            @Override
            public Iterator<T> iterator() {
                return removing(reversedEntries(), part, entry -> ReversedMap.this.remove(entry.getKey()));
            }

            @Override
            public int size() {
                return ReversedMap.this.size();
            }
        }
    }

    /** A hash set that iterates in the reverse of its usual order. */
    public static final class ReversedSet<T> extends HashSet<T> {
        private static final long serialVersionUID = 1L;

        /** Stands in for the constructor without parameters. */
        public ReversedSet() {}

        /** Stands in for the constructor with the same parameters. */
        public ReversedSet(int capacity) {
            super(capacity);
        }

        /** Stands in for the constructor with the same parameters. */
        public ReversedSet(int capacity, float load) {
            super(capacity, load);
        }

        /** A copy. */
        public ReversedSet(Collection<? extends T> other) {
            super(other);
        }

        @Override
        public Iterator<T> iterator() {
            List<T> backwards = new ArrayList<>();
            super.iterator().forEachRemaining(backwards::add);
            Collections.reverse(backwards);
            return removing(backwards, each -> each, this::remove);
        }

        @Override
        public Spliterator<T> spliterator() {
            return Spliterators.spliterator(iterator(), size(), Spliterator.DISTINCT);
        }

        @Override
        public Object[] toArray() {
            return toArray(new Object[0]);
        }

        @Override
        public <A> A[] toArray(A[] array) {
            List<T> backwards = new ArrayList<>();
            iterator().forEachRemaining(backwards::add);
            return backwards.toArray(array);
        }
    }

    /** Iterates over a part of each element of a copy, and passes removals on to the original. */
    private static <E, T> Iterator<T> removing(List<E> all, Function<E, T> part, Consumer<E> remover) {
        Iterator<E> each = all.iterator();
        return new Iterator<>() {
            private E last;

            @Override
            public boolean hasNext() {
                return each.hasNext();
            }

            @Override
            public T next() {
                last = each.next();
                return part.apply(last);
            }

            @Override
            public void remove() {
                remover.accept(last);
            }
        };
    }
}
