package org.tallystick.ballot.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;

class ProvingKeyTest {
    private final Group group = Group.unmetered();
    private final TrusteeSeed seed = FakeTrustees.seed(1, 1);

    /** Two proofs with one nonce would give the key away. */
    @Test
    void usesNoNonceTwice() {
        ProvingKey key = new ProvingKey(seed, SecretScalar.of(5));
        ProvingKey other = new ProvingKey(seed, SecretScalar.of(6));
        Bytes generator = group.encode(group.generator());

        assertThat(List.of(
                        commitment(key, key.prove("a"), 0),
                        commitment(key, key.prove("b"), 0),
                        commitment(other, other.prove("a"), 0),
                        commitment(key, key.multiplyAndProve(generator, "a"), 1),
                        commitment(key, key.multiplyAndProve(generator, "b"), 1),
                        commitment(other, other.multiplyAndProve(generator, "a"), 1),
                        commitment(key, key.multiplyAndProve(other.publicKey(), "a"), 1)))
                .doesNotHaveDuplicates();
    }

    @Test
    void multipliesTheIdentityOfAnEmptyTally() {
        Bytes identity = group.encode(group.identity());

        assertThat(Words.at(new ProvingKey(seed, SecretScalar.of(5)).multiplyAndProve(identity, "a"), 0))
                .isEqualTo(identity);
    }

    private Group.Element commitment(ProvingKey key, Bytes message, int proofAt) {
        SigmaProof proof = SigmaProof.read(group, message, proofAt).orElseThrow();
        return group.combine(
                group.generator(),
                proof.response(),
                group.element(key.publicKey()).orElseThrow(),
                proof.challenge());
    }
}
