package org.tallystick.consensus.bft;

/** Timer ids and durations. No timer runs on an idle network, unless a heartbeat is configured. */
final class Timers {
    /** The lowest timer number in use. */
    static final int FIRST = 1;
    /** The highest timer number in use. */
    static final int LAST = 12;

    /** The view timeout. */
    static final int VIEW = 1;
    /** Retransmit outstanding messages. */
    static final int RESEND = 2;
    /** As leader, propose an empty block to finalize the previous block. */
    static final int EMPTY = 3;
    /** A heartbeat is due. */
    static final int HEARTBEAT = 4;
    /** Repeat the query for this validator's votes. */
    static final int QUERY = 5;
    /** Reset the response rate limit. */
    static final int RESPONSE = 6;
    /** Request missing blocks and certificates. */
    static final int FETCH = 7;
    /** A block's timestamp may now be close enough to the local clock. */
    static final int RECHECK = 8;
    /** As leader, end the batching delay. */
    static final int GATHER = 9;

    /** Request a notarization that other validators have, and this one could not assemble. */
    static final int NOTARIZATION = 10;

    /** Reset the rate limit for signed vote reports. */
    static final int REPORT = 11;

    /** Allow the next signature for read barriers. */
    static final int BARRIER = 12;

    /** The transactions of up to this many lanes are proposed without a batching delay. */
    static final int MAX_UNBATCHED = 2;
    /** With this many new transactions, the fixed cost of a block no longer justifies a batching delay. */
    static final int MAX_GATHERED = 256;

    /** The minimum batching delay, in ms. Voting costs the same for any number of transactions. */
    static final long GATHER_TIME = 10;

    /** The batching delay is this multiple of the time that a block takes to execute and commit, if that is longer. */
    static final int GATHER_COST_FACTOR = 4;

    /** The cost of a block extends the batching delay to at most the view timeout divided by this. */
    static final int GATHER_TIMEOUT_DIVISOR = 10;
    /** Initial retransmission backoff, in ms. */
    static final long RESEND_FIRST = 250;
    /** Maximum retransmission backoff, in ms. */
    static final long RESEND_MAX = 2_000;
    /** Initial delay before requesting a missing item, in ms; it is usually in flight. */
    static final long FETCH_FIRST = 50;
    /** The rate limit window for responses to a peer's stale messages, in ms. */
    static final long RESPONSE_WINDOW = 100;
    /** The rate limit window for signed vote reports, in ms. */
    static final long REPORT_WINDOW = 1_000;
    /** The pause between two signatures for read barriers, in ms. */
    static final long BARRIER_PAUSE = 20;

    private Timers() {}
}
