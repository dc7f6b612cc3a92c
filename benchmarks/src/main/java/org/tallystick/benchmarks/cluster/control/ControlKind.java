package org.tallystick.benchmarks.cluster.control;

import java.io.IOException;

/**
 * What a frame is about. The answer to a request has the request's kind and number, or the
 * kind {@link #ERROR} when the node could not answer at all.
 */
public enum ControlKind {
    /** The request carries a signed transaction; the answer is an {@link Answer}, sent when its outcome is known. */
    SUBMIT(0),
    /** The request carries a transaction id; the answer is an {@link Answer}. */
    STATUS(1),
    /** The request is empty; the answer is a {@link NodeReport}. */
    REPORT(2),
    /** The request names a height and a count; the answer is a list of {@link BlockSummary}. */
    BLOCKS(3),
    /** The request names a contract and carries a query; the answer is an {@link Answer}. */
    QUERY(4),
    /** The request carries a list of accounts and lanes; the answer is as many sequence numbers. */
    SEQUENCES(5),
    /** The answer to a request that failed, with the reason as text. */
    ERROR(6),
    /** The request names for how long; the answer is a list of times in nanoseconds, see {@link SyncProbe}. */
    SYNCS(7),
    /** As {@link #BLOCKS}, with the sender and the call of each transaction. */
    BLOCKS_WITH_CONTENT(8),
    /** The request is empty; the answer is a {@link NodeUsage}. */
    USAGE(9);

    private final int tag;

    ControlKind(int tag) {
        this.tag = tag;
    }

    /** The kind's byte in a frame. */
    int tag() {
        return tag;
    }

    static ControlKind of(int tag) throws IOException {
        for (ControlKind kind : values()) {
            if (kind.tag == tag) {
                return kind;
            }
        }
        throw new IOException("no control message has the tag " + tag);
    }
}
