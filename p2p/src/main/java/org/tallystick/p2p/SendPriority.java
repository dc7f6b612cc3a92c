package org.tallystick.p2p;

/**
 * The queues of a channel, in the order in which they are served. Messages of one lane stay in order; a message of an
 * earlier lane overtakes those of later lanes, even between the segments of a large one.
 */
enum SendPriority {
    /** Consensus messages. */
    URGENT,
    /** Small messages: status, requests, announcements. */
    PROMPT,
    /** Consensus messages with block data. */
    PROPOSALS,
    /** Transactions. This lane and the next share the link equally. */
    TRANSACTIONS,
    /** Final blocks, sync responses, attachments and evidence. */
    BULK,
    /** Messages relayed for other nodes. This node cannot validate them, so they never delay its own. */
    FOREIGN;

    /** Whether the lane carries bulk data, which the {@link CongestionWindow} limits. */
    boolean isBulkData() {
        return this != URGENT && this != PROMPT;
    }

    /** Whether the lane carries this node's consensus messages, which may use the memory reserve. */
    boolean isConsensus() {
        return this == URGENT || this == PROPOSALS;
    }
}
