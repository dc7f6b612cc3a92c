package org.tallystick.spi.storage;

import java.io.IOException;
import java.util.Optional;

/**
 * Keeps the one key under which all keys of a node's attachments are encrypted. Each erasure replaces it; erased data is
 * unreadable as far as the vault really forgets. Called by one thread at a time; may block.
 */
public interface KeyVault {
    /**
     * The root key of 32 bytes; empty before the first {@link #replace}. A vault that cannot be reached throws. A holder calls this
     * each second, to notice a vault that has disappeared.
     */
    Optional<byte[]> root() throws IOException;

    /** Keeps this key durably, and forgets the one before. After a crash or an exception it has exactly one of the two. */
    void replace(byte[] root) throws IOException;
}
