package org.tallystick.internal.attachment;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.crypto.hpke.HPKE;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.tallystick.codec.CanonicalReader;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.crypto.AesGcm;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Seals answers to a key that only the asking process has, and for a minute only. HPKE (RFC 9180) with DHKEM P-256 exports a key
 * for AES-256-GCM, which serves all answers to that recipient key. Thread-safe.
 */
final class AnswerCipher {

    /** The bytes of an uncompressed point on P-256. */
    static final int POINT_SIZE = 65;

    static final Duration KEY_LIFETIME = Duration.ofMinutes(1);

    private static final int MAX_SESSIONS = 256;
    private static final int SEED_SIZE = 32;
    private static final byte[] NO_CONTEXT = {};

    /** A key pair of this process; {@code point} is its public key as it travels. */
    record Recipient(AsymmetricCipherKeyPair keys, Bytes point) {}

    /** The key for answers to one recipient, and the encapsulation from which the recipient derives it. */
    private record Outbound(Bytes encapsulation, Bytes key) {}

    /** Identifies the key of answers from one sender. */
    private record Inbound(Bytes recipient, Bytes encapsulation) {}

    private final Hash chainId;
    private final LongSupplier nanoTime;
    private final Map<Bytes, Outbound> outbound = new HashMap<>(); // by recipient; guarded by this, as what follows
    private final Map<Inbound, Bytes> inbound = new HashMap<>();
    private Optional<Recipient> own = Optional.empty();
    private long renewedAt;

    AnswerCipher(Hash chainId, LongSupplier nanoTime) {
        this.chainId = chainId;
        this.nanoTime = nanoTime;
        this.renewedAt = nanoTime.getAsLong();
    }

    private static HPKE hpke() {
        return new HPKE(HPKE.mode_base, HPKE.kem_P256_SHA256, HPKE.kdf_HKDF_SHA256, HPKE.aead_EXPORT_ONLY);
    }

    private void dropOldKeys() {
        long now = nanoTime.getAsLong();
        if (now - renewedAt > KEY_LIFETIME.toNanos() || outbound.size() + inbound.size() > MAX_SESSIONS) {
            own = Optional.empty();
            outbound.clear();
            inbound.clear();
            renewedAt = now;
        }
    }

    /** The key to which the answer to a new request is to be sealed. */
    synchronized Recipient recipient() {
        dropOldKeys();
        if (own.isEmpty()) {
            AsymmetricCipherKeyPair keys = hpke().deriveKeyPair(AesGcm.random(SEED_SIZE));
            byte[] point = ((ECPublicKeyParameters) keys.getPublic()).getQ().getEncoded(false);
            own = Optional.of(new Recipient(keys, Bytes.wrap(point)));
        }
        return own.get();
    }

    /** The encapsulation, followed by the encrypted answer to the request with a number. */
    Bytes seal(Bytes recipient, long number, Bytes answer) {
        Outbound session = outboundTo(recipient);
        byte[] sealed = new AesGcm(session.key().toArray()).seal(number, answer.toArray());
        return new CanonicalWriter(POINT_SIZE + sealed.length)
                .raw(session.encapsulation())
                .raw(Bytes.wrap(sealed))
                .toBytes();
    }

    private synchronized Outbound outboundTo(Bytes recipient) {
        dropOldKeys();
        return outbound.computeIfAbsent(recipient, this::encapsulate);
    }

    private Outbound encapsulate(Bytes recipient) {
        HPKE hpke = hpke();
        byte[][] encapsulationAndKey = hpke.sendExport(
                hpke.deserializePublicKey(recipient.toArray()),
                chainId.toArray(),
                NO_CONTEXT,
                AesGcm.KEY_SIZE,
                null,
                null,
                null);
        return new Outbound(Bytes.wrap(encapsulationAndKey[0]), Bytes.wrap(encapsulationAndKey[1]));
    }

    /** Empty unless the bytes were sealed to this recipient, for the request with this number. */
    Optional<Bytes> open(Recipient recipient, long number, Bytes sealed) {
        CanonicalReader in = CanonicalReader.of(sealed);
        try {
            Bytes key = inboundKey(recipient, in.raw("encapsulation", POINT_SIZE));
            byte[] answer = in.raw("answer", in.remaining()).toArray();
            return new AesGcm(key.toArray()).open(number, answer).map(Bytes::wrap);
        } catch (MalformedException | RuntimeException e) { // such as a point that is not on the curve
            return Optional.empty();
        }
    }

    private synchronized Bytes inboundKey(Recipient recipient, Bytes encapsulation) {
        dropOldKeys();
        return inbound.computeIfAbsent(
                new Inbound(recipient.point(), encapsulation),
                unused -> Bytes.wrap(hpke().receiveExport(
                                encapsulation.toArray(),
                                recipient.keys(),
                                chainId.toArray(),
                                NO_CONTEXT,
                                AesGcm.KEY_SIZE,
                                null,
                                null,
                                null)));
    }
}
