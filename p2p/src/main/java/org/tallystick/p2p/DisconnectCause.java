package org.tallystick.p2p;

/**
 * Why a link or a channel was closed.
 *
 * @param byUs whether this node closed it; otherwise the peer or the network did
 * @param code the reason, or null if the connection broke
 * @param text the reason as text
 */
record DisconnectCause(boolean byUs, DisconnectReason code, String text) {
    /** The cause as reported by the peer. */
    static DisconnectCause byPeer(int code, String text) {
        return new DisconnectCause(false, DisconnectReason.ofCode(code), PeerText.printable(text));
    }

    /** Whether an immediate retry is pointless. */
    boolean isPersistent() {
        return code != null && code.isPersistent();
    }

    /** Whether it should be reported to the operator. */
    boolean isRejection() {
        if (code == null) {
            return false;
        }
        return switch (code) {
            case SHUTTING_DOWN, DUPLICATE, REPLACED, SELF, UNUSED -> false;
            default -> true;
        };
    }

    /** Formats the cause as the outcome of a connection attempt. */
    String asOutcome() {
        return (byUs || code == null ? "" : "peer reports: ") + text;
    }

    /** Formats the cause for the listener. */
    String describe() {
        if (code == null) {
            return text;
        }
        return (byUs ? "closed locally: " : "closed by the peer: ") + code + ", " + text;
    }
}
