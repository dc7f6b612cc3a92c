package org.tallystick.consensus.internal.forkchoice;

import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EngineStatus;

/** The part of an engine that makes blocks, and handles its own events. Called on the engine's thread. */
public interface Producer {
    /** The node has started; what was remembered has been read. */
    void started();

    /** Starts what is due. Called after every event. */
    void update();

    /** Transactions came, or all are ordered. */
    void workChanged();

    /** Answers a request to build. */
    void built(EngineEvent.Built built);

    /** Answers a request to compute. */
    default void computed(long request, Bytes result) {}

    /** A timer of the engine's own has run down. */
    void fired(int timer);

    /** A node has connected. */
    default void connected(NodeId peer) {}

    /** A node reports its height, unverified. */
    default void heard(NodeId peer, Hash head, long height) {}

    /** A block with a good seal came, known or not, valid or not. */
    default void sealSeen(SealedBlock block) {}

    /** A block with a good seal may not follow its parent, which is known. */
    default void breach(SealedBlock block) {}

    /** The head is another one. {@code extended} tells whether it descends from the one before. */
    void headChanged(boolean extended);

    /** Whether it waits for something that only others can tell it. */
    default boolean isAsking() {
        return false;
    }

    /** The role of the node in consensus. */
    EngineStatus.Role role();

    /** A few words for people. */
    String detail();
}
