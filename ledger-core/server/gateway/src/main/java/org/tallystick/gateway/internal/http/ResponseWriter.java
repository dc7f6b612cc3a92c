package org.tallystick.gateway.internal.http;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/**
 * Writes a connection's responses with backpressure. Each chunk is written after the socket has accepted the previous one, so a
 * client that does not read holds only one chunk in memory. Confined to the connection's thread.
 */
final class ResponseWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseWriter.class);
    private static final int MAX_CHUNK_BYTES = 16 << 10;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final Channel channel;
    private final Supplier<CorsPolicy> cors;
    private final Duration keepAlive;
    private final Supplier<Optional<String>> instanceId;

    /**
     * @param cors supplies the policy of the current request's site
     * @param keepAlive the keep-alive timeout advertised to the client
     */
    ResponseWriter(
            Channel channel, Supplier<CorsPolicy> cors, Duration keepAlive, Supplier<Optional<String>> instanceId) {
        this.instanceId = instanceId;
        this.channel = channel;
        this.cors = cors;
        this.keepAlive = keepAlive;
    }

    /** Asks a client that has sent {@code Expect: 100-continue} for its body. */
    void writeContinue() {
        channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }

    /** Writes the head of an event stream or a download, and tells proxies not to buffer what follows. */
    void startStream(HttpRequest head, String mediaType, Map<String, String> headers) {
        HttpResponse response = headOfStream(head, mediaType, headers);
        HttpUtil.setKeepAlive(response, false);
        channel.writeAndFlush(response);
    }

    /**
     * Queues the head of the response to a shared request, which leaves with the first content. Returns whether the connection
     * stays open afterwards.
     */
    boolean startShared(HttpRequest head, boolean mayStayOpen) {
        HttpResponse response = headOfStream(head, MediaTypes.BINARY, Map.of());
        boolean staysOpen = mayStayOpen && HttpUtil.isTransferEncodingChunked(response);
        setKeepAlive(response, staysOpen);
        channel.write(response);
        return staysOpen;
    }

    private HttpResponse headOfStream(HttpRequest head, String mediaType, Map<String, String> headers) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        addCommonHeaders(Optional.of(head), response.headers(), mediaType);
        headers.forEach(response.headers()::set);
        boolean supportsChunks = !head.protocolVersion().equals(HttpVersion.HTTP_1_0); // nginx speaks 1.0 by default
        HttpUtil.setTransferEncodingChunked(response, supportsChunks);
        response.headers().set("x-accel-buffering", "no").set("cache-control", "no-store, no-transform");
        return response;
    }

    private void setKeepAlive(HttpResponse response, boolean staysOpen) {
        HttpUtil.setKeepAlive(response, staysOpen);
        if (staysOpen) { // explicit for HTTP/1.0
            response.headers().set("connection", "keep-alive").set("keep-alive", "timeout=" + keepAlive.toSeconds());
        }
    }

    /**
     * Writes a complete response, or closes the channel if that fails.
     *
     * @param head empty if the request had none that could be read
     * @param staysOpen whether the client may send another request
     * @param onWritten runs when the socket has taken the last byte
     */
    void write(Optional<HttpRequest> head, GatewayResponse reply, boolean staysOpen, Runnable onWritten) {
        HttpResponseStatus status = HttpResponseStatus.valueOf(reply.status().code());
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
        HttpHeaders headers = response.headers();
        // in a 304 it would denote the length of the client's cached copy
        if (reply.status() != HttpStatus.NOT_MODIFIED) {
            HttpUtil.setContentLength(response, reply.body().size());
        }
        setKeepAlive(response, staysOpen);
        reply.headers().forEach(headers::set);
        addHeadersOfStatus(reply.status(), headers);
        addCommonHeaders(head, headers, reply.mediaType());
        channel.write(response);
        writeBody(reply.body(), 0, onWritten);
    }

    /**
     * Writes a streamed body until an empty chunk, and closes the channel.
     *
     * @param abort runs if a chunk cannot be produced; the client must not mistake a truncated body for a complete one
     */
    void writeChunks(Supplier<CompletableFuture<Bytes>> chunks, Runnable abort) {
        BiConsumer<Bytes, Throwable> onPiece = (chunk, failure) -> {
            if (failure != null) {
                LOG.debug("a download was aborted", SafeText.thrown(failure));
                abort.run();
            } else if (chunk.size() == 0) {
                channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT).addListener(ChannelFutureListener.CLOSE);
            } else {
                channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(chunk.toArray())))
                        .addListener(write -> {
                            if (write.isSuccess()) {
                                writeChunks(chunks, abort);
                            }
                        });
            }
        };
        chunks.get().whenCompleteAsync(onPiece, channel.eventLoop());
    }

    private void writeBody(Bytes body, int offset, Runnable onWritten) {
        int size = Math.min(MAX_CHUNK_BYTES, body.size() - offset);
        boolean isLast = offset + size == body.size();
        ByteBuf chunk = Unpooled.wrappedBuffer(body.view(offset, size).toArray());
        HttpContent content = isLast ? new DefaultLastHttpContent(chunk) : new DefaultHttpContent(chunk);
        channel.writeAndFlush(content).addListener(write -> {
            if (!write.isSuccess()) {
                channel.close();
            } else if (isLast) {
                onWritten.run();
            } else { // as a task, so that a large response yields to other connections
                channel.eventLoop().execute(() -> writeBody(body, offset + size, onWritten));
            }
        });
    }

    private static void addHeadersOfStatus(HttpStatus status, HttpHeaders headers) {
        if (status == HttpStatus.UNAUTHORIZED) {
            headers.set("www-authenticate", "Bearer");
        } else if (status == HttpStatus.TOO_MANY_REQUESTS || status == HttpStatus.SERVICE_UNAVAILABLE) {
            headers.set("retry-after", RETRY_AFTER.toSeconds());
        }
    }

    private void addCommonHeaders(Optional<HttpRequest> head, HttpHeaders headers, String mediaType) {
        headers.set("content-type", mediaType);
        headers.set("cache-control", headers.get("cache-control", "no-store"));
        headers.set("x-content-type-options", "nosniff");
        instanceId.get().ifPresent(id -> headers.set(AccessToken.INSTANCE_HEADER, id));
        if (!mediaType.endsWith("json")) {
            headers.set("content-security-policy", cors.get().contentPolicy());
        }
        head.ifPresent(request -> cors.get().addHeaders(request, headers));
    }
}
