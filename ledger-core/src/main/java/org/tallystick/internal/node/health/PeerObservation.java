package org.tallystick.internal.node.health;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * What the {@link ReportExchange} knows about a peer.
 *
 * @param report its last report; after a disconnect only if that report announced it
 * @param clockOffsetMillis how far its clock is ahead of this node's; empty if unknown
 * @param isSaturated whether this node's link to it has been congested for several seconds
 * @param isDeaf whether it has reported for several seconds that it receives nothing from this validator
 * @param ownHeightAtStatus this node's height when the peer last reported its own
 */
public record PeerObservation(
        Optional<NodeReport> report,
        OptionalLong clockOffsetMillis,
        boolean isSaturated,
        boolean isDeaf,
        long ownHeightAtStatus) {
    /** Nothing is known. */
    public static final PeerObservation NONE =
            new PeerObservation(Optional.empty(), OptionalLong.empty(), false, false, 0);
}
