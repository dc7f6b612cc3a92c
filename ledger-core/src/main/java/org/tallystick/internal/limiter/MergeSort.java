package org.tallystick.internal.limiter;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Deterministic, stable sort for contracts. It compares the same pairs in the same order on every JDK, so the result is the
 * same even if a comparator throws or is inconsistent. The JDK's sort may change, and throws for some such comparators.
 */
final class MergeSort {
    private static final int STEPS_PER_MOVE = 6;

    private MergeSort() {}

    /** Returns a sorted copy, charged to this thread's execution limiter. */
    static <T> List<T> sorted(List<T> items, Comparator<? super T> order) {
        ExecutionLimiter limiter = ExecutionLimiter.current();
        limiter.allocate(2 * Sizes.shallow(items));
        List<T> runs = new ArrayList<>(items);
        List<T> merged = new ArrayList<>(items);
        int size = runs.size();
        for (int length = 1; length < size; length *= 2) {
            limiter.step(STEPS_PER_MOVE * size);
            for (int from = 0; from < size; from += 2 * length) {
                merge(runs, merged, from, length, order);
            }
            List<T> spare = runs;
            runs = merged;
            merged = spare;
        }
        return runs;
    }

    /** Merges the run at the given index with the following run. */
    private static <T> void merge(List<T> runs, List<T> merged, int from, int length, Comparator<? super T> order) {
        int middle = Math.min(from + length, runs.size());
        int end = Math.min(middle + length, runs.size());
        int left = from;
        int right = middle;
        for (int next = from; next < end; next++) {
            boolean takesLeft = right == end || (left < middle && order.compare(runs.get(left), runs.get(right)) <= 0);
            merged.set(next, runs.get(takesLeft ? left++ : right++));
        }
    }
}
