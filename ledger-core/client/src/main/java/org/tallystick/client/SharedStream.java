package org.tallystick.client;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.FinalEvent;
import org.tallystick.contract.Event;
import org.tallystick.internal.client.remote.SubjectFilter;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractEvent;
import org.tallystick.model.LedgerException;
import org.tallystick.model.Receipt;
import org.tallystick.support.Backoff;
import org.tallystick.support.Scheduler;
import org.tallystick.support.ThrottledLogger;

/**
 * One stream of server-sent events for several subscriptions. It starts at the earliest of their positions, asks for the union of
 * their filters, and reconnects when they change or on any failure. Confined to the steps of its {@link SubscriptionGroup}.
 *
 * <p>The gateway checks the earliest position. It also marks the end of every block with its hash, with which the stream checks
 * the other positions as it passes them. A stream without a new block moves on to the next gateway, since its node may be cut off
 * from the others.
 *
 * <p>A gateway responds at once, and sends heartbeats. So a stream that is silent may be held back by a proxy, and is replaced by
 * a poll: a request whose response ends. If that is served, the client goes on polling that gateway for a while.
 *
 * <p>The stream works in passes. A pass lasts until its members have reached the block that was the head when it began. A
 * subscription that is behind all of them waits for the next pass, so newcomers cannot keep the others from advancing.
 */
