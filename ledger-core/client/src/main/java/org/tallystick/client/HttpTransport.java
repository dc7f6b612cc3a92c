package org.tallystick.client;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import javax.net.ssl.SSLContext;
import org.tallystick.api.LedgerClosedException;
import org.tallystick.internal.client.remote.WireCodec;
import org.tallystick.model.Bytes;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.Scheduler;
import org.tallystick.support.Threads;
import org.tallystick.support.internal.Throwables;

/** The JDK's HTTP client, with a limit on the time and size of a whole response, and with a way to close it. Thread-safe. */
final class HttpTransport implements AutoCloseable {
    /** The size limit of a response with a status other than 200. */
    static final int MAX_PROBLEM_BYTES = 64 << 10;

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

    private final NodeRuntime runtime;
    private final Executor executor;
    private final Executor blocking;
    private final AddressFailover addresses;
    private final HttpClient http;
    private final Optional<Thread> selector;
    private final Set<CompletableFuture<?>> exchanges = new HashSet<>(); // guarded by this
    private boolean isClosed; // guarded by this

    /** A complete response. */
    record Reply(int status, HttpHeaders headers, Bytes body) {
        /** Returns the height of a node that lacks the required block, although it is in sync with its peers. */
        Optional<Long> syncedHeight() {
            return headers.firstValue(WireCodec.SYNCED_HEIGHT_HEADER)
                    .filter(value -> status == 503 && value.matches("[0-9]{1,18}"))
                    .map(Long::valueOf);
        }
    }

    /** @param executor also runs the JDK's steps, which saves two thread switches; it must tolerate a blocking name lookup */
    HttpTransport(NodeRuntime runtime, Executor executor, Optional<SSLContext> tls, Duration connectTimeout) {
        this.runtime = runtime;
        this.executor = executor;
        this.blocking = runtime.callbacks("addresses");
        this.addresses = new AddressFailover(blocking, runtime::nanoTime, connectTimeout.dividedBy(4));
        HttpClient.Builder builder = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(connectTimeout)
                .proxy(addresses)
                .executor(executor);
        tls.ifPresent(builder::sslContext);
        this.http = builder.build();
        this.selector = selectorOf(http);
    }

    /** The client has started its thread in the caller's group, named after the number with which its string ends. */
    private static Optional<Thread> selectorOf(HttpClient http) {
        String name = http.toString().replaceFirst(".*\\((\\d+)\\)$", "HttpClient-$1-SelectorManager");
        Thread[] threads = new Thread[2 * Thread.activeCount() + 1_000];
        return Arrays.stream(threads, 0, Thread.enumerate(threads))
                .filter(thread -> thread.getName().equals(name))
                .findFirst();
    }

    /** Sends a request. The future completes on the executor. */
    CompletableFuture<Reply> send(HttpRequest request, int maxBytes, Duration timeout) {
        return send(request, head -> new BoundedBuffer(maxBytes), timeout);
    }

    /** Like the other {@code send}, with a handler for the status 200 that must itself limit the size. */
    CompletableFuture<Reply> send(HttpRequest request, HttpResponse.BodyHandler<Bytes> handler, Duration timeout) {
        CompletableFuture<Reply> received = new CompletableFuture<>();
        CompletableFuture<HttpResponse<Bytes>> exchange = start(request, received, head -> {
            HttpResponse.BodySubscriber<Bytes> body =
                    head.statusCode() == 200 ? handler.apply(head) : new BoundedBuffer(MAX_PROBLEM_BYTES);
            var unused = body.getBody()
                    .thenAccept(bytes -> received.complete(new Reply(head.statusCode(), head.headers(), bytes)));
            return body;
        });
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        Scheduler.Scheduled timer = runtime.schedule(
                timeout,
                () -> executor.execute(() -> {
                    reply.completeExceptionally(
                            AttemptFailure.unfinished("TIMEOUT", "no response within " + timeout.toMillis() + " ms"));
                    exchange.cancel(true);
                }));
        exchange.thenCompose(ended -> received)
                .whenCompleteAsync(
                        (response, failure) -> {
                            timer.cancel();
                            if (failure == null) {
                                reply.complete(response);
                            } else {
                                reply.completeExceptionally(failure);
                            }
                        },
                        executor);
        return reply;
    }

