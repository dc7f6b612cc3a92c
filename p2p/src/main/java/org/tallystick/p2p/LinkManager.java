package org.tallystick.p2p;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.wire.Wire;

/**
 * Decides which links may come up and stay: one for each pair of ports, and only for a short time without a channel. After TLS
 * both sides greet; then the side with the smaller port key has the say on whether this link counts, so that two that were
 * dialled at once from both ends never cancel each other. I/O thread only.
 *
 * <p>Any ledger can lead a port to an address that passes TCP on to an honest port. The owner of that address cannot read the link,
 * but could hold up all ledgers on it. So a link gives way to a <i>direct</i> one: one whose dialled address the dialled port
 * calls its own.
 */
final class LinkManager implements LinkEvents {
    /** The version of the frames. */
    static final int WIRE_VERSION = 2;

    private final PortParts parts;
    private final IoThread io;
    private final TransportTimings timings;
    private final PublicKey self;
    private final Map<PublicKey, PeerLink> links;
    private final RecentRejections rejections;
    private final KeepAliveMonitor monitor;
    private final Map<PeerLink, Hash> nonces = new HashMap<>();
    private final Map<PeerLink, Future<?>> deadlines = new HashMap<>();
    private final PendingConnections fromKnownHosts;
    private final PendingConnections fromMembers;
    private final PendingConnections fromStrangers;

    /** {@code links} is for those that are up, by the key of the peer's port. */
    LinkManager(PortParts parts, PublicKey self, Map<PublicKey, PeerLink> links, RecentRejections rejections) {
        this.parts = parts;
        this.io = parts.io();
        this.timings = parts.timings();
        this.self = self;
        this.links = links;
        this.rejections = rejections;
        this.monitor = new KeepAliveMonitor(io, timings, links.values(), parts.handshake());
        this.fromKnownHosts = new PendingConnections(io, parts.limits().maxHandshakes(), timings.handshake());
        this.fromMembers = new PendingConnections(io, parts.limits().maxHandshakes(), timings.handshake());
        this.fromStrangers = new PendingConnections(io, parts.limits().maxHandshakes(), timings.handshake());
    }

    /** The clock starts: a channel has to be up on the link in time. */
    @Override
    public void onUnused(PeerLink link) {
        deadlines.put(link, io.schedule(timings.handshake(), () -> {
            String time = timings.handshake().toMillis() + " ms";
            if (link.isUp()) {
                link.end(DisconnectReason.UNUSED, "no ledger has used the connection for " + time);
            } else {
                link.end(DisconnectReason.HANDSHAKE_FAILED, "the handshake took longer than " + time);
            }
        }));
        if (link.isInbound()) {
            placesFor(link.remote().getAddress()).add(link);
        }
    }

    private PendingConnections placesFor(InetAddress host) {
        if (parts.knownHosts().contains(host)) {
            return fromKnownHosts;
        }
        return parts.memberHosts().contains(host) ? fromMembers : fromStrangers;
    }

    @Override
    public void onUsed(PeerLink link) {
        stopClock(link);
        parts.dialer().onUsed(link);
    }

    private void stopClock(PeerLink link) {
        Future<?> deadline = deadlines.remove(link);
        if (deadline != null) {
            deadline.cancel(false);
            fromKnownHosts.remove(link);
            fromMembers.remove(link);
            fromStrangers.remove(link);
        }
    }

    @Override
    public void onSecured(PeerLink link) {
        parts.dialer().onSecured(link);
        if (link.port().equals(self)) {
            link.end(DisconnectReason.SELF, "a node does not connect with itself");
        } else if (link.isInbound()) {
            nonces.put(link, newNonce()); // it greets when it has heard which address was dialled
        } else if (hasDirectRival(link)) {
            link.end(DisconnectReason.DUPLICATE, "connected already");
        } else {
            nonces.put(link, newNonce());
            Wire.Address.Builder dialled = Wire.Address.newBuilder()
                    .setHost(NetUtil.toAddressString(link.remote().getAddress()))
                    .setPort(link.remote().getPort());
            greet(link, Wire.Hello.newBuilder().setDialled(dialled));
        }
    }

    /** Unique, not secret. */
    private Hash newNonce() {
        return Hash.ofWords(io.chance(), io.chance(), io.chance(), io.chance());
    }

    private void greet(PeerLink link, Wire.Hello.Builder hello) {
        hello.setWireVersion(WIRE_VERSION)
                .setNonce(ByteString.copyFrom(nonces.get(link).toArray()));
        link.send(Frames.control(FrameType.HELLO, hello.build()));
    }

