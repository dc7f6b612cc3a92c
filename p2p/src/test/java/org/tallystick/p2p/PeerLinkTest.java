package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.DecoderException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.p2p.wire.Wire;

/** Tests one connection in isolation, with a fake TLS layer that can be as slow as real TLS on a busy machine. */
class PeerLinkTest {
    private final Events events = new Events();
    private final SlowTls tls = new SlowTls();
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final PeerLink connection = new PeerLink(events, () -> 0, null);

    PeerLinkTest() {
        connection.install(channel, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1), () -> tls);
    }

    @Test
    void whatAPeerSendsWhileItsReadyWaitsForTlsIsNeitherReadWithoutBoundNorHeldAgainstIt() {
        PublicKey port = TransportTestBase.key(1).publicKey();
        connection.onHello(new LinkProofs(port, Hash.ZERO, port, Hash.ZERO), false);
        channel.writeInbound(bytesOf(Frames.control(FrameType.READY, Wire.Ready.getDefaultInstance())));
        int sent = 0;
        while (channel.config().isAutoRead()) {
            channel.writeInbound(bytesOf(new OutFrame(FrameType.CLOSE, new byte[900], new byte[0])));
            sent++;
        }
        assertThat(sent).isBetween(64, 80);
        assertThat(connection.ended()).isFalse();

        tls.resume();
        assertThat(events.frames).hasSize(1 + sent).startsWith(FrameType.READY).endsWith(FrameType.CLOSE);
        assertThat(connection.isUp()).isTrue();
        assertThat(channel.config().isAutoRead()).isTrue();
    }

    @Test
    void moreThanATlsHandshakeTakesEndsTheConnection() {
        for (int i = 0; i < 64; i++) {
            channel.writeInbound(Unpooled.buffer().writeZero(1 << 10));
            assertThat(connection.ended()).isFalse();
        }
        channel.writeInbound(Unpooled.buffer().writeZero(1));
        assertThat(connection.ended()).isTrue();
        assertThat(events.ending.code()).isEqualTo(DisconnectReason.HANDSHAKE_FAILED);
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aLinkWithoutAChannelIsReadSlowlyAfterAsManyFramesAsAPortHasOffers() {
        channel.writeInbound(Unpooled.buffer().writeZero(1)); // lets TLS begin
        tls.held.clear();
        connection.up();
        int sent = 0;
        while (channel.config().isAutoRead()) {
            channel.writeInbound(bytesOf(Frames.control(FrameType.PONG, Wire.Pong.getDefaultInstance())));
            tls.resume();
            sent++;
        }
        assertThat(sent).isBetween(PeerPort.MAX_LEDGERS, 2 * PeerPort.MAX_LEDGERS);
    }

    @Test
    void aMissingClassIsReportedAndNotHeldAgainstThePeer() {
        NoClassDefFoundError missing = new NoClassDefFoundError("io/netty/Missing");
        channel.pipeline().fireExceptionCaught(new DecoderException(missing));
        assertThat(events.linkageError).isSameAs(missing);
        assertThat(events.ending.code()).isNull();
    }

    private static ByteBuf bytesOf(OutFrame frame) {
        return Segments.ofLink(Unpooled.buffer().alloc(), frame);
    }

    /** Buffers inbound data until it is resumed. */
    private static final class SlowTls extends ChannelInboundHandlerAdapter {
        private final Deque<Object> held = new ArrayDeque<>();
        private ChannelHandlerContext context;

        @Override
        public void handlerAdded(ChannelHandlerContext ctx) {
            context = ctx;
        }

        @Override
        public void channelRead(ChannelHandlerContext ctx, Object message) {
            held.add(message);
        }

        @Override
        public void channelReadComplete(ChannelHandlerContext ctx) {
            ctx.read(); // as TLS does, which lacks what it needs
        }

        void resume() {
            while (!held.isEmpty()) {
                context.fireChannelRead(held.remove());
            }
        }
    }

    private static final class Events implements LinkEvents {
        final List<FrameType> frames = new ArrayList<>();
        DisconnectCause ending;
        LinkageError linkageError;

        @Override
        public void onSecured(PeerLink connection) {
            throw new AssertionError("there is no TLS here");
        }

        @Override
        public void onFrame(PeerLink connection, FrameType type, ByteBuf body) {
            frames.add(type);
            if (type == FrameType.READY) {
                connection.up();
            }
        }

        @Override
        public void onUsed(PeerLink connection) {
            throw new AssertionError("there is no ledger here");
        }

        @Override
        public void onEnded(PeerLink connection, PeerLink.Stage reached, DisconnectCause how) {
            ending = how;
        }

        @Override
        public void onLinkageError(LinkageError error) {
            linkageError = error;
        }

        @Override
        public void onUnused(PeerLink connection) {
            throw new AssertionError("there is no ledger here");
        }
    }
}
