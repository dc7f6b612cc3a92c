package org.tallystick.client;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.api.BlocksPrunedException;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.ContractCodecs;
import org.tallystick.api.EventSubscription;
import org.tallystick.api.FinalEvent;
import org.tallystick.api.HistoryMismatchException;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.Event;
import org.tallystick.internal.codec.ReceiptCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.ContractId;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.support.Backoff;
import org.tallystick.support.ThrottledLogger;

/**
 * Follows the events of one type over server-sent events, and reconnects from its position on any failure. An event before the
 * position is dropped, so a gateway can neither repeat nor reorder events.
 *
 * <p>All steps run in order on callback threads. The socket is read only between listener calls, so a slow listener causes
 * backpressure. A stream without a new block moves on to the next gateway, since its node may be cut off from the others.
 *
 * <p>Between events, a gateway's progress markers advance the position. They are unproven, so a gateway that does not accept the
 * position resumes from its own last marker, or else from the last event. It takes two gateways, or the only one, to end the
 * subscription.
 */
final class RemoteSubscription<E extends Event> implements EventSubscription {
    private static final ThrottledLogger LOG = ThrottledLogger.of(RemoteSubscription.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(5));
    private static final int MAX_LINE_BYTES = 2 * ReceiptCodec.MAX_BYTES + 64;

    /** After this many timeouts without an accepted stream, one gateway that lacks the position ends the subscription. */
    private static final int TIMEOUTS_FOR_ONE_REFUSAL = 10;

    private static final Pattern ID = Pattern.compile("id: ([0-9]{1,18})\\.([0-9]{1,9})\\.([0-9a-f]{64})");

    private final CompletableFuture<Void> result = new CompletableFuture<>();
    private final CompletableFuture<Void> ended;
    private final GatewaySession session;
    private final ContractCodecs codecs;
    private final ContractId contract;
    private final Optional<String> name; // empty for all events of the contract
    private final EventDecoder<E> decoder;
    private final Consumer<FinalEvent<E>> listener;
    private final List<GatewayEndpoint> gateways;
    private CompletableFuture<Void> lastStep = CompletableFuture.completedFuture(null); // guarded by this
    private volatile Optional<StreamConnection> connection = Optional.empty();

    // Confined to the steps.
    private final Map<GatewayEndpoint, AttemptFailure> refusals =
            new LinkedHashMap<>(); // since a stream was last accepted
    private long firstRefusalNanos;
    private final Set<GatewayEndpoint> withUnreadableEvent = new HashSet<>(); // since an event was last delivered
    private final Map<GatewayEndpoint, ChainCursor> markers = new HashMap<>();
    private final Map<GatewayEndpoint, Long> behindSinceNanos = new HashMap<>();
    private OptionalLong unservedSinceNanos = OptionalLong.empty();
    private ChainCursor afterLastEvent;
    private volatile ChainCursor position;
    private int gatewayIndex;
    private int failures;

    /** What a connection asks for. Whole receipts need the right to read the whole ledger. */
    private enum StreamMode {
        RECEIPTS,
        /** Events, only to learn whether a hidden ledger that has denied receipts is running. */
        PROBE,
        RECEIPTS_AFTER_PROBE,
        EVENTS;

        boolean hasReceipts() {
            return this == RECEIPTS || this == RECEIPTS_AFTER_PROBE;
        }
    }

    /** Turns an event into what the listener receives. */
    interface EventDecoder<E> {
        E decode(ContractEvent event) throws MalformedException;
    }

    RemoteSubscription(
            GatewaySession session,
            ContractCodecs codecs,
            ContractId contract,
            Optional<String> name,
            EventDecoder<E> decoder,
            ChainCursor from,
            Consumer<FinalEvent<E>> listener) {
        this.session = session;
        this.codecs = codecs;
        this.contract = contract;
        this.name = name;
        this.decoder = decoder;
        this.position = Objects.requireNonNull(from, "from");
        this.afterLastEvent = from;
        this.listener = Objects.requireNonNull(listener, "listener");
        this.gateways = session.pool().inOrder();
        this.ended = session.forApplication(() -> result);
    }

