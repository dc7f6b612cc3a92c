package org.tallystick.attachments.internal;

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
import org.tallystick.internal.common.crypto.AesGcm;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * Encrypts responses to an ephemeral key that the requesting process uses for one minute. HPKE (RFC 9180) with DHKEM P-256
 * exports an AES-256-GCM key for all responses to that recipient key. Thread-safe.
 */
final class ResponseCipher {

    /** The size of an uncompressed P-256 point, in bytes. */
    static final int POINT_SIZE = 65;

    static final Duration KEY_LIFETIME = Duration.ofMinutes(1);

    private static final int MAX_SESSIONS = 256;
    private static final int SEED_SIZE = 32;
    private static final byte[] NO_CONTEXT = {};

    /** A key pair of this process; {@code point} is the public key in wire format. */
    record Recipient(AsymmetricCipherKeyPair keys, Bytes point) {}

    /** The key for responses to one recipient, and the encapsulation from which the recipient derives it. */
    private record Outbound(Bytes encapsulation, Bytes key) {}

    /** Identifies the key for responses from one sender. */
    private record Inbound(Bytes recipient, Bytes encapsulation) {}

    private final Hash chainId;
    private final LongSupplier nanoTime;
    // by recipient; guarded by this, as are the fields below
    private final Map<Bytes, Outbound> outbound = new HashMap<>();
    private final Map<Inbound, Bytes> inbound = new HashMap<>();
    private Optional<Recipient> own = Optional.empty();
    private long renewedAt;

    ResponseCipher(Hash chainId, LongSupplier nanoTime) {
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

    /** Returns the recipient key for a new request. */
    synchronized Recipient recipient() {
        dropOldKeys();
        if (own.isEmpty()) {
            AsymmetricCipherKeyPair keys = hpke().deriveKeyPair(AesGcm.random(SEED_SIZE));
            byte[] point = ((ECPublicKeyParameters) keys.getPublic()).getQ().getEncoded(false);
            own = Optional.of(new Recipient(keys, Bytes.wrap(point)));
        }
        return own.get();
    }

    /** Returns the encapsulation followed by the encrypted response to the numbered request. */
    Bytes seal(Bytes recipient, long number, Bytes response) {
        Outbound session = outboundTo(recipient);
        byte[] sealed = new AesGcm(session.key().toArray()).seal(number, response.toArray());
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

    /** Decrypts a response; empty unless it was encrypted for this recipient and request number. */
    Optional<Bytes> open(Recipient recipient, long number, Bytes sealed) {
        CanonicalReader in = CanonicalReader.of(sealed);
        try {
            Bytes key = inboundKey(recipient, in.raw("encapsulation", POINT_SIZE));
            byte[] response = in.raw("answer", in.remaining()).toArray();
            return new AesGcm(key.toArray()).open(number, response).map(Bytes::wrap);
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
