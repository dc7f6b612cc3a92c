package org.tallystick.consensus.internal.forkchoice;

import java.util.List;
import java.util.Optional;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;
import org.tallystick.spi.storage.SigningWatermark;

/** The block-producing part of an engine, which also handles engine-specific events. Called on the engine's thread. */
public interface Producer {
    /** The node has started and the journal has been replayed. It has signed up to the watermark. */
    void started(SigningWatermark watermark);

    /** Starts any work that is due. Called after every event. */
    void update();

    /** Signals that transactions have arrived, or that none are left. */
    void workChanged();

    /** Handles the result of a build request. */
    void built(EngineEvent.Built built);

    /** Too many validators could not reproduce the result of a block. */
    void rejected(Hash block);

    /** Validators have recently disagreed on a result. */
    default void disputed() {}

    /** A peer has reproduced the result of a proposal. */
    default void acknowledged(NodeId peer, Hash block) {}

    /** Handles the result of a compute request. */
    default void computed(long request, Bytes result) {}

    /** An engine-specific timer has fired. */
    void onTimer(int timer);

    /** Called when a peer connects. */
    default void connected(NodeId peer) {}

    /** Called when a peer reports its height, which is unverified. A fresh report echoes this start's nonce. */
    default void onPeerHead(NodeId peer, Hash head, long height, boolean isFresh) {}

    /** A validly sealed block was received or replayed; it may be known or invalid. */
    default void sealSeen(SealedBlock block) {}

    /** A peer has sent a proposal, which is unverified. */
    default void proposalSeen(NodeId peer, SignedHeader proposal) {}

    /** Returns the highest known seal and proposal of a peer, if they are above a height. */
    default List<SignedHeader> signedBy(NodeId peer, long above) {
        return List.of();
    }

    /** A peer has proven that this node proposed or sealed at a height of which its journal has no record. */
    default void lostSignature(long height) {}

    /** A validly sealed block violates the rules for following its known parent. */
    default void onViolation(SealedBlock block) {}

    /** The head has changed. {@code extended} is true if it descends from the previous head. */
    void headChanged(boolean extended);

    /** Whether the producer is waiting for information from peers. */
    default boolean isQuerying() {
        return false;
    }

    /** The role of the node in consensus. */
    EngineStatus.Role role();

    /** See {@link EngineStatus#canDeclareLoss}. If true, the detail is the reason. */
    default boolean canDeclareLoss() {
        return role() == EngineStatus.Role.BELOW_WATERMARK;
    }

    /** A short human-readable status. */
    String detail();

    /** The node from which the next block is due; empty if any node may produce it. */
    default Optional<NodeId> leader() {
        return Optional.empty();
    }
}
