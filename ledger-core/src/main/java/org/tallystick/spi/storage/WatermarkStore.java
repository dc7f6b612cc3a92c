package org.tallystick.spi.storage;

import java.util.Optional;
import org.tallystick.model.Hash;

/**
 * Stores one node's {@linkplain SigningWatermark signing watermarks}, one per chain. It must not be restored or deleted together
 * with the node's {@link Storage}.
 *
 * <p>Constructors must not perform I/O. Methods may block and may be retried. Calls for one chain are sequential; calls for
 * different chains may be concurrent.
 */
public interface WatermarkStore {
    /**
     * Returns the watermark last written for a chain, or empty if none was written. Called when the node opens.
     *
     * @throws StorageException of kind IO if it cannot be read or is corrupt; such a watermark is never reported as absent
     */
    Optional<SigningWatermark> read(Hash chainId);

    /**
     * Replaces a chain's watermark. Votes wait for this call, so it should be fast. On return, the value survives a process
     * crash. A machine crash may leave an earlier value, since the vote journal has already been synced.
     *
     * @throws StorageException of kind IO; the old or the new value remains, and the node does not send the vote
     */
    void write(Hash chainId, SigningWatermark watermark);
}
