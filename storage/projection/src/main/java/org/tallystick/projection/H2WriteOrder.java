package org.tallystick.projection;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import org.h2.engine.Constants;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVStore;
import org.h2.store.fs.FileBase;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.SafeText;

/**
 * Enforces H2's write order on disk, so that a power failure is no worse than a killed process.
 *
 * <p>H2 saves a version as a chunk, and soon overwrites the chunks that this has made obsolete, without a sync in between. The system
 * writes its cache in another order. If the power fails meanwhile, H2 goes back to the last version that is still whole. That can be
 * older than a {@code CHECKPOINT SYNC}, and have rows whose erasure the node has confirmed.
 */
final class H2WriteOrder {
    private static final Logger LOG = LoggerFactory.getLogger(SqlProjection.class);
    private static final String SCHEME = "tallystick-ordered";

    /** A chunk consists of blocks of this size. H2 considers it complete if the first and last blocks match. */
    private static final int BLOCK_BYTES = 4 << 10;

    static {
        FilePath.register(new OrderedPath());
    }

    private H2WriteOrder() {}

    /** Returns the database name that makes H2 use ordered writes. */
    static String nameOf(String database) {
        return SCHEME + ":" + database;
    }

    /**
     * Makes the saving thread write synchronously. Otherwise H2 queues several large chunks on the heap when the disk cannot
     * keep up with a transaction. H2 has no setting for this, and resumes queueing when its write delay changes.
     */
    static void stopQueueing(MVStore maps) {
        try {
            Method shutdown = FileStore.class.getDeclaredMethod("shutdownExecutors");
            shutdown.setAccessible(true);
            shutdown.invoke(maps.getFileStore());
        } catch (ReflectiveOperationException | RuntimeException e) { // write ordering still holds
            LOG.debug("this version of H2 keeps queueing its chunks", SafeText.thrown(e));
        }
    }

    /**
     * A failed write ends H2's background thread, and the JVM would print its stack trace after every reopening. The projection's
     * next statement reports the same failure. H2 exposes that thread only by calling its file.
     */
    private static void catchWriterFailure() {
        Thread current = Thread.currentThread();
        if (current.getClass().getName().startsWith("org.h2.")) {
            current.setUncaughtExceptionHandler(
                    (thread, failure) -> LOG.debug("H2's background writer has failed", SafeText.thrown(failure)));
        }
    }

    /** A file path with this scheme. Public because H2 instantiates it by reflection. */
    public static final class OrderedPath extends FilePathWrapper {
        @Override
        public String getScheme() {
            return SCHEME;
        }

        @Override
        public FileChannel open(String mode) throws IOException {
            boolean isDatabase = mode.equals("rw") && name.endsWith(Constants.SUFFIX_MV_FILE);
            FileChannel file = super.open(mode);
            return isDatabase ? new LastBlockLast(file) : file;
        }
    }

    /**
     * Makes each write durable. Writes a chunk's last block only after the others, since a disk may reorder the blocks of a single
     * write.
     */
    // These methods share no file position, and reads should not block on disk writes.
    @SuppressWarnings("UnsynchronizedOverridesSynchronized")
    private static final class LastBlockLast extends FileBase {
        private final FileChannel file;

        LastBlockLast(FileChannel file) {
            this.file = file;
        }

        /** H2 calls this again for any remaining bytes. A new file's header must be written in one piece. */
        @Override
        public int write(ByteBuffer bytes, long position) throws IOException {
            catchWriterFailure();
            if (position == 0 || bytes.remaining() <= BLOCK_BYTES) {
                return synced(file.write(bytes, position));
            }
            int written = file.write(bytes.slice(bytes.position(), bytes.remaining() - BLOCK_BYTES), position);
            bytes.position(bytes.position() + written);
            return synced(written);
        }

        @Override
        public int write(ByteBuffer bytes) throws IOException {
            return synced(file.write(bytes));
        }

        private int synced(int written) throws IOException {
            file.force(/* metaData= */ false);
            return written;
        }

        @Override
        public int read(ByteBuffer bytes, long position) throws IOException {
            return file.read(bytes, position);
        }

        @Override
        public int read(ByteBuffer bytes) throws IOException {
            return file.read(bytes);
        }

        @Override
        public long position() throws IOException {
            return file.position();
        }

        @Override
        public FileChannel position(long position) throws IOException {
            file.position(position);
            return this;
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public FileChannel truncate(long size) throws IOException {
            file.truncate(size);
            return this;
        }

        @Override
        public void force(boolean metaData) throws IOException {
            file.force(metaData);
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return file.tryLock(position, size, shared);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            file.close();
        }
    }
}
