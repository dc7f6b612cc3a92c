package org.tallystick.attachments.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;

class CustodianLeaseTest {

    private final SimulatedTime time = new SimulatedTime();
    private boolean isRunning = true;
    private final CustodianLease lease = new CustodianLease(() -> isRunning, time.runtime());

    private void catchUp() {
        lease.renew(lease.lastOutage());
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
        time.pass(CustodianLease.LEASE_DURATION.minusSeconds(1));
        assertThat(lease.isCurrent()).isTrue();
        time.pass(CustodianLease.LEASE_DURATION);
        assertThat(lease.isCurrent()).isFalse();
    }

    @Test
    void catchingUpWithOneAbsenceDoesNotCoverALaterOne() {
        long first = lease.lastOutage();
        CompletableFuture<Void> waiting = lease.whenCurrent();
        lease.recordOutage();
        lease.renew(first);
        time.pass(CustodianLease.CATCH_UP_TIMEOUT);
        assertThat(SimulatedTime.failureOf(waiting)).isInstanceOf(LedgerBusyException.class);
    }
}
