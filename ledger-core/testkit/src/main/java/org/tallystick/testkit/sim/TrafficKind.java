package org.tallystick.testkit.sim;

import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Topic;

/** The kinds of traffic that a {@link SimNetwork} counts separately. */
public enum TrafficKind {
    /** An engine's messages, and the requests and responses that complete a compact block. */
    CONSENSUS,
    /** Transaction gossip: transactions and their announcements. */
    TRANSACTIONS,
    /** Block and snapshot synchronization, and block gossip. */
    SYNC,
    /** The messages in which a node reports its head. */
    STATUS,
    /** Evidence and attachments. */
    OTHER;

    static TrafficKind of(MessageKind kind) {
        return switch (kind) {
            case CONSENSUS -> CONSENSUS;
            case STATUS, REPORT -> STATUS;
            case SYNC_REQUEST, SYNC_RESPONSE -> SYNC;
            case ATTACHMENT -> OTHER;
        };
    }

    static TrafficKind of(Topic topic) {
        return switch (topic) {
            case TRANSACTIONS -> TRANSACTIONS;
            case BLOCKS -> SYNC;
            case EVIDENCE -> OTHER;
        };
    }
}
