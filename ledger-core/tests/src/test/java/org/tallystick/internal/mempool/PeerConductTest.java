package org.tallystick.internal.mempool;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.mempool.PeerConduct.Treatment;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.MockSigner;

class PeerConductTest {
    private static final NodeId PEER = new NodeId(MockSigner.numbered(1).publicKey());
    private static final NodeId OTHER = new NodeId(MockSigner.numbered(2).publicKey());

    private final PeerConduct conduct = new PeerConduct();

    @Test
    void anHonestRaceCostsAPeerNothing() {
        IntStream.range(0, PeerConduct.BURST).forEach(unpaid -> conduct.sentUnpaid(PEER, 300, 0));

        assertThat(conduct.treat(PEER, 300, 0)).isEqualTo(Treatment.READ);
    }

    @Test
    void aFloodIsMutedForASecondAndReportedIfItGoesOn() {
        IntStream.rangeClosed(0, PeerConduct.BURST).forEach(unpaid -> conduct.sentUnpaid(PEER, 300, 0));

        assertThat(Stream.generate(() -> conduct.treat(PEER, 300, 999)).limit(PeerConduct.IGNORED_PER_REPORT))
                .doesNotContain(Treatment.READ)
                .containsOnlyOnce(Treatment.REPORT);
        assertThat(conduct.treat(OTHER, 300, 999)).isEqualTo(Treatment.READ);
        assertThat(conduct.treat(PEER, 300, 1_000)).isEqualTo(Treatment.READ);
    }

    @Test
    void oneFalseSignatureMutesAPeerForAMinute() {
        conduct.sentForged(PEER, 0);

        assertThat(conduct.treat(PEER, 300, 59_999)).isEqualTo(Treatment.IGNORE);
        assertThat(conduct.treat(PEER, 300, 60_000)).isEqualTo(Treatment.READ);
    }

    @Test
    void aFewLargeTransactionsUseUpTheBudget() {
        IntStream.range(0, 4).forEach(unpaid -> conduct.sentUnpaid(PEER, 1 << 20, 0));

        assertThat(conduct.treat(PEER, 300, 0)).isEqualTo(Treatment.IGNORE);
    }
}
