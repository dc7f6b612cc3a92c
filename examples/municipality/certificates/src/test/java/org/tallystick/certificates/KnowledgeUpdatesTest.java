package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Parameters;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.testkit.MockSigner;

/**
 * How {@link CertificateRegistrySnapshot#updatedBy} follows epochs and checkpoints. All blocks have the same recorded state. Every
 * certificate counts, as if the forger had the keys of all epochs; only the chain of configurations tells the branches apart.
 */
class KnowledgeUpdatesTest {
    private static final Epoch FIRST =
            new Epoch(new LedgerConfig(new ValidatorSet(0, validators("first")), Parameters.DEFAULT), List.of());

    private static Proof recorded;

    private final Epoch second = FIRST.endAt(10, "second");
    private final Epoch third = second.endAt(20, "third");
    private final Epoch fourth = third.endAt(30, "fourth");
    private final LightClient fromGenesis = FIRST.trustedAt(0);

    /** An epoch, with the steps that lead to it from the genesis. */
    private record Epoch(LedgerConfig config, List<EpochTransition> steps) {
        Epoch endAt(long height, String successor) {
            LedgerConfig next = config.next(validators(successor));
            List<EpochTransition> all = new ArrayList<>(steps);
            all.add(new EpochTransition(header(height, next), Bytes.EMPTY, next));
            return new Epoch(next, all);
        }

        Bytes file(long height) {
            return fileSince(FIRST, height);
        }

        /** A file that lacks the steps before an epoch. */
        Bytes fileSince(Epoch known, long height) {
            List<EpochTransition> later = steps.subList(known.steps().size(), steps.size());
            return new Proof(later, header(height, config), Bytes.EMPTY, Optional.empty(), recorded.claims()).toBytes();
        }

        LightClient trustedAt(long height) {
            return trustedAt(height, HeaderCodec.hash(header(height, config)));
        }

        LightClient trustedAt(long height, Hash block) {
            return LightClient.at(
                    new Checkpoint(Delft.CHAIN, height, block, config),
                    parameters -> (chain, validators, header, hash, certificate, signatures) -> true);
        }

        private BlockHeader header(long height, LedgerConfig next) {
            return new BlockHeader(
                    Delft.CHAIN,
                    height,
                    Hash.ZERO,
                    height,
                    config.validators().get(0).key(),
                    0,
                    Hash.ZERO,
                    Hash.ZERO,
                    recorded.subject().stateRoot(),
                    Hash.ZERO,
                    ConfigCodec.hash(config),
                    ConfigCodec.hash(next),
                    Bytes.EMPTY);
        }
    }

    @BeforeAll
    static void readState() throws Exception {
        JsonNode cases = JsonText.parse(Files.readAllBytes(Path.of("src/test/resources/cases.json")));
        recorded = Proof.read(Bytes.fromHex(Jws.member(cases, "olderKnowledge").text()));
    }

    private static List<Validator> validators(String name) {
        return List.of(new Validator(name, key(name + " votes"), new NodeId(key(name))));
    }

    private static PublicKey key(String name) {
        return MockSigner.numbered(name.hashCode()).publicKey();
    }

    private CertificateRegistrySnapshot knowing(Bytes file) throws MalformedException {
        return CertificateRegistrySnapshot.verify(fromGenesis, file);
    }