    /** Starts an exchange without a time limit. Cancelling the future closes its connection. */
    <T> CompletableFuture<HttpResponse<T>> start(HttpRequest request, HttpResponse.BodyHandler<T> handler) {
        return start(request, new CompletableFuture<>(), handler);
    }

    /**
     * @param received completes the result early, without a value. The JDK would do that later, in the common pool: behind the
     *     host's own tasks, or with fewer than three processors on a new thread for each response.
     */
    private synchronized <T> CompletableFuture<HttpResponse<T>> start(
            HttpRequest request, CompletableFuture<?> received, HttpResponse.BodyHandler<T> handler) {
        if (isClosed) {
            return CompletableFuture.failedFuture(new LedgerClosedException());
        }
        long startedAtNanos = runtime.nanoTime();
        CompletableFuture<HttpResponse<T>> sent = http.sendAsync(request, handler); // its stages pass on a cancellation
        var unused = received.thenRun(() -> sent.complete(null));
        // Not exceptionallyAsync, which changes threads after a success too.
        CompletableFuture<HttpResponse<T>> exchange = sent.exceptionallyCompose(failure -> CompletableFuture.runAsync(
                        () -> failOver(request, startedAtNanos, Throwables.unwrap(failure)), blocking)
                .thenCompose(done -> CompletableFuture.failedFuture(Throwables.unwrap(failure))));
        exchanges.add(exchange);
        exchange.whenCompleteAsync((response, failure) -> forget(exchange), executor);
        return exchange;
    }

    /** Lets later requests try another address, if this one's is at fault. Blocks. */
    private void failOver(HttpRequest request, long startedAtNanos, Throwable cause) {
        if (AttemptFailure.isUnconnected(cause)
                || (cause instanceof IOException && addresses.hasDetour(request.uri()))) {
            addresses.onFailure(request.uri(), startedAtNanos);
        }
    }

    private synchronized void forget(CompletableFuture<?> exchange) {
        exchanges.remove(exchange);
    }

    /** Closes all connections, and waits for the client's own thread to end. */
    @Override
    public void close() {
        List<CompletableFuture<?>> open;
        synchronized (this) {
            isClosed = true;
            open = List.copyOf(exchanges);
        }
        open.forEach(exchange -> exchange.cancel(true));
        addresses.close();
        try {
            HttpClient.class.getMethod("shutdownNow").invoke(http);
        } catch (ReflectiveOperationException beforeJava21) {
            selector.ifPresent(Thread::interrupt); // it then closes the idle connections, and ends
        }
        Threads.joinAll(selector.stream().toList(), STOP_TIMEOUT);
    }

    /** Collects a body, and aborts the exchange once it exceeds a size. */
    static final class BoundedBuffer implements HttpResponse.BodySubscriber<Bytes> {
        private final CompletableFuture<Bytes> body = new CompletableFuture<>();
        private final ByteArrayOutputStream received = new ByteArrayOutputStream();
        private final int maxBytes;
        private Flow.Subscription source;

        BoundedBuffer(int maxBytes) {
            this.maxBytes = maxBytes;
        }

        @Override
        public CompletionStage<Bytes> getBody() {
            return body;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            source = subscription;
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            for (ByteBuffer buffer : buffers) {
                if (buffer.remaining() > maxBytes - received.size()) {
                    body.completeExceptionally(AttemptFailure.invalid("the response exceeds " + maxBytes + " bytes"));
                    source.cancel();
                    return;
                }
                byte[] bytes = new byte[buffer.remaining()];
                buffer.get(bytes);
                received.writeBytes(bytes);
            }
        }

        @Override
        public void onError(Throwable failure) {
            body.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            body.complete(Bytes.wrap(received.toByteArray()));
        }
    }
}
