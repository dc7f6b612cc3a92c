package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.tallystick.model.NodeId;

/** {@link ChainSynchronizerTest} has the heights that count by voting power. */
class PeerHeightsTest {
    private static final NodeId FIRST = SynchronizerTestBase.FIRST;
    private static final NodeId SECOND = SynchronizerTestBase.SECOND;

    private final PeerHeights heights = new PeerHeights();

    @BeforeEach
    void connectTwoPeers() {
        for (NodeId peer : List.of(FIRST, SECOND)) {
            heights.connected(peer);
            heights.reportHeight(peer, 100);
        }
    }

    @Test
    void peersAreChosenRoundRobinWhateverTheyClaim() {
        heights.reportHeight(FIRST, Long.MAX_VALUE);
        List<NodeId> asked = Stream.generate(() -> heights.next(1, Set.of()).orElseThrow())
                .limit(3)
                .toList();
        assertThat(asked.get(1)).isNotEqualTo(asked.get(0));
        assertThat(asked.get(2)).isEqualTo(asked.get(0));
        assertThat(heights.next(101, Set.of(FIRST))).isEmpty();
    }

    @Test
    void connectingAgainDoesNotMakeUpForAFault() {
        assertThat(heights.mostReliable(1, Set.of())).contains(FIRST);
        heights.recordFault(FIRST);
        assertThat(heights.mostReliable(1, Set.of())).contains(SECOND);

        heights.disconnected(FIRST);
        heights.connected(FIRST);
        heights.reportHeight(FIRST, 100);
        assertThat(heights.mostReliable(1, Set.of())).contains(SECOND);
        assertThat(heights.mostReliable(1, Set.of(SECOND))).contains(FIRST);
    }

    @Test
    void pausesDoubleUpToAboutAMinute() {
        assertThat(Stream.generate(() -> heights.failed(FIRST).orElseThrow().toSeconds())
                        .limit(7))
                .containsExactly(2L, 4L, 8L, 16L, 32L, 64L, 64L);
    }

    @Test
    void repeatingAHeightDoesNotEndAPause() {
        heights.failed(FIRST);
        assertThat(heights.reportHeight(FIRST, 100)).isFalse();
        assertThat(heights.next(1, Set.of(SECOND))).isEmpty();
        heights.endBackoff(FIRST);
        assertThat(heights.next(1, Set.of(SECOND))).contains(FIRST);
    }

    @Test
    void aPeerFarAheadHasPrunedWhatItLacksAndOneNearbyHasClaimedTooMuch() {
        heights.recordMissing(FIRST, 10);
        heights.recordMissing(SECOND, 90);
        assertThat(heights.next(10, Set.of())).isEmpty();
        assertThat(heights.next(11, Set.of())).contains(FIRST);
        assertThat(heights.greatest(9)).isZero();
        assertThat(heights.greatest(10)).isEqualTo(100);
    }

    @Test
    void aPeerThatIsGoneLeavesNoClaim() {
        heights.disconnected(FIRST);
        assertThat(heights.reportHeight(FIRST, 200)).isFalse();
        heights.raiseHeight(FIRST, 200);
        assertThat(heights.failed(FIRST)).isEmpty();
        assertThat(heights.atLeast(0)).containsExactly(SECOND);
    }
}
