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
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.gateway.internal.http.Dispatcher.AdmittedRequest;
import org.tallystick.gateway.internal.request.GatewayRequest;
import org.tallystick.gateway.internal.request.RequestProgress;
import org.tallystick.gateway.internal.response.Download;
import org.tallystick.gateway.internal.response.EventStream;
import org.tallystick.gateway.internal.response.GatewayReply;
import org.tallystick.gateway.internal.response.GatewayResponse;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.HttpStatus;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.gateway.internal.response.RequestParts;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.shares.GatewayCapacity;
import org.tallystick.gateway.internal.shares.GatewayPayer;
import org.tallystick.internal.client.remote.WebOrigins;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/**
 * The state machine of one connection: one request at a time, with a timeout in each {@link ConnectionStage}. Confined to the
 * connection's thread.
 *
 * <p>The {@link SiteRouter} selects each request's site, which admits it on its head alone: route, reader and budget. Only then
 * is memory allocated for the body, charged to the payer that the head identifies. The handler starts once the request is both
 * admitted and fully received, in either order.
 *
 * <p>Closing the channel releases the lease and the request, with all their resources.
 */
final class HttpConnection extends SimpleChannelInboundHandler<HttpObject>
        implements InboundLimiter.InboundListener, ConnectionLoop.LoopConnection {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** How long a connection that is identified only by its address counts as new. */
    private static final Duration GRACE_PERIOD = Duration.ofSeconds(1);

    private final ConnectionServices services;
    private final Channel channel;
    private final InetAddress peer;
    private final GatewayPayer peerAsPayer;
    private final InboundLimiter limiter = new InboundLimiter(this);
    private final GatewayCapacity.Lease lease;
    private final ResponseWriter writer;

    private ConnectionStage stage;
    private long stageStartedAtNanos;
    private boolean hasResponded;

    // State of the current request. A head that is rejected immediately creates no request.
    private GatewaySite site;
    private Optional<HttpRequest> head = Optional.empty();
    private Optional<IncomingRequest> request = Optional.empty();
    private Optional<GatewayResponse> delayedResponse = Optional.empty();
    private Optional<EventStreamWriter> streamWriter = Optional.empty();

    /** @param peer the other end of the connection, which may be a proxy */
    HttpConnection(ConnectionServices services, Channel channel, InetAddress peer) {
        this.services = services;
        this.channel = channel;
        this.peer = peer;
        this.peerAsPayer = GatewayPayer.of(peer);
        this.site = services.router().front();
        this.writer = new ResponseWriter(
                channel, () -> site.cors(), services.timeouts().keepAlive(), services.instanceId());
        this.lease = services.capacity().open(peerAsPayer, this::abortFromAnyThread);
        channel.closeFuture().addListener(closed -> {
            lease.release();
            releaseRequest();
        });
        enter(ConnectionStage.IDLE);
    }

    /** Returns the handler that must be first in the pipeline. */
    InboundLimiter limiter() {
        return limiter;
    }

    private void enter(ConnectionStage next) {
        stage = next;
        stageStartedAtNanos = services.nanoTime().getAsLong();
    }

    private boolean isReading() {
        return stage == ConnectionStage.READING && channel.isActive();
    }

    /** Returns false for an earlier request, whose callbacks can still arrive. */
    private boolean isCurrent(IncomingRequest incoming) {
        return request.equals(Optional.of(incoming));
    }

    /** Returns the most specific payer identified so far. */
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
        if (!isReading()) { // a client that pipelines requests gets only its first response
            limiter.discard();
            return;
        }
        try {
            if (part.decoderResult().isFailure()) {
                throw HttpProblem.malformed("expected HTTP/1.1 with at most " + SizeLimits.MAX_HEAD_BYTES
                        + " bytes each of request line and headers, and at most " + SizeLimits.MAX_HEADER_FIELDS
                        + " header fields");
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
            reject(site.dispatcher().problemOf(e));
        }
    }

    private void onHead(HttpRequest arrived) {
        head = Optional.of(arrived);
        GatewayPayer client = clientOf(arrived);
        lease.arriveFrom(client);
        Optional<String> instanceId = services.instanceId().get(); // first, as the port may become public
        SiteRouter.SiteChoice choice = services.router().route(arrived);
        site = choice.site();
        List<URI> addresses = choice.addresses().stream()
                .map(address -> WebOrigins.withInstance(address, instanceId))
                .toList();
        GatewayRequest parsed = services.headReader().read(arrived, addresses, client);
        RequestProgress progress = new RequestProgress(client);
        IncomingRequest incoming = new IncomingRequest(arrived, progress, lease);
        request = Optional.of(incoming);
        Executor thisThread = channel.eventLoop();
        progress.reply().whenCompleteAsync((reply, failure) -> onReply(incoming, reply, failure), thisThread);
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
        if (!isCurrent(incoming) || incoming.progress().reply().isDone()) {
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
        if (!isCurrent(incoming) || reply.isDone()) {
            return;
        }
        try {
            incoming.admit(admitted, site);
        } catch (HttpProblem noMemory) {
            reply.completeExceptionally(noMemory);
            return;
        }
        limiter.admit();
        if (stage == ConnectionStage.WORKING) { // the body has arrived already
            site.dispatcher().work(admitted);
        } else if (HttpUtil.is100ContinueExpected(incoming.head())) {
            writer.writeContinue();
        }
    }

    /** Stops accepting input. An incomplete request gets the error as its response. */
    @Override
    public void reject(HttpProblem problem) {
        limiter.discard();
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

    /** A disconnect cannot be detected without reading, so a stream must close now. Every other stage has a timeout. */
    @Override
    public void onReadingStopped() {
        if (stage == ConnectionStage.STREAMING) {
            abort();
        }
    }

    // Responding

    private void onReply(IncomingRequest incoming, GatewayReply reply, Throwable failure) {
        if (!isCurrent(incoming)) {
            return;
        }
        if (stage == ConnectionStage.READING) { // it was rejected on its head
            limiter.discard();
        }
        incoming.dropBody();
        incoming.progress().dropWork();
        lease.releaseBytes();
        if (failure != null) {
            sendProblem(site.dispatcher().problemOf(failure));
            return;
        }
        try {
            if (reply instanceof EventStream stream) {
                startStream(incoming, stream);
            } else if (reply instanceof RequestParts parts) {
                startParts(incoming, parts);
            } else if (reply instanceof Download download) {
                startDownload(incoming, download);
            } else {
                sendResponse(incoming, (GatewayResponse) reply);
            }
        } catch (HttpProblem noCapacity) {
            sendProblem(noCapacity);
        }
    }

    /**
     * A public response needs no memory of its own, since all clients share a file's bytes. It is never rejected, so a
     * rate-limited client gets it with a delay, except for the first response on a connection, which may be for a probe. Large
     * responses of open routes are delayed in the same way.
     */
    private void sendResponse(IncomingRequest incoming, GatewayResponse response) {
        Optional<Route> route = incoming.admitted().map(AdmittedRequest::route);
        boolean isPublic = route.filter(Route::isPublic).isPresent();
        boolean isLargeAndOpen =
                route.filter(Route::servesAll).isPresent() && response.body().size() > GatewayCapacity.FREE_BYTES;
        if (!isPublic) {
            lease.holdBytes(response.body().size());
        }
        if ((isPublic || isLargeAndOpen) && hasResponded && !site.budgets().allows(payer())) {
            writeDelayed(response);
        } else {
            write(response);
        }
    }

    private void sendProblem(HttpProblem problem) {
        GatewayPayer payer = payer();
        lease.settle();
        dropRequest(); // its reply may be a large response for which no memory was available
        try {
            sendProblem(problem, payer);
        } catch (HttpProblem noMemory) {
            sendProblem(noMemory, payer);
        }
    }

    /** An error can quote its request, so a large one is charged for memory like any response. */
    private void sendProblem(HttpProblem problem, GatewayPayer payer) {
        GatewayResponse response = problem.toResponse();
        lease.holdBytes(response.body().size());
        services.capacity().countRejection(payer, problem);
        if (problem.status() == HttpStatus.TOO_MANY_REQUESTS || !site.budgets().allows(payer)) {
            writeDelayed(response);
        } else {
            write(response, mayStayOpen() && !isBetterServedElsewhere(problem));
        }
    }

    /** A TCP load balancer chooses another node only for a new connection. */
    private static boolean isBetterServedElsewhere(HttpProblem problem) {
        return problem.reason().equals(ProblemType.BEHIND.name())
                || problem.reason().equals(ProblemType.OUT_OF_SYNC.name());
    }

    private void startStream(IncomingRequest incoming, EventStream stream) {
        if (incoming.head().method().equals(HttpMethod.HEAD)) {
            write(GatewayResponse.ok(MediaTypes.EVENT_STREAM, Bytes.EMPTY));
            return;
        }
        lease.settle();
        lease.holdStream();
        EventStreamWriter started = new EventStreamWriter(
                stream, incoming.admitted().orElseThrow(), channel, lease, site, services.nanoTime());
        streamWriter = Optional.of(started);
        writer.startStream(incoming.head(), MediaTypes.EVENT_STREAM, Map.of());
        enter(ConnectionStage.STREAMING);
        started.wake();
    }

    /** Each chunk gets the full response timeout, so a slow connection succeeds and a stalled one times out. */
    private void startDownload(IncomingRequest incoming, Download download) {
        lease.settle();
        // first, since a stream's slot is released only when the connection closes
        lease.holdBytes(download.heapBytes());
        lease.holdStream();
        writer.startStream(incoming.head(), download.mediaType(), download.headers());
        AdmittedRequest admitted = incoming.admitted().orElseThrow();
        Supplier<CompletableFuture<Bytes>> pieces = () -> {
            enter(ConnectionStage.STREAMING);
            return incoming.head().method().equals(HttpMethod.HEAD)
                    ? CompletableFuture.completedFuture(Bytes.EMPTY)
                    : site.dispatcher().nextChunk(admitted, download);
        };
        writer.writeChunks(pieces, this::abort);
    }

    /** The parts start in their order. Each takes a connection slot, as it would alone, which may evict this connection. */
    private void startParts(IncomingRequest incoming, RequestParts shared) {
        List<AdmittedRequest> parts =
                site.dispatcher().split(incoming.admitted().orElseThrow(), shared);
        List<RequestProgress> progress =
                parts.stream().map(AdmittedRequest::progress).toList();
        incoming.setParts(progress);
        enter(ConnectionStage.SHARING);
        if (lease.holdSlots(parts.size())) {
            boolean staysOpen = writer.startShared(incoming.head(), mayStayOpen());
            new SharedResponseWriter(progress, channel, lease, new PartListener(staysOpen)).start();
            parts.forEach(site.dispatcher()::work);
        }
    }

    private final class PartListener implements SharedResponseWriter.SharedResponseListener {
        private final boolean staysOpen;

        PartListener(boolean staysOpen) {
            this.staysOpen = staysOpen;
        }

        @Override
        public GatewayResponse responseTo(Throwable failure) {
            HttpProblem problem = site.dispatcher().problemOf(failure);
            services.capacity().countRejection(payer(), problem);
            return problem.toResponse();
        }

        @Override
        public void onWritten() {
            HttpConnection.this.onWritten(staysOpen);
        }

        @Override
        public void abort() {
            HttpConnection.this.abort();
        }
    }

    private void writeDelayed(GatewayResponse response) {
        delayedResponse = Optional.of(response);
        enter(ConnectionStage.DELAYING);
    }

    private void write(GatewayResponse response) {
        write(response, mayStayOpen());
    }

    private void write(GatewayResponse response, boolean staysOpen) {
        enter(ConnectionStage.WRITING);
        writer.write(head, response, staysOpen, () -> onWritten(staysOpen));
    }

    private boolean mayStayOpen() {
        return head.filter(HttpUtil::isKeepAlive).isPresent() && !limiter.isDiscarding();
    }

    private void onWritten(boolean staysOpen) {
        hasResponded = true;
        lease.settle();
        if (limiter.isDiscarding()) { // closing with unread input would reset the connection and lose the response
            enter(ConnectionStage.LINGERING);
        } else if (staysOpen) {
            releaseRequest();
            enter(ConnectionStage.IDLE);
            limiter.reset();
        } else {
            enter(ConnectionStage.LINGERING);
            channel.close();
        }
    }

    /** The request references its reply, so that memory is counted until now. */
    private void releaseRequest() {
        lease.releaseBytes();
        dropRequest();
        site = services.router().front();
        head = Optional.empty();
        delayedResponse = Optional.empty();
    }

    private void dropRequest() {
        request.ifPresent(IncomingRequest::end);
        request = Optional.empty();
    }

    // Timeouts and closing

    @Override
    public void tick() {
        if (!channel.isActive()) {
            return;
        }
        long sinceNanos = streamWriter.map(EventStreamWriter::lastReadyAtNanos).orElse(stageStartedAtNanos);
        Duration waited = Duration.ofNanos(services.nanoTime().getAsLong() - sinceNanos);
        if (!isAuthenticating() && waited.compareTo(GRACE_PERIOD) >= 0) {
            lease.settle();
        }
        if (waited.compareTo(stage.timeLimit(services.timeouts(), request)) >= 0) {
            onDeadline();
        } else {
            streamWriter.ifPresent(EventStreamWriter::wake);
        }
    }

    /** Whether a complete request is waiting for its token to be verified, which may identify another payer. */
    private boolean isAuthenticating() {
        return stage == ConnectionStage.WORKING
                && request.flatMap(IncomingRequest::admitted).isEmpty();
    }

    private void onDeadline() {
        long limitMillis = stage.timeLimit(services.timeouts(), request).toMillis();
        switch (stage) {
            case IDLE -> channel.close();
            case READING ->
                reject(new HttpProblem(ProblemType.TOO_SLOW, "a request must arrive within " + limitMillis + " ms"));
            case WORKING -> request.orElseThrow().timeOut("no response within " + limitMillis + " ms");
            case SHARING -> {
                enter(ConnectionStage.WRITING); // for a client that does not read
                request.orElseThrow().timeOut("no response within " + limitMillis + " ms");
            }
            case DELAYING -> write(delayedResponse.orElseThrow());
            case WRITING, STREAMING, LINGERING -> abort();
        }
    }

    @Override
    public boolean isAt(GatewaySite other) {
        return site.equals(other);
    }

    @Override
    public void abort() {
        limiter.abort(/* dropUnsent= */ stage.isSending());
    }

    /** Called on the thread of the connection that evicts this one. */
    private void abortFromAnyThread() {
        try {
            channel.eventLoop().execute(this::abort);
        } catch (RejectedExecutionException closing) {
            LOG.debug("an evicted connection closes with its event loop", closing);
        }
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable failure) {
        LOG.debug("a connection failed", SafeText.thrown(failure));
        abort();
    }
}
