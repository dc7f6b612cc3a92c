package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.ConfigCodec;
import org.tallystick.codec.HeaderCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.PublicKey;
import org.tallystick.proof.Checkpoint;
import org.tallystick.proof.EpochTransition;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.Proof;
import org.tallystick.proof.VerificationResult;
import org.tallystick.proof.VerificationResult.Reason;
import org.tallystick.proof.VerificationResult.Rejected;
import org.tallystick.proof.VerificationResult.Verified;

/** Tests what a light client accepts from an epoch's recovery and voting keys, during and after that epoch. */
class WithdrawnAuthorityTest {
    private static final ProofChainFixture FIXTURE = new ProofChainFixture(3);
    private static final Hash CHAIN = FIXTURE.headers.get(0).chainId();
    private static final int FOUNDERS = 501;
    private static final int SUCCESSORS = 601;

    /** The founders govern epoch 0, which ends with block 4, and their successors all later ones. */
    private static LedgerConfig config(long epoch) {
        int first = epoch == 0 ? FOUNDERS : SUCCESSORS;
        List<Governor> governors = IntStream.of(first, first + 1)
                .mapToObj(WithdrawnAuthorityTest::governor)
                .sorted(Comparator.comparing(Governor::account))
                .toList();
        return ProofChainFixture.config(epoch).with(new Governance(governors, 2, 2));
    }

    private static Governor governor(int number) {
        PublicKey key = ProofChainFixture.key(number).publicKey();
        return new Governor("g" + number, AccountCodec.idOf(key), key);
    }

    private static LightClient trusting(long height, Hash block, LedgerConfig config) {
        return LightClient.at(new Checkpoint(CHAIN, height, block, config), new BftEngine()::finalityVerifier);
    }

    private static LightClient fromGenesis() {
        return trusting(0, Hash.ZERO, config(0));
    }

    private static BlockHeader header(int height, long epoch, long nextEpoch, Bytes engineFields) {
        BlockHeader like = FIXTURE.headers.get(height);
        return new BlockHeader(
                CHAIN,
                height,
                like.parent(),
                like.timestamp(),
                like.proposer(),
                like.transactionCount(),
                like.transactionRoot(),
                like.receiptRoot(),
                like.stateRoot(),
                like.historyRoot(),
                ConfigCodec.hash(config(epoch)),
                ConfigCodec.hash(config(nextEpoch)),
                engineFields);
    }

    private static BlockHeader header(int height) {
        Bytes engineFields = FIXTURE.headers.get(height).engineFields();
        return header(height, ProofChainFixture.epochOf(height), ProofChainFixture.epochOf(height + 1), engineFields);
    }

    private static Bytes certificate(BlockHeader header) {
        long epoch = ProofChainFixture.epochOf(header.height());
        return FIXTURE.certificate(header, epoch, config(epoch), VoteKind.FINALIZE, 0, 1, 2);
    }

    private static EpochTransition handover() {
        return new EpochTransition(header(4), certificate(header(4)), config(1));
    }

    private static RecoveryStatement statement(int height) {
        BlockHeader like = FIXTURE.headers.get(height);
        return new RecoveryStatement(
                height - 1, like.parent(), like.timestamp(), config(ProofChainFixture.epochOf(height) + 1));
    }

    private static EpochTransition recovery(int height, int... signers) {
        RecoveryStatement statement = statement(height);
        RecoveryCertificate certificate = RecoveryCertificate.of(
                statement,
                IntStream.of(signers)
                        .mapToObj(number -> RecoveryCertificate.sign(statement, CHAIN, ProofChainFixture.key(number)))
                        .toList());
        long epoch = ProofChainFixture.epochOf(height);
        BlockHeader header = header(height, epoch, epoch + 1, RecoveryCertificate.mark());
        return new EpochTransition(header, certificate.encode(), statement.config());
    }

    private static Proof proof(int height, EpochTransition... steps) {
        BlockHeader header = header(height);
        return new Proof(List.of(steps), header, certificate(header), Optional.empty(), List.of());
    }

