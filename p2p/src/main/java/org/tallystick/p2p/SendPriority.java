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
    /** Large messages: blocks and gossip items. */
    BULK,
    /** Messages relayed for other nodes. This node cannot validate them, so they never delay its own. */
    FOREIGN
}
