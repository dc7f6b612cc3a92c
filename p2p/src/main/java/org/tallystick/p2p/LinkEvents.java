package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;

/** The events of a link, for {@link LinkManager}. All on the I/O thread. */
interface LinkEvents {
    /** TLS is done and the peer has proven its port key. */
    void onSecured(PeerLink link);

    /** A frame of the link's handshake or of a channel's; the body is valid during the call only. */
    void onFrame(PeerLink link, FrameType type, ByteBuf body) throws ProtocolViolation;

    /** The first channel of a link has come up. */
    void onUsed(PeerLink link);

    /** The last channel of a link that is still up has ended. */
    void onUnused(PeerLink link);

    /** The link is closed and delivers nothing more; its channels are about to close. Called once. */
    void onEnded(PeerLink link, PeerLink.Stage reached, DisconnectCause disconnectCause);

    /** A class of this node could not be used, which is no fault of the peer. */
    void onLinkageError(LinkageError error);
}
