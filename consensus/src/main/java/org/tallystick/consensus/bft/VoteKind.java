package org.tallystick.consensus.bft;

/** The kinds of votes. The tag is part of every encoding and signed message. */
enum VoteKind {
    /** The block is valid for this view. */
    NOTARIZE(1),
    /** This view may be skipped. */
    NULLIFY(2),
    /** The voter has seen this block notarized, and never nullifies this view. */
    FINALIZE(3);

    private static final VoteKind[] ALL = values();

    private final int tag;

    VoteKind(int tag) {
        this.tag = tag;
    }

    int tag() {
        return tag;
    }

    /** Returns the kind with the given tag, or null. */
    static VoteKind ofTag(int tag) {
        return tag >= 1 && tag <= ALL.length ? ALL[tag - 1] : null;
    }
}
