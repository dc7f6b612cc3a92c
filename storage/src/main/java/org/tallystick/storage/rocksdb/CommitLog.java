package org.tallystick.storage.rocksdb;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.zip.CRC32C;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.internal.Interrupts;

/**
 * The write-ahead log of the commits that RocksDB does not have yet. The file is overwritten from its start after each write to
 * RocksDB, so that a sync writes no metadata of the file system. Not thread-safe. A frame has this format, big-endian:
 *
 * <pre>
 *  0   8  salt
 *  8   4  length of the payload
 * 12   4  CRC-32C of salt and payload
 * 16   n  payload: a {@link SerializedBatch}
 * </pre>
 *
 * <p>Each write to RocksDB stores a new salt, and only frames with that salt continue the database. It is random because the rest
 * of the file holds old transactions, in which a client could otherwise forge a frame.
 *
 * <p>An invalid frame is a torn write, unless the {@link DurabilityMark} or a later frame shows that it was durable. The latter
 * matters after a power cut, which can lose the mark's latest updates.
 */
final class CommitLog implements AutoCloseable {
    static final String FILE = "commits";
    static final int SALT_BYTES = Long.BYTES;
    static final int FRAME_HEADER = SALT_BYTES + 2 * Integer.BYTES;

    /** Bounds the replay, the memory, and the pause of the commit that finds the log full. */
    static final int MAX_CAPACITY = 512 << 10;

    /** Limits the direct buffer that the JDK keeps for each writing thread. Also the initial size of the file. */
    private static final int MAX_WRITE = 64 << 10;

    private final Path file;
    private final int capacity;
    private final CRC32C crc = new CRC32C();
    private FileChannel channel;
    private byte[] salt;
    private int allocated;
    private int end;

    /** Creates a log of at most {@code capacity} bytes in a database's directory, without any I/O. */
    CommitLog(Path database, int capacity) {
        this.file = database.resolve(FILE);
        this.capacity = capacity;
    }

    /**
     * Reads the batches that continue a database, up to the first invalid frame.
     *
     * @param salt the salt in the database, or null if it has none
     * @param durableEnd the offset up to which frames are known to be durable
     * @param batches takes a batch, or returns false if it is malformed
     * @return the offset of that frame if it was durable; empty if the log ends there
     */
    static OptionalInt replay(Path database, byte[] salt, int durableEnd, Predicate<byte[]> batches)
            throws IOException {
        Path file = database.resolve(FILE);
        if (salt == null || Files.notExists(file)) {
            return durableEnd > 0 ? OptionalInt.of(0) : OptionalInt.empty();
        }
        byte[] in = Interrupts.shield(() -> {
            try (InputStream stream = Files.newInputStream(file)) {
                return stream.readNBytes(MAX_CAPACITY);
            }
        });
        int offset = 0;
        for (byte[] batch = batchAt(in, 0, salt); batch != null; batch = batchAt(in, offset, salt)) {
            if (!batches.test(batch)) {
                return OptionalInt.of(offset); // its checksum matches, so it is not torn
            }
            offset += FRAME_HEADER + batch.length;
        }
        if (offset < durableEnd) {
            return OptionalInt.of(offset);
        }
        for (int later = offset + 1; later + SALT_BYTES <= in.length; later++) {
            if (in[later] == salt[0] && Arrays.equals(in, later, later + SALT_BYTES, salt, 0, salt.length)) {
                return OptionalInt.of(offset);
            }
        }
        return OptionalInt.empty();
    }

    /** Returns the payload of a valid frame, or null. */
    private static byte[] batchAt(byte[] in, int offset, byte[] salt) {
        int payloadAt = offset + FRAME_HEADER;
        if (payloadAt > in.length || !Arrays.equals(in, offset, offset + SALT_BYTES, salt, 0, salt.length)) {
            return null;
        }
        ByteBuffer header = ByteBuffer.wrap(in, offset + SALT_BYTES, 2 * Integer.BYTES);
        int length = header.getInt();
        if (length <= 0 || length > in.length - payloadAt) {
            return null;
        }
        byte[] batch = Arrays.copyOfRange(in, payloadAt, payloadAt + length);
        return checksum(new CRC32C(), salt, batch) == header.getInt() ? batch : null;
    }

    /** Covers the salt, so that a new salt in front of an old frame does not make that frame valid. */
    private static int checksum(CRC32C crc, byte[] salt, byte[] batch) {
        crc.reset();
        crc.update(salt, 0, salt.length);
        crc.update(batch, 0, batch.length);
        return (int) crc.getValue();
    }

    /** Empties the log. The database must durably have all its batches, and this salt. */
    void restart(byte[] newSalt) {
        salt = newSalt;
        end = 0;
    }

    /** Returns whether the log has a salt. The one found at opening is never used, since frames may follow a corrupt one. */
    boolean isStarted() {
        return salt != null;
    }

    boolean hasSpaceFor(int batchBytes) {
        return batchBytes <= capacity - end - FRAME_HEADER;
    }

    /** Writes and syncs a frame, and returns its end offset. The log must be started, and have space for it. */
    int append(byte[] batch) throws IOException {
        int first = Math.min(batch.length, MAX_WRITE - FRAME_HEADER);
        byte[] start = new byte[FRAME_HEADER + first];
        ByteBuffer.wrap(start)
                .put(salt)
                .putInt(batch.length)
                .putInt(checksum(crc, salt, batch))
                .put(batch, 0, first);
        int frameEnd = end + FRAME_HEADER + batch.length;
        Interrupts.shield(() -> {
            if (channel == null || !channel.isOpen()) {
                channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                AtomicFiles.syncDirectory(file.getParent());
            }
            write(start, 0, end);
            write(batch, first, end + start.length);
            if (frameEnd > allocated) {
                allocateAfter(frameEnd);
            }
            channel.force(false);
            return null;
        });
        end = frameEnd;
        return end;
    }

    /** Fills the file with zeros up to the next power of two. */
    private void allocateAfter(int offset) throws IOException {
        int size = Math.min(capacity, Math.max(MAX_WRITE, 2 * Integer.highestOneBit(offset - 1)));
        byte[] zeros = new byte[MAX_WRITE];
        for (int at = offset; at < size; at += MAX_WRITE) {
            write(zeros, Math.max(0, MAX_WRITE - (size - at)), at);
        }
        allocated = size;
    }

    /** Writes the bytes from an index on, at an offset of the file. */
    private void write(byte[] bytes, int from, long offset) throws IOException {
        for (int at = from; at < bytes.length; ) {
            ByteBuffer part = ByteBuffer.wrap(bytes, at, Math.min(MAX_WRITE, bytes.length - at));
            at += channel.write(part, offset + at - from);
        }
    }

    /** The size of the file, in bytes. */
    long sizeInBytes() {
        return file.toFile().length();
    }

    /** Deletes the file and the salt. The database must durably have all its batches. */
    void delete() throws IOException {
        close();
        salt = null;
        allocated = 0;
        Files.deleteIfExists(file);
    }

    @Override
    public void close() throws IOException {
        if (channel != null) {
            channel.close();
        }
    }
}
