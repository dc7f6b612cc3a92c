package org.tallystick.internal.limiter;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.ListIterator;
import java.util.Objects;
import java.util.RandomAccess;

/**
 * Read-only view of a list in reverse order. No view of a list wraps it, since a deep chain of views would overflow the stack at
 * a different point on each node: its reverse is the original, and its sublist is the reverse of the original's.
 */
final class ReversedList<T> extends AbstractList<T> implements RandomAccess {
    private final List<T> original;

    ReversedList(List<T> original) {
        this.original = Objects.requireNonNull(original);
    }

    List<T> original() {
        return original;
    }

    @Override
    public int size() {
        return original.size();
    }

    @Override
    public T get(int index) {
        int size = size();
        return original.get(size - 1 - Objects.checkIndex(index, size));
    }

    /** Uses the original's iterator, which detects a concurrent modification. */
    @Override
    public Iterator<T> iterator() {
        ListIterator<T> backwards = original.listIterator(size());
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return backwards.hasPrevious();
            }

            @Override
            public T next() {
                return backwards.previous();
            }

            @Override
            public void remove() {
                throw readOnly();
            }
        };
    }

    @Override
    public List<T> subList(int from, int to) {
        int size = size();
        Objects.checkFromToIndex(from, to, size);
        return new ReversedList<>(Replacements.subList(original, size - to, size - from));
    }

    @Override
    public T set(int index, T item) {
        throw readOnly();
    }

    @Override
    public void add(int index, T item) {
        throw readOnly();
    }

    @Override
    public T remove(int index) {
        throw readOnly();
    }

    /** Aborts the call, since a handler for an exception would run where plain Java changes the list. */
    private static ExecutionLimitError readOnly() {
        return ExecutionLimiter.current()
                .unsupported("changes the read-only view that reversed() returns; change the original list, or a copy");
    }
}
