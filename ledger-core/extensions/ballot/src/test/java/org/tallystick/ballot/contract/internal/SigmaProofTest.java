package org.tallystick.ballot.contract.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Element;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/** Proofs of the private key 7 with the nonce 5. */
class SigmaProofTest {
    private final Group group = Group.unmetered();

    private Element power(long exponent) {
        return group.multiply(group.generator(), group.scalar(exponent));
    }

    private SigmaProof prove(Element... commitments) {
        Scalar challenge = SigmaProof.challenge(group, "text|", group.encode(List.of(commitments)));
        return new SigmaProof(challenge, group.subtract(group.scalar(5), group.multiply(group.scalar(7), challenge)));
    }

    @Test
    void aSignatureHoldsForItsKeyAndText() {
        SigmaProof signature = prove(power(5));

        assertThat(signature.signs(group, power(7), "text|")).isTrue();
        assertThat(signature.signs(group, power(8), "text|")).isFalse();
        assertThat(signature.signs(group, power(7), "other|")).isFalse();
    }

    @Test
    void aProofOfAMultipleHoldsForItsKeyAndProduct() {
        SigmaProof proof = prove(power(5), power(15));

        assertThat(proof.multiplies(group, power(7), power(3), power(21), "text|"))
                .isTrue();
        assertThat(proof.multiplies(group, power(7), power(3), power(22), "text|"))
                .isFalse();
        assertThat(proof.multiplies(group, power(8), power(3), power(21), "text|"))
                .isFalse();
    }

    @Test
    void onlyCanonicalScalarsAreRead() {
        SigmaProof proof = new SigmaProof(group.scalar(0), group.scalar(12));
        Bytes tooLarge = Bytes.fromHex("ff".repeat(Words.SIZE));
        Bytes message = Words.join(List.of(tooLarge, proof.toBytes(), tooLarge));

        assertThat(SigmaProof.read(group, message, 1, 1)).contains(List.of(proof));
        assertThat(SigmaProof.read(group, message, 0)).isEmpty();
        assertThat(SigmaProof.read(group, message, 2)).isEmpty();
        assertThat(SigmaProof.json(group, List.of(proof))).isEqualTo("[{\"challenge\":\"0\",\"response\":\"12\"}]");
    }
}
