package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.Parameters;
import org.tallystick.model.Validator;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.Claim;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.testkit.CanonicalForm;

/** Proofs with true signatures, judged from a genesis and from checkpoints. */
class LightClientTest {
    private static final ProofChainFixture FIXTURE = new ProofChainFixture(3);
    private static final Function<Parameters, FinalityVerifier> FINALITY = new BftEngine()::finalityVerifier;
    private final LightClient client = LightClient.of(FIXTURE.genesis, FINALITY);

    private static VerificationResult.Verified verified(VerificationResult verdict) {
        assertThat(verdict).isInstanceOf(VerificationResult.Verified.class);
        return (VerificationResult.Verified) verdict;
    }

    private void assertRejected(Proof proof, Reason reason) {
        assertThat(client.verify(proof))
                .isInstanceOfSatisfying(
                        VerificationResult.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(reason));
    }

    @Test
    void everyKindOfProofIsVerifiedFromItsFile() {
        for (Proof proof : FIXTURE.everyKind()) {
            VerificationResult.Verified verdict = verified(client.verify(proof.toBytes()));
            assertThat(verdict.proof()).isEqualTo(proof);
            assertThat(verdict.attestors()).extracting(Validator::name).hasSize(3);
        }
    }

    @Test
    @Tag("slow")
    void fileIsCanonical() throws MalformedException {
        CanonicalForm<Proof> form = new CanonicalForm<>(Proof::toBytes, Proof::read);
        Random random = new Random(1);
        for (Proof proof : FIXTURE.everyKind()) {
            form.check(proof, random);
        }
        CanonicalForm<Checkpoint> checkpoints = new CanonicalForm<>(Checkpoint::toBytes, Checkpoint::read);
        checkpoints.check(Checkpoint.of(FIXTURE.genesis), random);
    }

    @Test
    void changedValidatorsAreFollowedFromGenesisAndFromACheckpoint() {
        VerificationResult.Verified first = verified(client.verify(FIXTURE.block(6)));
        assertThat(first.attestors())
                .extracting(Validator::name)
                .containsExactly("validator-1", "validator-2", "validator-3");
        LightClient later = LightClient.at(first.checkpoint(), FINALITY);
        Proof whole = FIXTURE.block(11);
        Proof shorter =
                new Proof(FIXTURE.steps(1, 2), whole.attested(), whole.certificate(), Optional.empty(), List.of());
        assertThat(verified(later.verify(shorter)).checkpoint().config()).isEqualTo(ProofChainFixture.config(2));
        assertThat(verified(later.verify(whole)).proof())
                .as("begins before what is trusted")
                .isEqualTo(shorter);
        assertRejected(shorter, Reason.NOT_FROM_HERE);
    }

    @Test
    void checkpointDoesNotGoBack() {
        Checkpoint at3 = verified(client.verify(FIXTURE.block(3))).checkpoint();
        assertThat(verified(LightClient.at(at3, FINALITY).verify(FIXTURE.block(2)))
                        .checkpoint())
                .isEqualTo(at3);
    }

    @Test
    void aQuorumIsNeededAndItsVotesMustBeFinal() {
        BlockHeader header = FIXTURE.headers.get(2);
        LedgerConfig config = ProofChainFixture.config(0);
        List<Bytes> bad = List.of(
                FIXTURE.certificate(2, 0, 1),
                FIXTURE.certificate(header, 0, config, VoteKind.NOTARIZE, 0, 1, 2),
                FIXTURE.certificate(header, 1, config, VoteKind.FINALIZE, 0, 1, 2),
                FIXTURE.certificate(header, 0, ProofChainFixture.config(1), VoteKind.FINALIZE, 0, 1, 2),
                FIXTURE.certificate(3, 0, 1, 2),
                Bytes.EMPTY);
        for (Bytes certificate : bad) {
            assertRejected(
                    new Proof(List.of(), header, certificate, Optional.empty(), List.of()), Reason.BAD_CERTIFICATE);
        }
        assertThat(verified(client.verify(new Proof(
                                List.of(), header, FIXTURE.certificate(2, 0, 1, 2, 3), Optional.empty(), List.of())))
                        .attestors())
                .hasSize(4);
    }

