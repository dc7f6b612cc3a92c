package org.tallystick.benchmarks.cluster.control;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * The block data that the consistency check needs.
 *
 * @param height its height
 * @param hash its hash
 * @param parent the hash of the block before
 * @param stateRoot the state after it
 * @param entries its transactions, in order
 */
public record BlockSummary(long height, Hash hash, Hash parent, Hash stateRoot, List<Entry> entries) {
    /**
     * A transaction in a block.
     *
     * @param id its id, computed from the transaction itself
     * @param succeeded whether the call succeeded
     * @param content present if requested
     */
    public record Entry(Hash id, boolean succeeded, Optional<Content> content) {}

    /** The sender of a transaction, and its call in the contract's encoding. */
    public record Content(AccountId sender, Bytes call) {}
}
