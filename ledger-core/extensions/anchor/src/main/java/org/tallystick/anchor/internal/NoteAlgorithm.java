package org.tallystick.anchor.internal;

import java.util.Optional;
import java.util.stream.Stream;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.model.Bytes;
import org.tallystick.model.SignatureScheme;

/** The supported signature algorithms of a signed note. */
public enum NoteAlgorithm {
    /** Signs the text itself (c2sp.org/signed-note). */
    ED25519(0x01, SignatureScheme.ED25519.keySize()),

    /** Signs the fields of a checkpoint (c2sp.org/tlog-cosignature), so it cannot sign other text. */
    ML_DSA_44(MlDsaCosignature.TYPE, MlDsaCosignature.PUBLIC_KEY_BYTES);

    private final int type;
    private final int keySize;

    NoteAlgorithm(int type, int keySize) {
        this.type = type;
        this.keySize = keySize;
    }

    /** The algorithm of a verifier key's material; empty for an unknown type or a wrong length. */
    public static Optional<NoteAlgorithm> of(Bytes material) {
        return Stream.of(values())
                .filter(algorithm -> material.size() == 1 + algorithm.keySize && material.get(0) == algorithm.type)
                .findFirst();
    }

    /** Returns the type byte followed by the public key. */
    public Bytes material(Bytes publicKey) {
        return new CanonicalWriter(1 + keySize).u8(type).raw(publicKey).toBytes();
    }
}
