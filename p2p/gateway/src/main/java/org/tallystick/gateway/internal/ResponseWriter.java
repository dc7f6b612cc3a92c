package org.tallystick.gateway.internal;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.time.Duration;
import org.tallystick.model.Bytes;

/**
 * Writes the responses of one connection. A body goes out piece by piece, each when the socket has taken the last, so a client
 * that does not read holds a copy of one piece only. Only on the connection's thread.
 *
 * @param keepAlive how long the client is told that it may leave the connection idle
 */
record ResponseWriter(Channel channel, Addresses addresses, Duration keepAlive) {
    private static final int MAX_PIECE = 16 << 10;
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    void writeContinue() {
        channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
    }

    void beginStream(HttpRequest head) {
        HttpResponse response = new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK);
        addHeaders(head, response, EventFeed.TYPE);
        boolean chunked = !head.protocolVersion().equals(HttpVersion.HTTP_1_0); // as nginx speaks by default
        HttpUtil.setTransferEncodingChunked(response, chunked);
        HttpUtil.setKeepAlive(response, false);
        response.headers().set("x-accel-buffering", "no").set("cache-control", "no-store, no-transform");
        channel.writeAndFlush(response);
    }

    /**
     * Writes a whole answer, or closes the channel.
     *
     * @param head null if the request had none that could be read
     * @param written runs when the socket has taken the last byte
     */
    void write(HttpRequest head, HttpAnswer answer, boolean goesOn, Runnable written) {
        HttpResponse response =
                new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(answer.status()));
        HttpUtil.setContentLength(response, answer.body().size());
        HttpUtil.setKeepAlive(response, goesOn);
        if (goesOn) { // for HTTP/1.0, and so that a pool drops the connection before this side does
            response.headers().set("connection", "keep-alive").set("keep-alive", "timeout=" + keepAlive.toSeconds());
        }
        if (answer.gzipped()) {
            response.headers().set("content-encoding", "gzip");
        } else if (answer.status() == 401) {
            response.headers().set("www-authenticate", "Bearer");
        } else if (answer.status() == 429 || answer.status() == 503) {
            response.headers().set("retry-after", "1");
        } else if (answer.status() == 405) {
            response.headers().set("allow", String.join(", ", answer.allowed()));
        }
        addHeaders(head, response, answer.type());
        channel.write(response);
        writeFrom(answer.body(), 0, written);
    }

    private void writeFrom(Bytes body, int from, Runnable written) {
        int size = Math.min(MAX_PIECE, body.size() - from);
        boolean isLast = from + size == body.size();
        ByteBuf piece = Unpooled.wrappedBuffer(body.view(from, size).toArray());
        channel.writeAndFlush(isLast ? new DefaultLastHttpContent(piece) : new DefaultHttpContent(piece))
                .addListener(result -> {
                    if (!result.isSuccess()) {
                        channel.close();
                    } else if (isLast) {
                        written.run();
                    } else { // as a task, so that a large answer takes turns with the other connections
                        channel.eventLoop().execute(() -> writeFrom(body, from + size, written));
                    }
                });
    }

    private void addHeaders(HttpRequest head, HttpResponse response, String type) {
        response.headers()
                .set("content-type", type)
                .set("cache-control", "no-store")
                .set("x-content-type-options", "nosniff");
        if (!type.endsWith("json")) {
            response.headers().set("content-security-policy", POLICY);
        }
        if (head != null) {
            addresses.complete(head, response);
        }
    }
}
