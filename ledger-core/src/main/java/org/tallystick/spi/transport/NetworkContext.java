package org.tallystick.spi.transport;

import java.util.function.Predicate;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Experimental;

/**
 * The node identity and connection policy for a transport. The predicates are cheap and thread-safe, and their results may
 * change over time.
 *
 * @param chainId the chain id; peers of another chain are rejected with the reason
 * @param protocolVersion the message protocol version; peers with another version are rejected with the reason
 * @param nodeKey the transport key with which the node authenticates to peers
 * @param admission whether a node may connect; all nodes of a ledger must agree on whether unknown keys are admitted
 * @param essential whether a node is essential, such as a validator; it evicts another peer if all slots are taken
 * @param member whether the ledger lists a node; it evicts a peer that is neither listed nor essential if all slots are taken
 * @param runtime the clock, randomness and scheduler; a transport may also have its own I/O threads
 */
public record NetworkContext(
        Hash chainId,
        int protocolVersion,
        PrivateKey nodeKey,
        Predicate<NodeId> admission,
        Predicate<NodeId> essential,
        Predicate<NodeId> member,
        @Experimental NodeRuntime runtime) {
    /** Called by the node, and by tests of a transport. */
    @Experimental
    public NetworkContext {}

    /** Creates a context in which no peer has priority. */
    @Experimental
    public NetworkContext(
            Hash chainId, int protocolVersion, PrivateKey nodeKey, Predicate<NodeId> admission, NodeRuntime runtime) {
        this(chainId, protocolVersion, nodeKey, admission, node -> false, node -> false, runtime);
    }

    /** Returns the local node id. */
    public NodeId self() {
        return new NodeId(nodeKey.publicKey());
    }
}
