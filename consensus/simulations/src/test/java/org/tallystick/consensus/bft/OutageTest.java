package org.tallystick.consensus.bft;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.EngineEvent;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimLatency;
import org.tallystick.testkit.sim.SimProbe;
import org.tallystick.testkit.sim.SimWorkload;

/** Full nodes in simulated time: how soon they resume after an outage of any length, and the cost of dead leaders. */
@Tag("slow")
class OutageTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Parameters PARAMETERS = Parameters.DEFAULT.toBuilder()
            .maxTransactionLifetime(Duration.ofDays(30))
            .build();
    /** A day, or in the short form an hour. */
    private static final long MAX_OUTAGE = RunLength.of(3_600, 86_400) * SECOND;

    private static final long CAP = PARAMETERS.maxViewTimeoutMs() * 1_000_000L;

    /** For connections to come back: 1.5 s until one is dialled again, 2 s until everything is sent again, and delays. */
    private static final long NETWORK = 4 * SECOND;

    @Test
    @LongRun
    void theFirstBlockComesSoonAfterAnOutageOfAnyLength() {
        for (long outage : new long[] {5 * SECOND, 60 * SECOND, MAX_OUTAGE}) {
            assertThat(recovery(outage, 0)).as("after %d s", outage / SECOND).isLessThanOrEqualTo(CAP + NETWORK);
        }
    }

    @Test
    @LongRun
    void deadLeadersCostAtMostATimeoutEach() {
        for (long outage : new long[] {5 * SECOND, MAX_OUTAGE}) {
            assertThat(recovery(outage, 2)).as("after %d s", outage / SECOND).isLessThanOrEqualTo(3 * CAP + NETWORK);
        }
    }

    /** How long a cluster of seven without some validators takes from healing to the next block. */
    private static long recovery(long outage, int dead) {
        SimCluster cluster = cluster(7);
        cluster.startAll();
        SimWorkload workload = new SimWorkload(cluster, 2, 1, 5 * SECOND, 3);
        workload.start();
        assertThat(cluster.runUntil(() -> cluster.checks().head() >= 3, 60 * SECOND))
                .isTrue();
        for (int i = 0; i < dead; i++) {
            cluster.crash(6 - 2 * i);
        }
        cluster.partition(
                outage % (2 * SECOND) == 0, new int[] {0}, new int[] {1, 2}, new int[] {3, 4}, new int[] {5, 6});
        cluster.setMaxSteps(200_000_000);
        cluster.run(outage);
        long head = cluster.checks().head();
        cluster.healNetwork();
        long healed = cluster.scheduler().now();
        workload.skipPauses();
        boolean resumes = cluster.runUntil(() -> cluster.checks().head() > head, 120 * SECOND);
        assertThat(cluster.checks().violations()).isEmpty();
        assertThat(resumes).isTrue();
        return cluster.scheduler().now() - healed;
    }

    @Test
    void aHeightTakesAtMostOneViewMoreThanThereAreDeadLeaders() {
        SimCluster cluster = cluster(7);
        List<Long> views = new ArrayList<>();
        BftMessageCodec codec = new BftMessageCodec(GenesisCodec.chainId(cluster.genesis()), 0, 7);
        cluster.setProbe(new SimProbe() {
            @Override
            public void event(int machine, long now, EngineEvent event) {
                if (machine == 0
                        && event instanceof EngineEvent.Finalized end
                        && end.certificate().size() > 0) {
                    views.add(BftFinalityVerifier.read(codec, end.certificate()).view());
                }
            }
        });
        cluster.startAll();
        SimWorkload workload = new SimWorkload(cluster, 4, 4, SECOND / 50, 3);
        workload.start();
        assertThat(cluster.runUntil(() -> cluster.checks().head() >= 10, 60 * SECOND))
                .isTrue();
        cluster.crash(2);
        cluster.crash(3);
        views.clear();
        long from = cluster.checks().head();
        assertThat(cluster.runUntil(() -> cluster.checks().head() >= from + 100, 600 * SECOND))
                .isTrue();
        assertThat(views).hasSizeGreaterThan(60);
        for (int i = 1; i < views.size(); i++) {
            assertThat(views.get(i) - views.get(i - 1)).isLessThanOrEqualTo(3);
        }
        assertThat(cluster.checks().violations()).isEmpty();
    }

    private static SimCluster cluster(int validators) {
        SimCluster.Shape shape = new SimCluster.Shape(validators, 0, 0, List.of(), PARAMETERS, "bft");
        SimCluster cluster = new SimCluster(shape, SimCrypto.MOCK, new LedgerNodes(new BftSimEngine()), 11);
        for (int a = 0; a < validators; a++) {
            for (int b = 0; b < validators; b++) {
                SimLatency.LAN.apply(cluster.network().link(a, b), a, b);
            }
        }
        return cluster;
    }
}
