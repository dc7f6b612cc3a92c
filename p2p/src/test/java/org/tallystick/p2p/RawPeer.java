package org.tallystick.p2p;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SecretAccess;
import org.tallystick.internal.common.crypto.SelfSignedCertificate;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.wire.Wire;

/** The other end of a link, written without the transport, which can misbehave in every way. */
final class RawPeer implements AutoCloseable {
    private static final char[] PASSWORD = "irrelevant".toCharArray();

    private final SSLSocket socket;
    private final DataInputStream in;
    private final DataOutputStream out;
    private final LinkChannels numbers = new LinkChannels(false);
    private PublicKey ownPort;
    private LinkProofs proofs;
    private LinkProofs otherSide;
    private long bulkBytesRead;
    private int channel;

    private RawPeer(SSLSocket socket) throws IOException {
        this.socket = socket;
        this.in = new DataInputStream(socket.getInputStream());
        this.out = new DataOutputStream(socket.getOutputStream());
    }

    /** A frame as it was read. */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares these
    record Frame(FrameType type, int channel, byte[] body) {
        /** The reason, if it ends the link or a channel; else null. */
        DisconnectReason code() throws IOException {
            return switch (type) {
                case GOODBYE ->
                    DisconnectReason.ofCode(Wire.Goodbye.parseFrom(body).getCode());
                case CLOSE -> DisconnectReason.ofCode(Wire.Close.parseFrom(body).getCode());
                default -> null;
            };
        }
    }

    /** Connects and proves a port key. */
    static RawPeer connect(InetSocketAddress address, PrivateKey portKey) throws Exception {
        SSLContext context = contextOf(
                SelfSignedCertificate.toJca(portKey.seed(SecretAccess.granted())),
                SelfSignedCertificate.of(portKey.publicKey(), portKey::sign));
        RawPeer peer = connect(address, context, socket -> {});
        peer.ownPort = portKey.publicKey();
        return peer;
    }

    /** The listening side, whose socket shows a port key. */
    static RawPeer accepted(SSLSocket socket, PrivateKey portKey) throws IOException {
        socket.setNeedClientAuth(true);
        socket.setSoTimeout(20_000);
        RawPeer peer = new RawPeer(socket);
        peer.ownPort = portKey.publicKey();
        return peer;
    }

    /** Connects with any TLS client. */
    static RawPeer connect(InetSocketAddress address, SSLContext context, Consumer<SSLSocket> setup) throws Exception {
        Socket plain = new Socket();
        plain.setReceiveBufferSize(8 << 10); // so that one that does not read is noticed soon
        plain.connect(address);
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket(plain, "peer", address.getPort(), true);
        setup.accept(socket);
        socket.setSoTimeout(20_000);
        socket.startHandshake();
        return new RawPeer(socket);
    }

