package org.tallystick.internal.brake;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/** A part of an ArrayList. Adding to it or removing from it moves the rest of the list, which the brake is charged for. */
final class SubList<T> extends AbstractList<T> implements RandomAccess {
    private final List<T> whole;
    private final List<T> part;

    /** The parts between this one and the whole, each of which learns of a change. */
    private final int parents;

    SubList(List<T> list, int from, int to) {
        if (list instanceof SubList<T> parent) {
            whole = parent.whole;
            part = parent.part.subList(from, to);
            parents = parent.parents + 1;
        } else {
            whole = list;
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
        Brake.current().scan((long) Sizes.ELEMENT * (whole.size() + parents));
        modCount++;
    }
}
