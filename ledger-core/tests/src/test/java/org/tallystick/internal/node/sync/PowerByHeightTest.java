package org.tallystick.internal.node.sync;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.tallystick.model.NodeId;
import org.tallystick.model.Validator;
import org.tallystick.model.ValidatorSet;
import org.tallystick.testkit.MockSigner;

class PowerByHeightTest {
    private static final int PEERS = 7;
    private static final int HEIGHTS = 6;

    @Test
    void aHeightCountsOnceMorePowerHasReachedItThanMayLie() {
        PowerByHeight claims = new PowerByHeight(validators(List.of(1L, 1L, 1L, 1L)));
        claims.add(peer(0), 90);
        claims.add(peer(6), 90); // no validator
        assertThat(claims.credibleHeight()).isZero();
        claims.add(peer(1), 70);
        assertThat(claims.credibleHeight()).isEqualTo(70);
        claims.remove(peer(0), 90);
        assertThat(claims.credibleHeight()).isZero();
    }

    @Test
    void theCredibleHeightFollowsConnectionsClaimsAndChangesOfTheValidators() {
        List<ValidatorSet> sets = List.of(validators(List.of(1L, 1L, 1L, 1L)), validators(List.of(1L, 5L, 2L, 1L, 3L)));
        SplittableRandom random = new SplittableRandom(1);
        PeerHeights claims = new PeerHeights();
        Map<NodeId, Long> peerHeights = new HashMap<>();
        for (int step = 0; step < 2_000; step++) {
            NodeId peer = peer(random.nextInt(PEERS));
            long height = random.nextInt(HEIGHTS);
            switch (random.nextInt(5)) {
                case 0, 1 -> {
                    claims.connected(peer);
                    peerHeights.putIfAbsent(peer, 0L);
                }
                case 2 -> {
                    claims.disconnected(peer);
                    peerHeights.remove(peer);
                }
                default -> {
                    claims.reportHeight(peer, height);
                    peerHeights.replace(peer, height);
                }
            }
            ValidatorSet active = sets.get(step / 100 % sets.size());
            assertThat(claims.credible(active)).as("step %d", step).isEqualTo(byDefinition(peerHeights, active));
        }
    }

    private static long byDefinition(Map<NodeId, Long> peerHeights, ValidatorSet validators) {
        for (long height = HEIGHTS; height > 0; height--) {
            long power = 0;
            for (int i = 0; i < validators.size(); i++) {
                power += peerHeights.getOrDefault(peer(i), 0L) >= height ? validators.power(i) : 0;
            }
            if (3 * power > validators.totalPower()) {
                return height;
            }
        }
        return 0;
    }

    private static ValidatorSet validators(List<Long> powers) {
        List<Validator> members = IntStream.range(0, powers.size())
                .mapToObj(
                        i -> new Validator("v" + i, MockSigner.numbered(100 + i).publicKey(), peer(i)))
                .toList();
        return new ValidatorSet(0, members, powers);
    }

    private static NodeId peer(int number) {
        return new NodeId(MockSigner.numbered(number).publicKey());
    }
}
