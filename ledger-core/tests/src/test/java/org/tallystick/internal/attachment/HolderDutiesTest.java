package org.tallystick.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.contract.attachments.AttachmentRecords.ErasureOrder;
import org.tallystick.contract.attachments.AttachmentRecords.StoreMark;
import org.tallystick.testkit.store.InMemoryAttachments;

/** The duties of a node that is no holder, and so rests at most heartbeats. {@link AttachmentServiceTest} has those of a holder. */
class HolderDutiesTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    private final SimulatedTime time = new SimulatedTime();
    private final ScriptedLink link = new ScriptedLink();
    private final List<ErasureOrder> told = new ArrayList<>();
    private HolderParts parts;
    private HolderDuties duties;

    @BeforeEach
    void start() throws IOException {
        link.isInvited = false;
        InMemoryAttachments disk = new InMemoryAttachments();
        HolderOptions options = new HolderOptions(Set.of(), Duration.ofDays(1), Set.of(), List.of(told::add));
        HolderStore store = HolderStore.open(
                new HolderSetup(disk, disk, ScriptedLink.SELF, SaltSource.SECURE, options),
                link.note(),
                StoreLabel.ownerOf(link.chainId(), ScriptedLink.SELF.publicKey()),
                StoreMark.NONE,
                files -> false,
                link::now);
        HolderRuntime runtime = time.runtime();
        parts = new HolderParts(
                link,
                runtime,
                new RegisterClient(link, ScriptedLink.SELF, runtime),
                new HolderLease(link::isRunning, runtime),
                new TransferLimiter(runtime),
                store,
                new HolderClient(new SealedChannel(link::send, runtime, link.chainId()), runtime));
        duties = new HolderDuties(parts, options, new AttachmentCopier(parts), new UnnamedDeposits(store.files()));
        duties.start();
        time.pass(SECOND);
    }

    private void passSeconds(int seconds, int transactionsASecond) {
        for (int second = 0; second < seconds; second++) {
            link.transactionsOfOthers += transactionsASecond;
            time.pass(SECOND);
        }
    }

    private boolean areDepositsSlowed() {
        return !parts.limiter().newPace().file(LedgerAttachments.MAX_BYTES).isDone();
    }

    @Test
    void itsDepositsAreSlowedOnlyWhileTheLedgerIsBusy() {
        passSeconds(12, TransferLimiter.BUSY_ABOVE / 2);
        assertThat(areDepositsSlowed()).isFalse();

        passSeconds(1, TransferLimiter.BUSY_ABOVE + 1);
        assertThat(areDepositsSlowed()).isTrue();

        passSeconds(1, 0);
        assertThat(areDepositsSlowed()).isFalse();
    }

    @Test
    void anOrderIsCarriedOutWithItsBlock() {
        ErasureOrder order = link.order(ScriptedLink.ARCHIVE);
        duties.onFinalBlocks();
        time.passMoment();

        assertThat(told).containsExactly(order);
        assertThat(link.calls).isEmpty();
    }

    @Test
    void anInvitationIsFollowedWithItsBlockAndTheLeaseIsKeptFromThen() {
        link.invite();
        duties.onFinalBlocks();
        time.passMoment();
        assertThat(parts.lease().isCurrent()).isTrue();
        time.pass(SECOND);
        link.calls.clear();

        time.pass(HolderLease.TERM.multipliedBy(3));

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
