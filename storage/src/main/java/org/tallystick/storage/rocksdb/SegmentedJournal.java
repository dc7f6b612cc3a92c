package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.tallystick.model.Hash;
import org.tallystick.spi.storage.StorageException;
import org.tallystick.spi.storage.VoteJournal;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.Interrupts;

/**
 * The vote journal: a write-ahead log of append-only segment files in a dedicated directory. Each append is one {@link Frame},
 * one write and one sync. Before and after each operation, it checks that this store still owns the directory: a vote is
 * durable only if the directory's next owner would read it.
 *
 * <p>After a failed write or sync, the disk's content is unknown, and a retry may falsely succeed because the operating system
 * discards the failed page. The journal then rejects all operations until it is reopened, which rewrites the last frame before
 * trusting it.
 */
final class SegmentedJournal implements VoteJournal, AutoCloseable {
    /**
     * Segment file sizes.
     *
     * @param segment a new segment is started when the current one would exceed this size
     * @param chunk a segment doubles until it reaches this size, and then grows in increments of it
     */
    record Sizes(int segment, int chunk) {
        static final Sizes DEFAULT = new Sizes(4 << 20, 1 << 20);
    }

    private static final ThrottledLogger LOG = ThrottledLogger.of(SegmentedJournal.class);
    private static final int BUFFER = 64 << 10;

    /** Keeps the journal of a rarely used ledger small, since it is read on every start. */
    private static final int INITIAL_SIZE = 64 << 10;

