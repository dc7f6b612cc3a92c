package org.tallystick.internal.limiter;

import java.util.Comparator;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collector;

/**
 * Decorator for a comparator, collector or other function that the JDK has created. It charges each invocation to the limiter of the
 * transaction that makes it, also if the function is a constant. It hides the JDK's class, whose supertypes differ between JDKs,
 * from type tests and casts. Immutable.
 */
public abstract sealed class ComposedFunction {
    private static final int STEPS_PER_INVOCATION = 8;

    private final long links;

    private ComposedFunction(long links) {
        this.links = links;
    }

    /** Decorates a function. An object of the contract's own, as an overriding method may return, is already metered. */
    static Object of(Object function, long links) {
        if (function == null || function.getClass().getClassLoader() != null) {
            return function;
        } else if (function instanceof Comparator<?> comparator) {
            return new MeteredComparator<>(comparator, links);
        } else if (function instanceof Predicate<?> predicate) {
            return new MeteredPredicate<>(predicate, links);
        } else if (function instanceof Function<?, ?> mapper) {
            return new MeteredFunction<>(mapper, links);
        } else if (function instanceof BinaryOperator<?> operator) {
            return new MeteredOperator<>(operator, links);
        } else if (function instanceof Consumer<?> consumer) {
            return new MeteredConsumer<>(consumer, links);
        }
        return new MeteredCollector<>((Collector<?, ?, ?>) function, links);
    }

    final long links() {
        return links;
    }

    final void charge() {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.nest(links);
        limiter.step(STEPS_PER_INVOCATION);
    }

    private static final class MeteredComparator<T> extends ComposedFunction implements Comparator<T> {
        private final Comparator<T> comparator;

        MeteredComparator(Comparator<T> comparator, long links) {
            super(links);
            this.comparator = comparator;
        }

        @Override
        public int compare(T first, T second) {
            charge();
            return comparator.compare(first, second);
        }
    }

    private static final class MeteredPredicate<T> extends ComposedFunction implements Predicate<T> {
        private final Predicate<T> predicate;

        MeteredPredicate(Predicate<T> predicate, long links) {
            super(links);
            this.predicate = predicate;
        }

        @Override
        public boolean test(T item) {
            charge();
            return predicate.test(item);
        }
    }

    private static final class MeteredFunction<T, R> extends ComposedFunction implements Function<T, R> {
        private final Function<T, R> function;

        MeteredFunction(Function<T, R> function, long links) {
            super(links);
            this.function = function;
        }

        @Override
        public R apply(T item) {
            charge();
            return function.apply(item);
        }
    }

    private static final class MeteredOperator<T> extends ComposedFunction implements BinaryOperator<T> {
        private final BinaryOperator<T> operator;

        MeteredOperator(BinaryOperator<T> operator, long links) {
            super(links);
            this.operator = operator;
        }

        @Override
        public T apply(T first, T second) {
            charge();
            return operator.apply(first, second);
        }
    }

    private static final class MeteredConsumer<T> extends ComposedFunction implements Consumer<T> {
        private final Consumer<T> consumer;

        MeteredConsumer(Consumer<T> consumer, long links) {
            super(links);
            this.consumer = consumer;
        }

        @Override
        public void accept(T item) {
            charge();
            consumer.accept(item);
        }
    }

    private static final class MeteredCollector<T, A, R> extends ComposedFunction implements Collector<T, A, R> {
        private final Collector<T, A, R> collector;

        MeteredCollector(Collector<T, A, R> collector, long links) {
            super(links);
            this.collector = collector;
        }

        @Override
        public BiConsumer<A, T> accumulator() {
            BiConsumer<A, T> accumulator = collector.accumulator();
            return (container, item) -> {
                charge();
                accumulator.accept(container, item);
            };
        }

        @Override
        public Supplier<A> supplier() {
            return collector.supplier();
        }

        @Override
        public BinaryOperator<A> combiner() {
            return collector.combiner();
        }

        @Override
        public Function<A, R> finisher() {
            return collector.finisher();
        }

        @Override
        public Set<Characteristics> characteristics() {
            return collector.characteristics();
        }
    }
}
