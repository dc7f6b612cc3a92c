package org.tallystick.anchor.internal;

import java.nio.ByteBuffer;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.params.MLDSAParameters;
import org.bouncycastle.crypto.params.MLDSAPrivateKeyParameters;
import org.bouncycastle.crypto.params.MLDSAPublicKeyParameters;
import org.bouncycastle.crypto.params.ParametersWithContext;
import org.bouncycastle.crypto.params.ParametersWithRandom;
import org.bouncycastle.crypto.signers.MLDSASigner;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.internal.common.crypto.JdkProvider;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/**
 * An ML-DSA-44 (FIPS 204) checkpoint signature as specified by C2SP tlog-cosignature: an 8-byte timestamp followed by 2,420
 * bytes. A private key is represented by its 32-byte seed, the only format that all libraries can read.
 */
public final class MlDsaCosignature {
    /** The signature type, which key ids and verifier keys begin with. */
    public static final int TYPE = 0x06;

    public static final int SEED_BYTES = 32;
    public static final int PUBLIC_KEY_BYTES = 1312;
    public static final int SIGNATURE_BYTES = Long.BYTES + 2420;

    private static final Bytes LABEL = Bytes.utf8("subtree/v1\n\0");
    private static final int MAX_NAME_BYTES = 255;

    private MlDsaCosignature() {}

    /** Derives the public key from a seed. */
    public static Bytes publicKey(byte[] seed) {
        return Bytes.wrap(privateKey(seed).getPublicKey());
    }

    /**
     * Signs a checkpoint.
     *
     * @param time in seconds since 1970
     * @return the bytes after the key id in the note's signature line
     */
    public static Bytes sign(byte[] seed, String name, long time, String origin, long size, Hash root) {
        byte[] message = message(name, time, origin, size, root);
        MLDSASigner signer = new MLDSASigner();
        signer.init(true, new ParametersWithRandom(privateKey(seed), JdkProvider.random()));
        signer.update(message, 0, message.length);
        try {
            return new CanonicalWriter(SIGNATURE_BYTES)
                    .u64(time)
                    .raw(Bytes.wrap(signer.generateSignature()))
                    .toBytes();
        } catch (CryptoException e) {
            throw new IllegalStateException("ML-DSA could not sign with a valid key", e);
        }
    }

    /** Verifies a checkpoint signature (the bytes after the key id) for the given key and name. Never throws. */
    public static boolean verify(Bytes publicKey, String name, String origin, long size, Hash root, Bytes signature) {
        if (signature.size() != SIGNATURE_BYTES || !fits(name) || !fits(origin) || size < 0) {
            return false;
        }
        ByteBuffer bytes = ByteBuffer.wrap(signature.toArray());
        long time = bytes.getLong();
        byte[] plain = new byte[bytes.remaining()];
        bytes.get(plain);
        return time >= 0
                && verifyPlain(publicKey.toArray(), message(name, time, origin, size, root), new byte[0], plain);
    }

    /** ML-DSA.Verify from FIPS 204. Cosignatures use an empty context. */
    static boolean verifyPlain(byte[] publicKey, byte[] message, byte[] context, byte[] signature) {
        if (publicKey.length != PUBLIC_KEY_BYTES) {
            return false;
        }
        try {
            MLDSAPublicKeyParameters key = new MLDSAPublicKeyParameters(MLDSAParameters.ml_dsa_44, publicKey);
            MLDSASigner verifier = new MLDSASigner();
            verifier.init(false, new ParametersWithContext(key, context));
            verifier.update(message, 0, message.length);
            return verifier.verifySignature(signature);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Encodes the {@code cosigned_message} structure for the subtree starting at 0. */
    private static byte[] message(String name, long time, String origin, long size, Hash root) {
        if (!fits(name) || !fits(origin)) {
            throw new IllegalArgumentException("ML-DSA signs a name and an origin of 1 to 255 bytes");
        }
        return new CanonicalWriter(256)
                .raw(LABEL)
                .u8(Bytes.utf8(name).size())
                .raw(Bytes.utf8(name))
                .u64(time)
                .u8(Bytes.utf8(origin).size())
                .raw(Bytes.utf8(origin))
                .u64(0)
                .u64(size)
                .hash(root)
                .toArray();
    }

    private static boolean fits(String name) {
        return !name.isEmpty() && Bytes.utf8(name).size() <= MAX_NAME_BYTES;
    }

    private static MLDSAPrivateKeyParameters privateKey(byte[] seed) {
        if (seed.length != SEED_BYTES) {
            throw new IllegalArgumentException("the seed of an ML-DSA key has 32 bytes, not " + seed.length);
        }
        return new MLDSAPrivateKeyParameters(MLDSAParameters.ml_dsa_44, seed);
    }
}
