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
import org.tallystick.gateway.internal.reply.HttpAnswer;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/**
 * Writes the responses of one connection. A body goes out piece by piece, each when the socket has taken the last, so a client
 * that does not read holds a copy of one piece only. Only on the connection's thread.
 */
final class ResponseWriter {
    private static final Logger LOG = LoggerFactory.getLogger(ResponseWriter.class);
    private static final int MAX_PIECE_BYTES = 16 << 10;
    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final Channel channel;
    private final Supplier<CorsPolicy> cors;
    private final Duration keepAlive;

    /**
     * @param cors gives the policy of the site that has the present request
     * @param keepAlive how long the client is told that it may leave the connection idle
     */
    ResponseWriter(Channel channel, Supplier<CorsPolicy> cors, Duration keepAlive) {
        this.channel = channel;
        this.cors = cors;
        this.keepAlive = keepAlive;
    }

    /** Asks a client that has sent {@code Expect: 100-continue} for its body. */
    void writeContinue() {
        channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }

    /** Writes the head of an event stream or a download, and tells proxies not to buffer what follows. */
    void beginStream(HttpRequest head, String mediaType, Map<String, String> headers) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        addCommonHeaders(Optional.of(head), response.headers(), mediaType);
        headers.forEach(response.headers()::set);
        boolean knowsChunks = !head.protocolVersion().equals(HttpVersion.HTTP_1_0); // nginx speaks 1.0 by default
        HttpUtil.setTransferEncodingChunked(response, knowsChunks);
        HttpUtil.setKeepAlive(response, false);
        response.headers().set("x-accel-buffering", "no").set("cache-control", "no-store, no-transform");
        channel.writeAndFlush(response);
    }

    /**
     * Writes a whole answer, or closes the channel if that fails.
     *
     * @param head empty if the request had none that could be read
     * @param staysOpen whether the client may send another request
     * @param onWritten runs when the socket has taken the last byte
     */
    void write(Optional<HttpRequest> head, HttpAnswer answer, boolean staysOpen, Runnable onWritten) {
        HttpResponseStatus status = HttpResponseStatus.valueOf(answer.status().code());
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, status);
        HttpHeaders headers = response.headers();
        if (answer.status() != HttpStatus.NOT_MODIFIED) { // there it would be the length of the client's copy
            HttpUtil.setContentLength(response, answer.body().size());
        }
        HttpUtil.setKeepAlive(response, staysOpen);
        if (staysOpen) { // spelled out for HTTP/1.0
            headers.set("connection", "keep-alive").set("keep-alive", "timeout=" + keepAlive.toSeconds());
        }
        answer.headers().forEach(headers::set);
        addHeadersOfStatus(answer.status(), headers);
        addCommonHeaders(head, headers, answer.mediaType());
        channel.write(response);
        writeBody(answer.body(), 0, onWritten);
    }

    /**
     * Writes the body of a stream up to its empty piece, and closes the channel.
     *
     * @param abort runs when a piece cannot be made; the client must not take what it has for the whole
     */
    void writePieces(Supplier<CompletableFuture<Bytes>> pieces, Runnable abort) {
        BiConsumer<Bytes, Throwable> onPiece = (piece, fault) -> {
            if (fault != null) {
                LOG.debug("a download ends early", SafeText.thrown(fault));
                abort.run();
            } else if (piece.size() == 0) {
                channel.writeAndFlush(LastHttpContent.EMPTY_LAST_CONTENT).addListener(ChannelFutureListener.CLOSE);
            } else {
                channel.writeAndFlush(new DefaultHttpContent(Unpooled.wrappedBuffer(piece.toArray())))
                        .addListener(write -> {
                            if (write.isSuccess()) {
                                writePieces(pieces, abort);
                            }
                        });
            }
        };
        pieces.get().whenCompleteAsync(onPiece, channel.eventLoop());
    }

    private void writeBody(Bytes body, int offset, Runnable onWritten) {
        int size = Math.min(MAX_PIECE_BYTES, body.size() - offset);
        boolean isLast = offset + size == body.size();
        ByteBuf piece = Unpooled.wrappedBuffer(body.view(offset, size).toArray());
        HttpContent content = isLast ? new DefaultLastHttpContent(piece) : new DefaultHttpContent(piece);
        channel.writeAndFlush(content).addListener(write -> {
            if (!write.isSuccess()) {
                channel.close();
            } else if (isLast) {
                onWritten.run();
            } else { // as a task, so that a large answer takes turns with the other connections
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
        if (!mediaType.endsWith("json")) {
            headers.set("content-security-policy", cors.get().contentPolicy());
        }
        head.ifPresent(request -> cors.get().addHeaders(request, headers));
    }
}
