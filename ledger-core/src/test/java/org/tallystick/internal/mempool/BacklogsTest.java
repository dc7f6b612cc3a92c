package org.tallystick.internal.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.members.Payer;
import org.tallystick.internal.mempool.Backlogs.Place;

/** Many strangers together leave room for the calls that keep a validator in its seat. */
class BacklogsTest {
    private static final byte[] FREE = {1};
    private static final byte[] OFFER = {2};

    private final Backlogs backlogs = new Backlogs(true);

    private static void flood(Function<Object, Optional<Place>> send) {
        for (int stranger = 0; stranger < 64; stranger++) {
            boolean isTaken = true;
            while (isTaken) {
                isTaken = send.apply(stranger).isPresent();
            }
        }
    }

    @Test
    void onlyOwnReservedCallsFindRoomWhenClientsHaveTakenAll() {
        flood(client -> backlogs.forApplication(client, 100));

        assertThat(backlogs.forApplication(Payer.of(""), 100)).isEmpty();
        assertThat(backlogs.forApplication(new Payer(Payer.Purpose.NODES, "a", Optional.empty()), 100))
                .isPresent();
    }

    @Test
    void eachPeerKeepsAFewPlacesForSmallCallsWithoutAFee() {
        flood(peer -> backlogs.forPeer(peer, FREE));

        assertThat(backlogs.forPeer("validator", OFFER)).isEmpty();
        assertThat(backlogs.forPeer("validator", new byte[Backlogs.MAX_FREE_BYTES + 1]))
                .isEmpty();
        Place first = backlogs.forPeer("validator", FREE).orElseThrow();
        for (int i = 1; i < Backlogs.FREE_OF_A_PEER; i++) {
            assertThat(backlogs.forPeer("validator", FREE)).isPresent();
        }
        assertThat(backlogs.forPeer("validator", FREE)).isEmpty();
        first.release();
        assertThat(backlogs.forPeer("validator", FREE)).isPresent();
    }

    @Test
    void callsWithoutAFeeHaveALineOfTheirOwnOnlyOnALedgerWithFees() {
        assertThat(backlogs.forPeer("peer", FREE).orElseThrow().source()).isNotEqualTo("peer");
        assertThat(new Backlogs(false).forPeer("peer", FREE).orElseThrow().source())
                .isEqualTo("peer");
    }
}
