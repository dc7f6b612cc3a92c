package org.tallystick.p2p;

import java.util.Optional;
import org.tallystick.model.NodeId;

/**
 * A connection that was rejected or closed on an error; retained for diagnostics.
 *
 * @param atMillis the wall-clock time
 * @param address the remote address and port
 * @param peer the peer's id, if it was authenticated
 * @param byUs whether this node rejected it; otherwise the peer did
 * @param code the reason
 * @param text the reason as text, as sent or received; a peer's text is untrusted
 */
record ConnectionRejection(
        long atMillis, String address, Optional<NodeId> peer, boolean byUs, DisconnectReason code, String text) {}
