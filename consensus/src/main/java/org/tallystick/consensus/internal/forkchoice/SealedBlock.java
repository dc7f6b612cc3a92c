package org.tallystick.consensus.internal.forkchoice;

import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.ProposedBlock;

/**
 * A block with its seal.
 *
 * @param block the block
 * @param seal not covered by the block hash; empty if the header is self-authenticating
 */
public record SealedBlock(ProposedBlock block, Bytes seal) {
    /** The header. */
    public BlockHeader header() {
        return block.header();
    }

    /** The block hash. */
    public Hash hash() {
        return block.hash();
    }

    /** The height. */
    public long height() {
        return block.header().height();
    }

    /** The approximate size in bytes. */
    int size() {
        return block.body().size() + 1024;
    }
}
