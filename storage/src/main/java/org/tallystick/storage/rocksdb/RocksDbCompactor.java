package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.RocksDBException;
import org.tallystick.spi.storage.ColumnFamily;
import org.tallystick.spi.storage.StoreCompactor;
import org.tallystick.spi.storage.StoreReader.Range;

/**
 * Frees the space of deleted rows, which RocksDB does only when later writes happen to compact their files.
 *
 * <p>A column is compacted once a fixed share of it is garbage, so the bytes written per byte freed do not grow with the store.
 * Where the deleted rows form a known range, only that range is compacted, and its files are merely read. Each step compacts one
 * slice of a column, and only if the disk has space for the output.
 *
 * <p>A pass also merges small files. Every restart or early flush adds one to each column whose keys only ascend, and RocksDB
 * moves a file that overlaps no other to the last level unchanged.
 */
final class RocksDbCompactor implements StoreCompactor, AutoCloseable {
    private static final long MIB = 1L << 20;
    private static final long SLICE_BYTES = 64 * MIB;

    /** The most that a slice writes before RocksDB deletes its input files. */
    private static final long MAX_OUTPUT_BYTES = 512 * MIB;

    /** An empty range of this size is compacted whatever the size of its column. */
    private static final long LARGE_RANGE_BYTES = 256 * MIB;

    /** So many adjacent files of at most {@link #SMALL_FILE_BYTES} are merged into one. */
    private static final int SMALL_FILES_PER_MERGE = 32;

    private static final long SMALL_FILE_BYTES = 256L << 10;

    /** The free space for RocksDB's manifest and other small files. */
    private static final long MIN_FREE_BYTES = 256L << 10;

    /** A store that is open for pruning starts RocksDB's own compactions after this many deletions, if this much space is free. */
    private static final long MANY_ROWS = 1_000_000;

    private static final long AMPLE_BYTES = 1_024 * MIB;

    /** A part of a pass. */
    @FunctionalInterface
    private interface Step {
        Progress run() throws RocksDBException, IOException;
    }

    private final RocksDbStore store;
    private final Database database;
    private final CommitWriter writer;
    private final Path directory;
    private final SpaceReserve reserve;
    private final WriteAheadLogs logs;
    private final Semaphore permit;
    private final long marginBytes;
    private final long sequenceAtOpening;
    private final CompactRangeOptions options = new CompactRangeOptions();
    private volatile boolean isCancelled; // written under this
    private boolean compactsAutomatically;

    RocksDbCompactor(RocksDbStore store, Database database, CommitWriter writer, Path directory) {
        this.store = store;
        this.database = database;
        this.writer = writer;
        this.directory = directory;
        this.reserve = SpaceReserve.in(directory);
        this.logs = new WriteAheadLogs(store, database, writer, directory.resolve("db"));
        this.permit = database.compactionPermit();
        this.marginBytes = database.isForPruning() ? MIN_FREE_BYTES : database.writeBufferBytes();
        this.sequenceAtOpening = database.rocks().getLatestSequenceNumber();
        this.compactsAutomatically = !database.isForPruning();
        options.setExclusiveManualCompaction(false)
                .setBottommostLevelCompaction(CompactRangeOptions.BottommostLevelCompaction.kForceOptimized);
        options.setCanceled(false);
    }

    @Override
    public Pass start(Effort effort, Map<ColumnFamily, Range> emptyRanges) {
        return new CompactionPass(effort, emptyRanges);
    }

    @Override
    public synchronized void cancel() {
        if (!isCancelled) {
            isCancelled = true;
            options.setCanceled(true);
        }
    }

    /** Called under the store's write lock, before the database is closed. Idempotent. */
    @Override
    public void close() {
        cancel();
        if (options.isOwningHandle() && database.isForPruning()) {
            restoreReserve();
        }
        options.close();
    }

