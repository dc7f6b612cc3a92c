package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.BlockRef;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.consensus.mutants.BarrierHunt;
import org.tallystick.model.Parameters;
import org.tallystick.spi.consensus.Effect;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimLatency;
import org.tallystick.testkit.sim.SimProbe;
import org.tallystick.testkit.sim.SimWorkload;

/** After a read barrier, a node has every block that was final on any node when the barrier began. */
class ReadBarrierTest {
    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * MILLI;
    private static final int OBSERVER = 4;

    /** The scenarios have partitions, restarts, restored disks, Byzantine validators, observers and epoch changes. */
    @Test
    @Tag("slow")
    @LongRun
    void noFaultMakesABarrierStaleAndAllCompleteAfterwards() {
        for (long seed = 1; seed <= Long.getLong("runs", RunLength.of(12, 1_000)); seed++) {
            assertThat(BarrierHunt.run(seed)).as("seed %d", seed).isEmpty();
        }
    }

    private static CompletableFuture<BlockRef> begin(SimCluster cluster, int machine) {
        List<CompletableFuture<BlockRef>> result = new ArrayList<>();
        cluster.machine(machine).asApplication(ledger -> result.add(ledger.readBarrier()));
        return result.get(0);
    }

    private static CompletableFuture<BlockRef> barrier(SimCluster cluster, int machine) {
        CompletableFuture<BlockRef> result = begin(cluster, machine);
        cluster.runUntil(result::isDone, 30 * SECOND);
        return result;
    }

    private static SimCluster started(SimProbe probe) {
        SimCluster.Shape shape = new SimCluster.Shape(4, 1, 0, List.of(), Parameters.DEFAULT, "bft");
        SimCluster cluster = new SimCluster(shape, SimCrypto.MOCK, SimRuns.nodes(), 11);
        for (int a = 0; a < shape.machines(); a++) {
            for (int b = 0; b < shape.machines(); b++) {
                SimLatency.LAN.apply(cluster.network().link(a, b), a, b);
            }
        }
        cluster.setProbe(probe);
        cluster.startAll();
        cluster.run(5 * SECOND);
        return cluster;
    }

    @Test
    void aBlockThatIsFinalOnOneUnreachableNodeAloneIsIncluded() {
        SimCluster cluster = started(null);
        for (int a = 0; a <= OBSERVER; a++) {
            for (int b = 1; b <= OBSERVER; b++) {
                cluster.network().link(a, b).setLatency(100 * MILLI, 0); // so votes reach only n0 without delay
            }
        }
        SimWorkload workload = new SimWorkload(cluster, 1, 1, 60 * SECOND, 3);
        workload.start();
        assertThat(cluster.runUntil(() -> cluster.checks().head() == 1, 120 * SECOND))
                .isTrue();
        workload.stop();
        cluster.machines().forEach(machine -> cluster.crash(machine.number())); // loses the votes in flight
        cluster.partition(true, new int[] {1, 2, 3, OBSERVER});
        for (int machine = 1; machine <= OBSERVER; machine++) {
            assertThat(cluster.checks().persisted(machine)).isZero();
            cluster.start(machine);
        }

        List<CompletableFuture<BlockRef>> barriers = List.of(begin(cluster, 1), begin(cluster, OBSERVER));
        cluster.run(20 * SECOND);

        assertThat(barriers)
                .allSatisfy(barrier -> assertThat(barrier).isCompletedWithValueMatching(head -> head.height() >= 1));
    }

    @Test
    void aNodeThatIsCutOffFailsItsBarrierAndFallsSilent() {
        SimCluster cluster = started(null);
        cluster.partition(false, new int[] {0, 1, 2}, new int[] {3, OBSERVER});

        for (int machine : List.of(3, OBSERVER)) {
            assertThat(barrier(cluster, machine))
                    .isCompletedExceptionally()
                    .failsWithin(Duration.ZERO)
                    .withThrowableThat()
                    .withCauseInstanceOf(LedgerBusyException.class)
                    .withMessageContaining("quorum of validators");
        }
        long messages = cluster.network().consensusMessages(3);
        cluster.run(30 * SECOND);
        assertThat(cluster.network().consensusMessages(3)).isEqualTo(messages);

        cluster.healNetwork();
        assertThat(barrier(cluster, OBSERVER)).isCompleted();
    }

    @Test
    void callersShareOnlyARoundThatBeginsAfterTheirCallAndAnIdleLedgerWritesNothing() {
        List<Effect> rounds = new ArrayList<>();
        SimCluster cluster = started(new SimProbe() {
            @Override
            public void effect(int machine, long now, Effect effect) {
                if (effect instanceof Effect.CompleteBarrier) {
                    rounds.add(effect);
                }
            }
        });
        long writes = cluster.checks().writes();
        CompletableFuture<BlockRef> first = begin(cluster, OBSERVER);
        List<CompletableFuture<BlockRef>> later = new ArrayList<>();
        for (int i = 0; i < 100; i++) {
            later.add(begin(cluster, OBSERVER));
        }

        assertThat(cluster.runUntil(first::isDone, SECOND)).isTrue();
        assertThat(later).noneMatch(CompletableFuture::isDone);
        cluster.run(30 * SECOND);

        assertThat(later).allSatisfy(barrier -> assertThat(barrier).isCompleted());
        assertThat(rounds).hasSize(2).doesNotHaveDuplicates();
        assertThat(cluster.checks().writes()).isEqualTo(writes);
    }
}
