package org.tallystick.internal.attachment;

import static org.tallystick.internal.attachment.Steps.compute;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Requests to other nodes, and their answers. Requests and denials travel as they are; an {@link AnswerCipher} seals the answers.
 * The transport says which node has sent a message. Thread-safe.
 */
final class SealedChannel {

    /** Beyond this number of open requests, a peer gets no more than {@link #MAX_OPEN_AT_PEER}. */
    static final int MAX_OPEN = 1_024;

    private static final Logger LOG = LoggerFactory.getLogger(SealedChannel.class);
    private static final int MAX_OPEN_AT_PEER = MAX_OPEN / 8;
    private static final int REQUEST = 1;
    private static final int ANSWER = 2;
    private static final int DENIAL = 3;
    private static final int MAX_REASON_CHARACTERS = 250;
    private static final int MAX_REASON_BYTES = 1_024;

    /** Queues a message to a peer; false when it is not connected. */
    interface Sender {
        boolean send(NodeId to, byte[] payload);
    }

    /** A request that waits for this node's answer, which is to be sealed to {@code recipient}. */
    record Asked(NodeId from, long number, Bytes recipient, Bytes body) {}

    /** The other node has answered no; asking again does not help. */
    static final class Denied extends IOException {

        private static final long serialVersionUID = 1L;

        Denied(String reason) {
            super(reason);
        }
    }

    /** A request of this node. Only the peer that was asked can answer it. */
    private record Sent(NodeId to, long number) {}

    private final Sender sender;
    private final HolderRuntime runtime;
    private final AnswerCipher cipher;
    private final Map<Sent, CompletableFuture<Bytes>> open = new ConcurrentHashMap<>();

    SealedChannel(Sender sender, HolderRuntime runtime, Hash chainId) {
        this.sender = sender;
        this.runtime = runtime;
        this.cipher = new AnswerCipher(chainId, runtime::nanoTime);
    }

    /** Completes with the plain answer or fails with an {@link IOException}, on a thread that must not block. */
    CompletableFuture<Bytes> ask(NodeId to, Bytes body, Duration patience) {
        AnswerCipher.Recipient recipient = cipher.recipient();
        Sent sent = new Sent(to, runtime.random().nextLong() >>> 1);
        CompletableFuture<Bytes> sealed = new CompletableFuture<>();
        open.put(sent, sealed);
        NodeRuntime.Scheduled timeout =
                runtime.schedule(patience, () -> sealed.completeExceptionally(new IOException("no answer in time")));
        sealed.whenComplete((answer, failure) -> {
            timeout.cancel();
            open.remove(sent);
        });
        byte[] message = header(REQUEST, sent.number(), AnswerCipher.POINT_SIZE + body.size())
                .raw(recipient.point())
                .raw(body)
                .toArray();
        if (isTooFarBehind(to) || !sender.send(to, message)) {
            sealed.completeExceptionally(new IOException("not connected, or too far behind"));
        }
        return sealed.thenApplyAsync(
                compute(answer -> cipher.open(recipient, sent.number(), answer)
                        .orElseThrow(() -> new Denied("its answer cannot be opened"))),
                runtime.processors());
    }

    /** Fails the requests that a peer has not answered. One that was killed never will, and an offer would wait for a minute. */
    void disconnected(NodeId peer) {
        open.forEach((sent, answer) -> {
            if (sent.to().equals(peer)) {
                answer.completeExceptionally(new IOException("the connection was lost"));
            }
        });
    }

    private boolean isTooFarBehind(NodeId peer) {
        return open.size() > MAX_OPEN
                && open.keySet().stream().filter(sent -> sent.to().equals(peer)).count() > MAX_OPEN_AT_PEER;
    }

    private static CanonicalWriter header(int kind, long number, int bodySize) {
        return new CanonicalWriter(Byte.BYTES + Long.BYTES + bodySize).u8(kind).u64(number);
    }

    /** On the transport's thread: takes an answer or a denial, or returns a request. */
    Optional<Asked> received(NodeId from, byte[] payload) {
        CanonicalReader in = new CanonicalReader(payload);
        try {
            int kind = in.u8("kind");
            long number = in.u64("number");
            if (kind == REQUEST) {
                Bytes recipient = in.raw("recipient", AnswerCipher.POINT_SIZE);
                return Optional.of(new Asked(from, number, recipient, in.raw("request", in.remaining())));
            }
            CompletableFuture<Bytes> sealed = open.get(new Sent(from, number));
            if (sealed != null && kind == ANSWER) {
                sealed.complete(in.raw("answer", in.remaining()));
            } else if (sealed != null) {
                sealed.completeExceptionally(new Denied(SafeText.line(in.text("reason", MAX_REASON_BYTES))));
            }
        } catch (MalformedException e) {
            LOG.debug("{} sent a malformed message about attachments", from, e);
        }
        return Optional.empty();
    }

    void answer(Asked asked, Bytes plain) {
        Bytes sealed = cipher.seal(asked.recipient(), asked.number(), plain);
        sender.send(
                asked.from(),
                header(ANSWER, asked.number(), sealed.size()).raw(sealed).toArray());
    }

    void deny(Asked asked, String reason) {
        int characters = Math.min(reason.codePointCount(0, reason.length()), MAX_REASON_CHARACTERS);
        String shortened = reason.substring(0, reason.offsetByCodePoints(0, characters));
        sender.send(
                asked.from(),
                header(DENIAL, asked.number(), shortened.length())
                        .text(shortened)
                        .toArray());
    }
}
