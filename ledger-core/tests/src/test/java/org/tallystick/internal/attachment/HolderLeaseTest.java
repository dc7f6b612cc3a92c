package org.tallystick.internal.attachment;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;

class HolderLeaseTest {

    private final SimulatedTime time = new SimulatedTime();
    private boolean isRunning = true;
    private final HolderLease lease = new HolderLease(() -> isRunning, time.runtime());

    private void catchUp() {
        lease.renew(lease.lastAbsence());
        assertThat(lease.isCurrent()).isTrue();
    }

    @Test
    void aNodeIsNotCurrentBeforeItHasCaughtUpWithItsStart() {
        CompletableFuture<Void> waiting = lease.whenCurrent();
        assertThat(waiting).isNotDone();
        catchUp();
        time.passMoment();
        assertThat(waiting).isCompleted();
    }

    @Test
    void aNodeThatDidNotRunMustCatchUpAgain() {
        catchUp();
        isRunning = false;
        assertThat(lease.isCurrent()).isFalse();
        isRunning = true;
        assertThat(lease.isCurrent()).isFalse();
        catchUp();
    }

    @Test
    void aNodeThatWasFrozenForMoreThanTheTermMustCatchUpAgain() {
        catchUp();
        time.pass(HolderLease.TERM.minusSeconds(1));
        assertThat(lease.isCurrent()).isTrue();
        time.pass(HolderLease.TERM);
        assertThat(lease.isCurrent()).isFalse();
    }

    @Test
    void catchingUpWithOneAbsenceDoesNotCoverALaterOne() {
        long first = lease.lastAbsence();
        CompletableFuture<Void> waiting = lease.whenCurrent();
        lease.noteAbsence();
        lease.renew(first);
        time.pass(HolderLease.PATIENCE);
        assertThat(SimulatedTime.failureOf(waiting)).isInstanceOf(LedgerBusyException.class);
    }
}
