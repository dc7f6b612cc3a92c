package org.tallystick.internal.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.internal.runtime.ThreadQuota.Holding;
import org.tallystick.internal.runtime.ThreadQuota.Lease;

class ThreadQuotaTest {
    private static int takeAll(Holding holding) {
        int taken = 0;
        while (holding.tryTake()) {
            taken++;
        }
        return taken;
    }

    @Test
    void aTenantGetsHalfOfWhatIsFree() {
        ThreadQuota quota = new ThreadQuota(16, 1);
        assertThat(takeAll(quota.newHolding())).isEqualTo(8);
        assertThat(takeAll(quota.newHolding())).isEqualTo(4);
        assertThat(takeAll(new ThreadQuota(100, 4).newHolding())).isEqualTo(20);
    }

    @Test
    void aTenantAtItsBoundWaitsWithoutDisturbingOthers() {
        ThreadQuota quota = new ThreadQuota(16, 1);
        Holding greedy = quota.newHolding();
        Holding other = quota.newHolding();
        takeAll(greedy);
        Lease lease = new Lease(greedy, unused -> {});

        assertThat(greedy.takeOrWait(lease)).isFalse();
        assertThat(greedy.isWanted()).isTrue();
        assertThat(other.isWanted()).isFalse();
        assertThat(greedy.release()).containsExactly(lease);
        assertThat(greedy.isWanted()).isFalse();
    }

    @Test
    void whenNoneIsFreeAllMakeWayAndTheOldestRequestIsServed() {
        ThreadQuota quota = new ThreadQuota(1, 1);
        Holding holder = quota.newHolding();
        takeAll(holder);
        Lease first = new Lease(quota.newHolding(), unused -> {});
        Lease second = new Lease(quota.newHolding(), unused -> {});
        first.holding.takeOrWait(first);
        second.holding.takeOrWait(second);

        assertThat(holder.isWanted()).isTrue();
        assertThat(holder.release()).containsExactly(first);
        assertThat(first.holding.release()).containsExactly(second);
        assertThat(second.holding.isWanted()).isFalse();
    }
}
