package org.tallystick.gateway.internal;

import io.netty.buffer.ByteBufUtil;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.io.ByteArrayOutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/**
 * One connection, with one request at a time and a deadline in each stage. Only on the connection's thread.
 *
 * <p>A request is admitted on its head alone: route, reader and budget. Only then does its body get memory, at the cost of the
 * payer that this has shown. The end of the channel ends the lease and the request, and so frees all that they hold.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject> {
    static final int MAX_HEAD = 8 << 10;

    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);
    private static final int MAX_BODY = 4 << 20;
    /** How long a new connection counts as arriving, how late a client without budget is answered, and how long a client has to
     * read a last answer. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private enum Stage {
        IDLE,
        READING,
        WORKING,
        DELAYING,
        WRITING,
        STREAMING,
        LINGERING
    }

    final InboundGate gate = new InboundGate(this);

    private final GatewayServer server;
    private final Channel channel;
    private final InetAddress peer;
    private final GatewayPayer peerAsPayer;
    private final GatewayPlaces.Lease lease;
    private final ResponseWriter writer;
    private Stage stage;
    private long since;
    private boolean hasAnswered;

    // These belong to the present request, and are null until it has come far enough.
    private HttpRequest head;
    private GatewayRequest request;
    private ByteArrayOutputStream body;
    private int chunks;
    private Route route;
    private HttpAnswer delayed;
    private EventFeed.Follower follower;

    HttpConnection(GatewayServer server, Channel channel) {
        this.server = server;
        this.channel = channel;
        this.peer = ((InetSocketAddress) channel.remoteAddress()).getAddress();
        this.peerAsPayer = GatewayPayer.of(peer);
        this.lease = server.places.open(channel, peerAsPayer, this::giveWay);
        this.writer = new ResponseWriter(channel, server.addresses, timeout().multipliedBy(2));
        channel.closeFuture().addListener(closed -> forgetRequest());
        enter(Stage.IDLE);
    }

    private Duration timeout() {
        return server.settings.limits().timeout();
    }

    private void enter(Stage next) {
        stage = next;
        since = server.runtime.nanoTime();
    }

    /** The other end of the connection, which may be a proxy. */
    GatewayPayer peer() {
        return peerAsPayer;
    }

    private GatewayPayer payer() {
        return request != null ? request.payer : client();
    }

    private GatewayPayer client() {
        if (head == null) {
            return peerAsPayer;
        }
        InetAddress client =
                server.settings.proxies().clientOf(peer, head.headers().getAll(TrustedProxies.HEADER));
        return client.equals(peer) ? peerAsPayer : GatewayPayer.of(client);
    }

    /** Called on the thread of the connection that needs the room. */
    private void giveWay() {
        try {
            channel.eventLoop().execute(this::abort);
        } catch (RejectedExecutionException closing) {
            LOG.debug("a displaced connection ends with its loop", closing);
        }
    }

    void abort() {
        gate.abort(stage == Stage.WRITING || stage == Stage.STREAMING);
    }

    void bytesArrive() {
        if (stage == Stage.IDLE) {
            enter(Stage.READING);
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (stage != Stage.READING || !channel.isActive()) { // pipelined: the client gets its first answer only
            gate.discard();
            return;
        }
        try {
            if (part.decoderResult().isFailure()) {
                throw new HttpProblem(
                        400,
                        "MALFORMED",
                        "expected HTTP/1.1 with at most " + MAX_HEAD + " bytes each of request line and headers");
            }
            if (part instanceof HttpRequest begun) {
                begin(begun);
            }
            if (part instanceof HttpContent content) {
                append(content);
            }
            if (part instanceof LastHttpContent) {
                request.setBody(body.toByteArray());
                body = null;
                enter(Stage.WORKING);
                if (route != null) {
                    server.dispatcher.work(route, request);
                }
            }
        } catch (RuntimeException e) {
            refuse(HttpProblem.of(e));
        }
    }

    private void begin(HttpRequest begun) {
        head = begun;
        GatewayPayer address = client();
        lease.arriveFrom(address);
        GatewayRequest asked = new GatewayRequest(head, server.addresses.admit(head), address);
        if (HttpUtil.getContentLength(head, 0L) > maxBody()) {
            throw tooLarge();
        }
        request = asked;
        body = new ByteArrayOutputStream();
        chunks = 0;
        asked.answer.whenCompleteAsync((answer, fault) -> answered(asked, answer, fault), channel.eventLoop());
        server.dispatcher.admit(asked).thenAcceptAsync(found -> admitted(asked, found), channel.eventLoop());
    }

    private void append(HttpContent content) {
        int more = content.content().readableBytes();
        if (more > 0 && !head.method().equals(HttpMethod.POST)) {
            throw new HttpProblem(400, "MALFORMED", "only a POST has a body");
        } else if (InboundGate.areTooManyPieces(++chunks / 2, body.size() / 2)) {
            throw InboundGate.inPieces();
        } else if (body.size() + more > maxBody()) {
            throw tooLarge();
        }
        request.size = body.size() + more;
        if (route != null) { // until then the gate bounds it
            lease.holdBytes(request.size);
        }
        body.writeBytes(ByteBufUtil.getBytes(content.content()));
    }

    private void admitted(GatewayRequest asked, Route found) {
        if (asked != request || asked.answer.isDone()) {
            return;
        }
        lease.admit(asked.payer);
        try {
            lease.holdBytes(asked.size);
        } catch (HttpProblem e) {
            asked.answer.completeExceptionally(e);
            return;
        }
        route = found;
        gate.admit();
        if (stage == Stage.WORKING) {
            server.dispatcher.work(route, asked);
        } else if (HttpUtil.is100ContinueExpected(head)) {
            writer.writeContinue();
        }
    }

    /** Room for the largest transaction in hexadecimal. */
    int maxBody() {
        if (head != null
                && head.uri().startsWith(Route.APP)
                && server.settings.application().isPresent()) {
            return MAX_BODY;
        }
        return Math.min(2 * server.ledger.config().parameters().maxTransactionBytes() + 4 * MAX_HEAD, MAX_BODY);
    }

    HttpProblem tooLarge() {
        return new HttpProblem(413, "TOO_LARGE", "a request has at most " + maxBody() + " bytes");
    }

    /** Takes no more input. A request that has not arrived whole gets the problem as its answer. */
    void refuse(HttpProblem problem) {
        gate.discard();
        if (stage != Stage.READING || !channel.isActive()) {
            return;
        }
        body = null;
        enter(Stage.WORKING);
        if (request != null) {
            request.answer.completeExceptionally(problem);
        } else {
            server.budgets.chargeWithinBudget(payer(), 1);
            answerWith(problem);
        }
    }

    /** The client goes on sending what is discarded. A hang-up is not seen without reading, so a stream must end now. */
    void stopReading() {
        gate.setReading(false);
        if (stage == Stage.STREAMING) {
            abort();
        }
    }

    private void answered(GatewayRequest asked, Object answer, Throwable fault) {
        if (asked != request) {
            return;
        }
        if (stage == Stage.READING) { // it was refused on its head
            gate.discard();
        }
        body = null;
        asked.dropWork();
        lease.holdBytes(0);
        try {
            if (fault != null) {
                throw HttpProblem.of(fault);
            } else if (answer instanceof EventFeed.Wanted wanted) {
                stream(wanted);
            } else if (!asked.scope.equals(Route.PUBLIC)) {
                lease.holdBytes(((HttpAnswer) answer).body().size());
                send((HttpAnswer) answer, false);
            } else { // all clients share the bytes of a file
                send((HttpAnswer) answer, hasAnswered && !server.budgets.allows(asked.payer));
            }
        } catch (HttpProblem problem) {
            answerWith(problem);
        }
    }

    private void answerWith(HttpProblem problem) {
        lease.settle();
        server.places.refused(payer(), problem);
        send(problem.answer(), problem.status == 429 || !server.budgets.allows(payer()));
    }

    private void stream(EventFeed.Wanted wanted) {
        if (head.method().equals(HttpMethod.HEAD)) {
            send(new HttpAnswer(200, EventFeed.TYPE, Bytes.EMPTY, false), false);
            return;
        }
        GatewayRequest asked = request;
        lease.settle();
        lease.holdStream();
        follower = server.feed.follow(wanted, asked, channel, lease, () -> server.dispatcher.authorize(asked));
        writer.beginStream(head);
        enter(Stage.STREAMING);
        follower.wake();
    }

    /** @param late so that a client that ignores its budget cannot keep this thread busy */
    private void send(HttpAnswer answer, boolean late) {
        if (late) {
            delayed = answer;
            enter(Stage.DELAYING);
            return;
        }
        boolean goesOn = head != null && HttpUtil.isKeepAlive(head) && !gate.isDiscarding();
        enter(Stage.WRITING);
        writer.write(head, answer, goesOn, () -> written(goesOn));
    }

    private void written(boolean goesOn) {
        hasAnswered = true;
        lease.settle();
        lease.holdBytes(0);
        if (gate.isDiscarding()) { // closing with unread input would reset the connection, and lose the answer
            enter(Stage.LINGERING);
        } else if (goesOn) {
            forgetRequest();
            enter(Stage.IDLE);
            gate.reset();
        } else {
            enter(Stage.LINGERING);
            channel.close();
        }
    }

    private void forgetRequest() {
        if (request != null) {
            request.end();
        }
        head = null;
        request = null;
        body = null;
        route = null;
        delayed = null;
    }

    /** Ten times a second. */
    void tick() {
        if (!channel.isActive()) {
            return;
        }
        long elapsed = server.runtime.nanoTime() - (stage == Stage.STREAMING ? follower.progressAt : since);
        long timeouts = elapsed / timeout().toNanos();
        boolean isBeingJudged = route == null && stage == Stage.WORKING;
        if (!isBeingJudged && elapsed >= PAUSE_NANOS) {
            lease.settle();
        }
        switch (stage) {
            case READING -> {
                if (timeouts >= 1) {
                    refuse(new HttpProblem(
                            408,
                            "TOO_SLOW",
                            "a request must arrive within " + timeout().toMillis() + " ms"));
                }
            }
            case WORKING -> {
                if (timeouts >= (request.transaction.isPresent() ? 3 : 1)) {
                    giveUp("no answer within " + timeouts * timeout().toMillis() + " ms");
                }
            }
            case DELAYING -> {
                if (elapsed >= PAUSE_NANOS) {
                    send(delayed, false);
                }
            }
            case LINGERING -> {
                if (elapsed >= PAUSE_NANOS) {
                    abort();
                }
            }
            case IDLE, WRITING, STREAMING -> {
                if (timeouts >= 3) {
                    expire();
                } else if (stage == Stage.STREAMING) {
                    follower.wake();
                }
            }
        }
    }

    private void expire() {
        if (stage == Stage.IDLE) {
            channel.close();
        } else {
            abort();
        }
    }

    private void giveUp(String detail) {
        request.answer.complete(request.transaction
                .map(id -> TransactionRoutes.indeterminate(id, detail))
                .orElseGet(() -> new HttpProblem(504, "TIMEOUT", detail).answer()));
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable fault) {
        LOG.debug("a connection failed", SafeText.thrown(fault));
        abort();
    }
}
