package org.tallystick.testkit.sim;

import org.tallystick.model.BlockHeader;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;

/** Observes the engine events, effects and commits of honest nodes, for measurements. */
public interface SimProbe {
    /** Called once before the nodes of a scenario start. */
    default void starting(SimCluster cluster) {}

    /** Called before an engine handles an event. */
    default void event(int machine, long now, EngineEvent event) {}

    /** An engine has emitted an effect. */
    default void effect(int machine, long now, Effect effect) {}

    /** Called when an honest node has persisted a block. */
    default void committed(int machine, long now, BlockHeader header, Hash hash) {}

    /** A client submits a transaction for the first time. */
    default void submitted(long now) {}

    /** A client has received a receipt, {@code nanos} after first submitting the transaction. */
    default void settled(long now, long nanos) {}

    /** The workload has run for its full duration, and all faults have ended. */
    default void workloadFinished(SimCluster cluster) {}

    /**
     * Whether client i submits to machine i modulo their number, as a client of a real cluster does. Otherwise, and while that
     * machine is down, it picks one or two at random for each attempt. Unlike the other methods, this one changes the run.
     */
    default boolean clientsStayAtOneMachine() {
        return false;
    }
}
