package org.tallystick.storage.rocksdb;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file without data that sets disk space aside for pruning. Deleting rows writes to the database, so a full disk could not be
 * pruned otherwise. Any size is valid, and the file may be deleted at any time. Used only by the owner of the directory.
 */
record SpaceReserve(Path file) {
    static final long MAX_BYTES = 32L << 20;

    private static final Logger LOG = LoggerFactory.getLogger(SpaceReserve.class);
    private static final long UNIT = 1L << 20;
    private static final int BUFFER_BYTES = 256 << 10;

    static SpaceReserve in(Path directory) {
        return new SpaceReserve(directory.resolve("space.reserve"));
    }

    /** Returns the space for opening a database, flushing it, and logging deletions until its first files can be dropped. */
    static long neededFor(long sortedBytes, long bufferedBytes) {
        long units = (sortedBytes / 3 + bufferedBytes) / UNIT;
        return units == 0 ? 0 : Math.min(MAX_BYTES, (units + 2) * UNIT);
    }

    /** The free space on the file's disk, or the maximum if the file system does not report it. */
    long usableBytes() {
        File directory = file.toFile().getParentFile();
        return directory.getTotalSpace() == 0 ? Long.MAX_VALUE : directory.getUsableSpace();
    }

    long sizeInBytes() {
        return file.toFile().length();
    }

    /** Frees the space. */
    void release() throws IOException {
        Files.deleteIfExists(file);
    }

    /** Sets the size, as far as that leaves the given space free. A failure is harmless, and only logged. */
    void resize(long bytes, long keepFree) {
        long size = sizeInBytes();
        long target = bytes <= size ? bytes : size + Math.max(0, Math.min(bytes - size, usableBytes() - keepFree));
        if (target == size) {
            return;
        }
        try (RandomAccessFile out = new RandomAccessFile(file.toFile(), "rw")) {
            out.setLength(Math.min(size, target));
            out.seek(out.length());
            byte[] part = incompressible();
            for (long left = target - size; left > 0; left -= part.length) {
                out.write(part, 0, (int) Math.min(left, part.length));
            }
        } catch (IOException e) {
            LOG.debug("cannot resize {}", file, e);
        }
    }

    /** Returns bytes that a file system cannot compress, from Marsaglia's xorshift. */
    private static byte[] incompressible() {
        ByteBuffer out = ByteBuffer.allocate(BUFFER_BYTES);
        for (long state = 1; out.hasRemaining(); out.putLong(state)) {
            state ^= state << 13;
            state ^= state >>> 7;
            state ^= state << 17;
        }
        return out.array();
    }
}
