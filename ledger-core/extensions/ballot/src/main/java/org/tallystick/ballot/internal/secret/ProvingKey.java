package org.tallystick.ballot.internal.secret;

import org.bouncycastle.util.Arrays;
import org.tallystick.model.Bytes;

/**
 * A private key that generates Schnorr proofs. Signatures, proofs of knowledge and proofs of decryption in Belenios differ only in the
 * text before the commitment. A proof is its challenge and its response, of 32 bytes each. Immutable.
 */
final class ProvingKey {
    private final TrusteeSeed seed;
    private final SecretScalar key;
    private final Bytes publicKey;

    ProvingKey(TrusteeSeed seed, SecretScalar key) {
        this.seed = seed;
        this.key = key;
        publicKey = Bytes.wrap(SecretPoint.generatorTimes(key).encode());
    }

    Bytes publicKey() {
        return publicKey;
    }

    /** Proves knowledge of the key, with the challenge SHA-256(statement A). */
    Bytes prove(String statement) {
        SecretScalar nonce = seed.deriveScalar("proof|" + publicKey.toHex() + "|" + statement);
        return respond(nonce, statement + SecretPoint.generatorTimes(nonce).toHex());
    }

    /** Returns the element multiplied by the key, followed by a proof with the challenge SHA-256(statement A,B). */
    Bytes multiplyAndProve(Bytes element, String statement) {
        SecretScalar nonce = seed.deriveScalar("factor|" + publicKey.toHex() + "|" + element.toHex() + "|" + statement);
        SecretPoint base = SecretPoint.decode(element.toArray());
        String commitments = SecretPoint.generatorTimes(nonce).toHex() + ","
                + base.times(nonce).toHex();
        Bytes proof = respond(nonce, statement + commitments);
        return Bytes.wrap(Arrays.concatenate(base.times(key).encode(), proof.toArray()));
    }

    private Bytes respond(SecretScalar nonce, String hashed) {
        SecretScalar challenge = SecretScalar.reduce(TrusteeSeed.hash(hashed));
        SecretScalar response = nonce.minus(key.times(challenge));
        return Bytes.wrap(Arrays.concatenate(challenge.toBytes(), response.toBytes()));
    }
}
