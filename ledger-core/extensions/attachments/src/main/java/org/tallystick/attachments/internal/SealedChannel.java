package org.tallystick.attachments.internal;

import static org.tallystick.attachments.internal.IoFutures.compute;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.runtime.TransferTimeout;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.SafeText;
import org.tallystick.support.Scheduler;

/**
 * Request-response channel between nodes. Responses are encrypted by {@link ResponseCipher}; requests and denials are sent as
 * they are. The transport authenticates the sender. Thread-safe.
 */
final class SealedChannel {

    /** Beyond this number of open requests, a peer gets no more than {@link #MAX_OPEN_PER_PEER}. */
    static final int MAX_OPEN = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(SealedChannel.class);
    private static final int MAX_OPEN_PER_PEER = MAX_OPEN / 8;
    private static final int REQUEST = 1;
    private static final int RESPONSE = 2;
    private static final int DENIAL = 3;
    private static final int MAX_REASON_CHARACTERS = 250;
    private static final int MAX_REASON_BYTES = 1_024;

    /** Queues a message to a peer; false when it is not connected. */
    interface Sender {
        boolean send(NodeId to, byte[] payload);
    }

    /** An incoming request, whose response must be encrypted to {@code recipient}. */
    record IncomingRequest(NodeId from, long number, Bytes recipient, Bytes body) {}

    /** The peer denied the request; retrying will not help. */
    static final class Denied extends IOException {

        private static final long serialVersionUID = 1L;

        Denied(String reason) {
            super(reason);
        }
    }

    /** Identifies an outgoing request. Only the addressed peer can respond to it. */
    private record RequestKey(NodeId to, long number) {}

    private final Sender sender;
    private final ToLongFunction<NodeId> bulkBytesReceived;
    private final CustodianRuntime runtime;
    private final ResponseCipher cipher;
    private final Map<RequestKey, CompletableFuture<Bytes>> open = new ConcurrentHashMap<>();

    SealedChannel(Sender sender, ToLongFunction<NodeId> bulkBytesReceived, CustodianRuntime runtime, Hash chainId) {
        this.sender = sender;
        this.bulkBytesReceived = bulkBytesReceived;
        this.runtime = runtime;
        this.cipher = new ResponseCipher(chainId, runtime::nanoTime);
    }

    /** Completes with the decrypted response or fails with an {@link IOException}, on a thread that must not block. */
    CompletableFuture<Bytes> request(NodeId to, Bytes body, Duration maxWait) {
        ResponseCipher.Recipient recipient = cipher.recipient();
        RequestKey sent = new RequestKey(to, runtime.random().nextLong() >>> 1);
        CompletableFuture<Bytes> sealed = new CompletableFuture<>();
        open.put(sent, sealed);
        BiConsumer<Duration, Runnable> scheduler = (delay, task) -> {
            Scheduler.Scheduled timer = runtime.schedule(delay, task);
            sealed.whenComplete((response, failure) -> timer.cancel());
        };
        new TransferTimeout(scheduler, () -> bulkBytesReceived.applyAsLong(to), () -> !sealed.isDone())
                .start(maxWait, () -> sealed.completeExceptionally(new IOException("the request timed out")));
        sealed.whenComplete((response, failure) -> open.remove(sent));
        byte[] message = header(REQUEST, sent.number(), ResponseCipher.POINT_SIZE + body.size())
                .raw(recipient.point())
                .raw(body)
                .toArray();
        if (isTooFarBehind(to) || !sender.send(to, message)) {
            sealed.completeExceptionally(new IOException("not connected, or too far behind"));
        }
        return sealed.thenApplyAsync(
                compute(response -> cipher.open(recipient, sent.number(), response)
                        .orElseThrow(() -> new Denied("its response cannot be decrypted"))),
                runtime.cpuExecutor());
    }

    /** Fails a peer's outstanding requests. A killed peer never responds, and an offer would otherwise wait a minute. */
    void disconnected(NodeId peer) {
        open.forEach((sent, response) -> {
            if (sent.to().equals(peer)) {
                response.completeExceptionally(new IOException("the connection was lost"));
            }
        });
    }

    private boolean isTooFarBehind(NodeId peer) {
        return open.size() > MAX_OPEN
                && open.keySet().stream().filter(sent -> sent.to().equals(peer)).count() > MAX_OPEN_PER_PEER;
    }

    private static CanonicalWriter header(int kind, long number, int bodySize) {
        return new CanonicalWriter(Byte.BYTES + Long.BYTES + bodySize).u8(kind).u64(number);
    }

    /** Consumes a response or denial, or returns a request. Runs on the transport thread. */
    Optional<IncomingRequest> received(NodeId from, byte[] payload) {
        CanonicalReader in = new CanonicalReader(payload);
        try {
            int kind = in.u8("kind");
            long number = in.u64("number");
            if (kind == REQUEST) {
                Bytes recipient = in.raw("recipient", ResponseCipher.POINT_SIZE);
                return Optional.of(new IncomingRequest(from, number, recipient, in.raw("request", in.remaining())));
            }
            CompletableFuture<Bytes> sealed = open.get(new RequestKey(from, number));
            if (sealed != null && kind == RESPONSE) {
                sealed.complete(in.raw("answer", in.remaining()));
            } else if (sealed != null) {
                sealed.completeExceptionally(new Denied(SafeText.line(in.text("reason", MAX_REASON_BYTES))));
            }
        } catch (MalformedException e) {
            LOG.debug("{} sent a malformed message about attachments", from, e);
        }
        return Optional.empty();
    }

    void respond(IncomingRequest incoming, Bytes plain) {
        Bytes sealed = cipher.seal(incoming.recipient(), incoming.number(), plain);
        sender.send(
                incoming.from(),
                header(RESPONSE, incoming.number(), sealed.size()).raw(sealed).toArray());
    }

    void deny(IncomingRequest incoming, String reason) {
        int characters = Math.min(reason.codePointCount(0, reason.length()), MAX_REASON_CHARACTERS);
        String shortened = reason.substring(0, reason.offsetByCodePoints(0, characters));
        sender.send(
                incoming.from(),
                header(DENIAL, incoming.number(), shortened.length())
                        .text(shortened)
                        .toArray());
    }
}
