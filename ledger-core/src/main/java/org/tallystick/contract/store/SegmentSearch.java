package org.tallystick.contract.store;

import java.util.function.LongFunction;
import org.tallystick.contract.store.LogContract.Segment;
import org.tallystick.contract.store.LogContract.Size;

/** Finds the segment with an entry that exists. Each method takes a function that reads a segment by its number. */
final class SegmentSearch {
    /** A segment with its number. */
    record Found(long number, Segment segment) {}

    private SegmentSearch() {}

    /**
     * Binary search, whose reads are part of receipts and proofs. Since every segment has an entry, the initial range is small near
     * the end of the log, and is a single segment if no entries were batched.
     */
    static Found bisect(Size size, long index, LongFunction<Segment> segments) {
        long low = Math.max(0, size.segments() - (size.entries() - index));
        long high = Math.min(index, size.segments() - 1);
        while (low < high) {
            long middle = (low + high + 1) >>> 1;
            if (segments.apply(middle).index() <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return new Found(low, segments.apply(low));
    }

    /**
     * Interpolation search, which takes about three reads where segments have similar sizes. It bisects once after each guess that
     * has not halved the distance to the entry, so uneven sizes cost a logarithmic number of reads.
     */
    static Found interpolate(Size size, long index, LongFunction<Segment> segments) {
        // The segments from low until high have the entries from first until end.
        long low = 0;
        long high = size.segments();
        long first = 0;
        long end = size.entries();
        long nearest = Long.MAX_VALUE;
        boolean isConverging = true;
        while (low < high) {
            long before = index - first;
            long after = end - 1 - index;
            long min = Math.max(low + before / LogContract.MAX_BATCH_SIZE, high - 1 - after);
            long max = Math.min(low + before, high - 1 - after / LogContract.MAX_BATCH_SIZE);
            long guess = low + (long) ((before + 0.5) / (end - first) * (high - low));
            long number = isConverging ? Math.max(min, Math.min(guess, max)) : (min + max) >>> 1;
            Segment segment = segments.apply(number);
            long distance;
            if (index < segment.index()) {
                high = number;
                end = segment.index();
                distance = end - index;
            } else if (index >= segment.index() + segment.count()) {
                low = number + 1;
                first = segment.index() + segment.count();
                distance = index - first + 1;
            } else {
                return new Found(number, segment);
            }
            isConverging = !isConverging || distance <= nearest / 2;
            nearest = Math.min(nearest, distance);
        }
        throw new IllegalStateException("no segment of the log has the entry " + index);
    }
}
