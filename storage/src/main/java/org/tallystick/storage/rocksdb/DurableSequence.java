package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;

/**
 * A file with the sequence number of RocksDB's last synced write, and its complement as a check. RocksDB ends its recovery at an
 * invalid log record without an error, so only this number distinguishes lost commits from a torn write. The file is written after
 * the sync and is not synced itself, which makes it a lower bound.
 */
final class DurableSequence {
    static final String FILE = "sequence";

    private static final ThrottledLogger LOG = ThrottledLogger.of(DurableSequence.class);
    private static final int SIZE = 2 * Long.BYTES;

    private DurableSequence() {}

    /** Returns the number in a database's directory; 0 if the file is absent or invalid. */
    static long read(Path database) throws IOException {
        Path file = database.resolve(FILE);
        if (Files.notExists(file) || Files.size(file) != SIZE) {
            return 0;
        }
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            long sequence = in.readLong();
            return in.readLong() == ~sequence ? sequence : 0;
        }
    }

    /** Overwrites the number. A failure only leaves a lower one, so it does not fail the commit. */
    static void write(Path database, long sequence) {
        Path file = database.resolve(FILE);
        byte[] content =
                ByteBuffer.allocate(SIZE).putLong(sequence).putLong(~sequence).array();
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.write(content);
        } catch (IOException e) {
            LOG.warn("cannot update {}, so a loss of the latest commits may go unnoticed: {}", file, e.toString());
        }
    }

    /** Durably forgets the number, once a loss has been recorded. */
    static void reset(Path database) throws IOException {
        Files.deleteIfExists(database.resolve(FILE));
        AtomicFiles.syncDirectory(database);
    }
}
