package org.tallystick.internal.limiter;

import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The source of a stream that joins other streams. It takes one element at a time from them, so a function is called only for
 * the elements that are needed. The JDK's {@code flatMap} evaluates more or fewer of them, depending on its version.
 */
final class FlatSpliterator<T, R> extends Spliterators.AbstractSpliterator<R> {
    private static final int BYTES_PER_STREAM = 192;
    private static final int STEPS_PER_ELEMENT = 24;

    /** Streams can be nested without a frame of contract code between them, so each level counts towards the call depth. */
    private static final int FRAMES = 2;

    private final Spliterator<T> outer;
    private final Function<T, ? extends Stream<R>> mapper;
    private Spliterator<R> inner = Spliterators.emptySpliterator();

    private FlatSpliterator(Spliterator<T> outer, Function<T, ? extends Stream<R>> mapper) {
        super(Long.MAX_VALUE, ORDERED);
        this.outer = outer;
        this.mapper = mapper;
    }

    static <T, R> Stream<R> stream(Stream<T> outer, Function<T, ? extends Stream<R>> mapper) {
        ExecutionLimiter.current().allocate(BYTES_PER_STREAM);
        return StreamSupport.stream(new FlatSpliterator<>(outer.spliterator(), mapper), false);
    }

    @Override
    public boolean tryAdvance(Consumer<? super R> action) {
        ExecutionLimiter limiter = ExecutionLimiter.enter(STEPS_PER_ELEMENT, FRAMES);
        int depth = limiter.depth();
        boolean hasMore = true;
        while (hasMore && !inner.tryAdvance(action)) {
            hasMore = outer.tryAdvance(item -> open(item, limiter));
        }
        limiter.leave(depth, FRAMES);
        return hasMore;
    }

    private void open(T item, ExecutionLimiter limiter) {
        limiter.allocate(BYTES_PER_STREAM);
        Stream<R> stream = mapper.apply(item);
        inner = stream == null ? Spliterators.emptySpliterator() : stream.spliterator();
    }
}
