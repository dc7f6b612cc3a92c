package org.tallystick.storage.rocksdb;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.LevelMetaData;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SizeApproximationFlag;
import org.rocksdb.Slice;
import org.rocksdb.SstFileMetaData;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreReader.Range;
import org.tallystick.spi.storage.WriteBatch;

/**
 * Estimates how much of a column family is garbage, from metadata that RocksDB has in memory.
 *
 * @param emptyRange the range in which its rows were deleted, if the caller knows it
 * @param levels its SST files by level, from level 0
 * @param bufferedBytes the size of its write buffer
 * @param deletedBytes the size of its deleted rows
 */
record ColumnUsage(
        ColumnFamily column,
        Optional<Range> emptyRange,
        List<List<SstFileMetaData>> levels,
        long bufferedBytes,
        long deletedBytes) {
    private static final byte[] LOWEST_KEY = {};

    static ColumnUsage of(Database database, ColumnFamily column, Optional<Range> emptyRange) throws RocksDBException {
        RocksDB rocks = database.rocks();
        ColumnFamilyHandle handle = database.column(column);
        List<List<SstFileMetaData>> levels = rocks.getColumnFamilyMetaData(handle).levels().stream()
                .map(LevelMetaData::files)
                .toList();
        long entries = rocks.getLongProperty(handle, "rocksdb.num-entries-active-mem-table");
        long deletions = rocks.getLongProperty(handle, "rocksdb.num-deletes-active-mem-table");
        long buffered = database.bufferedBytes(column);
        long deleted = emptyRange.isPresent()
                ? sizeOf(rocks, handle, emptyRange.get())
                : deletedByCount(levels, buffered, entries, deletions);
        return new ColumnUsage(column, emptyRange, levels, buffered, deleted);
    }

    private static long sizeOf(RocksDB rocks, ColumnFamilyHandle handle, Range range) {
        try (Slice from = new Slice(range.from());
                Slice to = new Slice(range.to())) {
            return rocks.getApproximateSizes(
                            handle,
                            List.of(new org.rocksdb.Range(from, to)),
                            SizeApproximationFlag.INCLUDE_FILES,
                            SizeApproximationFlag.INCLUDE_MEMTABLES)[0];
        }
    }

    /** Assumes that deleted rows have the average size. RocksDB loads the counts of files gradually, newest first. */
    private static long deletedByCount(
            List<List<SstFileMetaData>> levels, long bufferedBytes, long bufferedEntries, long bufferedDeletions) {
        double bytes = bufferedBytes;
        double countedBytes = bufferedBytes;
        double entries = bufferedEntries;
        double deletions = bufferedDeletions;
        for (List<SstFileMetaData> level : levels) {
            for (SstFileMetaData file : level) {
                bytes += file.size();
                countedBytes += file.numEntries() == 0 ? 0 : file.size();
                entries += file.numEntries();
                deletions += file.numDeletions();
            }
        }
        if (deletions == 0) {
            return 0;
        }
        double rows = entries * bytes / countedBytes - deletions;
        return (long) (bytes * Math.min(1, deletions / Math.max(1, rows)));
    }

    long sortedBytes() {
        return levels.stream().mapToLong(ColumnUsage::bytesOf).sum();
    }

    long bytes() {
        return sortedBytes() + bufferedBytes;
    }

    /** An upper bound on the size of old values, in a column whose rows are overwritten: as much as the upper levels hold. */
    long overwrittenBytes() {
        return switch (column) {
            case META, STATE, LARGE_VALUES, BUCKETS -> bytes() - bytesOf(lastLevel());
            default -> 0;
        };
    }

    private List<SstFileMetaData> lastLevel() {
        return levels.get(levels.size() - 1);
    }

    private static long bytesOf(List<SstFileMetaData> files) {
        return files.stream().mapToLong(SstFileMetaData::size).sum();
    }

    /** Returns whether a file below level 0 lies entirely in the empty range. */
    boolean hasEmptyFile() {
        return emptyRange.isPresent()
                && levels.stream().skip(1).flatMap(List::stream).anyMatch(this::isInEmptyRange);
    }

    private boolean isInEmptyRange(SstFileMetaData file) {
        Range range = emptyRange.orElseThrow();
        return Arrays.compareUnsigned(file.smallestKey(), range.from()) >= 0
                && Arrays.compareUnsigned(file.largestKey(), range.to()) < 0;
    }

    /**
     * Returns the key ranges, with inclusive ends, of disjoint runs of small files in the last level.
     *
     * @param files the number of adjacent files in a run
     * @param maxFileBytes the size of the largest file that counts as small
     */
    List<Range> runsOfSmallFiles(int files, long maxFileBytes) {
        List<SstFileMetaData> level = lastLevel();
        List<Range> runs = new ArrayList<>();
        int first = 0;
        for (int i = 0; i < level.size(); i++) {
            if (level.get(i).size() > maxFileBytes) {
                first = i + 1;
            } else if (i + 1 - first == files) {
                runs.add(new Range(level.get(first).smallestKey(), level.get(i).largestKey()));
                first = i + 1;
            }
        }
        return runs;
    }

    /** Splits the keys that need compaction into ranges with about the given bytes in the last level. */
    List<Range> slices(long maxBytes) {
        byte[] highest = new byte[WriteBatch.MAX_KEY];
        Arrays.fill(highest, (byte) 0xFF);
        Range all = emptyRange.orElse(new Range(LOWEST_KEY, highest));
        List<Range> slices = new ArrayList<>();
        byte[] from = all.from();
        long bytes = 0;
        for (SstFileMetaData file : lastLevel()) {
            if (Arrays.compareUnsigned(file.smallestKey(), all.to()) >= 0) {
                break;
            } else if (bytes >= maxBytes && Arrays.compareUnsigned(file.smallestKey(), from) > 0) {
                slices.add(new Range(from, file.smallestKey()));
                from = file.smallestKey();
                bytes = 0;
            }
            bytes += file.size();
        }
        slices.add(new Range(from, all.to()));
        return slices;
    }
}