    private static LightClient accepting(LightClient client, int height) {
        return client.acceptingRecoveries(List.of(statement(height).id(CHAIN)));
    }

    private static void assertRejected(VerificationResult result, Reason reason) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(reason));
    }

    @Test
    void aRecoveryIsFollowedOnlyWhenItsIdIsAcceptedAndIsNamedEitherWay() {
        Bytes file = proof(6, recovery(1, FOUNDERS, FOUNDERS + 1)).toBytes();
        Hash id = statement(1).id(CHAIN);

        assertThat(fromGenesis().verify(file)).isInstanceOfSatisfying(Rejected.class, rejected -> {
            assertThat(rejected.reason()).isEqualTo(Reason.RECOVERY_NOT_ACCEPTED);
            assertThat(rejected.message()).contains(id.toHex(), "after block 0, dated 20", "(2: \"g501\", \"g502\")");
        });
        assertRejected(accepting(fromGenesis(), 2).verify(file), Reason.RECOVERY_NOT_ACCEPTED);
        assertThat(accepting(fromGenesis(), 1).verify(file)).isInstanceOfSatisfying(Verified.class, verified -> {
            assertThat(verified.recoveries()).singleElement().returns(id, recovery -> recovery.id());
            assertThat(verified.checkpoint().config()).isEqualTo(config(1));
        });
    }

    @Test
    void recoveryKeysCountInTheirOwnEpochOnly() {
        LightClient client = accepting(fromGenesis(), 7);
        assertRejected(
                client.verify(proof(10, handover(), recovery(7, FOUNDERS, FOUNDERS + 1))), Reason.BAD_CERTIFICATE);
        assertThat(client.verify(proof(10, handover(), recovery(7, SUCCESSORS, SUCCESSORS + 1))))
                .isInstanceOf(Verified.class);
        assertRejected(
                accepting(fromGenesis(), 3).verify(proof(6, recovery(3, SUCCESSORS, SUCCESSORS + 1))),
                Reason.BAD_CERTIFICATE);
    }

    @Test
    void anAcceptedRecoveryStillNeedsItsOwnSignatures() {
        LightClient client = accepting(fromGenesis(), 3);
        EpochTransition good = recovery(3, FOUNDERS, FOUNDERS + 1);
        List<EpochTransition> lies = List.of(
                recovery(3, FOUNDERS),
                recovery(3, FOUNDERS, 1),
                new EpochTransition(
                        good.last(), recovery(2, FOUNDERS, FOUNDERS + 1).certificate(), good.next()),
                new EpochTransition(good.last(), FIXTURE.certificate(3, 0, 1, 2), good.next()));
        for (EpochTransition lie : lies) {
            assertRejected(client.verify(proof(6, lie)), Reason.BAD_CERTIFICATE);
        }
        Proof ofItself = new Proof(List.of(), good.last(), good.certificate(), Optional.empty(), List.of());
        assertRejected(client.verify(ofItself), Reason.BAD_CERTIFICATE);
    }

    @Test
    void anAcceptedRecoveryCannotUndoATrustedBlock() {
        LightClient client = accepting(trusting(3, HeaderCodec.hash(header(3)), config(0)), 3);
        assertRejected(client.verify(proof(6, recovery(3, FOUNDERS, FOUNDERS + 1))), Reason.CONTRADICTION);
    }

    @Test
    void aCheckpointWithdrawsTheVotingKeysOfEarlierEpochs() {
        LightClient client = trusting(5, HeaderCodec.hash(header(5)), config(1));
        assertRejected(client.verify(proof(3)), Reason.NOT_FROM_HERE);
        assertThat(client.verify(proof(6))).isInstanceOf(Verified.class);
        assertThat(client.verify(proof(6, handover())))
                .as("a proof for readers of the genesis")
                .isInstanceOfSatisfying(
                        Verified.class,
                        verified -> assertThat(verified.proof().steps()).isEmpty());
    }
}
