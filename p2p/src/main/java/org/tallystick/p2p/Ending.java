package org.tallystick.p2p;

/**
 * How a link or a channel ended.
 *
 * @param byUs whether this node ended it; otherwise the peer or the network did
 * @param code the reason, or null when the connection just broke
 * @param text the reason in words
 */
record Ending(boolean byUs, DisconnectReason code, String text) {
    /** As the peer has said it. */
    static Ending byPeer(int code, String text) {
        return new Ending(false, DisconnectReason.ofCode(code), PeerText.printable(text));
    }

    /** Whether trying again at once is pointless. */
    boolean isLasting() {
        return code != null && code.lasting();
    }

    /** Whether an operator should hear of it. */
    boolean isRejection() {
        if (code == null) {
            return false;
        }
        return switch (code) {
            case SHUTTING_DOWN, DUPLICATE, REPLACED, SELF, UNUSED -> false;
            default -> true;
        };
    }

    /** The reason as the result of an attempt at an address. */
    String asOutcome() {
        return (byUs || code == null ? "" : "it says: ") + text;
    }

    /** The reason for the listener. */
    String describe() {
        if (code == null) {
            return text;
        }
        return (byUs ? "ended here: " : "ended by the peer: ") + code + ", " + text;
    }
}
