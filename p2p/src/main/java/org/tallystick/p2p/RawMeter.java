package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;

/**
 * Stands between the socket and TLS: keeps the first bytes of an inbound connection until TLS may begin, counts the bytes
 * that come, and bounds what a peer may send before its connection is up. During the TLS handshake more than
 * that is an attack, as an honest peer then waits for an answer; the connection ends. After it the peer may have let us
 * in already and send at full speed, while its own ready still waits for a thread of this node's; so then nothing more
 * is read until the connection is up, or its deadline ends it.
 */
final class RawMeter extends ChannelDuplexHandler {
    /** The most bytes that a peer may send before its link is up. */
    static final int MAX_UNADMITTED = 64 << 10;

    private final PeerLink connection;
    private ChannelHandlerContext context;
    private boolean held;
    private ByteBuf first = Unpooled.EMPTY_BUFFER; // null once TLS has begun

    RawMeter(PeerLink connection) {
        this.connection = connection;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) throws Exception {
        int bytes = ((ByteBuf) message).readableBytes();
        long total = connection.received(bytes);
        if (total > MAX_UNADMITTED && !connection.isUp()) {
            if (connection.stage() == PeerLink.Stage.SECURING) {
                ((ByteBuf) message).release();
                connection.cut(
                        DisconnectReason.HANDSHAKE_FAILED, "more than " + MAX_UNADMITTED + " bytes of handshake");
                return;
            }
            held = true;
            ctx.channel().config().setAutoRead(false);
        }
        if (first == null) {
            super.channelRead(ctx, message);
        } else if (first.isReadable()) {
            first = Unpooled.wrappedBuffer(first, (ByteBuf) message);
        } else {
            first = (ByteBuf) message;
            ctx.channel().config().setAutoRead(false);
            connection.onFirstBytes();
        }
    }

    /** Puts TLS behind itself and gives it what has come. */
    void secure(ChannelHandler tls) {
        ByteBuf begun = first;
        first = null;
        context.pipeline().addAfter(context.name(), null, tls);
        if (begun.isReadable()) {
            context.fireChannelRead(begun);
            context.fireChannelReadComplete();
            context.channel().config().setAutoRead(true);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        ReferenceCountUtil.release(first); // of a connection that ended before its turn
    }

    /** TLS asks for more by itself when what it has is not enough. */
    @Override
    public void read(ChannelHandlerContext ctx) throws Exception {
        if (!held) {
            super.read(ctx);
        }
    }

    /** The connection is up: resumes reading, if it was paused for this. */
    void release() {
        if (held) {
            held = false;
            context.channel().config().setAutoRead(true);
        }
    }

    /** Closes the socket without a word to TLS, which would wait for room to write. */
    void closeAbruptly() {
        context.close();
    }
}
