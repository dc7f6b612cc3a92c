package org.tallystick.internal.diagnosis;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.tallystick.api.Diagnosis.Connection;
import org.tallystick.api.Health;
import org.tallystick.model.NodeId;
import org.tallystick.spi.transport.ConnectionProblem;

/**
 * Everything from which a diagnosis is derived, at one moment.
 *
 * @param self this node
 * @param health its health, without findings
 * @param suspension why it does not vote, if it is a suspended validator
 * @param epoch its epoch
 * @param height its last final block
 * @param target the last final block that its peers have
 * @param leader the node of the current leader, if the engine has one
 * @param isOnNetwork whether it is connecting to peers; false once it has failed, and while it is reopened
 * @param validators the validators of the epoch, in their order
 * @param problems the transport's problems
 */
public record Observations(
        NodeId self,
        Health health,
        Optional<Health.StallReport.VotingSuspended> suspension,
        long epoch,
        long height,
        long target,
        Optional<NodeId> leader,
        boolean isOnNetwork,
        List<ObservedValidator> validators,
        List<ConnectionProblem> problems) {
    /**
     * One validator.
     *
     * @param name a name that is unique among the validators
     * @param isHeard whether messages have arrived from it recently, or it has announced that it is idle
     * @param height the height in its last status; empty if there is none on this connection
     */
    public record ObservedValidator(
            String name,
            NodeId node,
            Connection connection,
            boolean isHeard,
            boolean isVoting,
            OptionalLong height,
            PeerObservation peer) {
        boolean isConnected() {
            return connection == Connection.INBOUND || connection == Connection.OUTBOUND;
        }
    }
}