    @Override
    public void onFrame(PeerLink link, FrameType type, ByteBuf body) throws ProtocolViolation {
        switch (type) {
            case HELLO -> onHello(link, Frames.read(Wire.Hello.parser(), body));
            case READY -> {
                Frames.read(Wire.Ready.parser(), body);
                onReady(link);
            }
            case INTRODUCE -> parts.handshake().onIntroduce(link, Frames.read(Wire.Introduce.parser(), body));
            case OFFER -> parts.handshake().onOffer(link, Frames.read(Wire.Offer.parser(), body));
            case ACCEPT -> parts.handshake().onAccept(link, Frames.read(Wire.Accept.parser(), body));
            case CONFIRM -> parts.handshake().onConfirm(link, Frames.read(Wire.Confirm.parser(), body));
            case CLOSE -> parts.handshake().onClose(link, Frames.read(Wire.Close.parser(), body));
            default -> throw new IllegalArgumentException("the link takes care of frames of type " + type);
        }
    }

    private void onHello(PeerLink link, Wire.Hello theirs) throws ProtocolViolation {
        if (theirs.getWireVersion() != WIRE_VERSION) {
            link.end(
                    DisconnectReason.WRONG_VERSION,
                    "here frames have version " + WIRE_VERSION + ", there "
                            + Integer.toUnsignedString(theirs.getWireVersion()));
            return;
        }
        Hash nonce =
                Hash.of(Frames.readFixed(theirs.getNonce(), Hash.SIZE, "nonce").toArray());
        boolean isDirect = link.isInbound() ? isOwn(theirs.getDialled(), link) : theirs.getDirect();
        if (link.isInbound()) {
            greet(link, Wire.Hello.newBuilder().setDirect(isDirect));
        }
        link.greeted(new LinkProofs(self, nonces.remove(link), link.port(), nonce), isDirect);
        if (self.compareTo(link.port()) > 0) {
            return;
        }
        if (isDuplicate(link)) {
            link.end(DisconnectReason.DUPLICATE, "connected already");
        } else {
            link.send(Frames.control(FrameType.READY, Wire.Ready.getDefaultInstance()));
            establish(link);
        }
    }

    /** Whether an address is the one that this port announces, or the one at which a link has reached it. */
    private boolean isOwn(Wire.Address dialled, PeerLink link) {
        if (!AddressBook.dialable(dialled.getHost(), dialled.getPort())) {
            return false;
        }
        Wire.Address announced = parts.handshake().listenAddress();
        InetSocketAddress address = AddressBook.address(dialled.getHost(), dialled.getPort());
        return address.equals(link.local())
                || address.equals(AddressBook.address(announced.getHost(), announced.getPort()));
    }

    /** The peer's choice counts, but not a late one that a man in the middle has kept back until a direct link was up. */
    private void onReady(PeerLink link) {
        if (!link.isDirect() && hasDirectRival(link)) {
            link.end(DisconnectReason.DUPLICATE, "connected already");
        } else {
            establish(link);
        }
    }

    private boolean isDuplicate(PeerLink link) {
        return link.isDirect() ? hasDirectRival(link) : rivalOf(link).isPresent();
    }

    private boolean hasDirectRival(PeerLink link) {
        return rivalOf(link).filter(PeerLink::isDirect).isPresent();
    }

    /** Another link to the same port, if it has received data as recently as a live one must have. */
    private Optional<PeerLink> rivalOf(PeerLink link) {
        return Optional.ofNullable(links.get(link.port()))
                .filter(other ->
                        io.now() - other.lastHeard() < timings.keepAlive().toNanos() * 2);
    }

    /** The two sides agree that this link counts; it takes the place of another between them. */
    private void establish(PeerLink link) {
        PeerLink old = links.get(link.port());
        if (old != null) {
            old.end(DisconnectReason.REPLACED, "replaced by a newer connection");
        }
        link.up();
        links.put(link.port(), link);
        monitor.begin();
        parts.dialer().onUp(link);
    }

    @Override
    public void onEnded(PeerLink link, PeerLink.Stage reached, Ending ending) {
        boolean wasUp = reached == PeerLink.Stage.UP;
        if (wasUp) {
            links.remove(link.port());
            parts.handshake().reportRefusals(link);
        }
        nonces.remove(link);
        stopClock(link);
        if (ending.isRejection()) {
            rejections.note(link, null, ending);
        }
        parts.dialer().onEnded(link, wasUp, ending);
    }

    @Override
    public void onLinkageError(LinkageError error) {
        io.report(error);
    }
}
