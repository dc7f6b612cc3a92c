package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.ProposedBlock;

/** Rule: Faults that can be proven. */
class BftEquivocationDetectorTest {
    private final Probe probe = Probe.running(4, 3);
    private final ProposedBlock genesis = probe.ledger.head();
    private final ProposedBlock blockA = probe.block(1, genesis, 5);
    private final ProposedBlock blockB = probe.block(1, genesis, 6);

    private void assertAccused(int validator, String kind, Vote first, Vote second) {
        assertThat(probe.effects(Effect.ReportEquivocation.class))
                .containsExactly(new Effect.ReportEquivocation(
                        validator, kind, probe.codec.encode(first), probe.codec.encode(second)));
    }

    @Test
    void twoProposals() {
        probe.receive(1, probe.proposal(1, 0, blockA));
        probe.receive(1, probe.proposal(1, 0, blockB));
        assertAccused(
                1, "two-proposals", probe.vote(1, Probe.notarize(1, blockA)), probe.vote(1, Probe.notarize(1, blockB)));
    }

    @Test
    void twoProposalsEvenIfTheOtherBlockBecomesFinalAtOnce() {
        Probe peer = Probe.running(4, 0);
        peer.notarized(1, 0, genesis, 5);
        peer.effects.clear();
        probe.receive(1, probe.proposal(1, 0, blockB));
        probe.receive(0, probe.vote(0, Probe.notarize(1, blockA)));
        probe.receive(2, probe.vote(2, Probe.notarize(1, blockA)));

        probe.finalizedBy(1, blockA, 0, 1, 2);
        probe.timers.keySet().stream()
                .filter(timer -> timer == Timers.NOTARIZATION || timer == Timers.FETCH)
                .toList()
                .forEach(probe::fire);
        probe.items(Item.CertificateRequest.class).forEach(request -> peer.receive(3, request));
        peer.items(Certificate.class).forEach(certificate -> probe.receive(0, certificate));

        assertAccused(
                1, "two-proposals", probe.vote(1, Probe.notarize(1, blockB)), probe.vote(1, Probe.notarize(1, blockA)));
    }

    @Test
    void onlyAConflictWithTheLeadersVoteCausesARequestAndOnlyOneForEachVoter() {
        probe.receive(0, probe.vote(0, Probe.notarize(1, blockB)));
        probe.finalizedBy(1, blockA, 2);
        assertThat(probe.items(Item.CertificateRequest.class)).isEmpty();

        probe.receive(1, probe.vote(1, Probe.notarize(1, blockB)));
        probe.finalizedBy(1, blockA, 0, 0);
        assertThat(probe.items(Item.CertificateRequest.class)).hasSize(1);
    }

    @Test
    void twoNotarizeVotes() {
        Vote first = probe.vote(0, Probe.notarize(1, blockA));
        Vote second = probe.vote(0, Probe.notarize(1, blockB));
        probe.receive(0, first);
        probe.receive(2, second);
        assertAccused(0, "two-notarize-votes", first, second);
    }

    @Test
    void twoFinalizeVotes() {
        Vote first = probe.vote(0, Probe.finalize(1, blockA));
        Vote second = probe.vote(0, Probe.finalize(1, blockB));
        probe.receive(0, first, second);
        assertAccused(0, "two-finalize-votes", first, second);
    }

    @Test
    void finalizeAndNullify() {
        Vote first = probe.vote(0, Probe.finalize(1, blockA));
        Vote second = probe.vote(0, Subject.nullify(1));
        probe.receive(0, first, second);
        assertAccused(0, "finalize-and-nullify", first, second);
    }

    @Test
    void notarizeAndNullifyIsLegal() {
        probe.receive(0, probe.vote(0, Probe.notarize(1, blockA)), probe.vote(0, Subject.nullify(1)));
        assertThat(probe.effects(Effect.ReportEquivocation.class)).isEmpty();
    }

    @Test
    void forgeriesAccuseNobody() {
        Vote real = probe.vote(0, Probe.notarize(1, blockA));
        probe.receive(0, real);
        probe.receive(0, new Vote(Probe.notarize(1, blockB), 0, real.signature()));
        assertThat(probe.effects(Effect.ReportEquivocation.class)).isEmpty();
    }

    @Test
    void oneContradictionOfAValidatorInAViewIsEnough() {
        probe.receive(0, probe.vote(0, Probe.notarize(1, blockA)), probe.vote(0, Probe.notarize(1, blockB)));
        probe.receive(0, probe.vote(0, Probe.finalize(1, blockA)), probe.vote(0, Subject.nullify(1)));
        assertThat(probe.effects(Effect.ReportEquivocation.class)).hasSize(1);
    }

    @Test
    void twoCertificatesThatContradictEachOtherNameThoseWhoSignedBoth() {
        probe.receive(1, probe.certificate(Probe.notarize(1, blockA), 0, 1, 2));
        probe.receive(1, probe.certificate(Probe.notarize(1, blockA), 0, 1, 2));
        assertThat(probe.effects(Effect.ReportEquivocation.class)).isEmpty();
        probe.receive(2, probe.certificate(Probe.notarize(1, blockB), 0, 1, 2));
        assertThat(probe.effects(Effect.ReportEquivocation.class))
                .extracting(Effect.ReportEquivocation::validator)
                .containsExactlyInAnyOrder(0, 1, 2);
    }

    @Test
    void aFinalizationOfAViewNullifiedLongAgoNamesThoseWhoSignedBoth() {
        probe.receive(0, probe.certificate(Subject.nullify(1), 0, 1, 2));
        ProposedBlock block = probe.notarized(2, 0, genesis, 7);
        probe.finalizedBy(2, block, 0, 1);
        assertThat(probe.effects(Effect.ReportEquivocation.class)).isEmpty();
        probe.receive(1, probe.certificate(Probe.finalize(1, blockA), 0, 1, 2));
        assertThat(probe.effects(Effect.ReportEquivocation.class))
                .hasSize(3)
                .allSatisfy(accuse -> assertThat(accuse.kind()).isEqualTo("finalize-and-nullify"));
    }
}
