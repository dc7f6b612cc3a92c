package org.tallystick.consensus.internal.forkchoice;

/** Timer ids, and durations in milliseconds. Engine-specific ids start at {@link #FIRST_ENGINE_TIMER}. */
public final class ForkTimers {
    /** Timer numbers from this value up are engine-specific. */
    public static final int FIRST_ENGINE_TIMER = 100;

    static final int RESEND = 1;
    static final int FETCH = 2;
    static final int RESPONSE = 3;
    static final int RECHECK = 4;
    static final int PROPOSAL_BACKOFF = 5;

    static final long RESEND_FIRST = 250;
    static final long RESEND_MAX = 2_000;
    /** Retransmissions without progress after which a node rebroadcasts its transactions; a power of two. */
    static final int ROUNDS_BEFORE_REBROADCAST = 4;

    static final long FETCH_FIRST = 30;
    static final long FETCH_MAX = 2_000;
    static final long RESPONSE_WINDOW = 100;
    static final long RECHECK_MAX = 10_000;

    private ForkTimers() {}
}
