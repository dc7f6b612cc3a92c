package org.tallystick.gateway.internal.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.util.ReferenceCountUtil;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.model.SafeText;

/**
 * One request at another process, and its answer on the way back. It reads a piece of the answer only when the client's socket has
 * taken the last, so an event stream or a download of any length needs no memory. Only on the thread of the client's connection,
 * which is also that of the other connection.
 */
final class ForwardedExchange extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardedExchange.class);

    /** The client's connection. After {@link #cancel} it hears nothing more. */
    interface ExchangeListener {
        /** Whether the client may send another request after this answer. */
        boolean mayStayOpen();

        /** A piece of the answer has reached the client's socket. */
        void onProgress();

        /** The whole answer has. */
        void onWritten(boolean staysOpen);

        /** The other process has not acted, and the client has got nothing yet. */
        void sendProblem(HttpProblem problem);

        /** The answer is lost or broken off. */
        void abort();
    }

    private final Channel client;
    private final HttpRequest head;
    private final ExchangeListener listener;

    private Optional<Channel> upstream = Optional.empty();
    private Optional<Supplier<FullHttpRequest>> unsent = Optional.empty(); // has the body, so a cancel drops it
    private Consumer<Channel> whenReusable = Channel::close;
    private boolean mayHaveActed;
    private boolean hasBegunAnswer;
    private boolean isUpstreamReusable;
    private boolean staysOpen;
    private boolean isCancelled;
    private int piecesUnderWay;

    ForwardedExchange(Channel client, HttpRequest head, ExchangeListener listener) {
        this.client = client;
        this.head = head;
        this.listener = listener;
    }

    EventLoop loop() {
        return client.eventLoop();
    }

    /**
     * Sends the request once there is a connection.
     *
     * @param putBack takes the connection when it can serve another request
     */
    void begin(CompletableFuture<Channel> connection, Supplier<FullHttpRequest> request, Consumer<Channel> putBack) {
        whenReusable = putBack;
        unsent = Optional.of(request);
        connection.whenCompleteAsync(
                (channel, fault) -> {
                    if (fault != null) {
                        LOG.debug("another process cannot be reached", SafeText.thrown(fault));
                        fail();
                    } else if (isCancelled) {
                        putBack.accept(channel);
                    } else {
                        send(channel, unsent.orElseThrow());
                    }
                },
                loop());
    }

    private void send(Channel channel, Supplier<FullHttpRequest> request) {
        if (!channel.isActive()) {
            fail();
            return;
        }
        upstream = Optional.of(channel);
        channel.pipeline().addBefore(UpstreamPool.LAST_HANDLER, null, this);
        mayHaveActed = head.method().equals(HttpMethod.POST);
        channel.writeAndFlush(request.get());
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
        if (!(message instanceof HttpObject part) || part.decoderResult().isFailure() || upstream.isEmpty()) {
            ReferenceCountUtil.release(message);
            fail();
        } else if (part instanceof HttpResponse response) {
            beginAnswer(response);
        } else {
            passOn(context.channel(), (HttpContent) part);
        }
    }

    private void beginAnswer(HttpResponse response) {
        hasBegunAnswer = true;
        isUpstreamReusable = HttpUtil.isKeepAlive(response);
        boolean isStream = HttpUtil.isTransferEncodingChunked(response);
        staysOpen = isUpstreamReusable && !isStream && listener.mayStayOpen();
        if (isStream && head.protocolVersion().equals(HttpVersion.HTTP_1_0)) {
            HttpUtil.setTransferEncodingChunked(response, false);
        }
        if (!staysOpen) {
            response.headers().remove("keep-alive").set("connection", "close");
        }
        client.writeAndFlush(response);
    }

    private void passOn(Channel from, HttpContent piece) {
        boolean isLast = piece instanceof LastHttpContent;
        if (isLast) {
            release();
        } else {
            from.config().setAutoRead(false);
        }
        piecesUnderWay++;
        client.writeAndFlush(piece).addListener(write -> onPieceWritten(write.isSuccess(), isLast));
    }

    private void onPieceWritten(boolean succeeded, boolean wasLast) {
        piecesUnderWay--;
        if (isCancelled) {
            return;
        } else if (!succeeded) {
            fail();
        } else if (wasLast) {
            listener.onWritten(staysOpen);
        } else {
            listener.onProgress();
            upstream.ifPresent(channel -> channel.config().setAutoRead(piecesUnderWay == 0));
        }
    }

    /** The other process has answered in full. */
    private void release() {
        Channel channel = upstream.orElseThrow();
        upstream = Optional.empty();
        channel.pipeline().remove(this);
        channel.config().setAutoRead(true);
        if (isUpstreamReusable) {
            whenReusable.accept(channel);
        } else {
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail();
    }

    /** A call may have taken effect although its answer is lost. Only the absence of an answer tells a client that. */
    private void fail() {
        if (isCancelled) {
            return;
        }
        cancel();
        if (mayHaveActed || hasBegunAnswer) {
            listener.abort();
        } else {
            listener.sendProblem(HttpProblem.busy("the process that this name belongs to does not answer"));
        }
    }

    /** Ends the exchange. The other process sees a client that has hung up, and frees the request. Idempotent. */
    void cancel() {
        isCancelled = true;
        unsent = Optional.empty();
        Optional<Channel> open = upstream;
        upstream = Optional.empty();
        open.ifPresent(Channel::close);
    }
}
