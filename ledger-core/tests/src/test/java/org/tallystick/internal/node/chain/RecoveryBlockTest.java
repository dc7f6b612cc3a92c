package org.tallystick.internal.node.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.internal.execution.BlockState;
import org.tallystick.model.BlockHeader;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractRef;
import org.tallystick.model.Genesis;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.spi.consensus.FinalityVerifier;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.MockVerifier;
import org.tallystick.testkit.node.SoloLedger;
import org.tallystick.testkit.store.InMemoryStorage;

class RecoveryBlockTest {
    private static final int FIRST_KEY = 200;
    private static final FinalityVerifier NEVER = (chain, validators, header, hash, certificate, signatures) -> false;
    private static final Consumer<LedgerConfig> ANY = config -> {};

    private final Genesis genesis = governed();
    private final Hash chainId = GenesisCodec.chainId(genesis);
    private final BlockState head =
            FinalChain.open(new InMemoryStorage().open(chainId, 1), genesis).head();
    private final LedgerConfig next = genesis.config().next(genesis.validators().validators());
    private final RecoveryStatement statement =
            new RecoveryStatement(0, head.hash(), head.header().timestamp() + 1, next);

    private static Genesis governed() {
        Genesis solo = new SoloLedger().genesis();
        List<Governor> governors = new ArrayList<>(IntStream.range(0, 3)
                .mapToObj(i -> new Governor(
                        "g" + i,
                        AccountCodec.idOf(MockSigner.numbered(100 + i).publicKey()),
                        MockSigner.numbered(FIRST_KEY + i).publicKey()))
                .toList());
        governors.sort(Comparator.comparing(Governor::account));
        return new Genesis(
                solo.network(),
                solo.timestamp(),
                solo.engine(),
                solo.validators(),
                solo.openNetwork(),
                solo.nodes(),
                solo.parameters(),
                List.of(new ContractRef(GovernanceContract.ID, GovernanceContract.VERSION)),
                List.of(),
                Optional.of(new Governance(governors, 2, 2)));
    }

    private RecoveryCertificate signed(RecoveryStatement said, int first, int count) {
        return RecoveryCertificate.of(
                said,
                IntStream.range(first, first + count)
                        .mapToObj(i -> RecoveryCertificate.sign(said, chainId, MockSigner.numbered(FIRST_KEY + i)))
                        .toList());
    }

    private Optional<String> objection(
            RecoveryCertificate certificate, long knownFinal, Consumer<LedgerConfig> engine) {
        return RecoveryBlock.rejectionReason(certificate, head, knownFinal, genesis, engine, new MockVerifier());
    }

    private boolean isFinal(BlockHeader header, RecoveryCertificate certificate, Optional<Governance> governance) {
        return new RecoveryFinalityVerifier(NEVER, governance)
                .isFinal(chainId, genesis.validators(), header, head.hash(), certificate.encode(), new MockVerifier());
    }

    @Test
    void aRecoveryOfTheLastFinalBlockIsFollowed() {
        assertThat(objection(signed(statement, 0, 2), 0, ANY)).isEmpty();
    }

    @Test
    void itIsRejectedWhereAHigherBlockIsKnownToBeFinalThoughItIsNotHereYet() {
        assertThat(objection(signed(statement, 0, 2), 1, ANY))
                .hasValueSatisfying(reason -> assertThat(reason).contains("block 1 is final already"));
    }

    @Test
    void itIsRejectedWhenTheEngineCannotRunWithWhatItSays() {
        assertThat(objection(signed(statement, 0, 2), 0, config -> {
                    throw new IllegalArgumentException("too many validators");
                }))
                .hasValueSatisfying(reason -> assertThat(reason).contains("too many validators"));
    }

    @Test
    void itIsRejectedWhenItLeavesTheLedgerWithoutGovernors() {
        LedgerConfig ungoverned = new LedgerConfig(next.validators(), next.parameters());
        RecoveryStatement careless = new RecoveryStatement(0, head.hash(), statement.timestamp(), ungoverned);
        assertThat(objection(signed(careless, 0, 2), 0, ANY))
                .hasValueSatisfying(reason -> assertThat(reason).contains("has no governors"));
    }

    @Test
    void itIsRejectedWhenANewSeatsNameIsConfusableWithAMembers() {
        Validator founder = new Validator(
                "delft",
                MockSigner.numbered(1).publicKey(),
                new NodeId(MockSigner.numbered(2).publicKey()));
        Genesis closed = Genesis.builder("towns", "solo", Instant.EPOCH)
                .validator(founder)
                .governance(genesis.governance().orElseThrow())
                .closedNetwork()
                .build();

        assertThat(objectionToSuccessor(closed, "De1ft"))
                .hasValueSatisfying(reason -> assertThat(reason).contains("that of the member \"delft\""));
        assertThat(objectionToSuccessor(closed, "delft")).isEmpty();
        assertThat(objectionToSuccessor(closed, "gouda")).isEmpty();
    }

    /** The objection to a recovery that gives the only validator's node another key and this name. */
    private static Optional<String> objectionToSuccessor(Genesis closed, String name) {
        Hash chain = GenesisCodec.chainId(closed);
        BlockState first =
                FinalChain.open(new InMemoryStorage().open(chain, 1), closed).head();
        Validator successor = new Validator(
                name,
                MockSigner.numbered(3).publicKey(),
                closed.validators().get(0).node());
        RecoveryStatement said =
                new RecoveryStatement(0, first.hash(), 1, closed.config().next(List.of(successor)));
        RecoveryCertificate certificate = RecoveryCertificate.of(
                said,
                IntStream.range(0, 2)
                        .mapToObj(i -> RecoveryCertificate.sign(said, chain, MockSigner.numbered(FIRST_KEY + i)))
                        .toList());
        return RecoveryBlock.rejectionReason(certificate, first, 0, closed, ANY, new MockVerifier());
    }

    @Test
    void tooFewGovernorsOrUnknownSignersAreRejected() {
        assertThat(objection(signed(statement, 0, 1), 0, ANY)).isPresent();
        assertThat(objection(signed(statement, 2, 2), 0, ANY)).isPresent();
    }

    @Test
    void itIsVerifiedByTheGovernorsSignaturesAndTheHeaderForAnySender() {
        BlockHeader header = RecoveryBlock.buildOn(head, statement).header();
        assertThat(isFinal(header, signed(statement, 0, 2), genesis.governance()))
                .isTrue();
        assertThat(isFinal(header, signed(statement, 0, 1), genesis.governance()))
                .isFalse();
        assertThat(isFinal(header, signed(statement, 0, 2), Optional.empty())).isFalse();
        RecoveryStatement other =
                new RecoveryStatement(0, head.hash(), head.header().timestamp() + 2, next);
        assertThat(isFinal(header, signed(other, 0, 2), genesis.governance())).isFalse();
        RecoveryStatement elsewhere =
                new RecoveryStatement(0, Hash.ZERO, head.header().timestamp() + 1, next);
        assertThat(isFinal(header, signed(elsewhere, 0, 2), genesis.governance()))
                .isFalse();
    }

    @Test
    void whatIsNoRecoveryIsForTheEngineToJudge() {
        FinalityVerifier always = (chain, validators, header, hash, certificate, signatures) -> true;
        assertThat(new RecoveryFinalityVerifier(always, genesis.governance())
                        .isFinal(
                                chainId,
                                genesis.validators(),
                                head.header(),
                                head.hash(),
                                Bytes.EMPTY,
                                new MockVerifier()))
                .isTrue();
    }
}
