package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerConfig;
import org.tallystick.model.NodeId;
import org.tallystick.model.ValidatorSet;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.spi.consensus.EpochInfo;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.testkit.MockSigner;

/** Rule: Read barrier. */
class ReadBarrierRulesTest {
    private static final Hash NONCE = nonce(1);

    private final Probe probe = Probe.running(4, 3);
    private final ProposedBlock genesis = probe.ledger.head();
    private final ProposedBlock block = probe.block(1, genesis, 5);

    private static Hash nonce(long number) {
        return Hash.ofWords(0, 0, 0, number);
    }

    private Item.BarrierReport report(int reporter, long view) {
        return report(reporter, view, NONCE, reporter, 0);
    }

    private Item.BarrierReport report(int reporter, long view, Hash nonce, int signer, long epoch) {
        Item.BarrierReport report = new Item.BarrierReport(reporter, view, List.of(nonce), Bytes.EMPTY);
        Bytes message = probe.committeeOf(signer, Probe.CHAIN, epoch).message(report);
        return report.withSignature(MockSigner.numbered(signer).sign(message.toArray()));
    }

    private static boolean isComplete(Probe requester) {
        return requester.effects.contains(new Effect.CompleteBarrier(NONCE));
    }

    /** Completes the latest request for a signature. */
    private void sign() {
        List<Effect.Sign> requests = probe.effects(Effect.Sign.class);
        Effect.Sign last = requests.get(requests.size() - 1);
        Bytes signature = MockSigner.numbered(3).sign(last.message().toArray());
        probe.handle(new EngineEvent.Signed(last.request(), Optional.of(signature)));
    }

    private void queryFrom(int validator) {
        probe.receive(validator, new Item.BarrierQuery(validator, NONCE, 0));
    }

    @Test
    void onAnIdleLedgerAQuorumCompletesItWithoutAWriteOrATimer() {
        probe.handle(new EngineEvent.ReadBarrier(NONCE));
        probe.receive(0, report(0, 0));
        assertThat(isComplete(probe)).isFalse();

        probe.relay(0, report(1, 0));

        assertThat(isComplete(probe)).isTrue();
        assertThat(probe.effects(Effect.Persist.class)).isEmpty();
        assertThat(probe.timers).doesNotContainKeys(Timers.VIEW, Timers.RESEND, Timers.BARRIER);
    }

    @Test
    void repeatedForgedAndStaleReportsDoNotCount() {
        probe.handle(new EngineEvent.ReadBarrier(NONCE));
        probe.receive(0, report(0, 0), report(0, 0));
        probe.receive(1, report(1, 0, NONCE, 0, 0));
        probe.receive(1, report(1, 0, nonce(2), 1, 0));
        probe.receive(1, report(1, 0, NONCE, 1, 1));
        assertThat(isComplete(probe)).isFalse();
    }

    @Test
    void reportsForThePreviousRoundDoNotCount() {
        probe.handle(new EngineEvent.ReadBarrier(nonce(2)));
        probe.receive(0, report(0, 0, nonce(2), 0, 0));
        probe.handle(new EngineEvent.ReadBarrier(NONCE));
        probe.receive(1, report(1, 0));
        assertThat(isComplete(probe)).isFalse();
    }

    @Test
    void aReportedNotarizationMustBecomeFinalSinceOneNodeAloneMayHoldItsFinalization() {
        probe.handle(new EngineEvent.ReadBarrier(NONCE));
        probe.receive(0, report(0, 0));
        probe.receive(1, report(1, 1), probe.certificate(Probe.notarize(1, block), 0, 1, 2));
        probe.receive(1, probe.proposal(1, 0, block));
        assertThat(isComplete(probe)).isFalse();

        probe.finalizedBy(1, block, 1, 2);

        assertThat(isComplete(probe)).isTrue();
    }

    @Test
    void aFalseViewIsLikeSilence() {
        probe.handle(new EngineEvent.ReadBarrier(NONCE));
        probe.receive(0, report(0, 1_000));
        probe.receive(1, report(1, 0));
        assertThat(isComplete(probe)).isFalse();

        probe.receive(2, report(2, 0));

        assertThat(isComplete(probe)).isTrue();
    }

    @Test
    void anObserverNeedsAFullQuorumAndForwardsTheHighestNotarization() {
        Probe observer = new Probe(4, 9, Probe.PARAMETERS, true);
        Certificate notarization = observer.certificate(Probe.notarize(1, block), 0, 1, 2);
        observer.start();
        observer.handle(new EngineEvent.ReadBarrier(NONCE));
        observer.receive(0, report(0, 0), report(1, 0));
        observer.receive(2, report(2, 1), notarization);
        observer.effects.clear();

        observer.handle(new EngineEvent.ReadBarrier(NONCE));

        assertThat(observer.items(Certificate.class)).hasSize(4).containsOnly(notarization);
        assertThat(observer.items(Item.BarrierQuery.class)).hasSize(2);
        assertThat(isComplete(observer)).isFalse();
    }

