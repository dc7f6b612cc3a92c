package org.tallystick.p2p;

import static org.tallystick.p2p.TransportTestBase.item;
import static org.tallystick.p2p.TransportTestBase.key;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.RawPeer.Frame;
import org.tallystick.p2p.wire.Wire;

/** The other side of a link of a {@link FakePort}. It is up when it has been made. */
final class FakeLink {
    private static final InetSocketAddress LOCAL = new InetSocketAddress(InetAddress.getLoopbackAddress(), 30_303);

    final PeerLink link;

    private final FakePort port;
    private final EmbeddedChannel socket = new EmbeddedChannel() {
        @Override
        protected SocketAddress localAddress0() {
            return LOCAL;
        }
    };
    private final LinkChannels numbers;
    private final LinkProofs proofs;
    private final LinkProofs portsProofs;
    private long bulkBytesRead;
    private byte[] keepAlive;

    FakeLink(FakePort port, PeerLink link, InetSocketAddress remote, PublicKey ownKey, boolean isDirect) {
        this.port = port;
        this.link = link;
        this.numbers = new LinkChannels(!link.isInbound());
        socket.freezeTime();
        link.install(socket, remote, ChannelInboundHandlerAdapter::new);
        link.secured(ownKey);
        Wire.Hello.Builder hello = RawPeer.hello().setDirect(isDirect);
        if (isDirect) {
            hello.setDialled(Wire.Address.newBuilder().setHost("127.0.0.1").setPort(LOCAL.getPort()));
        }
        send(FrameType.HELLO, hello.build());
        Hash nonce = nonceIn(next());
        proofs = new LinkProofs(ownKey, Hash.ZERO, FakePort.KEY, nonce);
        portsProofs = new LinkProofs(FakePort.KEY, nonce, ownKey, Hash.ZERO);
        if (ownKey.compareTo(FakePort.KEY) < 0) {
            send(FrameType.READY, Wire.Ready.getDefaultInstance());
        } else {
            next();
        }
    }

    private static Hash nonceIn(Frame hello) {
        try {
            return Hash.of(Wire.Hello.parseFrom(hello.body()).getNonce().toByteArray());
        } catch (InvalidProtocolBufferException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The key of a node with the signature of another. */
    Bytes forgery(int claimed, int signer) {
        byte[] proof = proofs.prove(key(signer)).toArray();
        byte[] claimedKey = key(claimed).publicKey().encoded().toArray();
        System.arraycopy(claimedKey, 0, proof, 0, claimedKey.length);
        return Bytes.wrap(proof);
    }

    Bytes proofOf(int node) {
        return proofs.prove(key(node));
    }

    FakeLink introduce(int node) {
        return introduce(proofOf(node));
    }

    FakeLink introduce(Bytes proof) {
        ByteString bytes = ByteString.copyFrom(proof.toArray());
        send(FrameType.INTRODUCE, Wire.Introduce.newBuilder().setProof(bytes).build());
        return this;
    }

    /** Returns the number of the channel. */
    int offer(int ledger, int node) {
        return offer(ledger, proofOf(node));
    }

    int offer(int ledger, Bytes proof) {
        int channel = numbers.nextNumber();
        Hash tag = LinkProofs.tag(item(ledger), FakePort.KEY);
        send(
                FrameType.OFFER,
                Wire.Offer.newBuilder()
                        .setChannel(channel)
                        .setTag(ByteString.copyFrom(tag.toArray()))
                        .setProof(masked(proof, ledger, channel))
                        .setProtocolVersion(1)
                        .build());
        return channel;
    }

    void accept(int channel, int ledger, Bytes proof) {
        ByteString masked = masked(proof, ledger, channel);
        send(
                FrameType.ACCEPT,
                Wire.Accept.newBuilder().setChannel(channel).setProof(masked).build());
    }

    private ByteString masked(Bytes proof, int ledger, int channel) {
        return ByteString.copyFrom(
                portsProofs.unmask(proof, item(ledger), channel).toArray());
    }

    /** @param listenPort at which this side claims to listen; 0 for none */
    void confirm(int channel, int listenPort) {
        Wire.Address.Builder listen = Wire.Address.newBuilder().setPort(listenPort);
        send(
                FrameType.CONFIRM,
                Wire.Confirm.newBuilder().setChannel(channel).setListen(listen).build());
    }

    /** Offers and confirms a channel, drops what the port has sent until then, and returns the channel's number. */
    int join(int ledger, int node, int listenPort) {
        int channel = offer(ledger, node);
        confirm(channel, listenPort);
        received();
        return channel;
    }

    void close(int channel, DisconnectReason code) {
        deliver(FrameType.CLOSE, Frames.close(channel, code, "played").head());
    }

    void send(FrameType type, MessageLite message) {
        deliver(type, message.toByteArray());
    }

    private void deliver(FrameType type, byte[] body) {
        try {
            link.onFrame(type, Unpooled.wrappedBuffer(body));
        } catch (ProtocolViolation e) {
            link.onViolation(e.getMessage());
        }
        port.runTasks();
    }

    void sendSegment(int channel, int typeByte, byte[] body) {
        try {
            link.onSegment(channel, typeByte, Unpooled.wrappedBuffer(body));
        } catch (ProtocolViolation e) {
            link.onViolation(e.getMessage());
        }
        port.runTasks();
    }

    void hangUp() {
        socket.close();
        port.runTasks();
    }

    /** The next frame that the port has sent, other than a PING; or null. */
    Frame next() {
        socket.runPendingTasks();
        ByteBuf segment = socket.readOutbound();
        if (segment == null) {
            return null;
        }
        byte[] body = new byte[segment.readInt()];
        FrameType type = FrameType.ofCode(segment.readUnsignedByte() & ~Segments.MORE);
        int channel = type.code() >= FrameType.FIRST_CHANNEL_CODE ? segment.readInt() : 0;
        segment.readBytes(body).release();
        bulkBytesRead += type.lane().isBulkData() ? body.length : 0;
        if (type != FrameType.PING) {
            return new Frame(type, channel, body);
        }
        if (bulkBytesRead > 0 && Arrays.equals(body, Frames.ping(bulkBytesRead).head())) {
            deliver(FrameType.PONG, body); // opens the congestion window
        } else {
            keepAlive = body;
        }
        return next();
    }

    /** Responds to the last keep-alive PING that was read; false if there was none. */
    boolean answerKeepAlive() {
        if (keepAlive != null) {
            deliver(FrameType.PONG, keepAlive);
        }
        return keepAlive != null;
    }

    /** The number of the channel in the next frame, which must be an offer. */
    int nextOffer() throws IOException {
        Frame frame = next();
        if (frame == null || frame.type() != FrameType.OFFER) {
            throw new AssertionError("expected an offer, but got " + frame);
        }
        return Wire.Offer.parseFrom(frame.body()).getChannel();
    }

    /** What the port has sent since the last call: the type of each frame, and the reason if it ends something. */
    List<String> received() {
        List<String> frames = new ArrayList<>();
        try {
            for (Frame frame = next(); frame != null; frame = next()) {
                frames.add(frame.type() + (frame.code() == null ? "" : " " + frame.code()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return frames;
    }
}
