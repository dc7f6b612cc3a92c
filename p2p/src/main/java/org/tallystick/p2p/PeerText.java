package org.tallystick.p2p;

import org.tallystick.model.SafeText;

/** Text that a peer has sent. */
final class PeerText {
    private static final int MAX = 200;

    private PeerText() {}

    /** A peer's text, sanitized for logs: short, and without control characters. */
    static String printable(String text) {
        return SafeText.line(text, MAX);
    }
}
