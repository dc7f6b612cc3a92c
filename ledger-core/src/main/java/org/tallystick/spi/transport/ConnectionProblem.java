package org.tallystick.spi.transport;

import java.util.Optional;
import org.tallystick.model.NodeId;

/**
 * A current reason why a connection fails. It is used only for diagnosis.
 *
 * @param kind what went wrong
 * @param node the node concerned, only if it has proven its key on that connection or has given that address as its own;
 *     empty for a configured address at which no node has responded
 * @param address the remote address, such as {@code 192.0.2.7:30303}
 * @param detail a short description, which may contain untrusted text from the peer
 */
public record ConnectionProblem(Kind kind, Optional<NodeId> node, String address, String detail) {
    /** What went wrong. */
    public enum Kind {
        /** The last attempt at the address failed. If the node is connected, the attempt was made since it connected. */
        DIAL_FAILED,
        /** The node responds, but does not accept a connection for this ledger. */
        OTHER_LEDGER,
        /** The peer has another wire or protocol version. */
        OTHER_VERSION,
        /** Two live processes have proven the node's key. The node may be the local one. */
        DUPLICATE_KEY,
        /** The node claims that another process with the local node's key is connected to it. */
        OWN_KEY_IN_USE
    }
}