    @Test
    void validatorsThatNobodyNamedAreRejected() {
        EpochTransition step = FIXTURE.steps(0, 1).get(0);
        EpochTransition forged = new EpochTransition(step.last(), step.certificate(), ProofChainFixture.config(2));
        EpochTransition notLast = new EpochTransition(
                FIXTURE.headers.get(3), FIXTURE.certificate(3, 0, 1, 2), ProofChainFixture.config(1));
        Proof proof = FIXTURE.block(6);
        for (EpochTransition bad : List.of(forged, notLast)) {
            assertRejected(
                    new Proof(List.of(bad), proof.attested(), proof.certificate(), Optional.empty(), List.of()),
                    Reason.BAD_STEP);
        }
    }

    @Test
    void anotherLedgerIsNamed() {
        LightClient other = LightClient.at(
                new Checkpoint(Hash.ZERO, 0, Hash.ZERO, client.trusted().config()), FINALITY);
        assertThat(other.verify(FIXTURE.block(1)))
                .isInstanceOfSatisfying(
                        VerificationResult.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(Reason.OTHER_LEDGER));
    }

    @Test
    void attestedBlockOtherThanTheTrustedOneIsAContradiction() {
        Checkpoint wrong = new Checkpoint(
                client.trusted().chainId(),
                2,
                Hash.fromHex("11".repeat(32)),
                client.trusted().config());
        LightClient misled = LightClient.at(wrong, FINALITY);
        for (Proof proof : List.of(FIXTURE.block(2), FIXTURE.of(4, Optional.of(FIXTURE.ancestor(2, 4)), List.of()))) {
            assertThat(misled.verify(proof))
                    .isInstanceOfSatisfying(
                            VerificationResult.Rejected.class,
                            rejected -> assertThat(rejected.reason()).isEqualTo(Reason.CONTRADICTION));
        }
        Checkpoint beyond = new Checkpoint(
                client.trusted().chainId(),
                5,
                Hash.fromHex("11".repeat(32)),
                client.trusted().config());
        assertThat(LightClient.at(beyond, FINALITY).verify(FIXTURE.block(6)))
                .as("the epoch of the trusted block ended below it")
                .isInstanceOfSatisfying(
                        VerificationResult.Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(Reason.CONTRADICTION));
    }

    @Test
    void claimsOfOneBlockDoNotHoldForAnother() {
        assertRejected(FIXTURE.of(3, Optional.empty(), List.of(FIXTURE.ended(2, 0))), Reason.BAD_CLAIM);
        assertRejected(FIXTURE.of(4, Optional.of(FIXTURE.ancestor(1, 3)), List.of()), Reason.BAD_ANCESTOR);
        assertRejected(FIXTURE.of(3, Optional.of(FIXTURE.ancestor(3, 4)), List.of()), Reason.BAD_ANCESTOR);
        assertRejected(FIXTURE.of(4, Optional.empty(), List.of(FIXTURE.continues(2, 3))), Reason.BAD_CLAIM);
        Claim.Held held = (Claim.Held) FIXTURE.held();
        Claim.Held absent = (Claim.Held) FIXTURE.absent();
        List<Claim> lies = List.of(
                new Claim.Held(held.space(), held.key(), Optional.of(Bytes.EMPTY), held.proof()),
                new Claim.Held(held.space(), held.key(), Optional.empty(), absent.proof()),
                new Claim.Held("other", held.key(), held.value(), held.proof()));
        lies.forEach(lie -> assertRejected(FIXTURE.of(3, Optional.empty(), List.of(lie)), Reason.BAD_CLAIM));
    }

    @Test
    void stepsOutOfOrderOrTwiceAreRejected() {
        Proof proof = FIXTURE.block(11);
        List<EpochTransition> reversed = new ArrayList<>(proof.steps());
        Collections.reverse(reversed);
        List<EpochTransition> twice = new ArrayList<>(proof.steps());
        twice.add(1, twice.get(0));
        for (List<EpochTransition> steps : List.of(reversed, twice)) {
            assertRejected(
                    new Proof(steps, proof.attested(), proof.certificate(), Optional.empty(), List.of()),
                    Reason.NOT_FROM_HERE);
        }
        assertThat(ConfigCodec.hash(ProofChainFixture.config(0)))
                .isNotEqualTo(ConfigCodec.hash(ProofChainFixture.config(1)));
    }
}
