package org.tallystick.consensus.bft;

/** Limits on the resources that a faulty or malicious peer can consume. */
final class Limits {
    /** The highest view; views share a journal position with the epoch. */
    static final long MAX_VIEW = (1L << 40) - 1;

    /** The highest epoch. */
    static final long MAX_EPOCH = (1L << 22) - 1;

    /** Maximum number of items per message. */
    static final int MAX_ITEMS = 128;

    /** Maximum size of an encoded header, in bytes. */
    static final int MAX_HEADER = 4 << 10;

    /** Maximum size of a block body, in bytes; leaves space for the rest of the message in a 33 MiB frame. */
    static final int MAX_BODY = (33 << 20) - (256 << 10);

    /** Maximum size of a signature in any scheme, in bytes. */
    static final int MAX_SIGNATURE = 8 << 10;

    /** Individual votes are accepted up to this many views ahead of the current view; certificates for any view. */
    static final int VOTE_WINDOW = 32;

    /** Proposals are kept for views up to this far ahead of the current one. */
    static final int PROPOSAL_WINDOW = 2;

    /** The maximum number of views per certificate request. */
    static final int MAX_RANGE = 64;

    /** Maximum in-flight signature checks for votes from the validator's own node. */
    static final int MAX_DIRECT_CHECKS = 64;

    /** Maximum in-flight signature checks for one validator's votes delivered by other nodes. */
    static final int MAX_RELAYED_CHECKS = 8;

    /** Maximum in-flight certificate checks per validator node; other nodes get one. */
    static final int MAX_CERTIFICATE_CHECKS = 8;

    /** Maximum number of senders with certificate checks in flight. */
    static final int MAX_SENDERS = 4096;

    /** The number of invalid copies of an uncertified block after which further copies are ignored. */
    static final int MAX_INVALID_COPIES = 3;

    /** The maximum number of missing heights below a final block; with more, the node is asked to catch up instead. */
    static final int MISSING_BEFORE_CATCH_UP = 2;

    /** Maximum responses of each kind per peer and rate limit window. */
    static final int MAX_RESPONSES = 4;

    /** The number of a requester's latest starts for which the signed vote report is kept. */
    static final int MAX_SIGNED_REPORTS = 64;

    /** The maximum number of read barriers that one signed report serves. */
    static final int MAX_BARRIER_NONCES = 64;

    /** Nullifications below the final view that are kept to detect equivocation. */
    static final int ARCHIVED_VIEWS = 64;

    /** Bodies of blocks that were voted for but not certified are kept for this many views. */
    static final int BODY_RETENTION_VIEWS = 64;

    private Limits() {}
}
