package org.tallystick.consensus.internal.forkchoice;

/** Limits on the resources that a faulty or malicious peer can consume. */
final class ForkLimits {
    /** The number of heights above the last final block at which blocks are retained, in addition to the finality depth. */
    static final int MAX_ABOVE = 128;

    /** Maximum number of non-final blocks; at the limit the lightest tip is evicted. */
    static final int MAX_BLOCKS = 512;

    /** The maximum total size of the blocks retained above the last final block. */
    static final long MAX_BYTES = 96L << 20;

    /** Maximum number of orphan blocks; at the limit the oldest is evicted. */
    static final int MAX_ORPHANS = 64;

    /** Maximum number of orphan blocks per peer. */
    static final int MAX_ORPHANS_PER_PEER = 24;

    /** Maximum total size of orphan blocks, in bytes. */
    static final long MAX_ORPHAN_BYTES = 24L << 20;

    /** Maximum in-flight seal checks per peer. */
    static final int MAX_CHECKS_PER_PEER = 64;

    /** Maximum number of peers with seal checks in flight. */
    static final int MAX_SENDERS = 1024;

    /** Maximum number of invalid blocks that are cached with their senders. */
    static final int MAX_REJECTED = 128;

    /** Maximum number of outstanding blocks; twice the total for all peers, so that none can crowd out another. */
    static final int MAX_WANTS = 1024;

    /** Maximum number of outstanding blocks per announcing peer. */
    static final int MAX_WANTS_PER_PEER = 8;

    /** Request attempts for a block until it is announced again; higher if more peers announced it. */
    static final int MAX_ATTEMPTS = 8;

    /** The maximum number of blocks per message. */
    static final int MAX_BLOCKS_PER_MESSAGE = 32;

    /** Blocks with a larger body, in bytes, are sent one per message, which the node can make compact. */
    static final int MAX_BATCHED_BODY = 1 << 10;

    /** Size in bytes after which no further block is added to a message. */
    static final int SOFT_MESSAGE_LIMIT = 4 << 20;

    /** Maximum size of an encoded header, in bytes. */
    static final int MAX_HEADER = 4 << 10;

    /** Maximum size of a seal, in bytes. */
    static final int MAX_SEAL = 8 << 10;

    /** Maximum size of a body, in bytes; leaves space for the rest of the message in a 33 MiB frame. */
    static final int MAX_BODY = (33 << 20) - (256 << 10);

    /** Maximum responses per peer and rate limit window. */
    static final int MAX_RESPONSES = 4;

    private ForkLimits() {}
}
