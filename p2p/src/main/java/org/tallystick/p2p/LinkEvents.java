package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;

/** Link callbacks for {@link LinkManager}. All run on the I/O thread. */
interface LinkEvents {
    /** The TLS handshake has completed and authenticated the peer's port key. */
    void onSecured(PeerLink link);

    /** Handles a link or channel handshake frame; the body is valid only during the call. */
    void onFrame(PeerLink link, FrameType type, ByteBuf body) throws ProtocolViolation;

    /** The first channel of a link has come up. */
    void onUsed(PeerLink link);

    /** A link's last channel has closed, while the link is still up. */
    void onUnused(PeerLink link);

    /** The link is closed and delivers nothing more; its channels are about to close. Called once. */
    void onEnded(PeerLink link, PeerLink.Stage reached, DisconnectCause disconnectCause);

    /** A local class failed to link, which is not the peer's fault. */
    void onLinkageError(LinkageError error);
}
