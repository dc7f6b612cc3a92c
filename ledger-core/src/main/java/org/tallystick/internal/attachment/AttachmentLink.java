package org.tallystick.internal.attachment;

import java.util.Optional;
import org.tallystick.model.NodeId;

/** What attachments need of their node beyond its public API. */
public interface AttachmentLink {
    /** Queues a message to a peer; false when it is not connected. */
    boolean sendAttachment(NodeId to, byte[] payload);

    /** Whether the ledger lists a node, or it is a validator's. Never blocks. */
    boolean isKnownNode(NodeId peer);

    /** The number of transactions that have become final since the node was opened. */
    long finalTransactions();

    /**
     * The record that the attachments keep in the node's store of blocks; empty before the first write. May block.
     *
     * @throws org.tallystick.spi.storage.StorageException while that store is unavailable
     */
    Optional<byte[]> readAttachmentNote();

    /** Replaces that record durably. Blocks, and throws like {@link #readAttachmentNote}. */
    void writeAttachmentNote(byte[] value);
}