    @Test
    void afterAnEpochChangeItAsksAgain() {
        probe.handle(new EngineEvent.ReadBarrier(NONCE));
        probe.receive(0, report(0, 1), report(1, 1));
        probe.effects.clear();
        LedgerConfig next = new LedgerConfig(new ValidatorSet(1, probe.validators.validators()), Probe.PARAMETERS);
        Bytes certificate = probe.codec.encode(probe.certificate(Probe.finalize(1, block), 0, 1, 2));

        probe.handle(new EngineEvent.Finalized(block.header(), block.hash(), certificate, new EpochInfo(next, 0)));

        BftMessageCodec codec = new BftMessageCodec(Probe.CHAIN, 1, 4);
        assertThat(isComplete(probe)).isFalse();
        assertThat(probe.effects)
                .contains(new Effect.Send(probe.node(0), codec.encode(new Item.BarrierQuery(3, NONCE, 0))));
    }

    @Test
    void aValidatorReportsItsNotarizationAlsoAfterARestart() {
        probe.notarized(1, 0, genesis, 5);
        probe.restart();
        probe.effects.clear();

        queryFrom(0);
        sign();

        assertThat(probe.items(Item.BarrierReport.class)).containsExactly(report(3, 1));
        assertThat(probe.items(Certificate.class))
                .extracting(Certificate::subject)
                .contains(Probe.notarize(1, block));
        assertThat(probe.effects(Effect.RaiseWatermark.class)).isEmpty();
    }

    @Test
    void aValidatorThatMayHaveLostAFinalizeVoteIsSilentUntilItKnowsThatView() {
        probe.notarized(1, 0, genesis, 5);
        probe.journal.remove(probe.journal.size() - 1);
        probe.restart();
        queryFrom(0);
        assertThat(probe.effects(Effect.Sign.class)).isEmpty();

        probe.receive(0, probe.certificate(Probe.notarize(1, block), 0, 1, 2));
        sign();

        assertThat(probe.items(Item.BarrierReport.class)).containsExactly(report(3, 1));
    }

    @Test
    void aRestoreThatLosesALateFinalizeVoteSilencesTheValidatorAlthoughItsWatermarkShowsNoGap() {
        Certificate notarization = probe.certificate(Probe.notarize(1, block), 0, 1, 2);
        probe.receive(0, probe.certificate(Subject.nullify(3), 0, 1, 2));
        probe.work(5);
        probe.fire(Timers.VIEW);
        int backup = probe.journal.size();
        probe.receive(0, notarization);
        assertThat(probe.votes(VoteKind.FINALIZE)).hasSize(1);
        probe.journal.subList(backup, probe.journal.size()).clear();
        probe.restart();

        queryFrom(0);
        assertThat(probe.effects(Effect.Sign.class)).isEmpty();

        probe.receive(0, notarization, probe.certificate(Subject.nullify(2), 0, 1, 2));
        sign();
        assertThat(probe.items(Item.BarrierReport.class)).containsExactly(report(3, 1));
    }

    @Test
    void aValidatorIsSilentUntilItsStartIsConfirmed() {
        probe.start();
        queryFrom(0);
        assertThat(probe.effects(Effect.Sign.class)).isEmpty();

        probe.confirmStart();

        assertThat(probe.effects(Effect.Sign.class)).hasSize(1);
    }

    @Test
    void aFloodCostsOneSignaturePerPauseAndDisplacesNoOtherPeer() {
        NodeId flooder = new NodeId(MockSigner.numbered(77).publicKey());
        for (int i = 100; i < 1_100; i++) {
            probe.handle(new EngineEvent.Received(flooder, probe.codec.encode(new Item.BarrierQuery(0, nonce(i), 0))));
            probe.relay(1, new Item.BarrierQuery(0, nonce(i), 0));
            if (i == 500) {
                queryFrom(0);
            }
        }
        sign();
        assertThat(probe.effects(Effect.Sign.class)).hasSize(1);
        probe.effects.clear();

        probe.fire(Timers.BARRIER);
        sign();

        assertThat(probe.sent())
                .extracting(Probe.Sent::to)
                .containsExactlyInAnyOrder(flooder, probe.node(0), probe.node(0));
        assertThat(probe.items(Item.BarrierReport.class).get(0).nonces())
                .hasSize(3)
                .contains(NONCE);
    }

    @Test
    void anUnavailableKeyLosesOnlyThatReport() {
        queryFrom(0);
        probe.handle(
                new EngineEvent.Signed(probe.effects(Effect.Sign.class).get(0).request(), Optional.empty()));
        assertThat(probe.items()).isEmpty();

        queryFrom(0);
        probe.fire(Timers.BARRIER);
        sign();

        assertThat(probe.items()).containsExactly(report(3, 0));
    }
}
