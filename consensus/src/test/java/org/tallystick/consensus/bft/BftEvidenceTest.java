package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.common.codec.EvidenceCodec;
import org.tallystick.model.Bytes;
import org.tallystick.model.Evidence;
import org.tallystick.model.PublicKey;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.testkit.MockVerifier;

/** Rule: Faults that can be proven, for those who have no node. */
class BftEvidenceTest {
    private final Probe probe = Probe.running(4, 3);
    private final ProposedBlock blockA = probe.block(1, probe.ledger.head(), 5);
    private final ProposedBlock blockB = probe.block(1, probe.ledger.head(), 6);
    private final BftEvidence judge = new BftEvidence();

    private Evidence evidence(int validator, String kind, Item first, Item second) {
        PublicKey key = probe.validators.get(validator).key();
        return Evidence.of(Probe.CHAIN, "bft", 0, key, kind, probe.codec.encode(first), probe.codec.encode(second));
    }

    private boolean proves(Evidence evidence) {
        return judge.proves(evidence, probe.validators, new MockVerifier());
    }

    private Vote notarize(int validator, ProposedBlock block) {
        return probe.vote(validator, Probe.notarize(1, block));
    }

    @Test
    void eachContradictionIsProvenFromItsTwoMessages() {
        assertThat(proves(evidence(1, BftEvidence.TWO_PROPOSALS, notarize(1, blockA), notarize(1, blockB))))
                .isTrue();
        assertThat(proves(evidence(0, BftEvidence.TWO_NOTARIZE_VOTES, notarize(0, blockA), notarize(0, blockB))))
                .isTrue();
        Vote final1 = probe.vote(0, Probe.finalize(1, blockA));
        assertThat(proves(
                        evidence(0, BftEvidence.TWO_FINALIZE_VOTES, final1, probe.vote(0, Probe.finalize(1, blockB)))))
                .isTrue();
        assertThat(proves(evidence(0, BftEvidence.FINALIZE_AND_NULLIFY, final1, probe.vote(0, Subject.nullify(1)))))
                .isTrue();
    }

    @Test
    void whatIsLegalOrAnothersProvesNothing() {
        Vote vote = notarize(0, blockA);
        assertThat(proves(evidence(0, BftEvidence.FINALIZE_AND_NULLIFY, vote, probe.vote(0, Subject.nullify(1)))))
                .as("notarize and nullify")
                .isFalse();
        assertThat(proves(evidence(0, BftEvidence.TWO_NOTARIZE_VOTES, vote, notarize(2, blockB))))
                .as("two validators")
                .isFalse();
        assertThat(proves(evidence(2, BftEvidence.TWO_NOTARIZE_VOTES, vote, notarize(0, blockB))))
                .as("blames another")
                .isFalse();
        assertThat(proves(evidence(0, BftEvidence.TWO_FINALIZE_VOTES, vote, notarize(0, blockB))))
                .as("another kind")
                .isFalse();
        assertThat(proves(evidence(0, BftEvidence.TWO_NOTARIZE_VOTES, vote, probe.vote(0, Probe.notarize(2, blockB)))))
                .as("two views")
                .isFalse();
        Vote forged = new Vote(Probe.notarize(1, blockB), 0, notarize(1, blockB).signature());
        assertThat(proves(evidence(0, BftEvidence.TWO_NOTARIZE_VOTES, vote, forged)))
                .as("a signature of another's")
                .isFalse();
    }

    /** An honest validator signs both if the first view is nullified, so a rule against it would burn honest stake. */
    @Test
    void twoFinalizationsOfOneHeightInDifferentViewsConvictNoSigner() {
        Bytes real = probe.codec.encode(probe.certificate(Probe.finalize(1, blockA), 0, 1, 2));
        Bytes sameView = probe.codec.encode(probe.certificate(Probe.finalize(1, blockB), 0, 1, 2));
        Bytes laterView = probe.codec.encode(probe.certificate(Probe.finalize(2, blockB), 0, 1, 2));

        assertThat(judge.conflicts(Probe.CHAIN, probe.validators, real, sameView))
                .hasSize(3)
                .allMatch(this::proves);
        assertThat(judge.conflicts(Probe.CHAIN, probe.validators, real, laterView))
                .isEmpty();
    }

    @Test
    void theExportedFormHasOneEncodingForEveryReporter() throws MalformedException {
        Evidence found = evidence(0, BftEvidence.TWO_NOTARIZE_VOTES, notarize(0, blockA), notarize(0, blockB));
        Evidence elsewhere = evidence(0, BftEvidence.TWO_NOTARIZE_VOTES, notarize(0, blockB), notarize(0, blockA));
        assertThat(EvidenceCodec.id(found)).isEqualTo(EvidenceCodec.id(elsewhere));
        assertThat(EvidenceCodec.decode(EvidenceCodec.encode(found))).isEqualTo(found);
    }
}
