package org.tallystick.spi.storage;

import java.io.IOException;
import java.util.Optional;

/**
 * Stores the root key that encrypts all of a node's attachment keys. Each erasure rotates it (crypto-shredding), so erased data
 * is unreadable only if the vault destroys the old key. Called by one thread at a time; may block.
 */
public interface KeyVault {
    /**
     * Returns the 32-byte root key, or empty before the first {@link #replace}. Throws if the vault is unreachable. A custodian
     * calls this every second to detect a missing vault.
     */
    Optional<byte[]> root() throws IOException;

    /** Durably stores the key and destroys the previous one. After a crash or exception, the vault holds exactly one of the two. */
    void replace(byte[] root) throws IOException;
}
