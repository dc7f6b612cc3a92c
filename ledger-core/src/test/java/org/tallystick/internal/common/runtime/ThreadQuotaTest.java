package org.tallystick.internal.common.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.internal.common.runtime.ThreadQuota.Allocation;
import org.tallystick.internal.common.runtime.ThreadQuota.Lease;

class ThreadQuotaTest {
    private static int takeAll(Allocation holding) {
        int taken = 0;
        while (holding.tryAcquire()) {
            taken++;
        }
        return taken;
    }

    @Test
    void aTenantGetsHalfOfWhatIsFree() {
        ThreadQuota quota = new ThreadQuota(16, 1);
        assertThat(takeAll(quota.newAllocation())).isEqualTo(8);
        assertThat(takeAll(quota.newAllocation())).isEqualTo(4);
        assertThat(takeAll(new ThreadQuota(100, 4).newAllocation())).isEqualTo(20);
    }

    @Test
    void aTenantAtItsBoundWaitsWithoutDisturbingOthers() {
        ThreadQuota quota = new ThreadQuota(16, 1);
        Allocation greedy = quota.newAllocation();
        Allocation other = quota.newAllocation();
        takeAll(greedy);
        Lease lease = new Lease(greedy, unused -> {});

        assertThat(greedy.acquireOrQueue(lease)).isFalse();
        assertThat(greedy.shouldYield()).isTrue();
        assertThat(other.shouldYield()).isFalse();
        assertThat(greedy.release()).containsExactly(lease);
        assertThat(greedy.shouldYield()).isFalse();
    }

    @Test
    void whenNoneIsFreeAllMakeWayAndTheOldestRequestIsServed() {
        ThreadQuota quota = new ThreadQuota(1, 1);
        Allocation holder = quota.newAllocation();
        takeAll(holder);
        Lease first = new Lease(quota.newAllocation(), unused -> {});
        Lease second = new Lease(quota.newAllocation(), unused -> {});
        first.allocation.acquireOrQueue(first);
        second.allocation.acquireOrQueue(second);

        assertThat(holder.shouldYield()).isTrue();
        assertThat(holder.release()).containsExactly(first);
        assertThat(first.allocation.release()).containsExactly(second);
        assertThat(second.allocation.shouldYield()).isFalse();
    }
}
