package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ByteBudgetTest {
    private final ByteBudget budget = new ByteBudget(1_200);
    private final ByteBudget.Share first = budget.share();

    @Test
    void theOnlyShareMayHoldEverything() {
        assertThat(fill(first)).isEqualTo(1_200);
    }

    @Test
    void aShareAmongSeveralLeavesAsMuchAsItTakes() {
        ByteBudget.Share second = budget.share();
        assertThat(fill(first)).isEqualTo(600);
        assertThat(fill(second)).isEqualTo(300);
        assertThat(budget.share().hasCapacity(300)).isTrue();
    }

    @Test
    void aClosedShareHasGivenEverythingBackOnce() {
        ByteBudget.Share second = budget.share();
        budget.share();
        second.forceAcquire(500);
        second.close();
        second.release(500);
        second.close();
        assertThat(second.tryAcquire(1)).isFalse();
        assertThat(fill(first)).isEqualTo(600);
    }

    private static int fill(ByteBudget.Share share) {
        int taken = 0;
        while (share.tryAcquire(1)) {
            taken++;
        }
        return taken;
    }
}