    /** A client that shows the given certificates, which may be none. */
    static SSLContext contextOf(java.security.PrivateKey key, X509Certificate... chain) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (key != null) {
            store.setKeyEntry("node", key, PASSWORD, chain);
        }
        KeyManagerFactory keys = KeyManagerFactory.getInstance("SunX509");
        keys.init(store, PASSWORD);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), trustAll(), null);
        return context;
    }

    /** Trusts every certificate. */
    static TrustManager[] trustAll() {
        return new TrustManager[] {new TrustAll()};
    }

    static Wire.Hello.Builder hello() {
        return Wire.Hello.newBuilder()
                .setWireVersion(LinkManager.WIRE_VERSION)
                .setNonce(ByteString.copyFrom(Hash.ZERO.toArray()));
    }

    /** The key that the other side has shown in TLS. */
    PublicKey otherPort() throws IOException, CertificateException {
        return SelfSignedCertificate.publicKeyOf(
                (X509Certificate) socket.getSession().getPeerCertificates()[0]);
    }

    /** Sends the hello and waits until the link is up, whichever side decides. */
    RawPeer link() throws Exception {
        return link(hello());
    }

    RawPeer link(Wire.Hello.Builder hello) throws Exception {
        send(FrameType.HELLO, hello.build());
        Wire.Hello theirs = Wire.Hello.parseFrom(expect(FrameType.HELLO).body());
        Hash nonce = Hash.of(theirs.getNonce().toByteArray());
        proofs = new LinkProofs(ownPort, Hash.ZERO, otherPort(), nonce);
        otherSide = new LinkProofs(otherPort(), nonce, ownPort, Hash.ZERO);
        if (ownPort.compareTo(otherPort()) < 0) {
            send(FrameType.READY, Wire.Ready.getDefaultInstance());
        } else {
            expect(FrameType.READY);
        }
        return this;
    }

    /** A true offer of a new channel, which the following frames use. */
    Wire.Offer.Builder offerOf(Hash chain, PrivateKey nodeKey) throws Exception {
        channel = numbers.nextNumber();
        return Wire.Offer.newBuilder()
                .setChannel(channel)
                .setTag(ByteString.copyFrom(LinkProofs.tag(chain, otherPort()).toArray()))
                .setProof(proofOf(chain, nodeKey))
                .setProtocolVersion(1);
    }

    ByteString proofOf(Hash chain, PrivateKey nodeKey) {
        return ByteString.copyFrom(proofs.prove(nodeKey, chain, channel).toArray());
    }

    /** Any bytes under the mask of the current channel. */
    ByteString masked(Bytes proof, Hash chain) {
        return ByteString.copyFrom(otherSide.unmask(proof, chain, channel).toArray());
    }

    RawPeer offer(Hash chain, PrivateKey nodeKey) throws Exception {
        send(FrameType.OFFER, offerOf(chain, nodeKey).build());
        return this;
    }

    /** Awaits the acceptance of the last offer, and confirms it. */
    RawPeer confirm(Wire.Address listen) throws IOException {
        expect(FrameType.ACCEPT);
        send(
                FrameType.CONFIRM,
                Wire.Confirm.newBuilder().setChannel(channel).setListen(listen).build());
        return this;
    }

    int channel() {
        return channel;
    }

    /** The following frames use another channel. */
    RawPeer use(int number) {
        channel = number;
        return this;
    }

    /** Returns when the other side has handled all that was sent, with the types of the frames that came meanwhile. */
    List<FrameType> roundTrip() throws IOException {
        send(FrameType.PING, Wire.Ping.getDefaultInstance());
        List<FrameType> types = new ArrayList<>();
        for (Frame frame = read(); frame.type() != FrameType.PONG; frame = read()) {
            types.add(frame.type());
        }
        return types;
    }

    void send(FrameType type, MessageLite message) throws IOException {
        sendSegment(type.code(), message.toByteArray());
    }

    void sendSegment(int typeByte, byte[] body) throws IOException {
        ByteArrayOutputStream segment = new ByteArrayOutputStream();
        DataOutputStream data = new DataOutputStream(segment);
        data.writeInt(body.length);
        data.writeByte(typeByte);
        if (typeByte >= FrameType.FIRST_CHANNEL_CODE) {
            data.writeInt(channel);
        }
        data.write(body);
        sendBytes(segment.toByteArray());
    }

    /** Sends what the transport would send for a frame. */
    void send(OutFrame frame) throws IOException {
        byte[] body = new byte[frame.size()];
        System.arraycopy(frame.head(), 0, body, 0, frame.head().length);
        System.arraycopy(frame.payload(), 0, body, frame.head().length, frame.payload().length);
        sendSegment(frame.type().code(), body);
    }

    void sendBytes(byte[] bytes) throws IOException {
        out.write(bytes);
        out.flush();
    }

    /** The next frame of one segment, other than a PING; null at the end of the stream. */
    Frame read() throws IOException {
        Frame frame = readWithKeepAlives();
        while (frame != null && frame.type() == FrameType.PING) {
            frame = readWithKeepAlives();
        }
        return frame;
    }

    private Frame readWithKeepAlives() throws IOException {
        try {
            int length = in.readInt();
            FrameType type = FrameType.ofCode(in.readUnsignedByte() & ~Segments.MORE);
            int number = type.code() >= FrameType.FIRST_CHANNEL_CODE ? in.readInt() : 0;
            byte[] body = new byte[length];
            in.readFully(body);
            bulkBytesRead += type.lane().isBulkData() ? length : 0;
            if (type == FrameType.PING
                    && Arrays.equals(body, Frames.ping(bulkBytesRead).head())) {
                sendSegment(FrameType.PONG.code(), body); // opens the congestion window
                return readWithKeepAlives();
            }
            return new Frame(type, number, body);
        } catch (EOFException e) {
            return null;
        }
    }

    /** Reads until a frame of this type. */
    Frame expect(FrameType type) throws IOException {
        Frame frame = readWithKeepAlives();
        while (frame != null && frame.type() != type) {
            if (frame.code() != null) {
                throw new IOException(frame.code() + " instead of " + type);
            }
            frame = readWithKeepAlives();
        }
        if (frame == null) {
            throw new IOException("the end instead of " + type);
        }
        return frame;
    }

    /** Reads until a frame of one of these types. */
    Frame expectAny(FrameType either, FrameType or) throws IOException {
        Frame frame = read();
        while (frame != null && frame.type() != either && frame.type() != or) {
            frame = read();
        }
        if (frame == null) {
            throw new IOException("the end instead of " + either + " or " + or);
        }
        return frame;
    }

    /** Reads until the link or a channel is ended; the code, or null. */
    DisconnectReason readGoodbye() throws IOException {
        try {
            for (Frame frame = read(); frame != null; frame = read()) {
                if (frame.code() != null) {
                    return frame.code();
                }
            }
        } catch (javax.net.ssl.SSLException | java.net.SocketException e) {
            return null; // cut off
        }
        return null;
    }

    SSLSocket socket() {
        return socket;
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }

    private static final class TrustAll implements X509TrustManager {
        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }
    }
}
