package org.tallystick.client;

import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.remote.WireCodec;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;

/**
 * Sends requests to the current gateway, and fails over to the others. Every request requires the highest block that the client
 * has seen, so no response is older than an earlier one. Thread-safe and non-blocking.
 */
final class GatewayPool {
    private static final Logger LOG = LoggerFactory.getLogger(GatewayPool.class);

    private final ClientSettings settings;
    private final NodeRuntime runtime;
    private final Executor executor;
    private final HttpTransport transport;
    private final List<GatewayEndpoint> endpoints;
    private final AtomicLong seenHeight = new AtomicLong();
    private volatile long revision;
    private volatile GatewayEndpoint current;

    GatewayPool(ClientSettings settings, NodeRuntime runtime, Executor executor, HttpTransport transport) {
        this.settings = settings;
        this.runtime = runtime;
        this.executor = executor;
        this.transport = transport;
        this.endpoints = settings.gateways().stream()
                .map(address -> new GatewayEndpoint(address, settings, runtime))
                .toList();
        this.current = endpoints.get(0);
    }

    /**
     * Runs a request until a gateway serves it. Fails with {@link GatewayException} once all have refused it. No attempt
     * starts after the timeout, which includes the wait for the limiter.
     */
    <T> CompletableFuture<T> execute(GatewayCall<T> call, RequestLimiter limiter) {
        Attempts<T> attempts = new Attempts<>(call);
        limiter.run(attempts::next, attempts.result);
        return attempts.result;
    }

    /** Runs a task on the executor after a delay, unless the client is closed by then. */
    Scheduler.Scheduled schedule(Duration delay, Runnable task) {
        return runtime.schedule(delay, () -> executor.execute(task));
    }

    long seenHeight() {
        return seenHeight.get();
    }

    void observeHeight(long height) {
        seenHeight.accumulateAndGet(height, Math::max);
    }

    /** The {@linkplain WireCodec.Envelope#revision revision} in the latest response. */
    long revision() {
        return revision;
    }

    /** Returns all gateways in the order of failover, starting with the current one. */
    List<GatewayEndpoint> inOrder() {
        List<GatewayEndpoint> order = new ArrayList<>(endpoints);
        Collections.rotate(order, -endpoints.indexOf(current));
        return order;
    }

    /** Backs off from a gateway, unless it has only refused one request. */
    void report(GatewayEndpoint gateway, long startedAtNanos, AttemptFailure failure) {
        if (failure.kind() == AttemptFailure.Kind.REFUSED) {
            return;
        }
        if (gateway.onFailure(startedAtNanos, failure.retryAfter())) {
            LOG.info("backing off from the gateway {}: {}, {}", gateway, failure.reason(), failure.getMessage());
        }
        synchronized (this) {
            if (current == gateway) {
                current = endpoints.get((endpoints.indexOf(gateway) + 1) % endpoints.size());
            }
        }
    }

    /** The attempts at one request. One runs at a time. */
    private final class Attempts<T> {
        private final CompletableFuture<T> result = new CompletableFuture<>();
        private final GatewayCall<T> call;
        private final long deadlineNanos =
                runtime.nanoTime() + settings.timeout().toNanos();
        private final Map<GatewayEndpoint, AttemptFailure> failures = new LinkedHashMap<>();
        private final Set<GatewayEndpoint> excluded = new HashSet<>();
        private final Set<GatewayEndpoint> signedInAgain = new HashSet<>();

        /** The first inconclusive result. Once there is one, each other gateway that is available is asked once. */
        private Optional<T> fallback = Optional.empty();

        Attempts(GatewayCall<T> call) {
            this.call = call;
        }

