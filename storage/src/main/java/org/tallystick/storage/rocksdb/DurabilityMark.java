package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * A file that records how far both write-ahead logs are durable. Recovery ends at an invalid or missing record without an error, so
 * only a mark outside a log distinguishes its lost tail from a torn write. The file is created durably before the first commit,
 * so no crash leaves it missing or invalid. It is then overwritten after each sync without a sync of its own, which makes it a lower
 * bound. Not thread-safe. The format is big-endian:
 *
 * <pre>
 *  0   8  sequence number of RocksDB's last synced write
 *  8   8  the {@link CommitLog}'s salt, which that write stored
 * 16   4  end of the last synced frame with that salt
 * 20   4  CRC-32C of the above
 * </pre>
 */
final class DurabilityMark implements AutoCloseable {
    static final String FILE = "sequence";

    private static final ThrottledLogger LOG = ThrottledLogger.of(DurabilityMark.class);
    private static final int SALT_AT = Long.BYTES;
    private static final int END_AT = SALT_AT + CommitLog.SALT_BYTES;
    private static final int CHECKSUM_AT = END_AT + Integer.BYTES;
    private static final int SIZE = CHECKSUM_AT + Integer.BYTES;

    private final Path file;
    private final byte[] content = new byte[SIZE];
    private final ByteBuffer fields = ByteBuffer.wrap(content);
    private RandomAccessFile out; // null until the first write; unlike a channel, an interrupt does not close it

    /** Creates a mark at the start of both logs in a database's directory, without any I/O. */
    DurabilityMark(Path database) {
        this.file = database.resolve(FILE);
    }

    /** Reads the mark, and leaves no file open. Returns empty if the file is absent or invalid. */
    static Optional<DurabilityMark> read(Path database) throws IOException {
        DurabilityMark mark = new DurabilityMark(database);
        if (Files.notExists(mark.file) || Files.size(mark.file) < SIZE) {
            return Optional.empty();
        }
        try (RandomAccessFile in = new RandomAccessFile(mark.file.toFile(), "r")) {
            in.readFully(mark.content);
        }
        return mark.fields.getInt(CHECKSUM_AT) == mark.checksum() ? Optional.of(mark) : Optional.empty();
    }

    /** Durably sets the mark to the start of both logs: in a new database, and once a loss has been recorded. */
    static void reset(Path database) throws IOException {
        DurabilityMark start = new DurabilityMark(database);
        start.fields.putInt(CHECKSUM_AT, start.checksum());
        AtomicFiles.replace(start.file, database.resolve(FILE + ".tmp"), out -> out.write(start.content));
    }

    long sequence() {
        return fields.getLong(0);
    }

    /** Returns the offset up to which the frames with a salt are durable; 0 for another salt, or null. */
    int logEnd(byte[] salt) {
        return Arrays.equals(Arrays.copyOfRange(content, SALT_AT, END_AT), salt) ? fields.getInt(END_AT) : 0;
    }

    /** Records a synced write to RocksDB, which empties the commit log. */
    void onWrite(long sequence, byte[] salt) {
        fields.putLong(0, sequence).put(SALT_AT, salt);
        onAppend(0);
    }

    /** Records a synced frame of the commit log. A failure only leaves a lower mark, so it does not fail the commit. */
    void onAppend(int logEnd) {
        fields.putInt(END_AT, logEnd);
        fields.putInt(CHECKSUM_AT, checksum());
        try {
            if (out == null) {
                out = new RandomAccessFile(file.toFile(), "rw");
            }
            out.seek(0);
            out.write(content);
        } catch (IOException e) {
            LOG.warn("cannot update {}, so a loss of the latest commits may go unnoticed: {}", file, e.toString());
        }
    }

    private int checksum() {
        CRC32C crc = new CRC32C();
        crc.update(content, 0, CHECKSUM_AT);
        return (int) crc.getValue();
    }

    @Override
    public void close() throws IOException {
        if (out != null) {
            out.close();
        }
    }
}
