package org.tallystick.internal.node.fees;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.tallystick.internal.node.fees.PeerSpamLimiter.Treatment;
import org.tallystick.model.NodeId;
import org.tallystick.testkit.MockSigner;

class PeerSpamLimiterTest {
    private static final NodeId PEER = new NodeId(MockSigner.numbered(1).publicKey());
    private static final NodeId OTHER = new NodeId(MockSigner.numbered(2).publicKey());

    private final PeerSpamLimiter conduct = new PeerSpamLimiter();

    @Test
    void anHonestRaceCostsAPeerNothing() {
        IntStream.range(0, PeerSpamLimiter.BURST).forEach(unpaid -> conduct.recordUnpaid(PEER, 300, 0));

        assertThat(conduct.decide(PEER, 300, 0)).isEqualTo(Treatment.READ);
    }

    @Test
    void aFloodIsMutedForASecondAndReportedIfItContinues() {
        IntStream.rangeClosed(0, PeerSpamLimiter.BURST).forEach(unpaid -> conduct.recordUnpaid(PEER, 300, 0));

        assertThat(Stream.generate(() -> conduct.decide(PEER, 300, 999)).limit(PeerSpamLimiter.IGNORED_PER_REPORT))
                .doesNotContain(Treatment.READ)
                .containsOnlyOnce(Treatment.REPORT);
        assertThat(conduct.decide(OTHER, 300, 999)).isEqualTo(Treatment.READ);
        assertThat(conduct.decide(PEER, 300, 1_000)).isEqualTo(Treatment.READ);
    }

    @Test
    void oneFalseSignatureMutesAPeerForAMinute() {
        conduct.recordInvalidSignature(PEER, 0);

        assertThat(conduct.decide(PEER, 300, 59_999)).isEqualTo(Treatment.IGNORE);
        assertThat(conduct.decide(PEER, 300, 60_000)).isEqualTo(Treatment.READ);
    }

    @Test
    void aFewLargeTransactionsUseUpTheBudget() {
        IntStream.range(0, 4).forEach(unpaid -> conduct.recordUnpaid(PEER, 1 << 20, 0));

        assertThat(conduct.decide(PEER, 300, 0)).isEqualTo(Treatment.IGNORE);
    }
}