    /** Takes back the reserve that opening has released, so that pruning can be repeated. */
    private void restoreReserve() {
        try {
            reserve.resize(neededReserve(), MIN_FREE_BYTES);
        } catch (RocksDBException e) {
            reserve.resize(SpaceReserve.MAX_BYTES, MIN_FREE_BYTES);
        }
    }

    private long neededReserve() throws RocksDBException {
        return SpaceReserve.neededFor(
                database.sum("rocksdb.live-sst-files-size"), database.bufferedBytes() + writer.logBytes());
    }

    private final class CompactionPass implements Pass {
        private final Effort effort;
        private final Map<ColumnFamily, Range> emptyRanges;
        private final Deque<Step> steps = new ArrayDeque<>();
        private boolean lacksSpace;

        CompactionPass(Effort effort, Map<ColumnFamily, Range> emptyRanges) {
            this.effort = effort;
            this.emptyRanges = Map.copyOf(emptyRanges);
            steps.add(() -> store.whileOpen(this::plan));
        }

        @Override
        public Progress step() {
            try {
                if (isCancelled) {
                    throw Failures.closed("the store in " + directory);
                }
                Progress progress =
                        steps.isEmpty() ? Progress.DONE : steps.getFirst().run();
                if (progress == Progress.BUSY || progress == Progress.PINNED) {
                    return progress;
                }
                steps.pollFirst();
                lacksSpace |= progress == Progress.NO_SPACE;
                Progress outcome = lacksSpace ? Progress.NO_SPACE : Progress.DONE;
                return steps.isEmpty() ? outcome : Progress.MORE;
            } catch (RocksDBException e) {
                throw isCancelled
                        ? Failures.closed("the store in " + directory)
                        : Failures.of("cannot compact", directory, e);
            } catch (IOException e) {
                throw Failures.of("cannot compact", directory, e);
            }
        }

        private Progress plan() throws RocksDBException, IOException {
            if (effort != Effort.ROUTINE && fits(writer.logBytes())) {
                writer.drain(); // its deletions count as garbage only once RocksDB has them
            }
            if (database.isForPruning()) {
                dropEmptyFiles();
                if (effort != Effort.FULL) {
                    return Progress.DONE;
                }
            } else if (effort != Effort.ROUTINE || neededReserve() > reserve.sizeInBytes()) {
                reserve.resize(neededReserve(), marginBytes);
            }
            List<ColumnUsage> columns = new ArrayList<>();
            for (ColumnFamily column : ColumnFamily.values()) {
                columns.add(usage(column));
            }
            if (isWorthwhile(columns)) {
                addSteps(columns);
            }
            for (ColumnUsage usage : columns) {
                for (Range run : usage.runsOfSmallFiles(SMALL_FILES_PER_MERGE, SMALL_FILE_BYTES)) {
                    steps.add(() -> store.whileOpen(() -> merge(usage.column(), run)));
                }
            }
            return Progress.DONE;
        }

        private ColumnUsage usage(ColumnFamily column) throws RocksDBException {
            return ColumnUsage.of(database, column, Optional.ofNullable(emptyRanges.get(column)));
        }

        /** Deletes files without writing any. That ignores snapshots, so only a store that is open for pruning does it. */
        private void dropEmptyFiles() throws RocksDBException {
            for (Map.Entry<ColumnFamily, Range> empty : emptyRanges.entrySet()) {
                if (database.oldestSnapshot().isEmpty() && usage(empty.getKey()).hasEmptyFile()) {
                    database.dropFiles(empty.getKey(), empty.getValue());
                }
            }
            long rows = database.rocks().getLatestSequenceNumber() - sequenceAtOpening;
            if (!compactsAutomatically && rows > MANY_ROWS && reserve.usableBytes() > AMPLE_BYTES) {
                compactsAutomatically = true; // or a huge backlog would pile up in level 0
                database.enableAutoCompaction();
            }
        }

