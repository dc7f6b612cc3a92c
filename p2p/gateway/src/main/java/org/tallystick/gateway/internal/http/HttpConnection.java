package org.tallystick.gateway.internal.http;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.LastHttpContent;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.gateway.internal.http.Dispatcher.AdmittedRequest;
import org.tallystick.gateway.internal.reply.Download;
import org.tallystick.gateway.internal.reply.EventStream;
import org.tallystick.gateway.internal.reply.ForwardedBody;
import org.tallystick.gateway.internal.reply.GatewayReply;
import org.tallystick.gateway.internal.reply.HttpAnswer;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.reply.MediaTypes;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.GatewayPlaces;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/**
 * One connection, with one request at a time and a deadline in each {@link ConnectionStage}. Only on the connection's thread.
 *
 * <p>The {@link SiteRouter} gives each request its site. There it is admitted on its head alone: route, reader and budget. Only then does its body get memory, at the cost of the
 * payer that the head has shown. Its work begins when it is admitted and has arrived whole; these happen in either order.
 *
 * <p>The end of the channel ends the lease and the request, and so frees all that they hold.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject>
        implements InboundGate.GateListener, ConnectionLoop.LoopConnection, ForwardedExchange.ExchangeListener {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** How long a connection that shows no better payer than its address counts as arriving. */
    private static final Duration ARRIVAL_TIME = Duration.ofSeconds(1);

    private final ConnectionServices services;
    private final Channel channel;
    private final InetAddress peer;
    private final GatewayPayer peerAsPayer;
    private final InboundGate gate = new InboundGate(this);
    private final GatewayPlaces.Lease lease;
    private final ResponseWriter writer;

    private ConnectionStage stage;
    private long stageBeganAtNanos;
    private boolean hasAnswered;

    // These belong to the present request. A head that is refused at once gives no request.
    private GatewaySite site;
    private Optional<HttpRequest> head = Optional.empty();
    private Optional<IncomingRequest> request = Optional.empty();
    private Optional<HttpAnswer> delayedAnswer = Optional.empty();
    private Optional<StreamFollower> follower = Optional.empty();
    private Optional<ForwardedExchange> exchange = Optional.empty();

    /** @param peer the other end of the connection, which may be a proxy */
    HttpConnection(ConnectionServices services, Channel channel, InetAddress peer) {
        this.services = services;
        this.channel = channel;
        this.peer = peer;
        this.peerAsPayer = GatewayPayer.of(peer);
        this.site = services.router().front();
        this.writer = new ResponseWriter(
                channel, () -> site.cors(), services.timeouts().keepAlive());
        this.lease = services.places().open(peerAsPayer, this::abortFromAnyThread);
        channel.closeFuture().addListener(closed -> {
            lease.end();
            forgetRequest();
        });
        enter(ConnectionStage.IDLE);
    }

    /** The handler that must stand first in the pipeline. */
    InboundGate gate() {
        return gate;
    }

    private void enter(ConnectionStage next) {
        stage = next;
        stageBeganAtNanos = services.nanoTime().getAsLong();
    }

    private boolean isReading() {
        return stage == ConnectionStage.READING && channel.isActive();
    }

    /** False for a request that the connection has left behind, whose callbacks can still come. */
    private boolean isPresent(IncomingRequest incoming) {
        return request.equals(Optional.of(incoming));
    }

    /** The best payer that is known by now. */
    private GatewayPayer payer() {
        if (request.isPresent()) {
            return request.get().progress().payer();
        }
        return head.map(this::clientOf).orElse(peerAsPayer);
    }

    private GatewayPayer clientOf(HttpRequest arrived) {
        InetAddress client = services.headReader().clientOf(arrived, peer);
        return client.equals(peer) ? peerAsPayer : GatewayPayer.of(client);
    }

    // Reading a request

    @Override
    public void onBytes() {
        if (stage == ConnectionStage.IDLE) {
            enter(ConnectionStage.READING);
        }
    }

    @Override
    public int maxBodyBytes() {
        return site.sizes().maxBodyBytes(head);
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
        if (!isReading()) { // a client that pipelines requests gets its first answer only
            gate.discard();
            return;
        }
        try {
            if (part.decoderResult().isFailure()) {
                throw HttpProblem.malformed("expected HTTP/1.1 with at most " + SizeLimits.MAX_HEAD_BYTES
                        + " bytes each of request line and headers");
            }
            if (part instanceof HttpRequest arrived) {
                onHead(arrived);
            }
            if (part instanceof HttpContent chunk) {
                request.orElseThrow().append(chunk.content(), maxBodyBytes());
            }
            if (part instanceof LastHttpContent) {
                onEndOfBody(request.orElseThrow());
            }
        } catch (RuntimeException e) {
            refuse(site.dispatcher().problemOf(e));
        }
    }

    private void onHead(HttpRequest arrived) {
        head = Optional.of(arrived);
        GatewayPayer client = clientOf(arrived);
        lease.arriveFrom(client);
        SiteRouter.SiteChoice choice = services.router().route(arrived);
        site = choice.site();
        GatewayRequest parsed = services.headReader().read(arrived, choice.addresses(), client);
        RequestProgress progress = new RequestProgress(client);
        IncomingRequest incoming = new IncomingRequest(arrived, progress, lease);
        request = Optional.of(incoming);
        Executor thisThread = channel.eventLoop();
        progress.reply().whenCompleteAsync((reply, fault) -> onReply(incoming, reply, fault), thisThread);
        if (choice.search().isEmpty()) {
            admitAt(site, incoming, parsed);
        } else {
            choice.search()
                    .get()
                    .find(parsed, progress)
                    .thenAcceptAsync(hidden -> admitAt(hidden.orElse(choice.site()), incoming, parsed), thisThread);
        }
    }

    private void admitAt(GatewaySite chosen, IncomingRequest incoming, GatewayRequest parsed) {
        if (!isPresent(incoming) || incoming.progress().reply().isDone()) {
            return;
        }
        site = chosen;
        site.admit(incoming.head(), parsed, incoming.progress())
                .thenAcceptAsync(admitted -> onAdmitted(incoming, admitted), channel.eventLoop());
    }

    private void onEndOfBody(IncomingRequest incoming) {
        incoming.completeBody();
        enter(ConnectionStage.WORKING);
        incoming.admitted().ifPresent(site.dispatcher()::work);
    }

    private void onAdmitted(IncomingRequest incoming, AdmittedRequest admitted) {
        CompletableFuture<GatewayReply> reply = incoming.progress().reply();
        if (!isPresent(incoming) || reply.isDone()) {
            return;
        }
        try {
            incoming.admit(admitted, site);
        } catch (HttpProblem noMemory) {
            reply.completeExceptionally(noMemory);
            return;
        }
        gate.admit();
        if (stage == ConnectionStage.WORKING) { // the body has arrived already
            site.dispatcher().work(admitted);
        } else if (HttpUtil.is100ContinueExpected(incoming.head())) {
            writer.writeContinue();
        }
    }

    /** Takes no more input. A request that has not arrived whole gets the problem as its answer. */
    @Override
    public void refuse(HttpProblem problem) {
        gate.discard();
        if (!isReading()) {
            return;
        }
        enter(ConnectionStage.WORKING);
        if (request.isPresent()) {
            request.get().dropBody();
            request.get().progress().reply().completeExceptionally(problem);
        } else { // the dispatcher has not seen it, and so does not charge for it
            site.budgets().chargeWithinBudget(payer(), RequestCharges.REQUEST_MILLIS);
            sendProblem(problem);
        }
    }

    /** A hang-up is not seen without reading, so a stream must end now. Every other stage has a deadline. */
    @Override
    public void onReadingStopped() {
        if (stage.isOpenEnded()) {
            abort();
        }
    }

    // Answering

    private void onReply(IncomingRequest incoming, GatewayReply reply, Throwable fault) {
        if (!isPresent(incoming)) {
            return;
        }
        if (stage == ConnectionStage.READING) { // it was refused on its head
            gate.discard();
        }
        incoming.dropBody();
        incoming.progress().dropWork();
        if (!(reply instanceof ForwardedBody)) { // which keeps its memory until the request ends
            lease.releaseBytes();
        }
        if (fault != null) {
            sendProblem(site.dispatcher().problemOf(fault));
            return;
        }
        try {
            if (reply instanceof EventStream stream) {
                beginStream(incoming, stream);
            } else if (reply instanceof Download download) {
                beginDownload(incoming, download);
            } else if (reply instanceof ForwardedBody body) {
                forward(incoming.head(), body.content());
            } else {
                sendAnswer(incoming, (HttpAnswer) reply);
            }
        } catch (HttpProblem noRoom) {
            sendProblem(noRoom);
        }
    }

    /**
     * A public answer needs no memory of its own, since all clients share the bytes of a file. It is never refused, so a client
     * without budget gets it late; but not as the first answer on a connection, which may be for a probe. A large answer of an
     * open route is late in the same way.
     */
    private void sendAnswer(IncomingRequest incoming, HttpAnswer answer) {
        Optional<Route> route = incoming.admitted().map(AdmittedRequest::route);
        boolean isPublic = route.filter(Route::isPublic).isPresent();
        boolean isLargeAndOpen =
                route.filter(Route::servesAll).isPresent() && answer.body().size() > GatewayPlaces.FREE_BYTES;
        if (!isPublic) {
            lease.holdBytes(answer.body().size());
        }
        if ((isPublic || isLargeAndOpen) && hasAnswered && !site.budgets().allows(payer())) {
            writeLate(answer);
        } else {
            write(answer);
        }
    }

    @Override
    public void sendProblem(HttpProblem problem) {
        GatewayPayer payer = payer();
        lease.settle();
        dropRequest(); // its reply may be a large answer that has found no memory
        try {
            sendProblem(problem, payer);
        } catch (HttpProblem noMemory) {
            sendProblem(noMemory, payer);
        }
    }

    /** A problem can quote its request, so a large one needs memory as any answer does. */
    private void sendProblem(HttpProblem problem, GatewayPayer payer) {
        HttpAnswer answer = problem.answer();
        lease.holdBytes(answer.body().size());
        services.places().countRefusal(payer, problem);
        if (problem.status() == HttpStatus.TOO_MANY_REQUESTS || !site.budgets().allows(payer)) {
            writeLate(answer);
        } else {
            write(answer);
        }
    }

    private void beginStream(IncomingRequest incoming, EventStream stream) {
        if (incoming.head().method().equals(HttpMethod.HEAD)) {
            write(HttpAnswer.ok(MediaTypes.EVENT_STREAM, Bytes.EMPTY));
            return;
        }
        lease.settle();
        lease.holdStream();
        StreamFollower started = new StreamFollower(
                stream, incoming.admitted().orElseThrow(), channel, lease, site, services.nanoTime());
        follower = Optional.of(started);
        writer.beginStream(incoming.head(), MediaTypes.EVENT_STREAM, Map.of());
        enter(ConnectionStage.STREAMING);
        started.wake();
    }

    /** Each piece has the time of a whole answer, so a slow line gets through and a stalled one does not. */
    private void beginDownload(IncomingRequest incoming, Download download) {
        lease.settle();
        lease.holdBytes(download.heapBytes()); // first, since only the end of a connection frees a stream's place
        lease.holdStream();
        writer.beginStream(incoming.head(), download.mediaType(), download.headers());
        AdmittedRequest admitted = incoming.admitted().orElseThrow();
        Supplier<CompletableFuture<Bytes>> pieces = () -> {
            enter(ConnectionStage.STREAMING);
            return incoming.head().method().equals(HttpMethod.HEAD)
                    ? CompletableFuture.completedFuture(Bytes.EMPTY)
                    : site.dispatcher().nextPiece(admitted, download);
        };
        writer.writePieces(pieces, this::abort);
    }

    private void forward(HttpRequest arrived, Bytes body) {
        Forwarder.NextHop hop = site.nextHop().orElseThrow();
        exchange = Optional.of(new ForwardedExchange(channel, arrived, this));
        enter(ConnectionStage.FORWARDING);
        hop.forwarder().forward(hop, arrived, body, services.headReader().clientOf(arrived, peer), exchange.get());
    }

    @Override
    public void onProgress() {
        lease.settle();
        enter(ConnectionStage.FORWARDING);
    }

    @Override
    public boolean mayStayOpen() {
        return head.filter(HttpUtil::isKeepAlive).isPresent() && !gate.isDiscarding();
    }

    private void writeLate(HttpAnswer answer) {
        delayedAnswer = Optional.of(answer);
        enter(ConnectionStage.DELAYING);
    }

    private void write(HttpAnswer answer) {
        boolean staysOpen = mayStayOpen();
        enter(ConnectionStage.WRITING);
        writer.write(head, answer, staysOpen, () -> onWritten(staysOpen));
    }

    @Override
    public void onWritten(boolean staysOpen) {
        hasAnswered = true;
        lease.settle();
        if (gate.isDiscarding()) { // closing with unread input would reset the connection, and lose the answer
            enter(ConnectionStage.LINGERING);
        } else if (staysOpen) {
            forgetRequest();
            enter(ConnectionStage.IDLE);
            gate.reset();
        } else {
            enter(ConnectionStage.LINGERING);
            channel.close();
        }
    }

    /** The request keeps its reply, which is an answer or a forwarded body. So that memory counts until now. */
    private void forgetRequest() {
        lease.releaseBytes();
        dropRequest();
        exchange.ifPresent(ForwardedExchange::cancel);
        exchange = Optional.empty();
        site = services.router().front();
        head = Optional.empty();
        delayedAnswer = Optional.empty();
    }

    private void dropRequest() {
        request.ifPresent(incoming -> {
            incoming.dropBody();
            incoming.progress().end();
        });
        request = Optional.empty();
    }

    // Deadlines and the end

    @Override
    public void tick() {
        if (!channel.isActive()) {
            return;
        }
        long sinceNanos = follower.map(StreamFollower::lastReadyAtNanos).orElse(stageBeganAtNanos);
        Duration waited = Duration.ofNanos(services.nanoTime().getAsLong() - sinceNanos);
        if (!isBeingJudged() && waited.compareTo(ARRIVAL_TIME) >= 0) {
            lease.settle();
        }
        if (waited.compareTo(stage.timeLimit(services.timeouts(), request)) >= 0) {
            onDeadline();
        } else {
            follower.ifPresent(StreamFollower::wake);
        }
    }

    /** Whether a whole request waits for the check of its statement, which may yet show a better payer. */
    private boolean isBeingJudged() {
        return stage == ConnectionStage.WORKING
                && request.flatMap(IncomingRequest::admitted).isEmpty();
    }

    private void onDeadline() {
        long limitMillis = stage.timeLimit(services.timeouts(), request).toMillis();
        switch (stage) {
            case IDLE -> channel.close();
            case READING ->
                refuse(new HttpProblem(
                        HttpStatus.REQUEST_TIMEOUT, "TOO_SLOW", "a request must arrive within " + limitMillis + " ms"));
            case WORKING -> request.orElseThrow().giveUp("no answer within " + limitMillis + " ms");
            case DELAYING -> write(delayedAnswer.orElseThrow());
            case WRITING, STREAMING, FORWARDING, LINGERING -> abort();
        }
    }

    @Override
    public boolean isAt(GatewaySite other) {
        return site.equals(other);
    }

    @Override
    public void abort() {
        gate.abort(/* dropUnsent= */ stage.isSending());
    }

    /** Called on the thread of the connection that needs the room of this one. */
    private void abortFromAnyThread() {
        try {
            channel.eventLoop().execute(this::abort);
        } catch (RejectedExecutionException closing) {
            LOG.debug("a displaced connection ends with its loop", closing);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable fault) {
        LOG.debug("a connection failed", SafeText.thrown(fault));
        abort();
    }
}
