package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.tallystick.spi.transport.MessageKind;

class TransportLimitsTest {
    @Test
    void theTotalsTakeAQuarterOfASmallHeapAtMost() {
        TransportLimits limits = TransportLimits.DEFAULT.withinHeap(200 << 20);

        assertThat(limits.totalUnfinishedBytes() + limits.totalQueueBytes()).isLessThan(50 << 20);
    }

    @Test
    void aHeapOfOneGibibyteHoldsThreeMessagesOfTheMaximumSize() {
        TransportLimits limits = TransportLimits.DEFAULT.withinHeap(1 << 30);

        assertThat(limits.totalUnfinishedBytes()).isGreaterThan(3L * MessageKind.SYNC_RESPONSE.maxBytes());
        assertThat(limits.totalQueueBytes()).isGreaterThan(3L * MessageKind.CONSENSUS.maxBytes());
    }

    @Test
    void limitsThatFitStayAsTheyAre() {
        assertThat(TransportLimits.DEFAULT.withinHeap(4L << 30)).isEqualTo(TransportLimits.DEFAULT);
    }
}
