package org.tallystick.p2p;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.tallystick.model.Bytes;

class LinkChannelsTest {
    private final LinkChannels listening = new LinkChannels(true);

    private static PendingOffer offer(int number, int ledger) {
        return new PendingOffer(number, TransportTestBase.item(ledger), Bytes.EMPTY, 1);
    }

    @Test
    void numbersAreNeverThoseOfTheOtherSideAndNeverUsedTwice() throws Exception {
        assertThat(new LinkChannels(false).nextNumber()).isEqualTo(1);
        assertThat(listening.nextNumber()).isEqualTo(2);
        listening.addOffer(offer(5, 1));
        listening.withdraw(5);
        for (int wrong : new int[] {5, 3, 6, -1}) {
            assertThatThrownBy(() -> listening.addOffer(offer(wrong, 1))).hasMessageContaining("out of sequence");
        }
        listening.addOffer(offer(7, 1));
    }

    @Test
    void offersAreBoundedAndOneForALedger() throws Exception {
        listening.addOffer(offer(1, 0));
        assertThatThrownBy(() -> listening.addOffer(offer(3, 0))).hasMessageContaining("same tag");
        for (int i = 1; i < PeerPort.MAX_LEDGERS; i++) {
            listening.addOffer(offer(2 * i + 1, i));
        }
        assertThatThrownBy(() -> listening.addOffer(offer(9_999, -1))).hasMessageContaining("more than 1024");
    }

    @Test
    void aLedgerHasOneResponsePerRound() throws Exception {
        listening.addOffer(offer(1, 1));
        listening.takeOffer(offer(1, 1));
        listening.addOffer(offer(3, 1));
        assertThat(listening.isPostponed(offer(3, 1))).isTrue();
        assertThat(listening.isPostponed(offer(5, 2))).isFalse();
        listening.endPostponements();
        assertThat(listening.isPostponed(offer(3, 1))).isFalse();
    }
}
