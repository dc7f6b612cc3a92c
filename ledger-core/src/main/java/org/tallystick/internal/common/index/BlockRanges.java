package org.tallystick.internal.common.index;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.api.BlockRange;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;

/** Disjoint ranges of heights, in ascending order. Adjacent ranges stay separate. Immutable. */
public record BlockRanges(List<BlockRange> list) {
    public static final BlockRanges NONE = new BlockRanges(List.of());

    public BlockRanges {
        list = List.copyOf(list);
    }

    public Optional<BlockRange> containing(long height) {
        int index = Collections.binarySearch(
                list, new BlockRange(height, height), Comparator.comparingLong(BlockRange::to));
        int next = index >= 0 ? index : -index - 1;
        return next < list.size() && list.get(next).contains(height) ? Optional.of(list.get(next)) : Optional.empty();
    }

    public boolean contains(long height) {
        return containing(height).isPresent();
    }

    /** Returns the first height at or above the given one that is in no range. */
    public long nextOutside(long height) {
        long next = height;
        for (Optional<BlockRange> range = containing(next); range.isPresent(); range = containing(next)) {
            next = range.get().to() + 1;
        }
        return next;
    }

    /** Returns the highest height of the range that contains the given one, or else that height itself. */
    public long roundUp(long height) {
        return containing(height).map(BlockRange::to).orElse(height);
    }

    /** Returns the height after the last range; 0 if there is none. */
    public long end() {
        return list.isEmpty() ? 0 : list.get(list.size() - 1).to() + 1;
    }

    /** Adds a range above all others. */
    public BlockRanges append(BlockRange range) {
        return new BlockRanges(Stream.concat(list.stream(), Stream.of(range)).toList());
    }

    /** Removes the heights from {@code from} up to, but excluding, {@code end}. */
    public BlockRanges without(long from, long end) {
        List<BlockRange> rest = new ArrayList<>();
        for (BlockRange range : list) {
            if (range.from() < from) {
                rest.add(new BlockRange(range.from(), Math.min(range.to(), from - 1)));
            }
            if (range.to() >= end) {
                rest.add(new BlockRange(Math.max(range.from(), end), range.to()));
            }
        }
        return new BlockRanges(rest);
    }

    public CanonicalWriter write(CanonicalWriter out) {
        out.u32(list.size());
        list.forEach(range -> out.u64(range.from()).u64(range.to()));
        return out;
    }

    public static BlockRanges read(CanonicalReader in) throws MalformedException {
        List<BlockRange> ranges = new ArrayList<>();
        long end = 0;
        for (int left = in.u32("number of ranges", Integer.MAX_VALUE); left > 0; left--) {
            long from = in.u64("lowest height");
            long to = in.u64("highest height");
            if (from < end || to < from || to == Long.MAX_VALUE) {
                throw new MalformedException("ranges of blocks that do not ascend");
            }
            ranges.add(new BlockRange(from, to));
            end = to + 1;
        }
        return new BlockRanges(ranges);
    }
}