    EventSubscription start() {
        ended.whenComplete((done, failure) -> close());
        step(() -> connect(StreamMode.RECEIPTS, true));
        return this;
    }

    @Override
    public ChainCursor position() {
        return position;
    }

    @Override
    public CompletableFuture<Void> ended() {
        return ended.copy();
    }

    @Override
    public void close() {
        result.complete(null);
        connection.ifPresent(StreamConnection::abort);
    }

    private boolean isOver() {
        return result.isDone() || session.isClosed();
    }

    private void fail(Throwable failure) {
        result.completeExceptionally(failure);
        close();
    }

    private synchronized void step(Runnable action) {
        lastStep = lastStep.thenRunAsync(
                () -> {
                    try {
                        if (!isOver()) {
                            action.run();
                        }
                    } catch (RuntimeException | Error e) {
                        LOG.warn("the subscription to {} has ended at {}", name.orElse(contract.name()), position, e);
                        fail(e);
                    }
                },
                session.callbacks());
    }

    /** Index 1 is the start of a block, and lets the gateway compare that block's own hash. */
    private String from() {
        return position.hash()
                .map(hash ->
                        position.nextHeight() + (position.index() == ChainCursor.END_OF_BLOCK ? ".0." : ".1.") + hash)
                .orElse(Long.toString(position.height()));
    }

    private void connect(StreamMode mode, boolean maySignInAgain) {
        GatewayEndpoint gateway = gateways.get(gatewayIndex);
        position = later(position, markers.getOrDefault(gateway, position));
        StreamConnection opened = new StreamConnection(gateway, mode, maySignInAgain);
        connection = Optional.of(opened);
        opened.open();
    }

    private static ChainCursor later(ChainCursor one, ChainCursor other) {
        return one.isBefore(other) ? other : one;
    }

    /** Takes back a position that comes from a marker, and returns whether it did. */
    private boolean rewindFor(GatewayEndpoint gateway) {
        ChainCursor refused = position;
        markers.remove(gateway, refused);
        position = later(afterLastEvent, markers.getOrDefault(gateway, afterLastEvent));
        return position.isBefore(refused);
    }

    /** Moves to the next gateway that the client is not backing off from, or else waits for the first that will be. */
    private void reconnect(boolean staysWithGateway) {
        List<GatewayEndpoint> order = new ArrayList<>(gateways);
        Collections.rotate(order, -(gatewayIndex + (staysWithGateway ? 0 : 1)));
        GatewayEndpoint next = Collections.min(order, Comparator.comparingLong(GatewayEndpoint::backoffNanos));
        gatewayIndex = gateways.indexOf(next);
        long backoff =
                BACKOFF.jitteredDelay(++failures, session.runtime().random()).toNanos();
        session.pool()
                .schedule(
                        Duration.ofNanos(Math.max(backoff, next.backoffNanos())),
                        () -> step(() -> connect(StreamMode.RECEIPTS, true)));
    }

    /** One gateway may be wrong, or may have pruned more. So refusals count only if no other accepts the position in time. */
    private void onFailure(GatewayEndpoint gateway, AttemptFailure failure) {
        long now = session.runtime().nanoTime();
        if (failure.kind() != AttemptFailure.Kind.UNAVAILABLE) {
            firstRefusalNanos = refusals.isEmpty() ? now : firstRefusalNanos;
            if (refusals.put(gateway, failure) == null) {
                LOG.info("the gateway {} refuses the subscription at {}: {}", gateway, position, failure.getMessage());
            }
        }
        Set<String> reasons =
                refusals.values().stream().map(AttemptFailure::reason).collect(Collectors.toSet());
        boolean isRefusedByAll = refusals.size() == gateways.size();
        boolean isOverdue = refusals.size() > 1
                && now - firstRefusalNanos > session.settings().timeout().toNanos();
        if (reasons.contains("LOST_HISTORY") && (isRefusedByAll || isOverdue)) {
            throw new HistoryMismatchException(position.height());
        } else if (reasons.contains("PRUNED") && (isRefusedByAll || isOverdue)) {
            long height = position.nextHeight();
            session.range()
                    .whenComplete((range, unknown) -> fail(
                            new BlocksPrunedException(height, range == null ? height + 1 : range.firstRetained())));
        } else if (isRefusedByAll) {
            throw AttemptFailure.summarize("every gateway has refused the subscription", refusals, false);
        } else {
            reconnect(false);
        }
    }

