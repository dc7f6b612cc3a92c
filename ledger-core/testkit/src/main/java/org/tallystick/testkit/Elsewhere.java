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

    private Elsewhere() {}

    /** The wall clock, in milliseconds. */
    public static long now() {
        return later(System.currentTimeMillis());
    }

    /** A reading of a clock, in whatever unit, as it is there. */
    public static long later(long reading) {
        return reading + AHEAD.toMillis();
    }

    /** The same time, clock, set or map as it is there; anything else as it is. */
    public static Object other(Object here) {
        if (here instanceof Clock clock) {
            return Clock.offset(clock, AHEAD);
        } else if (here instanceof Temporal time && time.isSupported(ChronoUnit.DAYS)) {
            return time.plus(AHEAD.toDays(), ChronoUnit.DAYS);
        } else if (here instanceof Temporal time && time.isSupported(ChronoUnit.HALF_DAYS)) {
            return time.plus(1, ChronoUnit.HALF_DAYS);
        } else if (here instanceof ZoneId) {
            return ZoneOffset.ofHours(14);
        } else if (here.getClass() == HashSet.class) {
            return new TurnedSet<>((HashSet<?>) here);
        } else if (here.getClass() == HashMap.class) {
            return new TurnedMap<>((HashMap<?, ?>) here);
        } else if (here instanceof Set<?> set && hasNoOrder(here)) {
            return Collections.unmodifiableSet(new LinkedHashSet<>(reversed(set)));
        } else if (here instanceof Map<?, ?> map && hasNoOrder(here)) {
            Map<Object, Object> turned = new LinkedHashMap<>();
            reversed(map.entrySet()).forEach(entry -> turned.put(entry.getKey(), entry.getValue()));
            return Collections.unmodifiableMap(turned);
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

    /** A hash map that is gone through from behind. */
    public static final class TurnedMap<K, V> extends HashMap<K, V> {
        private static final long serialVersionUID = 1L;

        /** Empty. */
        public TurnedMap() {}

        /** Empty, with room. */
        public TurnedMap(int capacity) {
            super(capacity);
        }

        /** Empty, with room. */
        public TurnedMap(int capacity, float load) {
            super(capacity, load);
        }

        /** A copy. */
        public TurnedMap(Map<? extends K, ? extends V> other) {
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

        private List<Map.Entry<K, V>> turned() {
            return reversed(super.entrySet());
        }

        /** What a part of each entry is; may hold some twice, as the values of a map do. */
        private final class View<T> extends AbstractSet<T> {
            private final Function<Map.Entry<K, V>, T> part;

            View(Function<Map.Entry<K, V>, T> part) {
                this.part = part;
            }

            @Override
            public Iterator<T> iterator() {
                return removing(turned(), part, entry -> TurnedMap.this.remove(entry.getKey()));
            }

            @Override
            public int size() {
                return TurnedMap.this.size();
            }
        }
    }

    /** A hash set that is gone through from behind. */
    public static final class TurnedSet<T> extends HashSet<T> {
        private static final long serialVersionUID = 1L;

        /** Empty. */
        public TurnedSet() {}

        /** Empty, with room. */
        public TurnedSet(int capacity) {
            super(capacity);
        }

        /** Empty, with room. */
        public TurnedSet(int capacity, float load) {
            super(capacity, load);
        }

        /** A copy. */
        public TurnedSet(Collection<? extends T> other) {
            super(other);
        }

        @Override
        public Iterator<T> iterator() {
            List<T> turned = new ArrayList<>();
            super.iterator().forEachRemaining(turned::add);
            Collections.reverse(turned);
            return removing(turned, each -> each, this::remove);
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
            List<T> turned = new ArrayList<>();
            iterator().forEachRemaining(turned::add);
            return turned.toArray(array);
        }
    }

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
