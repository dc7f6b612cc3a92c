package org.tallystick.crypto;

import org.tallystick.model.LedgerException;
import org.tallystick.support.Experimental;

/** Selects the implementation for signing and verification. Results are identical; only the speed differs. */
public enum SignatureProvider {
    /** The library's own implementation, available on all platforms. Signing uses BouncyCastle. */
    PORTABLE,
    /**
     * Uses the Amazon Corretto provider, which needs no JVM warm-up, for signing and single verifications, and the library's
     * faster implementation for batch verification. Requires the platform-specific AmazonCorrettoCryptoProvider on the class
     * path. Loading it takes a few hundred milliseconds and starts threads that run until the JVM exits.
     */
    NATIVE,
    /**
     * Uses {@link #NATIVE} if it is on the class path and works, otherwise {@link #PORTABLE}. It also uses the latter with musl,
     * and if the provider's class loader is replaced at each redeployment, which its threads would keep alive. The log names the
     * choice and the reason.
     */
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
            case AUTO -> NativeVerifier.orReference(NativeProvider::loadIfHarmless);
        };
    }

    /**
     * Creates a thread-safe signer whose signatures are identical to the key's own. Except for {@link #PORTABLE}, the native
     * provider is loaded eagerly, and holds the secret in its own memory for the key's lifetime. A remote client
     * does not load the provider by itself, since its threads would outlive the client; pass it this signer instead.
     *
     * @throws LedgerException when it is {@link #NATIVE} and that is unavailable or does not work
     */
    public Signer signer(PrivateKey key) {
        return switch (this) {
            case PORTABLE -> key;
            case NATIVE ->
                key.fastestSigner() instanceof NativeSigner ready ? ready : NativeSigner.of(key, NativeProvider.load());
            case AUTO -> key.fastestSigner();
        };
    }

    /** Whether a signer is a {@link PrivateKey}, or a result of {@link #signer}. Its signatures are always valid. */
    @Experimental
    public static boolean isInMemory(Signer signer) {
        return signer instanceof PrivateKey || signer instanceof NativeSigner;
    }
}
