package org.tallystick.client;

import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.tallystick.client.HttpTransport.Reply;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.client.remote.SharedRequestCodec;
import org.tallystick.internal.client.remote.SharedRequestCodec.PartResponse;
import org.tallystick.model.Bytes;

/**
 * Puts the submissions that are ready at the same time into shared requests, in their order. Thread-safe; the
 * {@link RequestLimiter} bounds its queue.
 */
final class SubmissionBatcher {
    private static final String PATH = "encoded/submissions";

    private final HttpTransport transport;
    private final Executor executor;
    private final Duration timeout;
    private final ReadyParts<Part> ready;

    /** @param query that of the transaction's own request, with its question mark; or empty */
    private record Part(
            GatewayEndpoint gateway,
            String query,
            Bytes transaction,
            long minHeight,
            CompletableFuture<Optional<Reply>> reply) {
        void complete(Reply response) {
            reply.complete(Optional.of(response));
        }

        boolean hasSameTarget(Part other) {
            return gateway.equals(other.gateway) && query.equals(other.query);
        }

        void sendAlone() {
            reply.complete(Optional.empty());
        }
    }

    SubmissionBatcher(HttpTransport transport, Executor executor, Executor callbacks, Duration timeout) {
        this.transport = transport;
        this.executor = executor;
        this.ready = new ReadyParts<>(executor, callbacks, this::sendAll);
        this.timeout = timeout;
    }

    /**
     * Offers the submission of a transaction for a shared request.
     *
     * @param reply completes on the executor with the response that the transaction would have got alone; or with none, if it
     *     was not sent and the caller must send it alone
     */
    void offer(GatewayEndpoint gateway, GatewayCall<?> call, long minHeight, CompletableFuture<Optional<Reply>> reply) {
        String query =
                call.path().contains("?") ? call.path().substring(call.path().indexOf('?')) : "";
        ready.add(new Part(gateway, query, call.content().orElseThrow().bytes(), minHeight, reply));
    }

    /** See {@link ReadyParts#wereSeveral}. */
    boolean hasJustShared() {
        return ready.wereSeveral();
    }

    private void sendAll(List<Part> parts) {
        for (List<Part> sharing : ReadyParts.split(
                parts, SharedRequestCodec.MAX_PARTS, part -> part.transaction().size(), Part::hasSameTarget)) {
            if (sharing.size() == 1) {
                sharing.get(0).sendAlone();
            } else {
                send(sharing);
            }
        }
    }

    private void send(List<Part> parts) {
        HttpRequest request;
        try {
            Bytes body = SharedRequestCodec.encodeRequest(
                    parts.stream().map(Part::transaction).toList());
            long minHeight = parts.stream().mapToLong(Part::minHeight).max().orElseThrow();
            request = parts.get(0)
                    .gateway()
                    .request(
                            PATH + parts.get(0).query(),
                            minHeight,
                            /* requiresSync= */ true,
                            Optional.of(GatewayCall.Payload.binary(body)));
        } catch (RuntimeException | Error e) { // such as a signer's, which each part then reports
            parts.forEach(Part::sendAlone);
            return;
        }
        AtomicReferenceArray<Part> awaited = new AtomicReferenceArray<>(parts.toArray(Part[]::new));
        transport
                .send(request, head -> new ResponseSplitter(awaited, head.headers()), timeout)
                .whenComplete((reply, failure) -> {
                    for (int index = 0; index < awaited.length(); index++) {
                        take(awaited, index).ifPresent(part -> completeRemaining(part, reply, failure));
                    }
                });
    }

    /** The executor may be multi-threaded, so the end of a response can overtake the delivery of its parts. */
    private static Optional<Part> take(AtomicReferenceArray<Part> awaited, int index) {
        return Optional.ofNullable(awaited.getAndSet(index, null));
    }

    private static void completeRemaining(Part part, Reply reply, Throwable failure) {
        if (failure != null) {
            part.reply().completeExceptionally(failure);
        } else if (reply.status() == 200) {
            part.reply().completeExceptionally(AttemptFailure.invalid("the shared response lacks this transaction"));
        } else {
            part.complete(reply);
        }
    }

    /** Completes each part as soon as its response has arrived. Its own body is empty. */
    private final class ResponseSplitter implements HttpResponse.BodySubscriber<Bytes> {
        private final CompletableFuture<Bytes> end = new CompletableFuture<>();
        private final AtomicReferenceArray<Part> awaited;
        private final HttpHeaders headers;
        private final SharedRequestCodec.ResponseReader reader;
        private Flow.Subscription source;

        ResponseSplitter(AtomicReferenceArray<Part> awaited, HttpHeaders headers) {
            this.awaited = awaited;
            this.headers = headers;
            this.reader = new SharedRequestCodec.ResponseReader(awaited.length(), GatewayCall.SMALL_RESPONSE_BYTES);
        }

        @Override
        public CompletionStage<Bytes> getBody() {
            return end;
        }

        @Override
        public void onSubscribe(Flow.Subscription subscription) {
            source = subscription;
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(List<ByteBuffer> buffers) {
            if (end.isDone()) {
                return;
            }
            List<PartResponse> responses = new ArrayList<>();
            try {
                for (ByteBuffer buffer : buffers) {
                    reader.read(buffer, responses::add);
                }
            } catch (MalformedException e) {
                end.completeExceptionally(AttemptFailure.invalid("the response cannot be read: " + e.getMessage()));
                source.cancel();
                return;
            }
            List<Runnable> deliveries = new ArrayList<>();
            for (PartResponse response : responses) {
                Reply reply = new Reply(response.status(), headers, response.body());
                take(awaited, response.index()).ifPresent(part -> deliveries.add(() -> part.complete(reply)));
            }
            if (!deliveries.isEmpty()) {
                executor.execute(() -> deliveries.forEach(Runnable::run));
            }
        }

        @Override
        public void onError(Throwable failure) {
            end.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            end.complete(Bytes.EMPTY);
        }
    }
}
