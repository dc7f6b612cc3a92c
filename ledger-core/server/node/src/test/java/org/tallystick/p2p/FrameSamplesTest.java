package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.tallystick.internal.node.NodeFactory;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.node.WireSamplesContract;
import org.tallystick.p2p.wire.Wire;
import org.tallystick.spi.transport.MessageKind;
import org.tallystick.spi.transport.Topic;

/** The frames of the peer protocol, each as one segment with its header. */
class FrameSamplesTest extends WireSamplesContract {
    private static final int CHANNEL = 3;
    private static final NodeId NODE = new NodeId(KEY);
    private static final int MAX_PAYLOAD = 100;
    private static final ByteString PROOF = ByteString.copyFromUtf8("p".repeat(96));
    private static final ByteString NONCE = ByteString.copyFrom(hash(9).toArray());
    private static final Wire.Address ADDRESS =
            Wire.Address.newBuilder().setHost("192.0.2.1").setPort(30303).build();

    private final Set<FrameType> sampledTypes = EnumSet.noneOf(FrameType.class);

    /** @param channel 0 for a frame of the link */
    private record Received(FrameType type, int channel, Object content) {}

    FrameSamplesTest() {
        super("frames");
    }

    @Override
    protected void addSamples() {
        addControlFrames();
        byte[] payload = OPAQUE.toArray();
        SampleReader<ByteBuf> direct = body -> Bytes.wrap(Frames.readPayload(body, MAX_PAYLOAD));
        for (MessageKind kind : MessageKind.values()) {
            addFrame(Frames.direct(kind, payload), OPAQUE, direct);
        }
        addFrame(Frames.blockData(payload), OPAQUE, direct);
        addFrame(Frames.relayed(payload), OPAQUE, direct);
        addFrame(
                Frames.relay(NODE, payload),
                List.of(NODE, OPAQUE),
                body -> List.of(Frames.readTarget(body), second(body)));
        addFrame(
                Frames.unreachable(NODE),
                NODE,
                body -> Frames.readId(
                        Frames.read(Wire.Unreachable.parser(), body).getTarget().toByteArray()));
        for (Topic topic : Topic.values()) {
            addFrame(
                    Frames.item(topic, hash(10), payload),
                    List.of(hash(10), OPAQUE),
                    body -> List.of(Frames.readHash(body), second(body)));
        }
        addIds(FrameType.ANNOUNCE, Topic.TRANSACTIONS);
        addIds(FrameType.REQUEST, Topic.BLOCKS);
        addIds(FrameType.MISSING, Topic.EVIDENCE);
        assertThat(sampledTypes).containsExactly(FrameType.values());
    }

    private void addControlFrames() {
        addControl(
                FrameType.HELLO,
                Wire.Hello.newBuilder()
                        .setWireVersion(LinkManager.WIRE_VERSION)
                        .setNonce(NONCE)
                        .setDialled(ADDRESS)
                        .setDirect(true));
        addControl(FrameType.READY, Wire.Ready.newBuilder());
        addControl(
                FrameType.GOODBYE,
                Wire.Goodbye.newBuilder().setCode(DisconnectReason.OTHER.code()).setText("reason"));
        addControl(FrameType.PING, Wire.Ping.newBuilder().setNonce(11));
        addControl(FrameType.PONG, Wire.Pong.newBuilder().setNonce(11));
        addControl(
                FrameType.OFFER,
                Wire.Offer.newBuilder()
                        .setChannel(CHANNEL)
                        .setTag(NONCE)
                        .setProof(PROOF)
                        .setProtocolVersion(NodeFactory.PROTOCOL_VERSION));
        addControl(
                FrameType.ACCEPT,
                Wire.Accept.newBuilder()
                        .setChannel(CHANNEL)
                        .setProof(PROOF)
                        .setListen(ADDRESS)
                        .setAcceptsReports(true));
        addControl(
                FrameType.CONFIRM,
                Wire.Confirm.newBuilder().setChannel(CHANNEL).setListen(ADDRESS).setAcceptsReports(true));
        addControl(
                FrameType.CLOSE,
                Wire.Close.newBuilder()
                        .setChannel(CHANNEL)
                        .setCode(DisconnectReason.OTHER.code())
                        .setText("reason"));
        addControl(
                FrameType.CREDIT, Wire.Credit.newBuilder().setChannel(CHANNEL).setUnits(4096));
        addControl(FrameType.INTRODUCE, Wire.Introduce.newBuilder().setProof(PROOF));
        addControl(FrameType.PEERS, Wire.Peers.newBuilder().addAddresses(ADDRESS));
    }

    private void addControl(FrameType type, MessageLite.Builder builder) {
        MessageLite message = builder.build();
        addFrame(Frames.control(type, message), message, body -> Frames.read(message.getParserForType(), body));
    }

    private void addIds(FrameType type, Topic topic) {
        List<Hash> ids = List.of(hash(10), hash(11));
        addFrame(Frames.ids(type, topic, ids), List.of(topic, ids), body -> {
            Wire.Ids message = Frames.read(Wire.Ids.parser(), body);
            return List.of(Frames.readTopic(message), Frames.readIds(message));
        });
    }

    private static Bytes second(ByteBuf body) throws ProtocolViolation {
        return Bytes.wrap(Frames.readSecond(body, MAX_PAYLOAD));
    }

    private void addFrame(OutFrame frame, Object content, SampleReader<ByteBuf> reader) {
        sampledTypes.add(frame.type());
        int channel = frame.type().code() < FrameType.FIRST_CHANNEL_CODE ? 0 : CHANNEL;
        add(
                frame.type().name(),
                new Received(frame.type(), channel, content),
                unused -> segmentOf(frame, channel),
                bytes -> {
                    SingleFrameSink sink = new SingleFrameSink();
                    EmbeddedChannel link = new EmbeddedChannel(new FrameDecoder(sink));
                    link.writeInbound(Unpooled.wrappedBuffer(bytes));
                    link.finishAndReleaseAll();
                    return new Received(sink.type, sink.channel, reader.read(sink.body));
                });
    }

    private static byte[] segmentOf(OutFrame frame, int channel) {
        if (channel == 0) {
            return ByteBufUtil.getBytes(Segments.ofLink(new UnpooledByteBufAllocator(false), frame));
        }
        ByteBuf segment = Unpooled.buffer();
        Segments.write(segment, channel, frame, 0, frame.size());
        return ByteBufUtil.getBytes(segment);
    }

    private static final class SingleFrameSink implements FrameDecoder.Sink {
        private FrameType type;
        private int channel;
        private ByteBuf body;

        @Override
        public boolean accepts(FrameType offered) {
            return true;
        }

        @Override
        public boolean isUp() {
            return true;
        }

        @Override
        public void onFrame(FrameType received, ByteBuf content) {
            type = received;
            body = Unpooled.copiedBuffer(content);
        }

        @Override
        public void onSegment(int number, int typeByte, ByteBuf content) {
            channel = number;
            onFrame(FrameType.ofCode(typeByte), content);
        }

        @Override
        public void onViolation(String text) {
            throw new AssertionError(text);
        }

        @Override
        public boolean ended() {
            return false;
        }
    }
}