    private void deliver(GatewayEndpoint gateway, Receipt receipt, int firstEvent, Hash block) throws AttemptFailure {
        int index = firstEvent;
        for (ContractEvent event : receipt.events()) {
            ChainCursor at = new ChainCursor(receipt.height(), index++, Optional.of(block));
            if (event.contract().equals(contract)
                    && name.map(event.name()::equals).orElse(true)
                    && !at.isBefore(position)
                    && !isOver()) {
                E decoded = decodeFrom(gateway, event);
                session.pool().recordHeight(gateway, at.height());
                listener.accept(new FinalEvent<>(decoded, at, receipt));
                position = at.next();
                afterLastEvent = position;
                withUnreadableEvent.clear();
            }
        }
    }

    /** The event or the schema may be forged, so a second gateway must confirm that the application cannot read it. */
    private E decodeFrom(GatewayEndpoint gateway, ContractEvent event) throws AttemptFailure {
        try {
            return decode(event);
        } catch (LedgerException e) {
            withUnreadableEvent.add(gateway);
            if (withUnreadableEvent.size() >= Math.min(2, gateways.size())) {
                throw e;
            }
            session.forApplication(session::replaceDescription)
                    .exceptionally(closed -> null)
                    .join();
            throw AttemptFailure.unfinished("INVALID_RESPONSE", e.getMessage());
        }
    }

    private E decode(ContractEvent event) {
        SchemaDecoder ofLedger = codecs.schemas().get(contract.name());
        if (ofLedger == null
                || ofLedger.schema().events().stream()
                        .noneMatch(known -> known.name().equals(event.name()))) {
            // A release has added the event. Any response makes the client fetch the schema to compare its class with.
            session.forApplication(session::range)
                    .exceptionally(unavailable -> null)
                    .join();
        }
        try {
            return decoder.decode(event);
        } catch (MalformedException e) {
            throw new LedgerException(
                    "event " + event.name() + " of " + contract + " cannot be read with the records that this"
                            + " application has: " + e.getMessage(),
                    e);
        }
    }

    /** One request for a stream. Except for the subscriber's methods and {@link #abort}, it is confined to the steps. */
    private final class StreamConnection implements Flow.Subscriber<List<ByteBuffer>> {
        private final GatewayEndpoint gateway;
        private final StreamMode mode;
        private final boolean maySignInAgain;
        private final Optional<String> instance;
        private final long startedAtNanos = session.runtime().nanoTime();
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();
        private volatile Optional<CompletableFuture<?>> exchange = Optional.empty();
        private volatile Optional<Flow.Subscription> source = Optional.empty();
        private volatile boolean isAborted;
        private long progressAtNanos = startedAtNanos;
        private boolean hasProgressed;
        private Optional<ChainCursor> messageId = Optional.empty();

        StreamConnection(GatewayEndpoint gateway, StreamMode mode, boolean maySignInAgain) {
            this.gateway = gateway;
            this.mode = mode;
            this.maySignInAgain = maySignInAgain;
            this.instance = gateway.instance();
        }

