package org.tallystick.testkit;

import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Function;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.SignatureVerifier;
import org.tallystick.crypto.Signer;
import org.tallystick.support.Experimental;

/**
 * The signature scheme of a simulated cluster.
 *
 * @param signers creates a signer from a 32-byte seed
 * @param verifier verifies their signatures
 */
@Experimental
public record SimCrypto(Function<byte[], Signer> signers, SignatureVerifier verifier) {
    /** Fast, insecure mock signatures. */
    public static final SimCrypto MOCK =
            new SimCrypto(seed -> MockSigner.numbered(ByteBuffer.wrap(seed).getLong()), new MockVerifier());

    /** The production signature scheme. */
    public static final SimCrypto ED25519 = new SimCrypto(PrivateKey::fromSeed, new Ed25519Verifier());

    private static final int MACHINES = 2048;

    /** Created lazily; a race is harmless, as both threads derive the same key. */
    private static final AtomicReferenceArray<PrivateKey> NODE_KEYS = new AtomicReferenceArray<>(MACHINES);

    /** The key that identifies a machine's node on the network; the same in all simulations. */
    public static PrivateKey nodeKey(int machine) {
        PrivateKey key = NODE_KEYS.get(machine);
        if (key == null) {
            key = PrivateKey.fromSeed(seed('n', machine));
            NODE_KEYS.set(machine, key);
        }
        return key;
    }

    /** A validator's voting key. */
    public Signer validator(int index) {
        return signers.apply(seed('v', index));
    }

    /** The key of an account. */
    public Signer account(int index) {
        return signers.apply(seed('a', index));
    }

    private static byte[] seed(char purpose, int index) {
        return ByteBuffer.allocate(32).putInt(purpose).putInt(index).array();
    }
}
