package org.tallystick.gateway;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.Bytes;

/** One connection, with one request at a time and a deadline in each phase. Only on the server's thread. */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    static final int MAX_HEAD = 8 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    private static final int MAX_BODY = 4 << 20;
    private static final int FREE_READS = 16;
    private static final int MIN_BYTES_A_READ = 64;
    private static final String POLICY =
            "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self';"
                    + " base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";

    private enum Stage {
        IDLE,
        READING,
        WORKING,
        WRITING,
        STREAMING,
        REJECTED
    }

    /** The client's IP address; of IPv6 the network. */
    Object address;
    /** When its stage began, in nanoseconds. */
    long since;
    /** The bytes of its request or answer. */
    int held;

    private final GatewayServer server;
    private final Channel channel;
    private final InetAddress peer;
    private Stage stage;

    private int reads;
    private int chunks;
    private long bytes;

    private HttpRequest head;
    private List<URI> addresses;
    private ByteArrayOutputStream body;
    private GatewayRequest request;
    private EventFeed.Follower follower;

    HttpConnection(GatewayServer server, Channel channel) {
        this.server = server;
        this.channel = channel;
        this.peer = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        this.address = networkOf(peer);
        enter(Stage.IDLE);
    }

    private static Object networkOf(InetAddress client) {
        byte[] ip = client.getAddress();
        return Bytes.copyOf(ip, 0, Math.min(ip.length, 8));
    }

    private void enter(Stage next) {
        stage = next;
        since = server.runtime.nanoTime();
    }

    /** Whether it can be closed without losing an answer. */
    boolean isIdle() {
        return stage == Stage.IDLE || stage == Stage.READING || stage == Stage.REJECTED;
    }

    void close() {
        channel.close();
    }

    /** Sees the bytes before TLS and HTTP do. */
    ChannelHandler pace() {
        return new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
                bytes += ((ByteBuf) message).readableBytes();
                if (stage == Stage.IDLE) {
                    enter(Stage.READING);
                }
                context.fireChannelRead(message);
                if (++reads > FREE_READS + bytes / MIN_BYTES_A_READ) {
                    reject(inPieces());
                } else if (bytes > 2L * maxBody()) {
                    reject(tooLarge());
                }
            }
        };
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        try {
            if (stage != Stage.READING) {
                throw new HttpProblem(400, "MALFORMED", "wait for an answer before sending the next request");
            } else if (part.decoderResult().isFailure()) {
                throw new HttpProblem(
                        400,
                        "MALFORMED",
                        "expected HTTP/1.1 with at most " + MAX_HEAD + " bytes each of request line and headers");
            }
            if (part instanceof HttpRequest begun) {
                begin(begun);
            }
            if (part instanceof HttpContent content) {
                if (content.content().isReadable() && !head.method().name().equals("POST")) {
                    throw new HttpProblem(400, "MALFORMED", "only a POST has a body");
                } else if (++chunks > 2 * FREE_READS + body.size() / MIN_BYTES_A_READ) {
                    throw inPieces();
                }
                requireRoom(body.size() + (long) content.content().readableBytes());
                body.writeBytes(ByteBufUtil.getBytes(content.content()));
            }
            if (part instanceof LastHttpContent) {
                dispatch();
            }
        } catch (RuntimeException e) {
            reject(HttpProblem.of(e));
        }
    }

    private void begin(HttpRequest begun) {
        head = begun;
        addresses = server.addresses.admit(head);
        address = networkOf(
                server.settings.proxies().clientOf(peer, head.headers().getAll(TrustedProxies.HEADER)));
        chunks = 0;
        body = new ByteArrayOutputStream();
        if (HttpUtil.getContentLength(head, 0L) > maxBody()) {
            throw tooLarge();
        } else if (HttpUtil.is100ContinueExpected(head)) {
            channel.writeAndFlush(new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    /** Room for the largest transaction in hexadecimal. */
    private int maxBody() {
        if (head != null
                && head.uri().startsWith(Route.APP)
                && server.settings.application().isPresent()) {
            return MAX_BODY;
        }

        return Math.min(2 * server.ledger.config().parameters().maxTransactionBytes() + 4 * MAX_HEAD, MAX_BODY);
    }

    private static HttpProblem inPieces() {
        return new HttpProblem(408, "TOO_SLOW", "send a request in pieces of at least " + MIN_BYTES_A_READ + " bytes");
    }

    private HttpProblem tooLarge() {
        return new HttpProblem(413, "TOO_LARGE", "a request has at most " + maxBody() + " bytes");
    }

    private void requireRoom(long size) {
        if (size > maxBody()) {
            throw tooLarge();
        } else if (!hold((int) size)) {
            throw outOfRoom();
        }
    }

    private static HttpProblem outOfRoom() {
        return HttpProblem.busy("the requests and answers under way have 32 MiB together, or 4 MiB for this address");
    }

    private boolean hold(int size) {
        boolean fits = server.hasRoom(this, size);
        held = fits ? size : held;
        return fits;
    }

    private void dispatch() {
        request = new GatewayRequest(head, body.toByteArray(), addresses, address);
        body = null;
        enter(Stage.WORKING);
        request.answer.whenCompleteAsync(this::answered, channel.eventLoop());
        server.dispatcher.dispatch(request);
    }

    private void answered(Object answer, Throwable fault) {
        if (!channel.isActive()) {
            return;
        }
        if (answer instanceof EventFeed.Wanted wanted) {
            stream(wanted);
        } else if (fault == null) {
            send((HttpAnswer) answer);
        } else {
            HttpProblem problem = HttpProblem.of(fault);
            if (problem.status == 429) { // late, or a client that ignores it would keep this thread busy
                enter(Stage.REJECTED);
                channel.eventLoop().schedule(() -> send(problem.answer()), 1, TimeUnit.SECONDS);
            } else {
                send(problem.answer());
            }
        }
    }

    private void stream(EventFeed.Wanted wanted) {
        GatewayRequest asked = request;
        try {
            follower = server.feed.follow(wanted, asked.payer, channel, () -> server.dispatcher.authorize(asked));
        } catch (HttpProblem e) {
            send(e.answer());
            return;
        }
        HttpResponse response =
                headers(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK), "text/event-stream");
        boolean chunked = !head.protocolVersion().equals(HttpVersion.HTTP_1_0); // as nginx speaks by default
        HttpUtil.setTransferEncodingChunked(response, chunked);
        HttpUtil.setKeepAlive(response, false);
        response.headers().set("x-accel-buffering", "no").set("cache-control", "no-store, no-transform");
        channel.writeAndFlush(response);
        enter(Stage.STREAMING);
        follower.wake();
    }

    private void send(HttpAnswer answer) {
        if (!channel.isActive()) {
            return;
        }
        boolean goesOn = HttpUtil.isKeepAlive(head) && channel.config().isAutoRead();
        enter(Stage.WRITING);
        write(hold(answer.body().size()) ? answer : outOfRoom().answer(), goesOn)
                .addListener(written -> {
                    hold(0);
                    reads = 0;
                    bytes = 0;
                    request = null;
                    enter(Stage.IDLE);
                    if (!goesOn || !written.isSuccess()) {
                        close();
                    }
                });
    }

    /** Ends a connection that cannot go on. It stays open unread for a second, so that the client gets the reason. */
    private void reject(HttpProblem problem) {
        channel.config().setAutoRead(false);
        if (stage == Stage.READING) {
            enter(Stage.REJECTED);
            write(problem.answer(), false);
            channel.eventLoop().schedule(this::close, 1, TimeUnit.SECONDS);
        }
    }

    private ChannelFuture write(HttpAnswer answer, boolean goesOn) {
        HttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1,
                HttpResponseStatus.valueOf(answer.status()),
                Unpooled.wrappedBuffer(answer.body().toArray()));
        HttpUtil.setContentLength(response, answer.body().size());
        HttpUtil.setKeepAlive(response, goesOn);
        if (goesOn) { // for HTTP/1.0, and so that a pool drops the connection before this side does
            long idleSeconds =
                    server.settings.limits().timeout().multipliedBy(2).toSeconds();
            response.headers().set("connection", "keep-alive").set("keep-alive", "timeout=" + idleSeconds);
        }
        if (answer.gzipped()) {
            response.headers().set("content-encoding", "gzip");
        } else if (answer.status() == 401) {
            response.headers().set("www-authenticate", "Bearer");
        } else if (answer.status() == 429 || answer.status() == 503) {
            response.headers().set("retry-after", "1");
        }
        return channel.writeAndFlush(headers(response, answer.type()));
    }

    private HttpResponse headers(HttpResponse response, String type) {
        response.headers()
                .set("content-type", type)
                .set("cache-control", "no-store")
                .set("x-content-type-options", "nosniff");
        if (!type.endsWith("json")) {
            response.headers().set("content-security-policy", POLICY);
        }
        if (head != null) {
            server.addresses.complete(head, response);
        }
        return response;
    }

    /** Ten times a second. */
    void tick() {
        Duration timeout = server.settings.limits().timeout();
        long timeouts = (server.runtime.nanoTime() - (stage == Stage.STREAMING ? follower.progressAt : since))
                / timeout.toNanos();
        if (stage == Stage.READING && timeouts >= 1) {
            reject(new HttpProblem(408, "TOO_SLOW", "a request must arrive within " + timeout.toMillis() + " ms"));
        } else if (stage == Stage.WORKING && timeouts >= (request.transaction.isPresent() ? 3 : 1)) {
            String detail = "no answer within " + timeouts * timeout.toMillis() + " ms";
            request.answer.complete(request.transaction
                    .map(id -> TransactionRoutes.indeterminate(id, detail))
                    .orElseGet(() -> new HttpProblem(504, "TIMEOUT", detail).answer()));
        } else if (timeouts >= 3) {
            close();
        } else if (stage == Stage.STREAMING) {
            follower.wake();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        hold(0);
        if (request != null) {
            request.answer.cancel(false);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable fault) {
        LOG.debug("a connection failed", fault);
        close();
    }
}
