package org.tallystick.consensus.internal.forkchoice;

import java.math.BigInteger;
import org.tallystick.model.NodeId;

/** A block in the tree, with its validation status. Not thread-safe. */
final class TreeBlock {
    /** The validation status. */
    enum Status {
        /** Not executed yet; execution starts once its chain would be the heaviest. */
        WAITING,
        /** Validation is in progress. */
        CHECKING,
        /** May be built on. */
        VALID,
        /** Deferred: its timestamp is too far ahead of the clock, or the node does not know its parent yet. */
        PARKED
    }

    private final SealedBlock sealed;
    private final BigInteger total;
    private final NodeId from;
    private TreeBlock parent;
    private Status status = Status.WAITING;

    /**
     * Creates a child block.
     *
     * @param parent null if the parent is the last final block
     * @param total the cumulative chain weight from an earlier final block up to this block
     * @param from the peer that sent it; null if it was produced locally
     */
    TreeBlock(SealedBlock sealed, TreeBlock parent, BigInteger total, NodeId from) {
        this.sealed = sealed;
        this.parent = parent;
        this.total = total;
        this.from = from;
    }

    SealedBlock sealed() {
        return sealed;
    }

    /** The parent, or null if the parent is the last final block. */
    TreeBlock parent() {
        return parent;
    }

    /** Drops the references to the parent and its ancestors once the parent is final. */
    void detachParent() {
        parent = null;
    }

    BigInteger total() {
        return total;
    }

    NodeId from() {
        return from;
    }

    Status status() {
        return status;
    }

    boolean isValid() {
        return status == Status.VALID;
    }

    void set(Status now) {
        status = now;
    }
}
