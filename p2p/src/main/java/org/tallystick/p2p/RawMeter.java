package org.tallystick.p2p;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.util.ReferenceCountUtil;

/**
 * A handler between the socket and TLS. It buffers an inbound connection's first bytes until TLS may start, counts received
 * bytes, and limits what a peer may send before the link is up.
 *
 * <p>Exceeding the limit during the TLS handshake is an attack, since an honest peer waits for a response, and closes the
 * connection. After the handshake the peer may already send at full speed while its READY is still queued here, so reading
 * pauses until the link is up or times out.
 */
final class RawMeter extends ChannelDuplexHandler {
    /** The maximum number of bytes that a peer may send before its link is up. */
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
                connection.abort(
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

    /** Adds TLS to the pipeline and passes it the buffered bytes. */
    void secure(ChannelHandler tls) {
        ByteBuf initial = first;
        first = null;
        context.pipeline().addAfter(context.name(), null, tls);
        if (initial.isReadable()) {
            context.fireChannelRead(initial);
            context.fireChannelReadComplete();
            context.channel().config().setAutoRead(true);
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        ReferenceCountUtil.release(first); // the connection closed before TLS was scheduled
    }

    /** TLS requests more input automatically when it needs it. */
    @Override
    public void read(ChannelHandlerContext ctx) throws Exception {
        if (!held) {
            super.read(ctx);
        }
    }

    /** Resumes reading once the connection is up, if it was paused until then. */
    void release() {
        if (held) {
            held = false;
            context.channel().config().setAutoRead(true);
        }
    }

    /** Closes the socket bypassing TLS, which would wait until it can write. */
    void closeAbruptly() {
        context.close();
    }
}
