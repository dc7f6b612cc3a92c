package org.tallystick.p2p;

import java.util.Optional;
import org.tallystick.model.NodeId;

/**
 * A connection that was rejected, or ended for a fault; kept for diagnostics.
 *
 * @param atMillis when, by the wall clock
 * @param address the other side's address, with the port that it was reached at or came from
 * @param peer who it was, if it got as far as proving that
 * @param byUs whether this node rejected; otherwise the other did
 * @param code the reason
 * @param text the reason in words, as sent to or by the other side; a peer's text is not to be trusted
 */
record ConnectionRejection(
        long atMillis, String address, Optional<NodeId> peer, boolean byUs, DisconnectReason code, String text) {}
