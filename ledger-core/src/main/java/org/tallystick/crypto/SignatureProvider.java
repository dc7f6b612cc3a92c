package org.tallystick.crypto;

import org.tallystick.internal.crypto.Ed25519Verifier;
import org.tallystick.model.LedgerException;

/** Selects the implementation for signing and verification. Results are identical; only the speed differs. */
public enum SignatureProvider {
    /** The library's own, on every platform; BouncyCastle's for signing. */
    PORTABLE,
    /**
     * Amazon's Corretto provider for signing and for single signatures, since it needs no warm JVM; the library's own for
     * batches, at which it is faster. Requires AmazonCorrettoCryptoProvider, in the variant for the platform, on the class
     * path. Loading it takes some tenths of a second, and starts threads of its own that last as long as the JVM.
     */
    NATIVE,
    /** Like {@link #NATIVE} where that is on the class path and works, otherwise {@link #PORTABLE}. */
    AUTO;

    /**
     * Creates a verifier.
     *
     * @throws LedgerException when it is {@link #NATIVE} and that is unavailable or does not work
     */
    public SignatureVerifier verifier() {
        return switch (this) {
            case PORTABLE -> new Ed25519Verifier();
            case NATIVE -> NativeVerifier.of(NativeProvider.load());
            case AUTO ->
                NativeProvider.isAvailable() ? NativeVerifier.orReference(NativeProvider::load) : new Ed25519Verifier();
        };
    }

    /**
     * Creates a thread-safe signer whose signatures are identical to the key's own. Except for {@link #PORTABLE}, the native
     * provider is loaded eagerly, and holds the secret in its own memory for the signer's lifetime.
     *
     * @throws LedgerException when it is {@link #NATIVE} and that is unavailable or does not work
     */
    public Signer signer(PrivateKey key) {
        return switch (this) {
            case PORTABLE -> key;
            case NATIVE -> NativeSigner.of(key, NativeProvider.load());
            case AUTO -> NativeProvider.isAvailable() ? NativeSigner.orKey(key) : key;
        };
    }
}
