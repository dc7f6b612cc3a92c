package org.tallystick.internal.attachment;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.NodeId;
import org.tallystick.model.SafeText;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Requests to other nodes, and their answers. An answer is sealed to a key that only the asking process has, and for a minute only:
 * HPKE (RFC 9180) with DHKEM P-256 exports the key for AES-256-GCM. The transport says which node asks. Thread-safe.
 */
final class SealedChannel {
    private static final Logger LOG = LoggerFactory.getLogger(SealedChannel.class);
    private static final int REQUEST = 1;
    private static final int ANSWER = 2;
    private static final int DENIAL = 3;
    private static final int POINT = 65;
    private static final int MAX_SESSIONS = 256;
    private static final int MAX_OPEN = 1_024;

    private final AttachmentLink link;
    private final NodeRuntime runtime;
    private final byte[] info;
    private final Map<List<?>, CompletableFuture<CanonicalReader>> open = new ConcurrentHashMap<>();
    private final Map<Bytes, byte[][]> sessions = new HashMap<>(); // guarded by this, as what follows
    private AsymmetricCipherKeyPair own;
    private long ownSince;
    private volatile boolean closed;

    /** A request that waits for its answer. */
    record Asked(NodeId from, long number, Bytes recipient, CanonicalReader body) {}

    /** The other node has answered no; asking again does not help. */
    static final class Denied extends IOException {
        Denied(String why) {
            super(why);
        }
    }

    SealedChannel(AttachmentLink link, NodeRuntime runtime, Hash chainId) {
        this.link = link;
        this.runtime = runtime;
        this.info = chainId.toArray();
    }

    private static HPKE hpke() {
        return new HPKE(HPKE.mode_base, HPKE.kem_P256_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_EXPORT_ONLY);
    }

    private synchronized AsymmetricCipherKeyPair own() {
        if (own == null
                || runtime.nanoTime() - ownSince > TimeUnit.MINUTES.toNanos(1)
                || sessions.size() > MAX_SESSIONS) {
            own = hpke().deriveKeyPair(AesGcm.random(32));
            ownSince = runtime.nanoTime();
            sessions.clear();
        }
        return own;
    }

    private synchronized byte[][] session(Bytes of, Supplier<byte[][]> make) {
        own();
        return sessions.computeIfAbsent(of, unused -> make.get());
    }

    /** Fails with an {@link IOException}. */
    CompletableFuture<Bytes> ask(NodeId to, CanonicalWriter body, Duration patience) {
        AsymmetricCipherKeyPair keys = own();
        Bytes recipient =
                Bytes.wrap(((ECPublicKeyParameters) keys.getPublic()).getQ().getEncoded(false));
        long number = runtime.random().nextLong() >>> 1;
        CompletableFuture<CanonicalReader> answer = new CompletableFuture<>();
        open.put(List.of(to, number), answer);
        NodeRuntime.Scheduled timer =
                runtime.schedule(patience, () -> answer.completeExceptionally(new IOException("no answer in time")));
        answer.whenComplete((in, fault) -> {
            timer.cancel();
            open.remove(List.of(to, number));
        });
        if (closed
                || (open.size() > MAX_OPEN
                        && open.keySet().stream()
                                        .filter(key -> key.contains(to))
                                        .count()
                                > MAX_OPEN / 8)
                || !link.sendAttachment(
                        to,
                        new CanonicalWriter(256)
                                .u8(REQUEST)
                                .u64(number)
                                .raw(recipient)
                                .raw(body.toBytes())
                                .toArray())) {
            answer.completeExceptionally(new IOException("not connected, or too far behind"));
        }
        return answer.thenApplyAsync(in -> unseal(in, number, keys, recipient), task -> {
            if (closed) {
                task.run();
            } else {
                runtime.parallel().execute(task);
            }
        });
    }

    private Bytes unseal(CanonicalReader in, long number, AsymmetricCipherKeyPair keys, Bytes recipient) {
        try {
            Bytes sent = in.raw("encapsulation", POINT);
            byte[] key = session(
                    new CanonicalWriter(2 * POINT).raw(recipient).raw(sent).toBytes(), () -> new byte[][] {
                        hpke().receiveExport(sent.toArray(), keys, info, new byte[0], AesGcm.KEY_SIZE, null, null, null)
                    })[0];
            return Bytes.wrap(new AesGcm(key)
                    .open(number, in.raw("answer", in.remaining()).toArray())
                    .orElseThrow());
        } catch (MalformedException | RuntimeException e) {
            throw new CompletionException(new Denied("its answer cannot be opened"));
        }
    }

    /** On the transport's thread: takes an answer, or gives a request. */
    Optional<Asked> received(NodeId from, byte[] payload) {
        CanonicalReader in = new CanonicalReader(payload);
        try {
            int kind = in.u8("kind");
            long number = in.u64("number");
            if (kind == REQUEST) {
                return Optional.of(new Asked(from, number, in.raw("recipient", POINT), in));
            }
            CompletableFuture<CanonicalReader> answer =
                    open.getOrDefault(List.of(from, number), new CompletableFuture<>());
            if (kind == ANSWER) {
                answer.complete(in);
            } else {
                answer.completeExceptionally(new Denied(SafeText.line(in.text("reason", 1_024))));
            }
        } catch (MalformedException e) {
            LOG.debug("{} sent a malformed message about attachments", from, e);
        }
        return Optional.empty();
    }

    void answer(Asked asked, Bytes plain) {
        byte[][] session = session(
                asked.recipient(),
                () -> hpke().sendExport(
                                hpke().deserializePublicKey(asked.recipient().toArray()),
                                info,
                                new byte[0],
                                AesGcm.KEY_SIZE,
                                null,
                                null,
                                null));
        link.sendAttachment(
                asked.from(),
                new CanonicalWriter(plain.size() + 128)
                        .u8(ANSWER)
                        .u64(asked.number())
                        .raw(Bytes.copyOf(session[0]))
                        .raw(Bytes.wrap(new AesGcm(session[1]).seal(asked.number(), plain.toArray())))
                        .toArray());
    }

    void deny(Asked asked, String why) {
        link.sendAttachment(
                asked.from(),
                new CanonicalWriter(256)
                        .u8(DENIAL)
                        .u64(asked.number())
                        .text(why.replaceFirst("(?s)(.{250}).*", "$1"))
                        .toArray());
    }

    void close() {
        closed = true;
        open.values().forEach(answer -> answer.completeExceptionally(new Denied("this node is closing")));
    }
}
