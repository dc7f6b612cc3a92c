package org.tallystick.internal.node.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** A source that floods the signature verification queue leaves capacity for the others. */
class VerificationBacklogTest {
    private final VerificationBacklog backlog = new VerificationBacklog(100, 10_000);

    private int fill(String source, int size) {
        int taken = 0;
        while (backlog.reserve(source, size)) {
            taken++;
        }
        return taken;
    }

    @Test
    void eachSourceGetsHalfOfTheRemainingSlots() {
        assertThat(fill("hostile", 1)).isEqualTo(50);
        assertThat(fill("honest", 1)).isEqualTo(25);
        backlog.release("hostile", 1);
        assertThat(backlog.reserve("hostile", 1)).isFalse();
        assertThat(backlog.count()).isEqualTo(74);
    }

    @Test
    void largeTransactionsGetHalfOfTheBytes() {
        assertThat(fill("hostile", 1_000)).isEqualTo(5);
        assertThat(backlog.reserve("honest", 1_000)).isTrue();
    }

    @Test
    void aSourceGetsHalfOfTheMemoryThatAHostAllows() {
        VerificationBacklog large = new VerificationBacklog(16_384, 128 << 20);
        large.limitMemory(1 << 20);
        int taken = 0;
        while (large.reserve("hostile", 1_024 - MempoolUsage.HEAP_OVERHEAD)) {
            taken++;
        }
        assertThat(taken).isEqualTo(512);
        assertThat(large.limitMemory(1 << 20)).isEqualTo(512 << 10);
        assertThat(large.reserve("honest", 100)).isTrue();
    }
}
