package org.tallystick.spi.consensus;

import java.util.Optional;
import java.util.function.Consumer;
import org.tallystick.model.NodeId;
import org.tallystick.support.Experimental;

/**
 * A consensus protocol as a deterministic state machine: events in, effects out. It has no threads, sockets, clock, files or
 * randomness, so the same code runs in production and in the simulator.
 *
 * <p>One thread calls it with one event at a time. Effects are executed in order, with a write-ahead guarantee: <em>no
 * {@link Effect.Send}, {@link Effect.Broadcast} or {@link Effect.Finalize} is executed until every earlier
 * {@link Effect.Persist} is on disk.</em> The node may batch the writes of several events.
 *
 * <p>Handlers must not block, or throw on network input. An exception puts the node into the FAILED state.
 */
@Experimental
public interface ConsensusProtocol {
    /** Handles one event. */
    void handle(EngineEvent event, Consumer<Effect> effects);

    /** The state of the protocol, for health and diagnostics. Called on the same thread. */
    EngineStatus status();

    /** The node of the validator that proposes next, for diagnostics; empty by default. Called on the same thread. */
    default Optional<NodeId> leader() {
        return Optional.empty();
    }
}
