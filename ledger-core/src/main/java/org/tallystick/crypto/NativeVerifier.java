package org.tallystick.crypto;

import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Signature;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import org.tallystick.internal.common.crypto.Ed25519Rules;
import org.tallystick.internal.common.crypto.SelfSignedCertificate;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;
import org.tallystick.support.ThrottledLogger;

/**
 * Verifies small numbers of signatures with a native provider, which needs no warm-up, and batches with the reference
 * implementation. The provider checks the cofactorless equation, which implies the cofactored one, so every signature that it
 * accepts is valid. Rejected signatures are rechecked with the reference.
 */
final class NativeVerifier implements SignatureVerifier {
    private static final ThrottledLogger LOG = ThrottledLogger.of(NativeVerifier.class);
    /** Smaller batches barely beat the provider on a warm JVM, and are slower on a cold one. */
    private static final int MIN_BATCH = 16;

    private static final int CACHE_SIZE = 1_024;

    /** An engine retains a buffer as large as its longest message, so it is not cached after a longer one. */
    private static final int MAX_CACHED_MESSAGE_BYTES = 512;

    private final Ed25519Verifier reference = new Ed25519Verifier();
    private final Provider provider;

    /** Direct-mapped cache of engines by key. In a cold JVM, parsing a key costs nearly as much as verifying. */
    private final AtomicReferenceArray<KeyedEngine> engineCache = new AtomicReferenceArray<>(CACHE_SIZE);

    /** Uses the given provider without a self-test. */
    NativeVerifier(Provider provider) {
        this.provider = provider;
    }

    /** Creates a native verifier; throws if the provider fails the self-test. */
    static NativeVerifier of(Provider provider) {
        NativeVerifier verifier = new NativeVerifier(provider);
        PrivateKey signer = PrivateKey.fromSeed(new byte[Ed25519Rules.KEY_SIZE]);
        byte[] message = {1, 2, 3};
        Bytes signature = signer.sign(message);
        boolean good = verifier.accepts(signer.publicKey(), message, signature);
        message[0]++;
        if (!good || verifier.accepts(signer.publicKey(), message, signature)) {
            throw new LedgerException(provider + " verifies signatures incorrectly");
        }
        LOG.info("{} checks single signatures", provider);
        return verifier;
    }

    /** Returns a native verifier, or the reference implementation if the provider cannot be loaded or does not work. */
    static SignatureVerifier orReference(Supplier<Provider> provider) {
        try {
            return of(provider.get());
        } catch (LedgerException e) {
            LOG.info("signatures are checked without a native provider: {}", e.getMessage());
            return new Ed25519Verifier();
        }
    }

    @Override
    public boolean verify(PublicKey key, byte[] message, Bytes signature) {
        return key.scheme() == SignatureScheme.ED25519
                && Ed25519Rules.admissible(key.encoded(), signature)
                && (accepts(key, message, signature) || reference.verify(key, message, signature));
    }

    @Override
    public boolean[] verifyAll(List<SignatureCheck> checks) {
        return checks.size() >= MIN_BATCH ? reference.verifyAll(checks) : SignatureVerifier.super.verifyAll(checks);
    }

    /** Returns whether the provider accepts the signature; any error counts as a rejection. */
    private boolean accepts(PublicKey key, byte[] message, Bytes signature) {
        try {
            int place = slotOf(key);
            KeyedEngine own = engineFor(key, engineCache.getAndSet(place, null));
            own.engine().update(message);
            boolean accepted = own.engine().verify(signature.toArray());
            if (accepted && message.length <= MAX_CACHED_MESSAGE_BYTES) {
                engineCache.set(place, own);
            }
            return accepted;
        } catch (GeneralSecurityException | RuntimeException | LinkageError e) {
            return false; // e.g. the key is not a curve point. The engine's state is unknown, so it is not reused
        }
    }

    static int slotOf(PublicKey key) {
        return Math.floorMod(key.hashCode(), CACHE_SIZE);
    }

    /** @param last the previous entry of the key's cache slot, or null */
    private KeyedEngine engineFor(PublicKey key, KeyedEngine last) throws GeneralSecurityException {
        if (last != null && last.key().equals(key.encoded())) {
            return last;
        }
        Signature engine = last == null ? Signature.getInstance(NativeProvider.ALGORITHM, provider) : last.engine();
        Bytes encoded = key.encoded().compact(); // a view would keep a whole block alive
        engine.initVerify(new UnparsedKey(encoded));
        return new KeyedEngine(encoded, engine);
    }

    /** An engine initialised for a key. It is owned by the thread that removed it from the cache. */
    private record KeyedEngine(Bytes key, Signature engine) {}

    /** The provider reads only the encoding of a key, so the JDK need not parse that first. */
    private record UnparsedKey(Bytes key) implements java.security.PublicKey {
        @Override
        public String getAlgorithm() {
            return "EdDSA";
        }

        @Override
        public String getFormat() {
            return "X.509";
        }

        @Override
        public byte[] getEncoded() {
            return SelfSignedCertificate.keySpec(key.toArray()).getEncoded();
        }
    }
}