        void open() {
            String path =
                    "encoded/" + (mode.hasReceipts() ? "receipts/" : "events/") + contract + "/" + name.orElse("*")
                            + "?from=" + from() + "&chain=" + session.settings().chainId();
            long minHeight = position.hash().isPresent() ? position.height() : 0;
            HttpRequest.Builder request = gateway.request(path).header("ledger-min-height", Long.toString(minHeight));
            CompletableFuture<HttpResponse<Bytes>> started = session.transport()
                    .start(
                            request.build(),
                            head -> head.statusCode() == 200
                                    ? HttpResponse.BodySubscribers.fromSubscriber(this, self -> Bytes.EMPTY)
                                    : new HttpTransport.BoundedBuffer(HttpTransport.MAX_PROBLEM_BYTES));
            exchange = Optional.of(started);
            started.whenComplete((response, failure) -> ownStep(() -> onEnd(response, failure)));
            if (isOver()) {
                abort();
            }
            watch();
        }

        private void ownStep(Runnable action) {
            step(() -> {
                if (!isAborted) {
                    action.run();
                }
            });
        }

        void abort() {
            isAborted = true;
            source.ifPresent(Flow.Subscription::cancel);
            exchange.ifPresent(started -> started.cancel(true));
        }

        private void watch() {
            long left = progressAtNanos
                    + session.settings().timeout().toNanos() / 2
                    - session.runtime().nanoTime();
            if (left > 0) {
                session.pool().schedule(Duration.ofNanos(left), () -> ownStep(this::watch));
            } else {
                abort();
                failures = 0;
                reconnect(false);
            }
        }

        private void onEnd(HttpResponse<Bytes> response, Throwable thrown) {
            abort();
            if (thrown == null && response.statusCode() == 200) {
                reconnect(hasProgressed); // for example, the token has expired
                return;
            } else if (thrown != null) {
                report(AttemptFailure.of(thrown));
                return;
            }
            HttpTransport.Reply reply =
                    new HttpTransport.Reply(response.statusCode(), response.headers(), response.body());
            AttemptFailure failure = AttemptFailure.of(reply);
            if (gateway.needsNewToken(reply, instance) && maySignInAgain) {
                connect(mode, false);
            } else if (mode == StreamMode.RECEIPTS && failure.reason().equals(AttemptFailure.UNKNOWN_READER)) {
                connect(StreamMode.PROBE, maySignInAgain);
            } else if (mode.hasReceipts() && (failure.status() == 401 || failure.status() == 403)) {
                connect(StreamMode.EVENTS, maySignInAgain);
            } else if (failure.isProxyOutage()) {
                report(failure.asUnavailable());
            } else if (lacksPosition(failure) && rewindFor(gateway)) {
                connect(mode, maySignInAgain);
            } else {
                if (reply.syncedHeight().isPresent()
                        || Set.of("LOST_HISTORY", "PRUNED").contains(failure.reason())) {
                    endIfUnserved(failure);
                }
                report(failure);
            }
        }

        /** The source of a forged position may be gone, and waiting for it would stall the subscription without an error. */
        private void endIfUnserved(AttemptFailure failure) {
            long since = unservedSinceNanos.orElse(startedAtNanos);
            unservedSinceNanos = OptionalLong.of(since);
            if (startedAtNanos - since
                    > TIMEOUTS_FOR_ONE_REFUSAL * session.settings().timeout().toNanos()) {
                throw AttemptFailure.summarize(
                        "no gateway serves the position " + position
                                + "; subscribe again once all are available, or from an earlier position",
                        Map.of(gateway, failure),
                        true);
            }
        }

        /** A node is often a block behind, so that counts only once it persists. */
        private boolean lacksPosition(AttemptFailure failure) {
            if (!failure.reason().equals(AttemptFailure.BEHIND)) {
                return failure.reason().equals("LOST_HISTORY");
            }
            long since = behindSinceNanos.computeIfAbsent(gateway, unused -> startedAtNanos);
            if (startedAtNanos - since < session.settings().timeout().toNanos() / 2) {
                return false;
            }
            behindSinceNanos.remove(gateway);
            LOG.warn(
                    "the gateway {} has not reached the subscription's position {}; check that its node is in sync."
                            + " If it is, the position is forged, or lost in a restore",
                    gateway,
                    position);
            return true;
        }

