package org.tallystick.benchmarks.cluster.control;

import java.io.IOException;

/** The type of a control frame. A response has its request's kind and number, or the kind {@link #ERROR} if the request failed. */
public enum ControlKind {
    /** The request carries a signed transaction; the response is a {@link ControlResponse}, sent when its outcome is known. */
    SUBMIT(0),
    /** The request carries a transaction id; the response is a {@link ControlResponse}. */
    STATUS(1),
    /** The request is empty; the response is a {@link NodeReport}. */
    REPORT(2),
    /** The request names a height and a count; the response is a list of {@link BlockSummary}. */
    BLOCKS(3),
    /** The request names a contract and carries a query; the response is a {@link ControlResponse}. */
    QUERY(4),
    /** The request lists accounts and lanes; the response has one sequence number for each. */
    SEQUENCES(5),
    /** An error response, with the reason as text. */
    ERROR(6),
    /** The request gives a duration; the response lists latencies in nanoseconds, see {@link SyncProbe}. */
    SYNCS(7),
    /** Like {@link #BLOCKS}, but includes each transaction's sender and call. */
    BLOCKS_WITH_CONTENT(8),
    /** The request is empty; the response is a {@link NodeUsage}. */
    USAGE(9),
    /** The request is empty; the response has the node's counters. */
    COUNTERS(10);

    private final int tag;

    ControlKind(int tag) {
        this.tag = tag;
    }

    /** The byte that identifies this kind in a frame. */
    int tag() {
        return tag;
    }

    static ControlKind of(int tag) throws IOException {
        for (ControlKind kind : values()) {
            if (kind.tag == tag) {
                return kind;
            }
        }
        throw new IOException("unknown control message tag " + tag);
    }
}
