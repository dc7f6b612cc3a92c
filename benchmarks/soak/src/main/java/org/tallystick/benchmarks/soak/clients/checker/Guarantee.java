package org.tallystick.benchmarks.soak.clients.checker;

/** What a history must satisfy. */
public enum Guarantee {
    /** The nodes agree on the final contents, which have no gap, and only values that a client has written. */
    CONSISTENT_LEDGER,
    /** An acknowledged write is in the ledger, at the index or version that was reported. */
    SUCCESS_IS_FINAL,
    /** No write is in the ledger twice, however often it was sent with its idempotency key. */
    AT_MOST_ONCE,
    /** A write is not in the ledger if each of its attempts was rejected or reverted. */
    REJECTED_NEVER_RUNS,
    /** The writes of one handle take effect in the order of their calls. */
    HANDLE_ORDER,
    /** A read or a proof returns what the ledger held after some block. */
    READS_COMMITTED_STATE,
    /** A read or a proof is at least as recent as what its session has seen. */
    MONOTONIC_READS,
    /** A read or a proof includes the acknowledged writes of its session. */
    READ_YOUR_WRITES,
    /** After a session has adopted a token, it reads everything that the token's session had written or seen. */
    POSITION_TOKEN,
    /** After a barrier, a session reads everything that any client had written or seen when the barrier began. */
    READ_BARRIER,
    /** The first proof of a client is at least as recent as its honest gateway. */
    FIRST_PROOF,
    /** An as-of read returns the value that the key had at that height or time. */
    AS_OF_READ,
    /** A subscription delivers every matching change once and in order, or ends with a reason. */
    GAPLESS_SUBSCRIPTION,
    /** An operation ends, with a result or a documented exception. */
    DOCUMENTED_ERRORS
}
