package org.tallystick.internal.limiter;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * Metered view of part of an ArrayList or a LinkedList. Insertions and removals shift the rest of the list, which is charged to the execution
 * limiter.
 */
final class SubList<T> extends AbstractList<T> implements RandomAccess {
    private final List<T> backingList;
    private final List<T> part;

    /** The number of views between this one and the backing list, each of which is updated on a change. */
    private final int parents;

    SubList(List<T> list, int from, int to) {
        if (list instanceof SubList<T> parent) {
            backingList = parent.backingList;
            part = parent.part.subList(from, to);
            parents = parent.parents + 1;
        } else {
            backingList = list;
            part = list.subList(from, to);
            parents = 0;
        }
    }

    @Override
    public int size() {
        return part.size();
    }

    @Override
    public T get(int index) {
        return part.get(index);
    }

    @Override
    public T set(int index, T item) {
        return part.set(index, item);
    }

    @Override
    public void add(int index, T item) {
        beforeResizing();
        part.add(index, item);
    }

    @Override
    public T remove(int index) {
        beforeResizing();
        return part.remove(index);
    }

    @Override
    protected void removeRange(int from, int to) {
        beforeResizing();
        part.subList(from, to).clear();
    }

    private void beforeResizing() {
        ExecutionLimiter.current().scan((long) Sizes.ELEMENT * (backingList.size() + parents));
        modCount++;
    }
}
