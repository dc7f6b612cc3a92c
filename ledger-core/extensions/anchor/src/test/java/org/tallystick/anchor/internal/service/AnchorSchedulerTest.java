package org.tallystick.anchor.internal.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.anchor.internal.service.AnchorFixture.INTERVAL;
import static org.tallystick.anchor.internal.service.AnchorFixture.settle;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.tallystick.anchor.HistoryHead;
import org.tallystick.anchor.SignedNote;
import org.tallystick.anchor.contract.Anchors;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.model.Bytes;

class AnchorSchedulerTest {
    private final AnchorFixture ledger = new AnchorFixture();
    private final AnchorScheduler schedule = ledger.schedule();

    /** Lets the schedule run, gives its last anchor a receipt, and returns the size of that. */
    private long anchor() throws InterruptedException {
        settle(schedule);
        Anchors.Anchor last = ledger.last();
        if (last.receipts() == 0) {
            Anchors.Stamp stamp = new Anchors.Stamp("kind", "one", ledger.now(), Optional.empty(), Bytes.utf8("token"));
            ledger.call(new Anchors.AddReceipt(last.size(), stamp));
        }
        return last.size();
    }

    @Test
    void theFirstAnchorIsPublishedImmediately() throws Exception {
        settle(schedule);

        Anchors.Anchor anchor = ledger.last();
        assertThat(HistoryHead.parse(SignedNote.parse(anchor.note()).text()))
                .isEqualTo(new HistoryHead(ledger.chainId(), anchor.size(), anchor.root()));
    }

    @Test
    void theNextNeedsItsTime() throws Exception {
        long first = anchor();

        ledger.work(INTERVAL.dividedBy(2));
        assertThat(anchor()).isEqualTo(first);

        ledger.harness.advance(INTERVAL.dividedBy(2));
        long head = ledger.height();
        assertThat(anchor()).isGreaterThan(head);
    }

    @Test
    void theIntervalFollowsTheHostWhileLedgerTimeIsAheadAndStandsStill() throws Exception {
        ledger.ledgerLead = Duration.ofDays(30);
        long first = anchor();
        ledger.work(Duration.ZERO);
        assertThat(anchor()).isEqualTo(first);

        ledger.ledgerLead = ledger.ledgerLead.minus(INTERVAL);
        assertThat(anchor()).isGreaterThan(first);
    }

    @Test
    void anIdleLedgerGetsNoAnchorAndItsBlocksAreReadOnce() throws Exception {
        long first = anchor();
        ledger.harness.skip(2_500);

        for (int day = 0; day < 10; day++) {
            ledger.harness.advance(Duration.ofDays(1));
            assertThat(anchor()).isEqualTo(first);
        }
        assertThat(ledger.blocksRead).isEqualTo(ledger.height() - first + 1);

        ledger.work(Duration.ZERO);
        assertThat(anchor()).isGreaterThan(first);
    }

    @Test
    void anAnchorThatIsRequestedComesOnceAlsoOnAnIdleLedger() throws Exception {
        long first = anchor();

        schedule.skipBackoff();
        long second = anchor();

        assertThat(second).isGreaterThan(first);
        assertThat(anchor()).isEqualTo(second);
    }

    @Test
    void activityAtHeightsThatWereIdleInALostHistoryIsAnchored() throws Exception {
        anchor();
        ledger.harness.skip(100);
        ledger.harness.advance(INTERVAL);
        anchor();

        ledger.loseAllBlocks();
        long first = anchor();
        ledger.work(INTERVAL);
        ledger.harness.skip(200);

        assertThat(anchor()).isGreaterThan(first);
    }

    @Test
    void aRequestInALostHistoryCausesNoSeriesOfAnchors() throws Exception {
        ledger.harness.skip(100);
        schedule.skipBackoff();
        anchor();

        ledger.loseAllBlocks();
        long first = anchor();

        assertThat(anchor()).isEqualTo(first);
    }

    @Test
    void theNextWaitsForAReceiptOfTheLast() throws Exception {
        settle(schedule);

        ledger.work(Duration.ofDays(9));
        schedule.skipBackoff();
        settle(schedule);

        assertThat(ledger.calls).hasSize(2);
    }

    @Test
    void aRestartAfterTheCutPublishesThatAnchor() throws Exception {
        ledger.dropsResponses = true;
        settle(schedule);
        long size = ledger.last().size();

        ledger.dropsResponses = false;
        settle(ledger.schedule());

        assertThat(ledger.last().size()).isEqualTo(size);
        assertThat(ledger.last().note().size()).isPositive();
    }

    @Test
    void aNodeThatIsBehindSendsNothing() throws Exception {
        ledger.isRunning = false;

        settle(schedule);

        assertThat(ledger.calls).isEmpty();
    }

    @Test
    void withoutTheRoleNothingIsSentAndHealthSaysWhatToDo() throws Exception {
        ledger.harness.decide(
                new AccessContract.Revoke(new AccessContract.Holder(Anchors.ANCHORER, ledger.account, "")));

        settle(schedule);

        assertThat(ledger.calls).isEmpty();
        assertThat(schedule.warnings(ledger.now()))
                .singleElement()
                .asString()
                .contains("role anchorer", "propose anchoring");
    }
}