        /** A position in the future says nothing about the gateway, so other requests go on using it. */
        private void report(AttemptFailure failure) {
            if (!failure.reason().equals(AttemptFailure.BEHIND)) {
                session.pool().report(gateway, startedAtNanos, failure);
            }
            onFailure(gateway, failure);
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            source = Optional.of(subscription);
            if (isAborted) {
                subscription.cancel();
            } else if (mode == StreamMode.PROBE) {
                ownStep(() -> {
                    abort();
                    connect(StreamMode.RECEIPTS_AFTER_PROBE, false);
                });
            } else {
                subscription.request(1);
            }
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            ownStep(() -> {
                try {
                    for (ByteBuffer buffer : buffers) {
                        read(buffer);
                    }
                    source.orElseThrow().request(1);
                } catch (AttemptFailure failure) {
                    abort();
                    report(failure);
                }
            });
        }

        @Override
        public void onError(Throwable failure) {
            // The exchange reports it.
        }

        @Override
        public void onComplete() {
            // The exchange reports it.
        }

        private void read(ByteBuffer buffer) throws AttemptFailure {
            while (buffer.hasRemaining()) {
                byte next = buffer.get();
                if (next == '\n') {
                    ChainCursor before = position;
                    onLine(line.toString(StandardCharsets.ISO_8859_1));
                    line.reset();
                    if (before.isBefore(position)) {
                        progressAtNanos = session.runtime().nanoTime();
                        hasProgressed = true;
                        failures = 0;
                    }
                } else if (line.size() < MAX_LINE_BYTES) {
                    line.write(next);
                } else {
                    throw AttemptFailure.invalid("a line of the stream exceeds " + MAX_LINE_BYTES + " bytes");
                }
            }
        }

        /** An error event has no id and is skipped: the stream ends after it, and the next request gets the same error. */
        private void onLine(String text) throws AttemptFailure {
            Matcher id = ID.matcher(text);
            if (id.matches()) {
                onId(Long.parseLong(id.group(1)), Integer.parseInt(id.group(2)), Hash.fromHex(id.group(3)));
            } else if (text.startsWith("data: ") && messageId.isPresent()) {
                onData(text, messageId.get());
            } else if (text.isEmpty()) {
                messageId = Optional.empty();
            }
        }

        /** Index 0 marks the end of the previous block, and carries that block's hash. */
        private void onId(long height, int index, Hash block) throws AttemptFailure {
            ChainCursor at = index == 0 && height > 0
                    ? ChainCursor.after(height - 1, block)
                    : new ChainCursor(height, 0, Optional.of(block));
            if (at.height() == position.height()
                    && position.hash().isPresent()
                    && !position.hash().equals(at.hash())) {
                throw AttemptFailure.invalid("the stream has another block at height " + at.height());
            }
            refusals.clear();
            unservedSinceNanos = OptionalLong.empty();
            behindSinceNanos.remove(gateway);
            if (at.index() != ChainCursor.END_OF_BLOCK) {
                messageId = Optional.of(at);
            } else if (position.isBefore(at) && !isOver()) {
                position = at;
                markers.put(gateway, at);
            }
        }

        private void onData(String text, ChainCursor block) throws AttemptFailure {
            Receipt receipt;
            int firstEvent;
            try {
                int space = text.indexOf(' ', "data: ".length());
                firstEvent = Integer.parseInt(text.substring("data: ".length(), Math.max(space, "data: ".length())));
                receipt = ReceiptCodec.decode(Bytes.fromHex(text.substring(space + 1)));
            } catch (MalformedException | IllegalArgumentException e) {
                throw AttemptFailure.invalid("a message of the stream cannot be read: " + e.getMessage());
            }
            if (receipt.height() != block.height()
                    || firstEvent < 0
                    || firstEvent >= ChainCursor.END_OF_BLOCK - Receipt.MAX_EVENTS) {
                throw AttemptFailure.invalid("a message of the stream does not match its id");
            }
            deliver(gateway, receipt, firstEvent, block.hash().orElseThrow());
        }
    }
}
