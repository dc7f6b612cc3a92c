package org.tallystick.gateway.internal;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;

/** Sees the bytes of a connection before TLS and HTTP do, and decides how many they get. Only on the connection's thread. */
final class InboundGate extends ChannelDuplexHandler {
    /** The most bytes of one read from the socket. */
    static final int MAX_READ = 16 << 10;
    /** Enough for a TLS handshake and the largest head. Reading pauses here until the request is admitted. */
    private static final int MAX_UNADMITTED = 32 << 10;

    private static final int FREE_READS = 16;
    private static final int MIN_BYTES_A_READ = 64;

    private final HttpConnection connection;
    private ChannelHandlerContext context;
    private int reads;
    private long bytes;
    private boolean admitted;
    private boolean discarding;

    InboundGate(HttpConnection connection) {
        this.connection = connection;
    }

    /** Whether bytes in this many pieces cost more to read than they are worth. */
    static boolean areTooManyPieces(int pieces, long bytes) {
        return pieces > FREE_READS + bytes / MIN_BYTES_A_READ;
    }

    static HttpProblem inPieces() {
        return new HttpProblem(408, "TOO_SLOW", "send a request in pieces of at least " + MIN_BYTES_A_READ + " bytes");
    }

    @Override
    public void handlerAdded(ChannelHandlerContext added) {
        context = added;
    }

    @Override
    public void channelRead(ChannelHandlerContext unused, Object message) {
        ByteBuf received = (ByteBuf) message;
        reads++;
        bytes += received.readableBytes();
        if (discarding) {
            received.release();
            if (bytes > 2L * connection.maxBody() || areTooManyPieces(reads / 2, bytes)) {
                connection.stopReading();
            }
            return;
        }
        connection.bytesArrive();
        context.fireChannelRead(received);
        if (areTooManyPieces(reads, bytes)) {
            connection.refuse(inPieces());
        } else if (bytes > 2L * connection.maxBody()) {
            connection.refuse(connection.tooLarge());
        } else if (!admitted && !discarding && bytes >= MAX_UNADMITTED) {
            setReading(false);
        }
    }

    /** Netty's decoders ask for more by themselves while they lack a whole message; a pause must hold against them. */
    @Override
    public void read(ChannelHandlerContext unused) {
        if (context.channel().config().isAutoRead()) {
            context.read();
        }
    }

    void setReading(boolean on) {
        context.channel().config().setAutoRead(on);
    }

    /** The request may have its body. */
    void admit() {
        admitted = true;
        setReading(true);
    }

    /** The next bytes belong to another request. */
    void reset() {
        reads = 0;
        bytes = 0;
        admitted = false;
        setReading(true);
    }

    /**
     * Drops all further input. Reading goes on, because only a read shows that the client has hung up, and because a client
     * that is still sending would otherwise never come to read the answer.
     */
    void discard() {
        if (!discarding) {
            discarding = true;
            setReading(true);
        }
    }

    boolean isDiscarding() {
        return discarding;
    }

    /** Closes at once: TLS does not wait to say goodbye, and the kernel keeps no unsent bytes. */
    void abort(boolean dropUnsent) {
        if (dropUnsent && context.channel().isOpen()) {
            context.channel().config().setOption(ChannelOption.SO_LINGER, 0);
        }
        context.close();
    }
}
