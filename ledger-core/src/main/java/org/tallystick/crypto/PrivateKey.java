package org.tallystick.crypto;

import java.security.SecureRandom;
import java.util.Base64;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.bouncycastle.crypto.CryptoServicesRegistrar;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.jspecify.annotations.Nullable;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;

/**
 * An Ed25519 private key (RFC 8032): a 32-byte seed and the derived public key. Immutable and thread-safe. The seed is exposed
 * only through {@link SecretAccess}, never by {@link #toString()}. Equality is by identity, so comparisons cannot leak the
 * secret through timing.
 */
public final class PrivateKey implements Signer {
    /** The number of bytes in a seed. */
    public static final int SEED_SIZE = Ed25519.SECRET_KEY_SIZE;

    static {
        JdkProvider.requireLogging(); // a host generates or loads its keys before opening a node
        // BouncyCastle stores defaults in a thread-local of the first thread that uses it. On a server thread, that
        // would leak the class loader of a redeployed application.
        CryptoServicesRegistrar.clearThreadProperty(CryptoServicesRegistrar.Property.DSA_DEFAULT_PARAMS);
        CryptoServicesRegistrar.clearThreadProperty(CryptoServicesRegistrar.Property.DH_DEFAULT_PARAMS);
    }

    private final byte[] seed;
    private final byte[] encodedPublicKey;
    private final PublicKey publicKey;
    private volatile @Nullable Signer fastestSigner; // cached, since creating one costs several signatures

    private PrivateKey(byte[] ownedSeed) {
        this.seed = ownedSeed;
        this.encodedPublicKey = new byte[Ed25519.PUBLIC_KEY_SIZE];
        Ed25519.generatePublicKey(ownedSeed, 0, encodedPublicKey, 0);
        this.publicKey = new PublicKey(SignatureScheme.ED25519, Bytes.copyOf(encodedPublicKey));
    }

    /** Generates a key from 32 random bytes. */
    public static PrivateKey generate(SecureRandom random) {
        byte[] seed = new byte[SEED_SIZE];
        random.nextBytes(seed);
        return new PrivateKey(seed);
    }

    /**
     * Derives a key deterministically from a seed, which is copied.
     *
     * @throws IllegalArgumentException if the seed is not 32 bytes long
     */
    public static PrivateKey fromSeed(byte[] seed) {
        if (seed.length != SEED_SIZE) {
            throw new IllegalArgumentException("an Ed25519 seed has " + SEED_SIZE + " bytes, not " + seed.length);
        }
        return new PrivateKey(seed.clone());
    }

    @Override
    public PublicKey publicKey() {
        return publicKey;
    }

    /** Signs deterministically: the nonce is derived from the seed and the message, never random. */
    @Override
    public Bytes sign(byte[] message) {
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        // The public key is hashed into the signature. Signing with a mismatched one would leak the seed, so callers
        // cannot supply it.
        Ed25519.sign(seed, 0, encodedPublicKey, 0, message, 0, message.length, signature, 0);
        return Bytes.wrap(signature);
    }

    /** Returns a native signer, or this key if there is none. Concurrent first calls may each create one. */
    Signer fastestSigner() {
        Signer signer = fastestSigner;
        if (signer == null) {
            signer = NativeSigner.orKey(this);
            fastestSigner = signer;
        }
        return signer;
    }

    /** A copy of the secret seed, which the caller should overwrite after use. */
    public byte[] seed(SecretAccess.Token token) {
        Objects.requireNonNull(token, "token");
        return seed.clone();
    }

    /** Exports the unencrypted key as PEM (RFC 8410), for OpenSSL and the block explorer. */
    public String toPem(SecretAccess.Token token) {
        byte[] der = Bytes.fromHex("302e020100300506032b657004220420"
                        + Bytes.wrap(seed(token)).toHex())
                .toArray();
        return Stream.of("BEGIN", "END")
                .map(mark -> "-----" + mark + " PRIVATE KEY-----\n")
                .collect(Collectors.joining(Base64.getEncoder().encodeToString(der) + "\n"));
    }

    /** Includes only the public key. */
    @Override
    public String toString() {
        return "private key of " + publicKey;
    }
}
