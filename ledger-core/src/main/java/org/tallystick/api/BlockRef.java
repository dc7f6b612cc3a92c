package org.tallystick.api;

import java.time.Instant;
import org.tallystick.model.Hash;

/**
 * A reference to a final block.
 *
 * @param height the block height
 * @param hash the block hash
 * @param stateRoot the state root after executing the block
 * @param timestamp the block timestamp, with millisecond precision
 */
public record BlockRef(long height, Hash hash, Hash stateRoot, Instant timestamp) {}
