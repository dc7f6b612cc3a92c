package org.tallystick.p2p;

/** The reason why a node closes or rejects a link or a channel, as sent to the peer and shown in {@link ConnectionRejection}. */
enum DisconnectReason {
    /** A code unknown to this version; see the accompanying text. */
    OTHER(0, false),
    /** The node is shutting down. */
    SHUTTING_DOWN(1, false),
    /** The wire or protocol version differs. */
    WRONG_VERSION(2, true),
    /** This port does not host the ledger. Never sent. */
    WRONG_CHAIN(3, true),
    /** The ledger does not let this node connect. */
    NOT_ADMITTED(4, true),
    /** The peer is temporarily banned for misbehaviour. */
    BANNED(5, true),
    /** The connection limit is reached. */
    FULL(6, true),
    /** The two nodes are already connected. */
    DUPLICATE(7, false),
    /** A newer connection between the two replaces this one. */
    REPLACED(8, false),
    /** The node has connected to itself. */
    SELF(9, true),
    /** A frame that no correct node sends. */
    VIOLATION(10, true),
    /** The peer does not read fast enough. */
    TOO_SLOW(11, false),
    /** The peer was silent for too long. */
    SILENT(12, false),
    /** The peer's incomplete messages exceed this node's memory limit. */
    OVERLOAD(13, false),
    /** TLS or the first frames failed, or took too long. */
    HANDSHAKE_FAILED(14, false),
    /** No channel has been up on the link for too long. */
    UNUSED(15, false),
    /** Another live process with the same node key is connected. */
    KEY_IN_USE(16, true);

    private final int code;
    private final boolean persistent;

    DisconnectReason(int code, boolean persistent) {
        this.code = code;
        this.persistent = persistent;
    }

    int code() {
        return code;
    }

    /** Whether the cause is likely to persist, so that an immediate retry is pointless. */
    boolean isPersistent() {
        return persistent;
    }

    static DisconnectReason ofCode(int code) {
        for (DisconnectReason value : values()) {
            if (value.code == code) {
                return value;
            }
        }
        return OTHER;
    }
}
