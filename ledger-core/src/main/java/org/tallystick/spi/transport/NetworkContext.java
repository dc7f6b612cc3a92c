package org.tallystick.spi.transport;

import java.util.function.Predicate;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * The identity and rules of the node that a transport serves.
 *
 * @param chainId the chain; peers of another are rejected with the reason
 * @param protocolVersion of the messages; peers with another are rejected with the reason
 * @param nodeKey the node's transport key, which it proves to every peer
 * @param admission whether the ledger lets a node connect; cheap, may be called from any thread, may change its answer.
 *     The nodes of a ledger must agree on whether it admits keys that it has never seen
 * @param essential whether the ledger cannot do without a node, such as a validator's; of a transport that has no place
 *     for more, it takes that of another; cheap, may be called from any thread, may change its answer
 * @param member whether the ledger lists a node; of a transport that has no place for more, it takes that of a node that is
 *     neither listed nor essential; cheap, may be called from any thread, may change its answer
 * @param runtime time, randomness and the schedule; a transport may have I/O threads of its own besides
 */
public record NetworkContext(
        Hash chainId,
        int protocolVersion,
        PrivateKey nodeKey,
        Predicate<NodeId> admission,
        Predicate<NodeId> essential,
        Predicate<NodeId> member,
        NodeRuntime runtime) {
    /** For a ledger to which all nodes are alike. */
    public NetworkContext(
            Hash chainId, int protocolVersion, PrivateKey nodeKey, Predicate<NodeId> admission, NodeRuntime runtime) {
        this(chainId, protocolVersion, nodeKey, admission, node -> false, node -> false, runtime);
    }

    /** The id that this node has on the network. */
    public NodeId self() {
        return new NodeId(nodeKey.publicKey());
    }
}
