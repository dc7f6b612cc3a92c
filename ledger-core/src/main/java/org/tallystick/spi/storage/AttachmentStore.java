package org.tallystick.spi.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * A file store for one node's encrypted attachments, encrypted keys and access log. It is never included in a backup.
 *
 * <p>Methods may block and are called from several threads, but one file is never modified concurrently. Names have at most 160
 * characters from a-z, 0-9 and -.
 */
public interface AttachmentStore {
    /**
     * The name of a marker file, created while the node is stopped, which declares that a copy of the store and its vault is
     * unaccounted for. The node keeps its attachments, records the signed loss on the ledger, and deletes the marker.
     */
    String COPY_LOST = "copy-lost";

    /** The name of the file that identifies the node's mirror. While it exists, an erasure is confirmed only with that mirror. */
    String MIRROR = "mirror";

    /** Writes the bytes of a file. */
    @FunctionalInterface
    interface FileContent {
        /** Writes the content and returns the file name, which may be derived from it. Does not close the stream. */
        String writeTo(OutputStream out) throws IOException;
    }

    /** Returns the absolute path of the store's directory, if it has one. Never blocks. */
    default Optional<Path> location() {
        return Optional.empty();
    }

    /** Whether the files outlive the process. A store in memory, which is for tests, needs no mirror. */
    default boolean isDurable() {
        return true;
    }

    /**
     * Removes partial files left by a crash, and returns all names and sizes. Called once, before any file is used; for a
     * mirror, again after it was unreachable.
     */
    Map<String, Long> open() throws IOException;

    /**
     * Returns the approximate free space in bytes, at least 0. Called before each 64 KiB chunk is written, so it should be
     * cheap. The node divides this capacity among the organisations for which it is a custodian.
     */
    long freeBytes() throws IOException;

    /** Creates or replaces a file atomically and durably. */
    void put(FileContent content) throws IOException;

    /** Durably writes at a position, creating the file if necessary. A crash may leave a partial write. */
    void write(String name, long position, byte[] bytes) throws IOException;

    /** Reads exactly the given range; throws if the file is missing or too short. */
    byte[] read(String name, long position, int length) throws IOException;

    /** Durably deletes files, ignoring any that do not exist. */
    void delete(Collection<String> names) throws IOException;
}
