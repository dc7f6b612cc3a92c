package org.tallystick.crypto;

import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Signature;
import org.tallystick.internal.common.crypto.Ed25519Rules;
import org.tallystick.internal.common.crypto.SelfSignedCertificate;
import org.tallystick.internal.common.crypto.ed25519.Pool;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.PublicKey;
import org.tallystick.support.ThrottledLogger;

/**
 * Signer backed by a native provider. Its signatures are identical to the key's own, since Ed25519 is deterministic (RFC 8032,
 * section 5.1.6). Like BouncyCastle, the provider is trusted to run in constant time. It derives the public key from the seed
 * itself, so no caller can substitute another. Each key is self-tested before use. If the provider fails, signing falls back to
 * the key. Thread-safe.
 *
 * <p>The JDK's and the provider's key objects also contain the seed for this object's lifetime, and cannot be wiped. As with
 * {@link PrivateKey}, the seed stays in process memory.
 */
final class NativeSigner implements Signer {
    private static final ThrottledLogger LOG = ThrottledLogger.of(NativeSigner.class);
    private static final int MAX_IDLE_ENGINES = 2;

    /** Too short for any {@link SigningDomain}, so that its signature cannot be reused. */
    private static final byte[] SELF_TEST_MESSAGE = {1, 2, 3};

    private final PrivateKey key;
    private final Pool<Signature> idle;

    private NativeSigner(PrivateKey key, Provider provider) {
        this.key = key;
        java.security.PrivateKey secret = SelfSignedCertificate.toJca(key.seed(SecretAccess.granted()));
        this.idle = new Pool<>(MAX_IDLE_ENGINES, () -> initialized(provider, secret));
    }

    /** Creates a native signer; throws if the self-test fails. */
    static NativeSigner of(PrivateKey key, Provider provider) {
        NativeSigner signer = new NativeSigner(key, provider);
        byte[] tried;
        try {
            tried = signer.signNatively(SELF_TEST_MESSAGE);
        } catch (GeneralSecurityException | RuntimeException | LinkageError e) {
            throw new LedgerException(provider + " cannot sign: " + e, e);
        }
        if (!key.sign(SELF_TEST_MESSAGE).equals(Bytes.wrap(tried))) {
            throw new LedgerException(provider + " produces incorrect signatures");
        }
        return signer;
    }

    /** Returns a native signer, or the key itself if the provider cannot be loaded or fails the self-test. */
    static Signer orKey(PrivateKey key) {
        try {
            return of(key, NativeProvider.loadIfHarmless());
        } catch (LedgerException e) {
            LOG.debug("signing without a native provider: {}", e.getMessage());
            return key;
        }
    }

    @Override
    public PublicKey publicKey() {
        return key.publicKey();
    }

    @Override
    public Bytes sign(byte[] message) {
        try {
            return Bytes.wrap(signNatively(message));
        } catch (GeneralSecurityException | RuntimeException | LinkageError e) {
            return key.sign(message); // e.g. the message is too long for the provider
        }
    }

    private byte[] signNatively(byte[] message) throws GeneralSecurityException {
        Signature own = idle.acquire();
        own.update(message);
        byte[] signature = own.sign(); // also resets the engine for the next message
        if (signature.length != Ed25519Rules.SIGNATURE_SIZE) {
            throw new GeneralSecurityException("a signature of " + signature.length + " bytes");
        }
        idle.release(own); // not returned to the pool after an error, as its state is then unknown
        return signature;
    }

    private static Signature initialized(Provider provider, java.security.PrivateKey secret) {
        try {
            Signature signature = Signature.getInstance(NativeProvider.ALGORITHM, provider);
            signature.initSign(secret);
            return signature;
        } catch (GeneralSecurityException e) {
            throw new LedgerException("the native signature provider rejects an Ed25519 key", e);
        }
    }

    /** Includes only the public key. */
    @Override
    public String toString() {
        return "native signer of " + publicKey();
    }
}