        private boolean isWorthwhile(List<ColumnUsage> columns) throws IOException {
            long deleted = columns.stream()
                    .filter(this::hasDeletedRows)
                    .mapToLong(ColumnUsage::deletedBytes)
                    .sum();
            long sorted = columns.stream().mapToLong(ColumnUsage::sortedBytes).sum();
            return switch (effort) {
                case ROUTINE -> deleted >= 8 * MIB;
                case IDLE -> deleted >= MIB / 4 || logs.sizeInBytes() >= Math.max(2 * MIB, sorted / 5);
                case FULL -> true;
            };
        }

        private boolean hasDeletedRows(ColumnUsage usage) {
            return isGarbageShareHigh(usage.deletedBytes(), usage)
                    || (usage.emptyRange().isPresent()
                            && usage.deletedBytes() >= (effort == Effort.FULL ? 1 : LARGE_RANGE_BYTES));
        }

        private boolean isGarbageShareHigh(long garbageBytes, ColumnUsage usage) {
            return garbageBytes > 0 && garbageBytes >= usage.bytes() / (effort == Effort.FULL ? 50 : 5);
        }

        /** Columns with more garbage go first, to make room for the others. */
        private void addSteps(List<ColumnUsage> columns) {
            long sequence = database.rocks().getLatestSequenceNumber();
            boolean freesBuffers = effort != Effort.ROUTINE;
            steps.add(() -> store.whileOpen(
                    () -> database.oldestSnapshot().orElse(sequence) < sequence ? Progress.PINNED : Progress.DONE));
            if (freesBuffers) {
                steps.add(this::shrinkLogs);
            }
            columns.sort(Comparator.comparingLong(ColumnUsage::deletedBytes).reversed());
            for (ColumnUsage usage : columns) {
                if (hasDeletedRows(usage) || (freesBuffers && usage.overwrittenBytes() > usage.bytes() / 5)) {
                    for (Range slice : usage.slices(SLICE_BYTES)) {
                        steps.add(() -> store.whileOpen(() -> compact(usage.column(), slice)));
                    }
                }
            }
            if (freesBuffers && !database.isForPruning()) {
                steps.add(() -> store.whileOpen(() -> {
                    reserve.resize(neededReserve(), marginBytes);
                    return Progress.DONE;
                }));
            }
        }

        /** A store that is open for pruning has nothing to lose by trying, and a flush also drops deleted rows. */
        private Progress shrinkLogs() throws RocksDBException, IOException {
            logs.truncateObsolete();
            if (!database.isForPruning() && !fits(store.whileOpen(database::bufferedBytes))) {
                return Progress.NO_SPACE;
            }
            logs.startNew();
            logs.truncateObsolete();
            return Progress.DONE;
        }

        private Progress compact(ColumnFamily column, Range slice) throws RocksDBException {
            ColumnUsage usage = usage(column);
            long liveBytes = Math.max(0, usage.bytes() - usage.deletedBytes());
            if (!fits(Math.min(MAX_OUTPUT_BYTES, liveBytes) + usage.bufferedBytes())) {
                return Progress.NO_SPACE;
            }
            return compactRange(column, slice);
        }

        /** Merging is optional, so it is skipped for lack of space, and where it would fail and thereby stop all writes. */
        private Progress merge(ColumnFamily column, Range run) throws RocksDBException {
            boolean canMerge = fits(SMALL_FILES_PER_MERGE * SMALL_FILE_BYTES) && database.isReadable(column, run);
            return canMerge ? compactRange(column, run) : Progress.DONE;
        }

        private Progress compactRange(ColumnFamily column, Range range) throws RocksDBException {
            boolean takesTurns = !database.isForPruning(); // its node is down until it is done
            if (takesTurns && !permit.tryAcquire()) {
                return Progress.BUSY;
            }
            try {
                database.rocks().compactRange(database.column(column), range.from(), range.to(), options);
                return Progress.DONE;
            } finally {
                if (takesTurns) {
                    permit.release();
                }
            }
        }

        private boolean fits(long bytes) {
            return reserve.usableBytes() - marginBytes >= bytes;
        }
    }
}