final class SharedStream<E extends Event> {
    private static final ThrottledLogger LOG = ThrottledLogger.of(SharedStream.class);
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(50), Duration.ofSeconds(5));
    private static final Duration HEARTBEAT_INTERVAL = Duration.ofSeconds(5);
    private static final Duration BUSY_POLL_INTERVAL = Duration.ofMillis(50);
    private static final Duration IDLE_POLL_INTERVAL = Duration.ofSeconds(1);

    /** A stream counts as silent once its data is overdue by this fraction of the timeout. */
    private static final int SILENCES_PER_TIMEOUT = 10;

    private final GatewaySession session;
    private final EventDecoder<E> decoder;
    private final Owner owner;
    private Optional<StreamConnection> connection = Optional.empty();
    private GatewayEndpoint nextGateway;
    private StreamMode nextMode = StreamMode.RECEIPTS;
    private boolean wasSilent; // a stream of the next gateway, since a poll of it was last served
    private OptionalLong carriedProgressAtNanos = OptionalLong.empty(); // a series of polls has the time of one stream
    private boolean isIdle = true;
    private boolean isBackingOff;
    private int failures;
    private long scannedHeight;
    private Set<StreamMember<E>> pass = Set.of();
    private long passEndHeight;

    /**
     * What a stream needs of its group.
     *
     * @param regroup has {@link #serve} called soon
     * @param lastGateway the latest choice of either stream, with which an idle one starts
     */
    record Owner(
            Executor steps, Runnable regroup, LongSupplier headHeight, AtomicReference<GatewayEndpoint> lastGateway) {}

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

    SharedStream(GatewaySession session, EventDecoder<E> decoder, Owner owner) {
        this.session = session;
        this.decoder = decoder;
        this.owner = owner;
        this.nextGateway = session.pool().current();
    }

    /** The last block that the stream has marked as complete. */
    long scannedHeight() {
        return scannedHeight;
    }

    boolean has(StreamMember<E> member) {
        return connection.filter(open -> open.members.contains(member)).isPresent();
    }

    /** Serves those of the candidates that are ready. A request in flight is answered first, so changes cannot starve it. */
    void serve(List<StreamMember<E>> candidates) {
        List<StreamMember<E>> ready =
                admit(candidates.stream().filter(StreamMember::isReady).toList());
        if (isIdle) {
            nextGateway = owner.lastGateway().get();
        }
        isIdle = candidates.isEmpty();
        if (isIdle) {
            stop();
            scannedHeight = 0;
            forgetPolls();
        } else if (!isBackingOff
                && connection.map(open -> open.shouldMakeWayFor(ready)).orElse(true)) {
            connect(ready, nextMode, true);
        }
    }

    /** Returns those that belong to the current pass, or begins a new one with all. */
    private List<StreamMember<E>> admit(List<StreamMember<E>> ready) {
        List<ChainCursor> positions = ready.stream()
                .filter(pass::contains)
                .map(StreamMember::position)
                .toList();
        Optional<ChainCursor> earliest = positions.stream().reduce(SharedStream::earlier);
        long head = owner.headHeight().getAsLong();
        long furthest = positions.stream().mapToLong(ChainCursor::height).reduce(head, Math::max);
        passEndHeight = Math.min(passEndHeight, furthest); // a gateway may have overstated the head
        List<StreamMember<E>> admitted = ready;
        if (earliest.isEmpty() || earliest.get().height() >= passEndHeight) {
            passEndHeight = Math.max(head, scannedHeight);
        } else {
            admitted = ready.stream()
                    .filter(member -> !member.position().isBefore(earliest.get()))
                    .toList();
        }
        if (admitted.size() < ready.size()) {
            owner.regroup().run();
        }
        pass = new HashSet<>(admitted);
        return admitted;
    }

    private static ChainCursor earlier(ChainCursor one, ChainCursor other) {
        return other.isBefore(one) ? other : one;
    }

    /** Reads on, if the stream was waiting for a listener. */
    void resumeReading() {
        connection.filter(open -> open.isPaused).ifPresent(StreamConnection::readOn);
    }

    /** Closes the connection, and lets the group find a stream for its members. */
    void stop() {
        if (connection.isPresent()) {
            connection.get().abort();
            connection = Optional.empty();
            owner.regroup().run();
        }
    }

    private void connect(List<StreamMember<E>> members, StreamMode mode, boolean maySignInAgain) {
        stop();
        if (!members.isEmpty()) {
            members.forEach(member -> member.resumeAt(nextGateway));
            connection = Optional.of(new StreamConnection(members, mode, maySignInAgain));
            carriedProgressAtNanos = OptionalLong.empty();
            connection.get().open();
        }
    }

    private void forgetPolls() {
        wasSilent = false;
        carriedProgressAtNanos = OptionalLong.empty();
    }

    /** Moves to the next gateway that the client is not backing off from, or else to the one with the shortest backoff. */
    private void chooseGateway(boolean mayStay) {
        List<GatewayEndpoint> order = new ArrayList<>(session.pool().inOrder());
        Collections.rotate(order, -(order.indexOf(nextGateway) + (mayStay ? 0 : 1)));
        nextGateway = Collections.min(order, Comparator.comparingLong(GatewayEndpoint::backoffNanos));
        nextMode = StreamMode.RECEIPTS;
        forgetPolls();
        owner.lastGateway().set(nextGateway);
    }

    /** @param retryAfter applies if the stream stays with its gateway */
    private void reconnect(boolean mayStay, Duration retryAfter) {
        GatewayEndpoint previous = nextGateway;
        stop();
        chooseGateway(mayStay);
        long nanos = backoff(++failures).toNanos();
        isBackingOff = true;
        schedule(Duration.ofNanos(Math.max(nanos, nextGateway == previous ? retryAfter.toNanos() : 0)), () -> {
            isBackingOff = false;
            owner.regroup().run();
        });
    }

    private Duration backoff(int count) {
        return BACKOFF.jitteredDelay(count, session.runtime().random());
    }

    private void schedule(Duration delay, Runnable step) {
        session.pool().schedule(delay, () -> owner.steps().execute(step));
    }

    /** One request for a stream. Except for the subscriber's methods, it is confined to the steps. */
    private final class StreamConnection implements Flow.Subscriber<List<ByteBuffer>>, EventStreamParser.Handler {
        private final GatewayEndpoint gateway = nextGateway;
        private final Optional<String> instance = gateway.instance();
        private final long startedAtNanos = session.runtime().nanoTime();
        private final boolean isPoll = wasSilent || gateway.isPolled();
        private final EventStreamParser parser = new EventStreamParser(this);
        private final Set<StreamMember<E>> members;
        private final Set<StreamMember<E>> unchecked; // members whose position the stream has not reached
        private final int initialSize;
        private final ChainCursor start;
        private final StreamMode mode;
        private final boolean maySignInAgain;
        private Optional<CompletableFuture<?>> exchange = Optional.empty();
        private Optional<Scheduler.Scheduled> timer = Optional.empty();
        private volatile Optional<Flow.Subscription> source = Optional.empty();
        private volatile boolean isAborted;
        private ChainCursor position;
        private long progressAtNanos = carriedProgressAtNanos.orElse(startedAtNanos);
        private long dataDueAtNanos = startedAtNanos;
        private boolean hasData;
        private boolean isAccepted;
        private boolean isPaused;
        private boolean isChangeDue;

        StreamConnection(List<StreamMember<E>> members, StreamMode mode, boolean maySignInAgain) {
            this.members = new LinkedHashSet<>(members);
            this.unchecked = new HashSet<>(members);
            this.initialSize = members.size();
            this.start = members.stream()
                    .map(StreamMember::position)
                    .reduce(SharedStream::earlier)
                    .orElseThrow();
            this.position = start;
            this.mode = mode;
            this.maySignInAgain = maySignInAgain;
        }

        void open() {
            String path = "encoded/" + (mode.hasReceipts() ? "receipts/" : "events/") + decoder.path() + "?from="
                    + EventStreamParser.textOf(start) + "&chain="
                    + session.settings().chainId();
            SubjectFilter filter = SubjectFilter.of(
                    members.stream().map(StreamMember::subjectPrefix).toList());
            HttpRequest request;
            try {
                request = gateway.request(
                        path,
                        highestSeen(),
                        /* requiresSync= */ false,
                        Optional.of(GatewayCall.Payload.binary(filter.encode())));
                if (isPoll) {
                    request = HttpRequest.newBuilder(request, (name, value) -> true)
                            .header(WireCodec.POLL_HEADER, "true")
                            .build();
                }
            } catch (RuntimeException e) { // the signer or the provider of headers may work again
                LOG.warn("cannot prepare the request for a subscription; retrying", e);
                ownStep(() -> reconnect(false, Duration.ZERO));
                return;
            }
            CompletableFuture<HttpResponse<Bytes>> started = session.transport()
                    .start(
                            request,
                            head -> head.statusCode() == 200
                                    ? HttpResponse.BodySubscribers.fromSubscriber(this, self -> Bytes.EMPTY)
                                    : new HttpTransport.BoundedBuffer(HttpTransport.MAX_PROBLEM_BYTES));
            exchange = Optional.of(started);
            started.whenComplete((response, failure) -> ownStep(() -> onEnd(response, failure)));
            watch();
        }

        private long highestSeen() {
            return members.stream().mapToLong(this::seenBy).max().orElse(0);
        }

        private long seenBy(StreamMember<E> member) {
            return member.position().hash().isPresent() ? member.position().height() : 0;
        }

        /** A paused stream is kept while nobody else needs it. Members that have left still cost their share of the filter. */
        boolean shouldMakeWayFor(List<StreamMember<E>> ready) {
            boolean isSame = ready.size() == initialSize && members.containsAll(ready);
            isChangeDue = !isSame && !(isPaused && ready.isEmpty());
            return isChangeDue && hasData;
        }

        private void ownStep(Runnable action) {
            owner.steps().execute(() -> {
                if (!isAborted) {
                    action.run();
                }
            });
        }

        void abort() {
            isAborted = true;
            source.ifPresent(Flow.Subscription::cancel);
            exchange.ifPresent(started -> started.cancel(true));
            timer.ifPresent(Scheduler.Scheduled::cancel);
            members.clear(); // the rest of a buffer may still be parsed
            unchecked.clear();
        }

        private void watch() {
            long timeout = session.settings().timeout().toNanos();
            long now = session.runtime().nanoTime();
            long untilStalled = progressAtNanos + timeout / 2 - now;
            long untilSilent = (isPaused ? now + HEARTBEAT_INTERVAL.toNanos() : dataDueAtNanos)
                    + timeout / SILENCES_PER_TIMEOUT
                    - now;
            if (untilStalled <= 0) {
                onStalled();
            } else if (!isPoll && untilSilent <= 0) {
                wasSilent = true;
                pollAfter(Duration.ZERO);
            } else {
                Duration left = Duration.ofNanos(isPoll ? untilStalled : Math.min(untilStalled, untilSilent));
                timer = Optional.of(session.pool().schedule(left, () -> ownStep(this::watch)));
            }
        }

        private void onStalled() {
            if (wasSilent && !hasData) {
                LOG.warn(
                        "the gateway {} sends nothing to a subscription; retrying. If it is up, a proxy buffers its responses,"
                                + " and must pass on the header Ledger-Poll to a gateway of version 0.11 or later",
                        gateway);
            }
            failures = 0;
            reconnect(false, Duration.ZERO);
        }

        private void onPollServed() {
            if (wasSilent) {
                wasSilent = false;
                gateway.onBuffered();
                LOG.info(
                        "the streams of the gateway {} are silent, as behind a proxy that buffers; polling it",
                        gateway);
            }
            pollAfter(start.isBefore(position) ? BUSY_POLL_INTERVAL : IDLE_POLL_INTERVAL);
        }

        /** Keeps the members until then, unless they change. The group then starts the next request. */
        private void pollAfter(Duration delay) {
            schedule(delay, () -> {
                if (!isAborted) {
                    carriedProgressAtNanos = OptionalLong.of(progressAtNanos);
                    stop();
                }
            });
        }

        /** A stream that was open may have ended with its token, or for a quota. The next request shows whether the gateway is up. */
        private void onEnd(HttpResponse<Bytes> response, Throwable thrown) {
            if (isPoll && isAccepted && thrown == null) {
                onPollServed();
                return;
            } else if (hasData || (thrown == null && response.statusCode() == 200)) {
                reconnect(start.isBefore(position), Duration.ZERO);
                return;
            } else if (thrown != null) {
                onFailure(AttemptFailure.of(thrown));
                return;
            }
            HttpTransport.Reply reply =
                    new HttpTransport.Reply(response.statusCode(), response.headers(), response.body());
            AttemptFailure failure = AttemptFailure.of(reply);
            if (gateway.needsNewToken(reply, instance) && maySignInAgain) {
                retry(mode, false);
            } else if (failure.isClockMismatch()) {
                onFailure(failure.asUnavailable()); // it ends when the clock is corrected
            } else if (mode == StreamMode.RECEIPTS && failure.reason().equals(AttemptFailure.UNKNOWN_READER)) {
                retry(StreamMode.PROBE, maySignInAgain);
            } else if (mode.hasReceipts() && (failure.status() == 401 || failure.status() == 403)) {
                retry(StreamMode.EVENTS, maySignInAgain);
            } else if (failure.isQuotaExhausted()) {
                reconnect(false, failure.retryAfter()); // the gateway works, so other requests go on using it
            } else if (failure.isProxyOutage()) {
                onFailure(failure.asUnavailable());
            } else if (failure.reason().equals(AttemptFailure.BEHIND)) {
                long lacking = Math.min(reply.syncedHeight().orElse(Long.MAX_VALUE - 1) + 1, highestSeen());
                refuse(
                        member -> seenBy(member) >= lacking,
                        failure,
                        reply.syncedHeight().isPresent());
            } else if (Set.of(AttemptFailure.LOST_HISTORY, AttemptFailure.PRUNED)
                    .contains(failure.reason())) {
                refuse(member -> member.position().equals(start), failure, true);
            } else {
                onFailure(failure);
            }
        }

        private void retry(StreamMode newMode, boolean maySignIn) {
            connect(List.copyOf(members), newMode, maySignIn);
        }

        private void onFailure(AttemptFailure failure) {
            session.pool().report(gateway, startedAtNanos, failure);
            if (failure.kind() == AttemptFailure.Kind.UNAVAILABLE) {
                reconnect(false, failure.retryAfter());
            } else {
                refuse(member -> true, failure, false);
            }
        }

        /** Ends the connection because of some members. The others go on without a backoff. */
        private void refuse(Predicate<StreamMember<E>> isRefused, AttemptFailure failure, boolean isConclusive) {
            List<StreamMember<E>> refused = members.stream().filter(isRefused).toList();
            List<StreamMember<E>> delayed = new ArrayList<>();
            stop();
            for (StreamMember<E> member : refused) {
                if (!member.onRefused(gateway, failure, isConclusive)) {
                    delayed.add(member);
                }
            }
            if (refused.isEmpty()) {
                reconnect(false, Duration.ZERO);
            } else if (!delayed.isEmpty()) {
                chooseGateway(false);
                int count =
                        delayed.stream().mapToInt(StreamMember::failures).min().orElseThrow();
                schedule(backoff(count), () -> {
                    delayed.forEach(StreamMember::endDelay);
                    owner.regroup().run();
                });
            }
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            source = Optional.of(subscription);
            if (isAborted) {
                subscription.cancel();
            } else if (mode == StreamMode.PROBE) {
                ownStep(() -> retry(StreamMode.RECEIPTS_AFTER_PROBE, false));
            } else {
                subscription.request(1);
            }
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            ownStep(() -> {
                if (!hasData && isChangeDue) {
                    owner.regroup().run();
                }
                hasData = true;
                nextMode = mode.hasReceipts() ? StreamMode.RECEIPTS : StreamMode.EVENTS;
                try {
                    for (ByteBuffer buffer : buffers) {
                        parser.read(buffer);
                    }
                    readOn();
                } catch (AttemptFailure failure) {
                    if (!isAborted) {
                        onFailure(failure);
                    }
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

        /** Waits if every member is full. Otherwise the full ones leave, and return from their own positions later. */
        void readOn() {
            if (isAborted) {
                return;
            }
            isPaused = members.stream().allMatch(StreamMember::isFull);
            if (!isPaused) {
                for (StreamMember<E> full :
                        members.stream().filter(StreamMember::isFull).toList()) {
                    full.setLagging(true);
                    members.remove(full);
                    unchecked.remove(full);
                    owner.regroup().run();
                }
                dataDueAtNanos = session.runtime().nanoTime() + HEARTBEAT_INTERVAL.toNanos();
                source.orElseThrow().request(1);
            }
        }

        @Override
        public void onPosition(ChainCursor at) throws AttemptFailure {
            if (at.height() == position.height() && conflicts(position, at)) {
                throw AttemptFailure.invalid("the stream has another block at height " + at.height());
            } else if (!isAccepted) {
                isAccepted = true;
                check(start);
            }
            check(at);
            if (at.index() != ChainCursor.END_OF_BLOCK || isAborted) {
                return;
            }
            advanceTo(at);
            scannedHeight = at.height();
            boolean isAtHead = at.height() >= owner.headHeight().getAsLong();
            for (StreamMember<E> member : members) {
                member.onMarker(gateway, at);
                if (isAtHead && member.isLagging() && !unchecked.contains(member)) {
                    member.setLagging(false);
                    owner.regroup().run();
                }
            }
        }

        private boolean conflicts(ChainCursor one, ChainCursor other) {
            return one.hash().isPresent()
                    && other.hash().isPresent()
                    && !one.hash().equals(other.hash());
        }

        /** Compares the positions that the stream has reached with a block of its chain. */
        private void check(ChainCursor block) throws AttemptFailure {
            Set<StreamMember<E>> diverged = new HashSet<>();
            for (StreamMember<E> member : List.copyOf(unchecked)) {
                ChainCursor own = member.position();
                if (own.hash().isPresent() && own.height() < block.height()) {
                    throw AttemptFailure.invalid("the stream has skipped block " + own.height());
                } else if (own.height() == block.height() && conflicts(own, block)) {
                    diverged.add(member);
                } else if (own.hash().isEmpty()
                        || (own.height() == block.height() && block.hash().isPresent())) {
                    unchecked.remove(member);
                    member.onAccepted(gateway);
                }
            }
            if (!diverged.isEmpty()) {
                refuse(diverged::contains, AttemptFailure.lostHistory(block.height()), true);
            }
        }

        private void advanceTo(ChainCursor next) {
            if (position.isBefore(next)) {
                position = next;
                progressAtNanos = session.runtime().nanoTime();
                failures = 0;
            }
        }

        @Override
        public void onReceipt(ChainCursor first, Receipt receipt, int encodedBytes) throws AttemptFailure {
            Map<StreamMember<E>, List<FinalEvent<E>>> wanted = new LinkedHashMap<>();
            ChainCursor at = first;
            try {
                for (ContractEvent event : receipt.events()) {
                    if (decoder.matches(event)) {
                        collect(event, at, receipt, wanted);
                    }
                    at = at.next();
                }
            } catch (LedgerException unreadable) {
                wanted.forEach((member, events) -> member.onEvents(events, encodedBytes));
                recipientsOf(receipt.events().get(at.index() - first.index()), at)
                        .forEach(member -> member.end(unreadable));
                reconnect(true, Duration.ZERO);
                return;
            }
            if (!wanted.isEmpty()) {
                session.pool().recordHeight(gateway, first.height());
                wanted.forEach((member, events) -> member.onEvents(events, encodedBytes));
                advanceTo(at);
            }
        }

        private List<StreamMember<E>> recipientsOf(ContractEvent event, ChainCursor at) {
            String subject = SubjectFilter.subjectOf(event);
            return members.stream().filter(member -> member.wants(at, subject)).toList();
        }

        /** Decodes an event once for all that want it. */
        private void collect(
                ContractEvent event, ChainCursor at, Receipt receipt, Map<StreamMember<E>, List<FinalEvent<E>>> wanted)
                throws AttemptFailure {
            List<StreamMember<E>> recipients = recipientsOf(event, at);
            if (!recipients.isEmpty()) {
                FinalEvent<E> decoded = new FinalEvent<>(decoder.decodeFrom(gateway, event), at, receipt);
                recipients.forEach(member -> wanted.computeIfAbsent(member, unused -> new ArrayList<>())
                        .add(decoded));
            }
        }
    }
}
