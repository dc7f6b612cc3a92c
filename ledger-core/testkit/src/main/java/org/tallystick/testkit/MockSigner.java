package org.tallystick.testkit;

import java.security.MessageDigest;
import java.util.Arrays;
import org.tallystick.crypto.Sha256;
import org.tallystick.crypto.Signer;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.PublicKey;
import org.tallystick.model.SignatureScheme;
import org.tallystick.support.Experimental;

/**
 * An insecure signer, about a hundred times faster than Ed25519; anyone can forge its signatures. For simulations of thousands
 * of clusters, where signatures only have to distinguish senders and messages. Use with {@link MockVerifier}. Thread-safe.
 */
@Experimental
public final class MockSigner implements Signer {
    private static final ThreadLocal<MessageDigest> DIGEST = ThreadLocal.withInitial(Sha256::digest);

    private final PublicKey publicKey;

    private MockSigner(PublicKey publicKey) {
        this.publicKey = publicKey;
    }

    /** Returns a signer for any public key. */
    public static MockSigner of(PublicKey publicKey) {
        return new MockSigner(publicKey);
    }

    /** Returns a signer whose key is derived deterministically from a number. */
    public static MockSigner numbered(long number) {
        byte[] encoded = Sha256.hash(Bytes.utf8("mock key " + number)).toArray();
        return new MockSigner(new PublicKey(SignatureScheme.ED25519, Bytes.wrap(encoded)));
    }

    @Override
    public PublicKey publicKey() {
        return publicKey;
    }

    @Override
    public Bytes sign(byte[] message) {
        return Bytes.wrap(signature(publicKey, message));
    }

    /** SHA-256 of the key and the message, twice. */
    static byte[] signature(PublicKey key, byte[] message) {
        MessageDigest digest = DIGEST.get();
        key.encoded().updateDigest(digest);
        byte[] half = digest.digest(message);
        byte[] whole = Arrays.copyOf(half, 2 * Hash.SIZE);
        System.arraycopy(half, 0, whole, Hash.SIZE, Hash.SIZE);
        return whole;
    }
}
