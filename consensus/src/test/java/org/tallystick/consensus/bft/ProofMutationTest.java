package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.CanonicalWriter;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.proof.Claim;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.testkit.CanonicalForm;

/**
 * Nothing but a proof is taken for one. A few thousand mutations with every build; a million with
 * {@code -Dtallystick.proof.mutations=1000000}.
 */
class ProofMutationTest {
    private static final int MUTATIONS = Integer.getInteger("tallystick.proof.mutations", 4_000);

    private final ProofChainFixture fixture = new ProofChainFixture(3);
    private final LightClient client = LightClient.of(fixture.genesis, new BftEngine()::finalityVerifier);
    private final Random random = new Random(20261121);
    private final Map<Reason, Integer> reasons = new EnumMap<>(Reason.class);

    @Test
    void noMutationOfAProofIsAcceptedAndNoneCrashesTheVerifier() {
        List<Bytes> files = fixture.everyKind().stream().map(Proof::toBytes).toList();
        int identical = 0;
        for (int i = 0; i < MUTATIONS; i++) {
            Bytes file = files.get(i % files.size());
            Bytes mutant = CanonicalForm.mutate(file, random);
            if (mutant.equals(file)) {
                identical++;
            } else {
                VerificationResult verdict = client.verify(mutant);
                assertThat(verdict).as(mutant.toHex()).isInstanceOf(VerificationResult.Rejected.class);
                note((VerificationResult.Rejected) verdict);
            }
        }
        System.out.println(
                MUTATIONS + " mutations: " + identical + " left the file as it was, rejected were " + reasons);
    }

    /** An attacker can recompute the checksum of a modified proof, but cannot make it prove a false claim. */
    @Test
    @Tag("slow")
    void noMutationWithAChecksumThatFitsIsAcceptedUnlessItSaysAnotherTruth() {
        List<Proof> proofs = fixture.everyKind();
        int truths = 0;
        for (int i = 0; i < MUTATIONS; i++) {
            Proof proof = proofs.get(i % proofs.size());
            Bytes unsealed = unsealed(proof.toBytes());
            Bytes mutant = CanonicalForm.mutate(unsealed, random);
            if (mutant.equals(unsealed)) {
                continue;
            }
            VerificationResult verdict = client.verify(sealed(mutant));
            if (verdict instanceof VerificationResult.Rejected rejected) {
                note(rejected);
            } else {
                truths++;
                assertThat(withoutAbsentKeys(((VerificationResult.Verified) verdict).proof()))
                        .as("only the absence of another key may be proven by the same path")
                        .isEqualTo(withoutAbsentKeys(proof));
            }
        }
        System.out.println(MUTATIONS + " mutations with checksums: " + truths
                + " speak of another absent key, rejected were " + reasons);
    }

    private void note(VerificationResult.Rejected rejected) {
        assertThat(rejected.message()).isNotBlank();
        reasons.merge(rejected.reason(), 1, Integer::sum);
    }

    private static Bytes unsealed(Bytes file) {
        return Bytes.copyOf(file.toArray(), 0, file.size() - Hash.SIZE);
    }

    private static Bytes sealed(Bytes unsealed) {
        return new CanonicalWriter(unsealed.size() + Hash.SIZE)
                .raw(unsealed)
                .hash(Sha256.hash(unsealed))
                .toBytes();
    }

    private static List<Object> withoutAbsentKeys(Proof proof) {
        return proof.claims().stream()
                .map(claim -> claim instanceof Claim.Held held && held.value().isEmpty() ? "absent" : claim)
                .toList();
    }
}
