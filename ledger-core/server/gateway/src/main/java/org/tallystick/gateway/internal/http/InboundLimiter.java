package org.tallystick.gateway.internal.http;

import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.ProblemType;

/**
 * Limits a connection's inbound bytes and reads per request, ahead of the TLS and HTTP handlers. Confined to the connection's
 * thread.
 */
final class InboundLimiter extends ChannelDuplexHandler {
    /** The maximum size of one socket read. */
    static final int MAX_READ_BYTES = 16 << 10;
    /** Enough for a TLS handshake and the largest head. Reading pauses here until the request is admitted. */
    private static final int MAX_UNADMITTED_BYTES = 32 << 10;
    /** The maximum request size, including headers, chunking and TLS, as a multiple of the maximum body size. */
    private static final long FRAMING_FACTOR = 2;

    // A request may arrive in this many fragments, plus one per MIN_BYTES_PER_FRAGMENT.
    private static final int FREE_FRAGMENTS = 16;
    private static final int MIN_BYTES_PER_FRAGMENT = 64;

    /** Callbacks to the connection. */
    interface InboundListener {
        /** The body size limit of the current request. */
        int maxBodyBytes();

        /** Called just before bytes are passed down the pipeline. */
        void onBytes();

        /** Called when the current request has exceeded a limit. */
        void reject(HttpProblem problem);

        /** Called when the client keeps sending discarded input. Reading stops, so a disconnect will not be detected. */
        void onReadingStopped();
    }

    private final InboundListener listener;
    private ChannelHandlerContext context;
    private int reads;
    private long bytes;
    private boolean admitted;
    private boolean discarding;

    InboundLimiter(InboundListener listener) {
        this.listener = listener;
    }

    /** Whether the bytes are too fragmented to be worth reading. */
    static boolean isTooFragmented(int fragments, long bytes) {
        return fragments > FREE_FRAGMENTS + bytes / MIN_BYTES_PER_FRAGMENT;
    }

    static HttpProblem tooFragmented() {
        return new HttpProblem(
                ProblemType.TOO_SLOW, "send a request in fragments of at least " + MIN_BYTES_PER_FRAGMENT + " bytes");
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
        context.fireChannelRead(received); // the connection may admit or discard the request during this call
        if (isTooFragmented(reads, bytes)) {
            listener.reject(tooFragmented());
        } else if (hasTooManyBytes()) {
            listener.reject(SizeLimits.tooLarge(listener.maxBodyBytes()));
        } else if (!admitted && !discarding && bytes >= MAX_UNADMITTED_BYTES) {
            setReading(false);
        }
    }

    /** Twice as many reads are tolerated here, so that a client rejected for fragmentation can still receive its response. */
    private void drop(ByteBuf received) {
        received.release();
        if (hasTooManyBytes() || isTooFragmented(reads / 2, bytes)) {
            setReading(false);
            listener.onReadingStopped();
        }
    }

    private boolean hasTooManyBytes() {
        return bytes > FRAMING_FACTOR * listener.maxBodyBytes();
    }

    /** Netty's decoders request more input until a message is complete; suppress that while reading is paused. */
    @Override
    public void read(ChannelHandlerContext unused) {
        if (context.channel().config().isAutoRead()) {
            context.read();
        }
    }

    private void setReading(boolean on) {
        context.channel().config().setAutoRead(on);
    }

    /** Allows the request's body to be read. */
    void admit() {
        admitted = true;
        setReading(true);
    }

    /** Resets the state for the next request. */
    void reset() {
        reads = 0;
        bytes = 0;
        admitted = false;
        setReading(true);
    }

    /**
     * Discards all further input. Reading continues, because only a read detects a disconnect, and because a client that is
     * still sending would otherwise never read the response.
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
     * Closes immediately. This handler precedes TLS, so it does not wait for a close_notify.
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