        void next() {
            try {
                Optional<GatewayEndpoint> best = inOrder().stream()
                        .filter(gateway -> !excluded.contains(gateway))
                        .min(Comparator.comparingLong(GatewayEndpoint::backoffNanos));
                long wait = best.map(GatewayEndpoint::backoffNanos).orElse(0L);
                long left = deadlineNanos - runtime.nanoTime();
                if (fallback.isPresent() && (best.isEmpty() || wait > 0 || left <= 0)) {
                    result.complete(fallback.get());
                } else if (best.isEmpty()) {
                    result.completeExceptionally(
                            AttemptFailure.summarize("every gateway has refused the request", failures, false));
                } else if (left <= 0) {
                    String what = "no gateway has served the request within "
                            + settings.timeout().toMillis() + " ms";
                    result.completeExceptionally(AttemptFailure.summarize(what, failures, true));
                } else if (wait > 0) {
                    schedule(Duration.ofNanos(Math.min(wait, left)), this::next);
                } else {
                    send(best.get());
                }
            } catch (RuntimeException | Error e) { // such as a signer's
                result.completeExceptionally(e);
            }
        }

        private void send(GatewayEndpoint gateway) {
            long required = seenHeight();
            Optional<String> instance = gateway.instance();
            HttpRequest.Builder request =
                    gateway.request(call.path()).header("ledger-min-height", Long.toString(required));
            call.content()
                    .ifPresent(content -> request.header("content-type", content.mediaType())
                            .POST(HttpRequest.BodyPublishers.ofByteArray(
                                    content.bytes().toArray())));
            long startedAt = runtime.nanoTime();
            Duration timeout = settings.attemptTimeout();
            transport.send(request.build(), call.maxBytes(), timeout).whenComplete((reply, thrown) -> {
                try {
                    if (thrown != null) {
                        throw AttemptFailure.of(thrown);
                    } else if (!(gateway.needsNewToken(reply, instance) && signedInAgain.add(gateway))) {
                        onResult(gateway, decode(reply, required));
                    }
                } catch (AttemptFailure failure) {
                    onFailure(gateway, startedAt, failure);
                }
                if (!result.isDone()) {
                    executor.execute(this::next);
                }
            });
        }

        private T decode(HttpTransport.Reply reply, long required) throws AttemptFailure {
            if (reply.status() != 200) {
                throw AttemptFailure.of(reply);
            }
            List<WireCodec.Envelope> checked = new ArrayList<>(1);
            try {
                T value = call.decoder().decode(reply.body(), envelope -> checked.add(check(envelope, required)));
                for (WireCodec.Envelope envelope : checked) { // only now is the whole response known to be valid
                    observeHeight(envelope.head().height());
                    revision = envelope.revision();
                }
                return value;
            } catch (MalformedException | RuntimeException | StackOverflowError e) {
                throw AttemptFailure.invalid("the response cannot be read: " + e.getMessage());
            }
        }

        private WireCodec.Envelope check(WireCodec.Envelope envelope, long required) throws AttemptFailure {
            if (!envelope.chainId().equals(settings.chainId())) {
                throw AttemptFailure.wrongChain(envelope.chainId(), settings.chainId());
            } else if (envelope.head().height() < required) {
                throw AttemptFailure.unfinished(
                        "BEHIND",
                        "it is at block " + envelope.head().height() + ", and the client has seen " + required);
            }
            return envelope;
        }

        private void onResult(GatewayEndpoint gateway, T value) {
            gateway.onSuccess();
            if (call.isConclusive().test(value)) {
                result.complete(value);
            } else {
                excluded.add(gateway);
                fallback = fallback.or(() -> Optional.of(value));
            }
        }

        private void onFailure(GatewayEndpoint gateway, long startedAtNanos, AttemptFailure failure) {
            call.onFailure().accept(failure);
            report(gateway, startedAtNanos, failure);
            failures.remove(gateway);
            failures.put(gateway, failure);
            if (failure.kind() != AttemptFailure.Kind.UNAVAILABLE || fallback.isPresent()) {
                excluded.add(gateway);
            }
        }
    }
}
