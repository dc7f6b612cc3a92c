package org.tallystick.crypto;

import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Signature;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.crypto.Ed25519Rules;
import org.tallystick.internal.crypto.Ed25519Verifier;
import org.tallystick.internal.crypto.JdkProvider;
import org.tallystick.internal.crypto.SelfSignedCertificate;
import org.tallystick.internal.crypto.ed25519.Pool;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;

/**
 * Gives single signatures to a native provider, which is fast from the first call, and batches to the reference. The
 * provider checks the equation without the cofactor, which implies the one with it: what it accepts is good. What it
 * rejects is put to the reference.
 */
final class NativeVerifier implements SignatureVerifier {
    private static final Logger LOG = LoggerFactory.getLogger(NativeVerifier.class);
    private static final int IDLE = 16;
    private static final int BATCH = 4;

    private final Ed25519Verifier reference = new Ed25519Verifier();
    private final Pool<Tools> tools;

    /** With a given provider, which is not tested. */
    NativeVerifier(Provider provider) {
        tools = new Pool<>(IDLE, () -> new Tools(provider));
    }

    /** Verifies with a provider, once that has told a good signature from a bad one; throws when it does not. */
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

    /** The same, or the reference alone when the provider cannot be loaded, or does not work. */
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
        return checks.size() >= BATCH ? reference.verifyAll(checks) : SignatureVerifier.super.verifyAll(checks);
    }

    /** Whether the provider accepts; any trouble that it has counts as a no. */
    private boolean accepts(PublicKey key, byte[] message, Bytes signature) {
        try {
            Tools own = tools.take();
            own.signature.initVerify(own.keys.generatePublic(
                    SelfSignedCertificate.keySpec(key.encoded().toArray())));
            own.signature.update(message);
            boolean accepted = own.signature.verify(signature.toArray());
            tools.give(own);
            return accepted;
        } catch (GeneralSecurityException | RuntimeException | LinkageError e) {
            return false; // such as a key that is no point. The tools are in an unknown state, and are not used again
        }
    }

    /** What one thread needs. */
    private static final class Tools {
        private final Signature signature;
        private final KeyFactory keys;

        Tools(Provider provider) {
            try {
                signature = Signature.getInstance(NativeProvider.ALGORITHM, provider);
                keys = KeyFactory.getInstance(NativeProvider.ALGORITHM, JdkProvider.EC.get()); // the provider has none
            } catch (NoSuchAlgorithmException e) {
                throw new LedgerException("the native signature provider has no Ed25519", e);
            }
        }
    }
}
