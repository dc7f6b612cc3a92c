package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.spi.consensus.EngineStatus.Role;

/** The rule Startup for validator 2 of 3, which reaches validator 1 only through validator 0. */
class RelayedReportsTest {
    private static final long NONCE = 7;
    private static final Item.VoteReport NO_VOTE = new Item.VoteReport(2, NONCE, 0, Optional.empty());

    private final Probe probe = Probe.running(3, 2);

    @BeforeEach
    void restartWithTheRelaysReport() {
        probe.nonce = NONCE;
        probe.start();
        probe.receive(0, NO_VOTE);
    }

    private Item.SignedVoteReport signed(int reporter, Item.VoteReport report) {
        return probe.committeeOf(reporter, Probe.CHAIN, 0).sign(report);
    }

    private List<Long> reportedNonces() {
        return probe.items(Item.SignedVoteReport.class).stream()
                .map(signed -> signed.report().nonce())
                .toList();
    }

    @Test
    void aRelayedReportCompletesTheQuorum() {
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
        probe.relay(0, signed(1, NO_VOTE));
        assertThat(probe.status().role()).isEqualTo(Role.VALIDATOR);
    }

    @Test
    void aReportForAnotherStartRequesterEpochOrChainNeverCounts() {
        List<Item.SignedVoteReport> reports = List.of(
                signed(1, new Item.VoteReport(2, NONCE - 1, 0, Optional.empty())),
                signed(1, new Item.VoteReport(0, NONCE, 0, Optional.empty())),
                probe.committeeOf(1, Probe.CHAIN, 1).sign(NO_VOTE),
                probe.committeeOf(1, Hash.ZERO, 0).sign(NO_VOTE));
        for (Item.SignedVoteReport report : reports) {
            probe.relay(0, report, new Item.SignedVoteReport(NO_VOTE, 1, report.signature()));
        }
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
    }

    @Test
    void aRelayCannotAlterOrForgeAReport() {
        Vote lost = probe.vote(2, Subject.nullify(4));
        List<Bytes> signatures = List.of(
                signed(1, new Item.VoteReport(2, NONCE, 0, Optional.of(lost))).signature(),
                signed(1, new Item.VoteReport(2, NONCE, 9, Optional.empty())).signature(),
                signed(0, NO_VOTE).signature(),
                probe.query(1, NONCE).signature(),
                Bytes.EMPTY);
        signatures.forEach(signature -> probe.relay(0, new Item.SignedVoteReport(NO_VOTE, 1, signature)));
        probe.relay(0, signed(0, NO_VOTE), signed(2, NO_VOTE));
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
    }

    @Test
    void aRelayedReportCountsOnlyAtItsHeight() {
        probe.relay(0, signed(1, new Item.VoteReport(2, NONCE, 1, Optional.empty())));
        assertThat(probe.status().role()).isEqualTo(Role.CONFIRMING);
    }

    @Test
    void aRelayedReportRevealsALostVote() {
        probe.relay(0, signed(1, new Item.VoteReport(2, NONCE, 0, Optional.of(probe.vote(2, Subject.nullify(4))))));
        assertThat(probe.status().role()).isEqualTo(Role.LOST_JOURNAL);
    }

    @Test
    void forgeriesThroughOneRelayDoNotCrowdOutAnother() {
        probe.autoVerify = false;
        Item forged = new Item.SignedVoteReport(NO_VOTE, 1, signed(0, NO_VOTE).signature());
        for (int i = 0; i < 100; i++) {
            probe.relay(0, forged);
        }
        assertThat(probe.effects(Effect.Verify.class)).hasSize(Limits.MAX_CERTIFICATE_CHECKS);
        probe.autoVerify = true;
        probe.relay(1, signed(1, NO_VOTE));
        assertThat(probe.status().role()).isEqualTo(Role.VALIDATOR);
    }

    @Test
    void aRelayedQueryGetsASignedReportAtTheRequestersNode() {
        Vote vote = probe.vote(1, Subject.nullify(3));
        probe.relay(0, vote);
        probe.effects.clear();
        probe.relay(0, probe.query(1, 5));
        Item report = signed(2, new Item.VoteReport(1, 5, 0, Optional.of(vote)));
        assertThat(probe.sent()).containsExactly(new Probe.Sent(probe.node(1), new Envelope(false, List.of(report))));
        assertThat(probe.effects(Effect.RaiseWatermark.class)).isEmpty();
    }

    @Test
    void aForgedQueryGetsNoResponse() {
        probe.effects.clear();
        probe.relay(
                0,
                new Item.VoteQuery(1, 5, probe.query(0, 5).signature()),
                new Item.VoteQuery(1, 5, probe.query(1, 4).signature()),
                probe.committeeOf(1, Probe.CHAIN, 1).signQuery(5),
                probe.committeeOf(1, Hash.ZERO, 0).signQuery(5),
                probe.query(2, NONCE));
        assertThat(probe.sent()).isEmpty();
    }

    @Test
    void aRequesterGetsOneSignaturePerWindow() {
        probe.relay(0, probe.query(1, 1), probe.query(1, 2));
        probe.relay(0, probe.query(1, 3));
        assertThat(reportedNonces()).containsExactly(1L);
        probe.fire(Timers.REPORT);
        probe.relay(0, probe.query(1, 3));
        assertThat(reportedNonces()).containsExactly(1L, 3L);
    }

    @Test
    void replayedQueriesAreNotAmplifiedAndDoNotDelayTheNextStart() {
        probe.relay(0, probe.query(1, 1));
        probe.fire(Timers.REPORT);
        probe.effects.clear();
        for (int i = 0; i < 100; i++) {
            probe.relay(0, probe.query(1, 1));
        }
        assertThat(probe.effects(Effect.Verify.class)).isEmpty();
        probe.relay(0, probe.query(1, 2));
        assertThat(reportedNonces()).containsExactly(1L, 2L);
    }

    @Test
    void anyNumberOfReplayedQueriesDelaysTheLatestStartByOneWindow() {
        long latest = 2L * Limits.MAX_SIGNED_REPORTS;
        for (long nonce = 0; nonce < latest; nonce++) {
            probe.relay(0, probe.query(1, nonce));
        }
        probe.relay(0, probe.query(1, latest));
        probe.relay(0, probe.query(1, 1));
        probe.fire(Timers.REPORT);
        probe.relay(0, probe.query(1, 2));
        assertThat(reportedNonces()).containsExactly(0L, latest);
    }

    @Test
    void aStartWithAnEarlierClockIsServedDespiteAReplay() {
        probe.relay(0, probe.query(1, 9), probe.query(1, 1), probe.query(1, 9));
        probe.fire(Timers.REPORT);
        probe.relay(0, probe.query(1, 9), probe.query(1, 1));
        assertThat(reportedNonces()).contains(1L);
    }

    @Test
    void onlyTheReportsForTheLatestNoncesAreKept() {
        for (int nonce = 0; nonce <= Limits.MAX_SIGNED_REPORTS; nonce++) {
            probe.relay(0, probe.query(1, nonce));
            probe.fire(Timers.REPORT);
        }
        probe.effects.clear();
        probe.relay(0, probe.query(1, 1), probe.query(1, 0));
        assertThat(probe.effects(Effect.Verify.class)).hasSize(1);
    }
}
