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
import org.tallystick.gateway.internal.reply.GatewayReply;
import org.tallystick.gateway.internal.reply.HttpAnswer;
import org.tallystick.gateway.internal.reply.HttpProblem;
import org.tallystick.gateway.internal.reply.HttpStatus;
import org.tallystick.gateway.internal.reply.MediaTypes;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.SubmitRoute;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.gateway.internal.shares.GatewayPlaces;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.SafeText;

/**
 * One connection, with one request at a time and a deadline in each {@link ConnectionStage}. Only on the connection's thread.
 *
 * <p>A request is admitted on its head alone: route, reader and budget. Only then does its body get memory, at the cost of the
 * payer that the head has shown. Its work begins when it is admitted and has arrived whole; these happen in either order.
 *
 * <p>The end of the channel ends the lease and the request, and so frees all that they hold.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject>
        implements InboundGate.GateListener, ConnectionLoop.LoopConnection {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** How long a connection that shows no better payer than its address counts as arriving. */
    private static final Duration ARRIVAL_TIME = Duration.ofSeconds(1);
    /** How late a client without budget is answered, so that one that ignores its budget cannot keep this thread busy. */
    private static final Duration PENALTY_DELAY = Duration.ofSeconds(1);
    /** How long a client has to read its last answer. */
    private static final Duration LINGER_TIME = Duration.ofSeconds(1);

    private enum ConnectionStage {
        /** Waits for the first byte of a request. */
        IDLE,
        /** Receives the head or the body. */
        READING,
        /** Waits for the reply. */
        WORKING,
        /** Holds back the answer of a client without budget. */
        DELAYING,
        /** Writes a whole answer. */
        WRITING,
        /** Writes events or a download until the connection ends. */
        STREAMING,
        /** Has written its last answer. */
        LINGERING
    }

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
    private Optional<HttpRequest> head = Optional.empty();
    private Optional<IncomingRequest> request = Optional.empty();
    private Optional<HttpAnswer> delayedAnswer = Optional.empty();
    private Optional<StreamFollower> follower = Optional.empty();

    /** @param peer the other end of the connection, which may be a proxy */
    HttpConnection(ConnectionServices services, Channel channel, InetAddress peer) {
        this.services = services;
        this.channel = channel;
        this.peer = peer;
        this.peerAsPayer = GatewayPayer.of(peer);
        this.writer =
                new ResponseWriter(channel, services.cors(), services.timeouts().keepAlive());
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
        return services.sizes().maxBodyBytes(head);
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
            refuse(HttpProblem.of(e));
        }
    }

    private void onHead(HttpRequest arrived) {
        head = Optional.of(arrived);
        GatewayPayer client = clientOf(arrived);
        lease.arriveFrom(client);
        GatewayRequest parsed = services.headReader().read(arrived, client);
        if (HttpUtil.getContentLength(arrived, 0L) > maxBodyBytes()) {
            throw SizeLimits.tooLarge(maxBodyBytes());
        }
        RequestProgress progress = new RequestProgress(client);
        IncomingRequest incoming = new IncomingRequest(arrived, progress, lease);
        request = Optional.of(incoming);
        Executor thisThread = channel.eventLoop();
        progress.reply().whenCompleteAsync((reply, fault) -> onReply(incoming, reply, fault), thisThread);
        services.dispatcher()
                .admit(parsed, progress)
                .thenAcceptAsync(admitted -> onAdmitted(incoming, admitted), thisThread);
    }

    private void onEndOfBody(IncomingRequest incoming) {
        incoming.completeBody();
        enter(ConnectionStage.WORKING);
        incoming.admitted().ifPresent(services.dispatcher()::work);
    }

    private void onAdmitted(IncomingRequest incoming, AdmittedRequest admitted) {
        CompletableFuture<GatewayReply> reply = incoming.progress().reply();
        if (!isPresent(incoming) || reply.isDone()) {
            return;
        }
        try {
            incoming.admit(admitted);
        } catch (HttpProblem noMemory) {
            reply.completeExceptionally(noMemory);
            return;
        }
        gate.admit();
        if (stage == ConnectionStage.WORKING) { // the body has arrived already
            services.dispatcher().work(admitted);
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
            services.budgets().chargeWithinBudget(payer(), RequestCharges.REQUEST_MILLIS);
            sendProblem(problem);
        }
    }

    /** A hang-up is not seen without reading, so a stream must end now. Every other stage has a deadline. */
    @Override
    public void onReadingStopped() {
        if (stage == ConnectionStage.STREAMING) {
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
        lease.releaseBytes();
        if (fault != null) {
            sendProblem(HttpProblem.of(fault));
            return;
        }
        try {
            if (reply instanceof EventStream stream) {
                beginStream(incoming, stream);
            } else if (reply instanceof Download download) {
                beginDownload(incoming, download);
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
        if ((isPublic || isLargeAndOpen) && hasAnswered && !services.budgets().allows(payer())) {
            writeLate(answer);
        } else {
            write(answer);
        }
    }

    private void sendProblem(HttpProblem problem) {
        GatewayPayer payer = payer();
        lease.settle();
        services.places().countRefusal(payer, problem);
        if (problem.status() == HttpStatus.TOO_MANY_REQUESTS
                || !services.budgets().allows(payer)) {
            writeLate(problem.answer());
        } else {
            write(problem.answer());
        }
    }

    private void beginStream(IncomingRequest incoming, EventStream stream) {
        if (incoming.head().method().equals(HttpMethod.HEAD)) {
            write(HttpAnswer.ok(MediaTypes.EVENT_STREAM, Bytes.EMPTY));
            return;
        }
        lease.settle();
        lease.holdStream();
        StreamFollower started =
                new StreamFollower(stream, incoming.admitted().orElseThrow(), channel, lease, services);
        follower = Optional.of(started);
        writer.beginStream(incoming.head(), MediaTypes.EVENT_STREAM, Map.of());
        enter(ConnectionStage.STREAMING);
        started.wake();
    }

    /** Each piece has the time of a whole answer, so a slow line gets through and a stalled one does not. */
    private void beginDownload(IncomingRequest incoming, Download download) {
        lease.settle();
        lease.holdStream();
        writer.beginStream(incoming.head(), download.mediaType(), download.headers());
        AdmittedRequest admitted = incoming.admitted().orElseThrow();
        Supplier<CompletableFuture<Bytes>> pieces = () -> {
            enter(ConnectionStage.STREAMING);
            return incoming.head().method().equals(HttpMethod.HEAD)
                    ? CompletableFuture.completedFuture(Bytes.EMPTY)
                    : services.dispatcher().nextPiece(admitted, download);
        };
        writer.writePieces(pieces, this::abort);
    }

    private void writeLate(HttpAnswer answer) {
        delayedAnswer = Optional.of(answer);
        enter(ConnectionStage.DELAYING);
    }

    private void write(HttpAnswer answer) {
        boolean staysOpen = head.filter(HttpUtil::isKeepAlive).isPresent() && !gate.isDiscarding();
        enter(ConnectionStage.WRITING);
        writer.write(head, answer, staysOpen, () -> onWritten(staysOpen));
    }

    private void onWritten(boolean staysOpen) {
        hasAnswered = true;
        lease.settle();
        lease.releaseBytes();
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

    private void forgetRequest() {
        request.ifPresent(incoming -> {
            incoming.dropBody();
            incoming.progress().end();
        });
        head = Optional.empty();
        request = Optional.empty();
        delayedAnswer = Optional.empty();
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
        if (waited.compareTo(timeLimitOfStage()) >= 0) {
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

    private Optional<Hash> submittedTransaction() {
        return request.flatMap(incoming -> incoming.progress().transaction());
    }

    private Duration timeLimitOfStage() {
        GatewayTimeouts timeouts = services.timeouts();
        boolean isUpload = SizeLimits.isUpload(head) && request.isPresent();
        return switch (stage) {
            case READING -> isUpload ? timeouts.upload(request.get().progress().bodySize()) : timeouts.request();
            case WORKING -> isUpload || submittedTransaction().isPresent() ? timeouts.finality() : timeouts.request();
            case DELAYING -> PENALTY_DELAY;
            case LINGERING -> LINGER_TIME;
            case IDLE, WRITING, STREAMING -> timeouts.idle();
        };
    }

    private void onDeadline() {
        long limitMillis = timeLimitOfStage().toMillis();
        switch (stage) {
            case IDLE -> channel.close();
            case READING ->
                refuse(new HttpProblem(
                        HttpStatus.REQUEST_TIMEOUT, "TOO_SLOW", "a request must arrive within " + limitMillis + " ms"));
            case WORKING -> giveUp("no answer within " + limitMillis + " ms");
            case DELAYING -> write(delayedAnswer.orElseThrow());
            case WRITING, STREAMING, LINGERING -> abort();
        }
    }

    /** A transaction that the node has got may still become final, so its outcome is indeterminate and not a failure. */
    private void giveUp(String detail) {
        HttpAnswer answer = submittedTransaction()
                .map(id -> SubmitRoute.indeterminate(id, detail))
                .orElseGet(() -> HttpProblem.timeout(detail).answer());
        request.orElseThrow().progress().reply().complete(answer);
    }

    @Override
    public void abort() {
        boolean hasUnsentBytes = stage == ConnectionStage.WRITING || stage == ConnectionStage.STREAMING;
        gate.abort(hasUnsentBytes);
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
