package org.tallystick.internal.attachment;

import org.tallystick.model.NodeId;

/** What attachments need of their node beyond its public API. */
public interface AttachmentLink {
    /** Queues a message to a peer; false when it is not connected. */
    boolean sendAttachment(NodeId to, byte[] payload);

    /** The number of transactions that have become final since the node was opened. */
    long finalTransactions();
}
