package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.spi.consensus.EngineStatus.Role;
import org.tallystick.spi.consensus.ProposedBlock;
import org.tallystick.spi.storage.SigningPosition;
import org.tallystick.spi.storage.SigningWatermark;

/** Rules: Watermark and Startup. */
class WatermarkRulesTest {
    private final Probe probe = Probe.running(4, 3);
    private final ProposedBlock genesis = probe.ledger.head();
    private final ProposedBlock block = probe.block(1, genesis, 5);

    private void loseLastRecord() {
        probe.journal.remove(probe.journal.size() - 1);
        probe.restart();
    }

    private static Item report(long nonce, long height) {
        return new Item.VoteReport(3, nonce, height, Optional.empty());
    }

    @Test
    void afterALostNotarizeVoteItOnlyNullifiesThatView() {
        probe.receive(1, probe.proposal(1, 0, block));
        loseLastRecord();
        probe.receive(1, probe.proposal(1, 0, probe.block(1, genesis, 6)));
        probe.fire(Timers.VIEW);
        assertThat(probe.items(Vote.class)).containsExactly(probe.vote(3, Subject.nullify(1)));
    }

    @Test
    void afterALostFinalizeVoteItSignsOnlyInLaterViews() {
        probe.notarized(1, 0, genesis, 5);
        loseLastRecord();
        probe.work(6);
        probe.receive(0, probe.vote(3, Probe.finalize(1, block)));
        assertThat(probe.status().role()).isEqualTo(Role.BELOW_WATERMARK);
        assertThat(probe.timers).doesNotContainKey(Timers.VIEW);

        probe.receive(0, probe.certificate(Probe.notarize(1, block), 0, 1, 2));
        probe.receive(2, probe.proposal(2, 1, probe.block(2, block, 6)));
        assertThat(probe.items(Vote.class)).extracting(Vote::view).containsExactly(2L);
    }

    @Test
    void aLostNullifyVoteIsNotContradictedAfterTheJournalHasPassedTheWatermark() {
        probe.work(5);
        probe.fire(Timers.VIEW);
        loseLastRecord();
        probe.receive(0, probe.certificate(Subject.nullify(1), 0, 1, 2));
        probe.receive(2, probe.proposal(2, 0, probe.block(2, genesis, 5)));
        assertThat(probe.watermark.signed().view()).isEqualTo(2);

        probe.restart();
        probe.receive(0, probe.certificate(Probe.notarize(1, block), 0, 1, 2));
        assertThat(probe.votes(VoteKind.FINALIZE)).isEmpty();
    }

    @Test
    void aWatermarkOfALaterEpochClosesEveryView() {
        probe.watermark = SigningWatermark.NONE.raisedTo(new SigningPosition(1, 1, 1));
        probe.restart();
        probe.receive(0, probe.certificate(Probe.notarize(9, block), 0, 1, 2));
        assertThat(probe.status().role()).isEqualTo(Role.BELOW_WATERMARK);
        assertThat(probe.items(Vote.class)).isEmpty();
    }

    @Test
    void aVoteAboveAStaleWatermarkSuspendsItForTheEpoch() {
        probe.receive(1, probe.proposal(1, 0, block));
        loseLastRecord();
        probe.receive(0, probe.vote(3, Probe.finalize(1, block)));
        assertThat(probe.status().role()).isEqualTo(Role.LOST_JOURNAL);
    }

    @Test
    void aWatermarkBelowTheJournalIsRaisedAtStartup() {
        probe.receive(1, probe.proposal(1, 0, block));
        SigningWatermark latest = probe.watermark;
        probe.watermark = SigningWatermark.NONE;
        probe.restart();
        assertThat(probe.watermark).isEqualTo(latest).isNotEqualTo(SigningWatermark.NONE);
    }

    @Test
    void afterARestartItNeedsFreshReportsThatFormAQuorumWithItself() {
        probe.nonce = 7;
        probe.start();
        probe.receive(1, probe.proposal(1, 0, block));
        probe.receive(0, report(7, 0), report(7, 0));
        probe.receive(1, report(0, 0));
        probe.relay(2, report(7, 0));
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
        assertThat(probe.items(Vote.class)).isEmpty();

        probe.receive(1, report(7, 0));
        assertThat(probe.votes(VoteKind.NOTARIZE)).hasSize(1);
    }

    @Test
    void itCatchesUpFirstAndAFalseHeightDoesNotDelayIt() {
        probe.start();
        probe.receive(0, report(0, 1_000_000));
        probe.receive(1, report(0, 1));
        probe.receive(2, report(0, 0));
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);

        probe.receive(1, probe.proposal(1, 0, block));
        probe.finalizedBy(1, block, 0, 1, 2);
        assertThat(probe.status().role()).isEqualTo(Role.VALIDATOR);
    }
}