    private final SegmentFiles files;
    private final Sizes sizes;
    private final Runnable requireOwned; // throws once the directory no longer belongs to this store
    private final List<Segment> segments;
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER);
    private SegmentWriter writer;
    private boolean recovered;
    private StorageException failure;
    private boolean closed;

    private SegmentedJournal(SegmentFiles files, Sizes sizes, Runnable requireOwned, List<Segment> segments) {
        this.files = files;
        this.sizes = sizes;
        this.requireOwned = requireOwned;
        this.segments = segments;
    }

    /** Opens or creates the journal in an existing directory. Reads only the headers; frames are read on first use. */
    static SegmentedJournal open(Path directory, Hash chainId, Sizes sizes, Runnable requireOwned) {
        SegmentFiles files = new SegmentFiles(directory, chainId);
        try {
            files.deleteUnfinished();
            return new SegmentedJournal(files, sizes, requireOwned, Interrupts.shield(files::list));
        } catch (IOException e) {
            throw Failures.of("cannot open the vote journal in", directory, e);
        }
    }

    /**
     * Reads the entire journal in a directory, if there is one, without changing it. The caller holds the directory lock.
     *
     * @throws StorageException if opening or replaying it would fail
     */
    static void check(Path directory, Hash chainId) {
        if (Files.notExists(directory)) {
            return;
        }
        SegmentFiles files = new SegmentFiles(directory, chainId);
        try (SegmentedJournal journal =
                new SegmentedJournal(files, Sizes.DEFAULT, () -> {}, Interrupts.shield(files::list))) {
            journal.scan(/* preparesWriter= */ false);
        } catch (IOException e) {
            throw Failures.of("cannot read the vote journal in", directory, e);
        }
    }

    /** Whether a directory has a journal that passes {@link #check}. */
    static boolean isIntact(Path directory, Hash chainId) {
        try {
            check(directory, chainId);
            return Files.isDirectory(directory);
        } catch (StorageException e) {
            LOG.warn("the vote journal in {} cannot be read", directory, e);
            return false;
        }
    }

    @Override
    public synchronized List<Entry> replay() {
        return guarded("read", () -> {
            if (!recovered) {
                return recover();
            }
            List<Entry> records = new ArrayList<>();
            for (Segment segment : segments) {
                records.addAll(SegmentScan.of(read(segment), segment.header(), segment.file())
                        .records());
            }
            return records;
        });
    }

    @Override
    public synchronized void append(List<Entry> entries) {
        guarded("write", () -> {
            recoverOnce();
            int from = 0;
            while (from < entries.size()) {
                int to = endOfFrame(entries, from);
                appendFrame(entries.subList(from, to));
                from = to;
            }
            return null;
        });
    }

    @Override
    public synchronized void discardBelow(long position) {
        guarded("discard from", () -> {
            recoverOnce();
            while (segments.size() > 1
                    && !isLastWithRecords(segments.get(0))
                    && segments.get(0).isBelow(position)) {
                Segment oldest = segments.get(0);
                Interrupts.shield(() -> {
                    files.delete(oldest);
                    return null;
                });
                segments.remove(0);
            }
            return null;
        });
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            closeWriter();
        }
    }

    private static int endOfFrame(List<Entry> entries, int from) {
        long payload = 0;
        int to = from;
        while (to < entries.size()) {
            payload += Frame.RECORD_HEADER + entries.get(to).data().length;
            if (payload > Frame.MAX_PAYLOAD) {
                break;
            }
            to++;
        }
        return to;
    }

    private void appendFrame(List<Entry> records) throws IOException {
        int payload = 0;
        for (Entry entry : records) {
            payload += Frame.RECORD_HEADER + entry.data().length;
        }
        Segment last = segments.isEmpty() ? null : segments.get(segments.size() - 1);
        if (last == null || (!last.isEmpty() && (long) last.end() + Frame.size(payload) > sizes.segment())) {
            last = startSegment(last);
        }
        Segment target = last;
        int end = Interrupts.shield(() -> writer.append(target.end(), records));
        target.appended(records, end);
    }

    private Segment startSegment(Segment last) throws IOException {
        long sequence = last == null ? 0 : last.header().sequence() + 1;
        long framesBefore = last == null ? 0 : last.framesThrough();
        int size = last == null ? Math.min(INITIAL_SIZE, sizes.chunk()) : sizes.chunk();
        Segment next = Interrupts.shield(() -> files.create(sequence, framesBefore, size));
        closeWriter();
        segments.add(next);
        writer = new SegmentWriter(next, sizes.chunk(), buffer);
        return next;
    }

    private void recoverOnce() throws IOException {
        if (!recovered) {
            recover();
        }
    }

    /** Reads all segments, and prepares the last one for appending. */
    private List<Entry> recover() throws IOException {
        List<Entry> records = scan(/* preparesWriter= */ true);
        recovered = true;
        return records;
    }

    private List<Entry> scan(boolean preparesWriter) throws IOException {
        List<Entry> records = new ArrayList<>();
        Segment previous = null;
        for (Segment segment : segments) {
            if (previous != null && previous.framesThrough() != segment.header().framesBefore()) {
                throw new StorageException(
                        StorageException.Kind.CORRUPT,
                        "the vote journal is corrupt: frames are missing at the end of " + previous.file());
            }
            byte[] bytes = read(segment);
            SegmentScan scan = SegmentScan.of(bytes, segment.header(), segment.file());
            segment.applyScan(scan);
            records.addAll(scan.records());
            previous = segment;
            if (preparesWriter && segment == segments.get(segments.size() - 1)) {
                writer = new SegmentWriter(segment, sizes.chunk(), buffer);
                Interrupts.shield(() -> {
                    writer.restore(bytes, scan);
                    AtomicFiles.syncDirectory(files.directory());
                    return null;
                });
            }
        }
        return records;
    }

    private byte[] read(Segment segment) throws IOException {
        long maxBytes = Math.max(
                sizes.segment(), (long) SegmentScan.FIRST_FRAME + Frame.size(Frame.MAX_PAYLOAD) + sizes.chunk());
        return Interrupts.shield(() -> files.read(segment, maxBytes));
    }

    /** The last record is in the last segment, or in the previous one if the last was created but never written. */
    private boolean isLastWithRecords(Segment segment) {
        int last = segments.size() - 1;
        return segments.get(last).isEmpty() && segment == segments.get(last - 1);
    }

    private <T> T guarded(String operation, Interrupts.Work<T, IOException> work) {
        if (closed) {
            throw Failures.closed("the vote journal in " + files.directory());
        }
        if (failure != null) {
            throw new StorageException(
                    StorageException.Kind.IO,
                    "the vote journal failed before, so the store must be opened again: " + failure.getMessage(),
                    failure);
        }
        try {
            requireOwned.run();
            T result = work.run();
            requireOwned.run();
            return result;
        } catch (IOException e) {
            failure = Failures.of("cannot " + operation + " the vote journal in", files.directory(), e);
        } catch (StorageException e) {
            failure = e;
        }
        throw failure;
    }

    private void closeWriter() {
        if (writer != null) {
            try {
                writer.close();
            } catch (IOException e) {
                // Every frame was synced when it was written, so there is nothing left that closing could lose.
                LOG.warn("closing a segment of the vote journal in {} failed", files.directory(), e);
            }
            writer = null;
        }
    }
}