    private static void assertRejects(CertificateRegistrySnapshot known, LightClient client, Bytes file) {
        assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> known.updatedBy(client, file));
    }

    @Test
    void onlyAHigherBlockIsAnUpdate() throws MalformedException {
        CertificateRegistrySnapshot known = knowing(second.file(15));

        assertThat(known.updatedBy(fromGenesis, second.file(14))).isSameAs(known);
        assertThat(known.updatedBy(fromGenesis, second.file(15))).isSameAs(known);
        assertThat(known.updatedBy(fromGenesis, second.file(16)).height()).isEqualTo(16);
    }

    @Test
    void replacedValidatorsMakeNoUpdateHoweverFarTheyContinue() throws MalformedException {
        CertificateRegistrySnapshot known = knowing(FIRST.file(5)).updatedBy(fromGenesis, second.file(15));
        Epoch forged = FIRST.endAt(10, "forger");

        assertRejects(known, fromGenesis, FIRST.file(99));
        assertRejects(known, fromGenesis, forged.file(99));
        assertRejects(known, fromGenesis, forged.endAt(20, "third").file(99));
    }

    @Test
    void noTrueCheckpointWithdrawsKnowledgeWhoseFilesHadOneStepEach() throws MalformedException {
        CertificateRegistrySnapshot known = knowing(second.file(15))
                .updatedBy(fromGenesis, third.fileSince(second, 25))
                .updatedBy(fromGenesis, fourth.fileSince(third, 35))
                .updatedBy(fromGenesis, fourth.fileSince(fourth, 36));

        for (LightClient told :
                List.of(FIRST.trustedAt(5), second.trustedAt(15), third.trustedAt(25), fourth.trustedAt(31))) {
            assertThat(known.updatedBy(told, fourth.file(35))).isSameAs(known);
            assertRejects(known, told, third.file(99));
        }
    }

    @Test
    void theStepsSinceOneCheckpointServeTheNext() throws MalformedException {
        CertificateRegistrySnapshot known = knowing(third.file(25))
                .updatedBy(second.trustedAt(12), fourth.fileSince(third, 35))
                .updatedBy(second.trustedAt(13), fourth.fileSince(fourth, 36));

        assertThat(known.updatedBy(second.trustedAt(14), fourth.file(35))).isSameAs(known);
    }

    @Test
    void aCheckpointEndsAFalseBranchButLetsNoBlockBelowItselfIn() throws MalformedException {
        Epoch forged = FIRST.endAt(10, "forger").endAt(20, "accomplice");
        CertificateRegistrySnapshot misled = knowing(forged.file(99));
        LightClient told = second.trustedAt(15);

        assertRejects(misled, fromGenesis, second.file(15));
        assertRejects(misled, told, forged.file(100));
        assertThat(misled.updatedBy(told, second.file(14))).isSameAs(misled);
        assertThat(misled.updatedBy(told, second.file(15)).height()).isEqualTo(15);
    }

    @Test
    void anotherBlockAtTheSameHeightEndsABranchWithinAnEpoch() throws MalformedException {
        CertificateRegistrySnapshot misled = knowing(second.file(15));
        LightClient told = second.trustedAt(15, Sha256.hash(Bytes.utf8("the true block")));

        assertRejects(misled, told, second.file(15));
        assertThat(misled.updatedBy(told, second.file(16)).height()).isEqualTo(16);
    }

    /** Simulates a recovery, which resumes from a lower block. */
    @Test
    void aCheckpointOfALaterEpochCountsAlsoBelowTheLastOne() throws MalformedException {
        CertificateRegistrySnapshot lost = CertificateRegistrySnapshot.verify(second.trustedAt(50), second.file(60));

        assertThat(lost.updatedBy(third.trustedAt(21), third.file(22)).height()).isEqualTo(22);
    }

    @Test
    void anOlderCheckpointBringsNoWithdrawnBranchBack() throws MalformedException {
        Epoch forged = FIRST.endAt(10, "forger");
        CertificateRegistrySnapshot cured = knowing(forged.file(99))
                .updatedBy(third.trustedAt(25), third.file(25))
                .updatedBy(fromGenesis, third.file(26));

        for (LightClient old : List.of(fromGenesis, FIRST.trustedAt(5), forged.trustedAt(99))) {
            assertRejects(cured, old, forged.file(100));
        }
    }

    @Test
    void knowledgeWithoutAProofKeepsItsEpochFromTheFirstUpdateOn() throws MalformedException {
        CertificateRegistrySnapshot trusted = CertificateRegistrySnapshot.trusting(
                Delft.CHAIN, 15, Delft.ISSUED, Delft.knowledge().catalogue());

        assertThat(trusted.updatedBy(second.trustedAt(12), second.file(14))).isSameAs(trusted);
        assertRejects(trusted.updatedBy(fromGenesis, second.file(16)), fromGenesis, FIRST.file(99));
    }
}
