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
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.SafeText;

/**
 * Proxies one request to another process and relays the response. It applies backpressure: a chunk is read only after the
 * previous one was written to the client, so streams and downloads of any length need no buffering. Confined to the event loop
 * that both connections share.
 */
final class ForwardedExchange extends ChannelInboundHandlerAdapter {
    private static final Logger LOG = LoggerFactory.getLogger(ForwardedExchange.class);

    /** The client's connection. It receives no callbacks after {@link #cancel}. */
    interface ExchangeListener {
        /** Whether the client may send another request after this response. */
        boolean mayStayOpen();

        /** Called when a chunk of the response has been written to the client's socket. */
        void onProgress();

        /** Called when the entire response has been written. */
        void onWritten(boolean staysOpen);

        /** Sends an error. The upstream process has not acted, and nothing has been sent to the client yet. */
        void sendProblem(HttpProblem problem);

        /** Called when the response is lost or truncated. */
        void abort();
    }

    private final Channel client;
    private final HttpRequest head;
    private final ExchangeListener listener;

    private Optional<Channel> upstream = Optional.empty();
    // retains the body, so it is cleared on cancellation
    private Optional<Supplier<FullHttpRequest>> unsent = Optional.empty();
    private Consumer<Channel> onReusable = Channel::close;
    private boolean mayHaveActed;
    private boolean hasResponseStarted;
    private boolean isUpstreamReusable;
    private boolean staysOpen;
    private boolean isCancelled;
    private int chunksInFlight;

    ForwardedExchange(Channel client, HttpRequest head, ExchangeListener listener) {
        this.client = client;
        this.head = head;
        this.listener = listener;
    }

    EventLoop loop() {
        return client.eventLoop();
    }

    /**
     * Sends the request once a connection is available.
     *
     * @param putBack receives the connection when it can be reused
     */
    void start(CompletableFuture<Channel> connection, Supplier<FullHttpRequest> request, Consumer<Channel> putBack) {
        onReusable = putBack;
        unsent = Optional.of(request);
        connection.whenCompleteAsync(
                (channel, failure) -> {
                    if (failure != null) {
                        LOG.debug("another process cannot be reached", SafeText.thrown(failure));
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
            startResponse(response);
        } else {
            relay(context.channel(), (HttpContent) part);
        }
    }

    private void startResponse(HttpResponse response) {
        hasResponseStarted = true;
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

    private void relay(Channel from, HttpContent chunk) {
        boolean isLast = chunk instanceof LastHttpContent;
        if (isLast) {
            release();
        } else {
            from.config().setAutoRead(false);
        }
        chunksInFlight++;
        client.writeAndFlush(chunk).addListener(write -> onChunkWritten(write.isSuccess(), isLast));
    }

    private void onChunkWritten(boolean succeeded, boolean wasLast) {
        chunksInFlight--;
        if (isCancelled) {
            return;
        } else if (!succeeded) {
            fail();
        } else if (wasLast) {
            listener.onWritten(staysOpen);
        } else {
            listener.onProgress();
            upstream.ifPresent(channel -> channel.config().setAutoRead(chunksInFlight == 0));
        }
    }

    /** Called when the upstream response is complete. */
    private void release() {
        Channel channel = upstream.orElseThrow();
        upstream = Optional.empty();
        channel.pipeline().remove(this);
        channel.config().setAutoRead(true);
        if (isUpstreamReusable) {
            onReusable.accept(channel);
        } else {
            channel.close();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        fail();
    }

    /** A call may have taken effect although its response is lost. Only closing without a response signals that to the client. */
    private void fail() {
        if (isCancelled) {
            return;
        }
        cancel();
        if (mayHaveActed || hasResponseStarted) {
            listener.abort();
        } else {
            listener.sendProblem(HttpProblem.busy("the upstream process for this ledger name does not respond"));
        }
    }

    /** Cancels the exchange. The upstream process sees a disconnect and releases the request. Idempotent. */
    void cancel() {
        isCancelled = true;
        unsent = Optional.empty();
        Optional<Channel> open = upstream;
        upstream = Optional.empty();
        open.ifPresent(Channel::close);
    }
}
