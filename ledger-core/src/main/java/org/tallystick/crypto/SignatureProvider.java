package org.tallystick.crypto;

import org.tallystick.internal.crypto.Ed25519Verifier;
import org.tallystick.model.LedgerException;

/** The implementation that verifies and makes signatures. Results are identical; only the speed differs. */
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
     * Makes a verifier.
     *
     * @throws LedgerException when it is {@link #NATIVE} and that is not there or does not work
     */
    public SignatureVerifier verifier() {
        return switch (this) {
            case PORTABLE -> new Ed25519Verifier();
            case NATIVE -> NativeVerifier.of(NativeProvider.load());
            case AUTO ->
                NativeProvider.isThere() ? NativeVerifier.orReference(NativeProvider::load) : new Ed25519Verifier();
        };
    }

    /**
     * Makes a signer for one key, which signs as the key itself does: byte for byte, and from any thread. Unless it is
     * {@link #PORTABLE} the native provider is loaded at once, and keeps the secret in its own memory as long as the
     * signer is there.
     *
     * @throws LedgerException when it is {@link #NATIVE} and that is not there or does not work
     */
    public Signer signer(PrivateKey key) {
        return switch (this) {
            case PORTABLE -> key;
            case NATIVE -> NativeSigner.of(key, NativeProvider.load());
            case AUTO -> NativeProvider.isThere() ? NativeSigner.orKey(key) : key;
        };
    }
}
