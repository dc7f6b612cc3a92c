package org.tallystick.spi.storage;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Collection;
import java.util.Map;

/**
 * Named files for one node's attachments: their encrypted bytes, their encrypted keys, and the log of readings. Never part of a
 * backup. Called from several threads, never for two changes of one name at once; all methods may block. Names have at most 160
 * of a-z, 0-9 and -.
 */
public interface AttachmentStore {
    /**
     * A file of this name, made while the node is closed, declares that a copy of the store and its vault has gone astray. The node
     * keeps its attachments, signs the loss on the ledger, and removes the file.
     */
    String COPY_LOST = "copy-lost";

    /** Writes the bytes of a file. */
    @FunctionalInterface
    interface FileContent {
        /** Returns the file's name, which may follow from its bytes. Does not close the stream. */
        String writeTo(OutputStream out) throws IOException;
    }

    /** Called once, first. Removes what a crash has left half written, and gives all names with their sizes. */
    Map<String, Long> open() throws IOException;

    /**
     * The bytes that further attachments may take, roughly; 0 or more. Called before each chunk of 64 KiB is written, so it should be
     * cheap. The node divides this room among the organisations that it holds for.
     */
    long freeBytes() throws IOException;

    /** Makes or replaces a file: whole and durable when this returns, and never visible in part. */
    void put(FileContent content) throws IOException;

    /** Writes at a position of a file, which is made if it is missing; durable when this returns. A crash may leave a part. */
    void write(String name, long position, byte[] bytes) throws IOException;

    /** Exactly these bytes of a file; throws when it is missing or shorter. */
    byte[] read(String name, long position, int length) throws IOException;

    /** Removes files, whether or not they are there; durable when this returns. */
    void delete(Collection<String> names) throws IOException;
}
