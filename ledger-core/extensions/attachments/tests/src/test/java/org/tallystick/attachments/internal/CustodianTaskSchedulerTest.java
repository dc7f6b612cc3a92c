package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.spi.attachments.CustodianOptions;
import org.tallystick.spi.attachments.CustodianSetup;
import org.tallystick.spi.attachments.SaltSource;
import org.tallystick.testkit.store.InMemoryAttachments;

/**
 * Tests the background tasks of a non-custodian, which is idle at most heartbeats. {@link AttachmentServiceTest} covers
 * custodians.
 */
class CustodianTaskSchedulerTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SimulatedTime time = new SimulatedTime();
    private final ScriptedLink link = new ScriptedLink();
    private final List<ErasureOrder> notified = new ArrayList<>();
    private CustodianContext parts;
    private CustodianTaskScheduler taskScheduler;

    @BeforeEach
    void start() throws IOException {
        link.isInvited = false;
        InMemoryAttachments disk = new InMemoryAttachments();
        CustodianOptions options = new CustodianOptions(Set.of(), Duration.ofDays(1), Set.of(), List.of(notified::add));
        parts = ScriptedCustodian.assemble(
                link,
                time,
                new CustodianSetup(disk, disk, ScriptedLink.SELF, SaltSource.SECURE, options, Optional.empty(), false));
        taskScheduler = new CustodianTaskScheduler(
                parts, options, new AttachmentCopier(parts), new UnreferencedDeposits(parts.files()));
        taskScheduler.start();
        time.pass(SECOND);
    }

    private void passSeconds(int seconds, int transactionsASecond) {
        for (int second = 0; second < seconds; second++) {
            link.transactionsOfOthers += transactionsASecond;
            time.pass(SECOND);
        }
    }

    private boolean areDepositsSlowed() {
        return !parts.limiter().newThrottle().file(LedgerAttachments.MAX_BYTES).isDone();
    }

    @Test
    void itsDepositsAreSlowedOnlyWhileTheLedgerIsBusy() {
        passSeconds(12, TransferLimiter.BUSY_THRESHOLD_TPS / 2);
        assertThat(areDepositsSlowed()).isFalse();

        passSeconds(1, TransferLimiter.BUSY_THRESHOLD_TPS + 1);
        assertThat(areDepositsSlowed()).isTrue();

        passSeconds(1, 0);
        assertThat(areDepositsSlowed()).isFalse();
    }

    @Test
    void anOrderIsCarriedOutWithItsBlock() {
        ErasureOrder order = link.order(ScriptedLink.ARCHIVE);
        taskScheduler.onFinalBlocks();
        time.passMoment();

        assertThat(notified).containsExactly(order);
        assertThat(link.calls).isEmpty();
    }

    @Test
    void anInvitationIsFollowedWithItsBlockAndTheLeaseIsKeptFromThen() {
        link.invite();
        taskScheduler.onFinalBlocks();
        time.passMoment();
        assertThat(parts.lease().isCurrent()).isTrue();
        time.pass(SECOND);
        link.calls.clear();

        time.pass(CustodianLease.LEASE_DURATION.multipliedBy(3));

        assertThat(parts.lease().isCurrent()).isTrue();
        assertThat(link.calls).as("an absence would have cost a check-in").isEmpty();
    }

    @Test
    void anInvitationIsFoundAlsoIfNoBlockIsAnnounced() {
        link.invite();
        passSeconds(10, 0);

        assertThat(parts.lease().isCurrent()).isTrue();
    }
}
