package org.tallystick.ballot.internal.record;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.internal.FactorClaim;
import org.tallystick.ballot.contract.internal.SigmaProof;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.contract.group.Group;
import org.tallystick.contract.group.Group.Scalar;
import org.tallystick.model.Bytes;

/** Claims of a trustee whose share is 7, about alphas that are the generator times 2 and 3. */
class FactorClaimTest {
    /** {@code ledger.test.mjs} has the same. */
    private static final String PROOF = "007c631aa565c95ddbe7071d7a6fcdf63a05526eddcd3989058c7d535349d98d"
            + "0c994a457a377e6efcaece31a6f15e447eb9b8d6925b0a17313af5d315f0e117";

    private final Group group = Group.unmetered();
    private final FactorClaim right = claim("print", 7, 2, 14, 3, 21);

    private FactorClaim claim(String fingerprint, long... logarithms) {
        List<Bytes> words = group.encode(LongStream.of(logarithms)
                .mapToObj(number -> group.multiply(group.generator(), group.scalar(number)))
                .toList());
        return new FactorClaim(group, fingerprint, Words.join(words));
    }

    private Bytes prove(FactorClaim claim) {
        Scalar nonce = group.scalar(5);
        List<Bytes> commitments =
                group.encode(List.of(group.multiply(group.generator(), nonce), group.multiply(claim.base(), nonce)));
        Scalar challenge = SigmaProof.challenge(group, claim.prefix(), commitments);
        return new SigmaProof(challenge, group.subtract(nonce, group.multiply(group.scalar(7), challenge))).toBytes();
    }

    @Test
    void aProofHoldsForItsOwnClaimAndElectionAlone() {
        Bytes proof = prove(right);

        assertThat(proof.toHex()).isEqualTo(PROOF);
        assertThat(right.isProvedBy(proof)).isTrue();
        assertThat(List.of(claim("other", 7, 2, 14, 3, 21), claim("print", 7, 3, 21, 2, 14), claim("print", 7, 2, 14)))
                .noneMatch(other -> other.isProvedBy(proof));
    }

    @Test
    void aWrongFactorHasNoProofEvenIfAnotherMakesUpForIt() {
        assertThat(List.of(
                        claim("print", 7, 2, 15, 3, 21),
                        claim("print", 7, 2, 14, 3, 22),
                        claim("print", 7, 2, 15, 3, 20),
                        claim("print", 7, 0, 1, 0, -1),
                        claim("print", 8, 2, 14, 3, 21)))
                .noneMatch(wrong -> wrong.isProvedBy(prove(wrong)));
    }

    @Test
    void otherBytesAreNoProof() {
        assertThat(List.of("", PROOF + "00", "00".repeat(64), "ff".repeat(64)))
                .noneMatch(hex -> right.isProvedBy(Bytes.fromHex(hex)));
    }
}
