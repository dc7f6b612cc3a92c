package org.tallystick.internal.node.health;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Predicate;
import org.tallystick.api.Health;
import org.tallystick.api.Metrics.Connection;
import org.tallystick.model.NodeId;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.transport.ConnectionProblem;
import org.tallystick.spi.transport.ConnectionProblem.Kind;

/**
 * Everything from which a diagnosis is derived, at one moment.
 *
 * @param self this node
 * @param health its health, with the findings that need no knowledge of peers and clocks
 * @param suspension why it does not vote, if it is a suspended validator
 * @param epoch its epoch
 * @param height its last final block
 * @param target the last final block that its peers have
 * @param leader the node of the current leader, if the engine has one
 * @param isOnNetwork whether it is connecting to peers; false once it has failed, and while it is reopened
 * @param isAdmitted whether the ledger lets it connect, as of its last final block
 * @param hasMembers whether the ledger has the {@code members} contract
 * @param validators the validators of the epoch, in their order
 * @param maxFaulty the voting power that may be dishonest
 * @param problems the transport's problems
 */
public record Observations(
        NodeId self,
        Health health,
        Optional<Health.Finding> suspension,
        long epoch,
        long height,
        long target,
        Optional<NodeId> leader,
        boolean isOnNetwork,
        boolean isAdmitted,
        boolean hasMembers,
        List<ObservedValidator> validators,
        long maxFaulty,
        List<ConnectionProblem> problems) {
    /** Whether the validators that make a claim include an honest one. Only then may it change the advice about this node. */
    boolean isConfirmedBy(Predicate<ObservedValidator> claims) {
        return validators.stream()
                        .filter(claims)
                        .mapToLong(ObservedValidator::power)
                        .sum()
                > maxFaulty;
    }

    /** Whether a validator rejects this process, with the claim that another one with its key is connected. */
    boolean isRejectedBy(ObservedValidator validator) {
        return problem(Kind.OWN_KEY_IN_USE, validator.node()).isPresent();
    }

    boolean claimsDuplicateKey(ObservedValidator validator) {
        return isRejectedBy(validator) || validator.reportsDuplicateKey();
    }

    /** Whether another process has proven this node's key to this one, or enough validators claim that there is one. */
    boolean isKeyDuplicated() {
        return problem(Kind.DUPLICATE_KEY, self).isPresent() || isConfirmedBy(this::claimsDuplicateKey);
    }

    /** Whether all validators are connected to another process with this node's key, or to none. */
    boolean isDisplaced() {
        return isKeyDuplicated() && validators.stream().noneMatch(ObservedValidator::isConnected);
    }

    Optional<ConnectionProblem> problem(Kind kind, NodeId node) {
        return problems.stream()
                .filter(problem -> problem.kind() == kind && problem.node().equals(Optional.of(node)))
                .findFirst();
    }

    /**
     * One validator.
     *
     * @param name a name that is unique among the validators
     * @param power its voting power
     * @param isHeard whether messages have arrived from it recently, or it has announced that it is idle
     * @param height the height in its last status; empty if there is none on this connection
     */
    public record ObservedValidator(
            String name,
            NodeId node,
            PublicKey key,
            long power,
            Connection connection,
            boolean isHeard,
            boolean isVoting,
            OptionalLong height,
            PeerObservation peer) {
        boolean isConnected() {
            return connection == Connection.INBOUND || connection == Connection.OUTBOUND;
        }

        boolean reportsDuplicateKey() {
            return isConnected()
                    && peer.report().filter(NodeReport::isKeyDuplicated).isPresent();
        }
    }
}
