package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeMemoryTest {
    private static final int MIB = 1 << 20;

    /** What the parallel collector reports in a container of 512 MB. */
    private static final long SMALL_HEAP = 183L * MIB;

    @Test
    void theDocumentedHeapsAreEnough() {
        assertThat(NodeMemory.shortage(SMALL_HEAP, MIB, 22)).isEmpty();
        assertThat(NodeMemory.shortage(910L * MIB, 32 * MIB, 4)).isEmpty();
    }

    @Test
    void largeBlocksOnASmallHeapGetARemedy() {
        assertThat(NodeMemory.shortage(SMALL_HEAP, 32 * MIB, 4).orElseThrow())
                .contains("183 MiB is too small", "needs 896 MiB", "-Xmx1024m");
    }

    @Test
    void manyValidatorsNeedALargerHeap() {
        assertThat(NodeMemory.shortage(SMALL_HEAP, MIB, 23)).isPresent();
    }
}
