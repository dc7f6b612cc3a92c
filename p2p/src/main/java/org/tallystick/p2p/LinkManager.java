package org.tallystick.p2p;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;
import io.netty.util.NetUtil;
import io.netty.util.concurrent.Future;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.wire.Wire;

/**
 * Manages link establishment: one link per pair of ports, and only briefly without a channel. After TLS both sides exchange
 * HELLO. The side with the smaller port key then chooses the link, so that simultaneous dials never cancel each other. I/O
 * thread only.
 *
 * <p>Any ledger can direct a port to an address that proxies TCP to an honest port. The proxy cannot read the link, but could
 * stall all its ledgers. A <i>direct</i> link, whose dialled address the listener confirms as its own, therefore takes
 * precedence.
 */
final class LinkManager implements LinkEvents {
    /** The wire protocol version. */
    static final int WIRE_VERSION = 4;

    private final PortContext parts;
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
    private final PendingConnections fromUnknownHosts;

    /** {@code links} maps peer port keys to established links. */
    LinkManager(PortContext parts, PublicKey self, Map<PublicKey, PeerLink> links, RecentRejections rejections) {
        this.parts = parts;
        this.io = parts.io();
        this.timings = parts.timings();
        this.self = self;
        this.links = links;
        this.rejections = rejections;
        this.monitor = new KeepAliveMonitor(io, timings, links.values(), parts.handshake());
        this.fromKnownHosts = new PendingConnections(io, parts.limits().maxHandshakes(), timings.handshake());
        this.fromMembers = new PendingConnections(io, parts.limits().maxHandshakes(), timings.handshake());
        this.fromUnknownHosts = new PendingConnections(io, parts.limits().maxHandshakes(), timings.handshake());
    }

    /** Starts the deadline for establishing a channel on the link. */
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
            slotsFor(link.remote().getAddress()).add(link);
        }
    }

    private PendingConnections slotsFor(InetAddress host) {
        if (parts.knownHosts().contains(host)) {
            return fromKnownHosts;
        }
        return parts.memberHosts().contains(host) ? fromMembers : fromUnknownHosts;
    }

    @Override
    public void onUsed(PeerLink link) {
        cancelDeadline(link);
        parts.dialer().onUsed(link);
    }

    private void cancelDeadline(PeerLink link) {
        Future<?> deadline = deadlines.remove(link);
        if (deadline != null) {
            deadline.cancel(false);
            fromKnownHosts.remove(link);
            fromMembers.remove(link);
            fromUnknownHosts.remove(link);
        }
    }

    @Override
    public void onSecured(PeerLink link) {
        parts.dialer().onSecured(link);
        if (link.port().equals(self)) {
            link.end(DisconnectReason.SELF, "a node cannot connect to itself");
        } else if (link.isInbound()) {
            nonces.put(link, newNonce()); // sends HELLO once it knows which address was dialled
        } else if (hasOtherDirectLink(link)) {
            link.end(DisconnectReason.DUPLICATE, "already connected");
        } else {
            nonces.put(link, newNonce());
            Wire.Address.Builder dialled = Wire.Address.newBuilder()
                    .setHost(NetUtil.toAddressString(link.remote().getAddress()))
                    .setPort(link.remote().getPort());
            sendHello(link, Wire.Hello.newBuilder().setDialled(dialled));
        }
    }

    /** Unique, not secret. */
    private Hash newNonce() {
        return Hash.ofWords(io.nextRandom(), io.nextRandom(), io.nextRandom(), io.nextRandom());
    }

    private void sendHello(PeerLink link, Wire.Hello.Builder hello) {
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
            case OFFER -> {
                parts.handshake().onOffer(link, Frames.read(Wire.Offer.parser(), body));
                List.of(fromKnownHosts, fromMembers, fromUnknownHosts).forEach(pending -> pending.onOffer(link));
            }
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
                    "wire format mismatch: local version " + WIRE_VERSION + ", remote version "
                            + Integer.toUnsignedString(theirs.getWireVersion()));
            return;
        }
        Hash nonce =
                Hash.of(Frames.readFixed(theirs.getNonce(), Hash.SIZE, "nonce").toArray());
        boolean isDirect = link.isInbound() ? isOwn(theirs.getDialled(), link) : theirs.getDirect();
        if (link.isInbound()) {
            sendHello(link, Wire.Hello.newBuilder().setDirect(isDirect));
        }
        link.onHello(new LinkProofs(self, nonces.remove(link), link.port(), nonce), isDirect);
        if (self.compareTo(link.port()) > 0) {
            return;
        }
        if (isDuplicate(link)) {
            link.end(DisconnectReason.DUPLICATE, "already connected");
        } else {
            link.send(Frames.control(FrameType.READY, Wire.Ready.getDefaultInstance()));
            establish(link);
        }
    }

    /** Whether an address is this port's advertised address, or the address at which the link reached it. */
    private boolean isOwn(Wire.Address dialled, PeerLink link) {
        if (!AddressBook.dialable(dialled.getHost(), dialled.getPort())) {
            return false;
        }
        Wire.Address announced = parts.handshake().listenAddress();
        InetSocketAddress address = AddressBook.address(dialled.getHost(), dialled.getPort());
        return address.equals(link.local())
                || address.equals(AddressBook.address(announced.getHost(), announced.getPort()));
    }

    /** Accepts the peer's choice, unless a man in the middle delayed it until a direct link was up. */
    private void onReady(PeerLink link) {
        if (!link.isDirect() && hasOtherDirectLink(link)) {
            link.end(DisconnectReason.DUPLICATE, "already connected");
        } else {
            establish(link);
        }
    }

    private boolean isDuplicate(PeerLink link) {
        return link.isDirect() ? hasOtherDirectLink(link) : otherLiveLink(link).isPresent();
    }

    private boolean hasOtherDirectLink(PeerLink link) {
        return otherLiveLink(link).filter(PeerLink::isDirect).isPresent();
    }

    /** Another link to the same port, if it has received data recently enough to count as live. */
    private Optional<PeerLink> otherLiveLink(PeerLink link) {
        return Optional.ofNullable(links.get(link.port()))
                .filter(other ->
                        io.now() - other.lastReceived() < timings.keepAlive().toNanos() * 2);
    }

    /** Establishes the agreed link, replacing any other between the two ports. */
    private void establish(PeerLink link) {
        PeerLink old = links.get(link.port());
        if (old != null) {
            old.end(DisconnectReason.REPLACED, "replaced by a newer connection");
        }
        link.up();
        links.put(link.port(), link);
        monitor.start();
        parts.dialer().onUp(link);
    }

    @Override
    public void onEnded(PeerLink link, PeerLink.Stage reached, DisconnectCause disconnectCause) {
        boolean wasUp = reached == PeerLink.Stage.UP;
        if (wasUp) {
            links.remove(link.port());
            parts.handshake().logRejections(link);
        }
        nonces.remove(link);
        cancelDeadline(link);
        if (disconnectCause.isRejection()) {
            rejections.record(link, null, disconnectCause);
        }
        parts.dialer().onEnded(link, wasUp, disconnectCause);
    }

    @Override
    public void onLinkageError(LinkageError error) {
        io.report(error);
    }
}
