package org.tallystick.gateway.internal.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;

/**
 * Sees the bytes of a connection before TLS and HTTP do, and decides how many they get. It counts the reads and bytes of one
 * request at a time. Only on the connection's thread.
 */
final class InboundGate extends ChannelDuplexHandler {
    /** The most bytes of one read from the socket. */
    static final int MAX_READ_BYTES = 16 << 10;
    /** Enough for a TLS handshake and the largest head. Reading pauses here until the request is admitted. */
    private static final int MAX_UNADMITTED_BYTES = 32 << 10;
    /** With its head, its chunks and TLS, a request may be this many times as large as the largest body. */
    private static final long FRAMING_FACTOR = 2;

    // A request may come in some pieces, and in a further one for each MIN_BYTES_PER_PIECE.
    private static final int FREE_PIECES = 16;
    private static final int MIN_BYTES_PER_PIECE = 64;

    /** The connection behind a gate. */
    interface GateListener {
        /** The limit for the present request. */
        int maxBodyBytes();

        /** Bytes are about to be passed on. */
        void onBytes();

        /** The present request has exceeded a limit of the gate. */
        void refuse(HttpProblem problem);

        /** The client has gone on sending what is discarded, so the gate reads no more, and will not see it hang up. */
        void onReadingStopped();
    }

    private final GateListener listener;
    private ChannelHandlerContext context;
    private int reads;
    private long bytes;
    private boolean admitted;
    private boolean discarding;

    InboundGate(GateListener listener) {
        this.listener = listener;
    }

    /** Whether bytes in this many pieces cost more to read than they are worth. */
    static boolean areTooManyPieces(int pieces, long bytes) {
        return pieces > FREE_PIECES + bytes / MIN_BYTES_PER_PIECE;
    }

    static HttpProblem tooManyPieces() {
        return new HttpProblem(
                HttpStatus.REQUEST_TIMEOUT,
                "TOO_SLOW",
                "send a request in pieces of at least " + MIN_BYTES_PER_PIECE + " bytes");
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
            drop(received);
        } else {
            passOn(received);
        }
    }

    private void passOn(ByteBuf received) {
        listener.onBytes();
        context.fireChannelRead(received); // the connection may admit or discard in here
        if (areTooManyPieces(reads, bytes)) {
            listener.refuse(tooManyPieces());
        } else if (hasTooManyBytes()) {
            listener.refuse(SizeLimits.tooLarge(listener.maxBodyBytes()));
        } else if (!admitted && !discarding && bytes >= MAX_UNADMITTED_BYTES) {
            setReading(false);
        }
    }

    /** Twice as many reads are tolerated here, so that a client that was refused for their number can still get its answer. */
    private void drop(ByteBuf received) {
        received.release();
        if (hasTooManyBytes() || areTooManyPieces(reads / 2, bytes)) {
            setReading(false);
            listener.onReadingStopped();
        }
    }

    private boolean hasTooManyBytes() {
        return bytes > FRAMING_FACTOR * listener.maxBodyBytes();
    }

    /** Netty's decoders ask for more while they lack a whole message; a pause must hold against them. */
    @Override
    public void read(ChannelHandlerContext unused) {
        if (context.channel().config().isAutoRead()) {
            context.read();
        }
    }

    private void setReading(boolean on) {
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

    /**
     * Closes at once. The gate stands before TLS, which therefore does not wait to say goodbye.
     *
     * @param dropUnsent whether to reset the connection, so that the kernel keeps no unsent bytes
     */
    void abort(boolean dropUnsent) {
        if (dropUnsent && context.channel().isOpen()) {
            context.channel().config().setOption(ChannelOption.SO_LINGER, 0);
        }
        context.close();
    }
}
