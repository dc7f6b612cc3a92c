package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.consensus.poa.PoaEngine;
import org.tallystick.consensus.pow.PowEngine;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.ConsensusEngine;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineStatus.Role;
import org.tallystick.spi.consensus.EvidenceVerifier.Round;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.testkit.MockVerifier;

/** The rules of the engine count power, not validators. */
class VotingPowerTest {
    /** A quorum is 67 and f is 33. Validators 0 and 1 are a quorum; all but 0 are none. */
    private static final List<Long> POWERS = List.of(40L, 30L, 10L, 10L, 5L, 5L);

    private static Probe probe(List<Long> powers, int self) {
        return new Probe(powers, self, Probe.PARAMETERS, false);
    }

    private final Probe probe = Probe.running(probe(POWERS, 5));

    @Test
    void manyLightVotesMakeNoCertificateAndTwoHeavyOnesDo() {
        for (int validator = 1; validator <= 4; validator++) {
            probe.receive(validator, probe.vote(validator, Subject.nullify(1)));
        }
        probe.fire(Timers.VIEW);
        assertThat(probe.status().view()).isEqualTo(1);

        probe.receive(0, probe.vote(0, Subject.nullify(1)));
        assertThat(probe.items(Certificate.class)).containsExactly(probe.certificate(Subject.nullify(1), 0, 1));
    }

    @Test
    void aCertificateCountsByItsPower() {
        probe.receive(1, probe.certificate(Subject.nullify(7), 1, 2, 3, 4));
        assertThat(probe.status().view()).isEqualTo(1);
        probe.receive(1, probe.certificate(Subject.nullify(7), 0, 1));
        assertThat(probe.status().view()).isEqualTo(8);
    }

    @Test
    void theViewTimerRunsOnceMorePowerHasVotedThanCanBeFaulty() {
        for (int validator = 2; validator <= 4; validator++) {
            probe.receive(validator, probe.vote(validator, Subject.nullify(1)));
        }
        assertThat(probe.timers).doesNotContainKey(Timers.VIEW);

        Probe other = Probe.running(probe(POWERS, 5));
        other.receive(0, other.vote(0, Subject.nullify(1)));
        assertThat(other.timers).containsKey(Timers.VIEW);
    }

    @Test
    void anEmptyJournalIsConfirmedByAQuorumOfThePower() {
        assertThat(roleAfterReportsOf(5, 1, 2, 3, 4)).isEqualTo(Role.CONFIRMING);
        assertThat(roleAfterReportsOf(5, 0, 1)).isEqualTo(Role.VALIDATOR);
    }

    @Test
    void aValidatorWithMoreThanAThirdNeedsTheWordOfAllOthers() {
        assertThat(roleAfterReportsOf(0, 1, 2, 3, 4)).isEqualTo(Role.CONFIRMING);
        assertThat(roleAfterReportsOf(0, 1, 2, 3, 4, 5)).isEqualTo(Role.VALIDATOR);
    }

    private static Role roleAfterReportsOf(int self, int... reporters) {
        Probe fresh = probe(POWERS, self);
        fresh.start();
        for (int reporter : reporters) {
            fresh.receive(reporter, new Item.VoteReport(self, 0, 0, Optional.empty()));
        }
        return fresh.status().role();
    }

    @Test
    void aValidatorThatIsAQuorumAloneContinuesAfterACrashBetweenItsVoteAndTheCertificate() {
        Probe heavy = Probe.running(probe(List.of(90L, 10L), 0));
        heavy.autoBuild = false;
        heavy.work(1);
        heavy.fire(Timers.VIEW);
        assertThat(heavy.status().view()).isEqualTo(2);

        heavy.journal.remove(heavy.journal.size() - 1);
        heavy.restart();
        assertThat(heavy.status().view()).isEqualTo(2);
    }

    @Test
    void theNodeIsHandedWhatAForkWouldContradict() {
        Probe equal = Probe.running(4, 0);
        ProposedBlock block = equal.block(2, equal.ledger.head(), 1);
        Certificate nullification = equal.certificate(Subject.nullify(1), 1, 2, 3);
        Certificate notarization = equal.certificate(Probe.notarize(2, block), 1, 2, 3);
        equal.receive(1, nullification, notarization);
        equal.receive(2, equal.proposal(2, 0, block), new Item.BlockReply(block));
        equal.receive(1, equal.certificate(Probe.finalize(2, block), 1, 2, 3));

        assertThat(equal.effects(Effect.KeepCertificate.class))
                .containsExactly(
                        new Effect.KeepCertificate(equal.codec.encode(nullification), false),
                        new Effect.KeepCertificate(equal.codec.encode(notarization), true));
    }

    @Test
    void twoCertificatesOfAViewConvictThoseInBothUnlessAnHonestValidatorMaySignBoth() {
        ProposedBlock one = probe.block(3, probe.ledger.head(), 1);
        ProposedBlock other = probe.block(3, probe.ledger.head(), 2);

        for (Subject opposed : List.of(Probe.finalize(3, other), Subject.nullify(3))) {
            assertThat(conflicts(Probe.finalize(3, one), opposed)).hasSize(2);
        }
        assertThat(conflicts(Probe.notarize(3, one), Probe.notarize(3, other)))
                .extracting(
                        Evidence::validator,
                        proof -> new BftEvidence().proves(proof, probe.validators, new MockVerifier()))
                .containsExactly(
                        tuple(probe.validators.get(0).key(), true),
                        tuple(probe.validators.get(2).key(), true));

        assertThat(conflicts(Probe.finalize(3, one), Probe.notarize(3, other))).isEmpty();
        assertThat(conflicts(Probe.notarize(3, one), Subject.nullify(3))).isEmpty();
        assertThat(conflicts(Probe.finalize(3, one), Probe.finalize(4, other))).isEmpty();
    }

    private List<Evidence> conflicts(Subject one, Subject other) {
        Bytes first = probe.codec.encode(probe.certificate(one, 0, 1, 2));
        Bytes second = probe.codec.encode(probe.certificate(other, 0, 2, 3, 4, 5));
        return new BftEvidence().conflicts(Probe.CHAIN, probe.validators, first, second);
    }

    @Test
    void onlyACertificateHasARound() {
        BftEvidence judge = new BftEvidence();
        assertThat(judge.roundOf(probe.codec.encode(probe.certificate(Subject.nullify(9), 0, 1))))
                .contains(new Round(0, 9));
        assertThat(judge.roundOf(probe.codec.encode(probe.vote(0, Subject.nullify(9)))))
                .isEmpty();
        assertThat(judge.roundOf(Bytes.EMPTY)).isEmpty();
    }

    @Test
    void theOtherEnginesRejectPowers() {
        for (ConsensusEngine engine : List.of(new PoaEngine(), new PowEngine())) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> engine.require(probe.validators, Parameters.DEFAULT))
                    .withMessage(engine.name() + " has no voting power; give every validator the power 1, or use bft");
        }
    }
}
