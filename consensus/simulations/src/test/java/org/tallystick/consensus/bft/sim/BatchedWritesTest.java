package org.tallystick.consensus.bft.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.SubmitException;
import org.tallystick.api.SubmitResult;
import org.tallystick.consensus.bft.BftSimEngine;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.model.Genesis;
import org.tallystick.model.Parameters;
import org.tallystick.support.internal.Throwables;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.SimCrypto;
import org.tallystick.testkit.sim.LedgerNodes;
import org.tallystick.testkit.sim.SimCluster;
import org.tallystick.testkit.sim.SimGenesis;
import org.tallystick.testkit.sim.scenario.Scenario;
import org.tallystick.testkit.sim.scenario.ScenarioText;

/**
 * Two applications append to one log with the same account, so that they compete for lanes, while nodes crash and are cut off.
 * Transactions are small, so that several batches are in flight.
 */
@Tag("slow")
@LongRun
class BatchedWritesTest {
    private static final long MILLI = 1_000_000L;
    private static final long SECOND = 1_000 * MILLI;
    private static final int NODES = 4;
    private static final int WRITERS = 2;
    private static final String PADDING = " " + "x".repeat(300);

    /** @param process the node and its start; order holds within one */
    private record Write(String text, String process, CompletableFuture<Long> index) {}

    private final List<Write> writes = new ArrayList<>();

    @Test
    void noWriteIsLostRepeatedOrReordered() {
        for (long seed = 1; seed <= RunLength.of(4, 100); seed++) {
            writes.clear();
            SimCluster cluster = cluster(seed);
            SplittableRandom random = new SplittableRandom(seed);
            boolean hasFaults = seed % 4 != 0;
            for (int step = 0; step < 60; step++) {
                append(cluster, random.nextInt(WRITERS), 1 + random.nextInt(25));
                if (hasFaults && random.nextInt(6) == 0) {
                    injectFault(cluster, random);
                }
                cluster.run(random.nextLong(150 * MILLI));
            }
            heal(cluster);
            cluster.run(90 * SECOND);

            assertThat(cluster.checks().violations()).as("seed %d", seed).isEmpty();
            check(readAll(cluster), hasFaults, seed);
        }
    }

    /** As an outbox does, sends every write again until one attempt has reported success, on whichever node is up. */
    @Test
    void writesWithIdempotencyKeysTakeEffectExactlyOnce() {
        for (long seed = 1; seed <= RunLength.of(2, 100); seed++) {
            SimCluster cluster = cluster(seed);
            SplittableRandom random = new SplittableRandom(seed);
            Map<String, Set<Long>> reported = new TreeMap<>();
            for (int step = 0; step < 40; step++) {
                reported.put("row-" + step, new HashSet<>());
                sendUnconfirmed(cluster, random.nextInt(NODES), reported);
                if (random.nextInt(4) == 0) {
                    injectFault(cluster, random);
                }
                cluster.run(random.nextLong(150 * MILLI));
            }
            heal(cluster);
            cluster.run(90 * SECOND);
            sendUnconfirmed(cluster, 0, reported);
            cluster.run(10 * SECOND);

            assertThat(cluster.checks().violations()).as("seed %d", seed).isEmpty();
            assertThat(readAll(cluster))
                    .as("seed %d", seed)
                    .hasSameSizeAs(reported.keySet())
                    .allSatisfy(entry -> assertThat(reported.get(entry.text())).containsExactly(entry.index()));
        }
    }

    private static void sendUnconfirmed(SimCluster cluster, int node, Map<String, Set<Long>> reported) {
        if (cluster.machine(node).isUp()) {
            cluster.machine(node)
                    .asApplication(ledger -> reported.forEach((row, indexes) -> {
                        if (indexes.isEmpty()) {
                            var unused = ledger.log("shared")
                                    .as(ledger.account(SimCrypto.MOCK.account(1)))
                                    .withIdempotencyKey(row)
                                    .append(row)
                                    .thenAccept(indexes::add);
                        }
                    }));
        }
    }

    private void append(SimCluster cluster, int node, int count) {
        if (!cluster.machine(node).isUp()) {
            return;
        }
        String process = node + "." + cluster.machine(node).startCount();
        cluster.machine(node).asApplication(ledger -> {
            for (int i = 0; i < count; i++) {
                String text = writes.size() + PADDING;
                CompletableFuture<Long> index = ledger.log("shared")
                        .as(ledger.account(SimCrypto.MOCK.account(1)))
                        .append(text);
                writes.add(new Write(text, process, index));
            }
        });
    }

    private static void injectFault(SimCluster cluster, SplittableRandom random) {
        heal(cluster);
        int victim = random.nextInt(NODES);
        if (random.nextBoolean()) {
            cluster.crash(victim);
        } else {
            int[] others = {(victim + 1) % NODES, (victim + 2) % NODES, (victim + 3) % NODES};
            cluster.partition(random.nextBoolean(), new int[] {victim}, others);
        }
    }

    private static void heal(SimCluster cluster) {
        cluster.healNetwork();
        for (int node = 0; node < NODES; node++) {
            if (!cluster.machine(node).isUp()) {
                cluster.start(node);
            }
        }
    }

    private static List<LogEntry> readAll(SimCluster cluster) {
        List<LogEntry> entries = new ArrayList<>();
        LogContract.Page page;
        do {
            page = cluster.await(
                    cluster.machine(3), ledger -> ledger.log("shared").read(entries.size(), 500));
            entries.addAll(page.entries());
        } while (page.next().isPresent());
        return entries;
    }

    private void check(List<LogEntry> entries, boolean hasFaults, long seed) {
        Map<String, Long> indexes = new HashMap<>();
        entries.forEach(entry -> assertThat(indexes.put(entry.text(), entry.index()))
                .as("seed %d: a repetition", seed)
                .isNull());
        Map<String, Long> lastIndexes = new HashMap<>();
        for (Write write : writes) {
            Long index = indexes.get(write.text());
            if (index != null) {
                assertThat(lastIndexes.getOrDefault(write.process(), -1L))
                        .as("seed %d: the order of %s", seed, write.process())
                        .isLessThan(index);
                lastIndexes.put(write.process(), index);
            }
            if (!hasFaults || isKnown(write)) { // a crash leaves the futures of its node pending
                assertThat(write.index().exceptionally(failure -> null).getNow(-1L))
                        .as("seed %d: %s", seed, write.index())
                        .isEqualTo(index);
            }
        }
        assertThat(entries.size()).as("seed %d", seed).isGreaterThanOrEqualTo(hasFaults ? 1 : writes.size());
    }

    private static boolean isKnown(Write write) {
        return write.index()
                .handle((index, failure) -> failure == null
                        || !(Throwables.unwrap(failure) instanceof SubmitException unsuccessful
                                && unsuccessful.result() instanceof SubmitResult.Indeterminate))
                .getNow(false);
    }

    private static SimCluster cluster(long seed) {
        BftSimEngine engine = new BftSimEngine();
        Parameters parameters = Scenario.parameters(1_000, 4_000, 100).toBuilder()
                .maxTransactionBytes(4_096)
                .build();
        SimCluster.Shape shape = new SimCluster.Shape(NODES, 0, 0, List.of(), parameters, engine.name());
        Genesis genesis = SimGenesis.builder(shape, SimCrypto.MOCK, 0)
                .contract(LogContract.ID, LogContract.VERSION)
                .build();
        SimCluster cluster = new SimCluster(shape, SimCrypto.MOCK, new LedgerNodes(engine), seed, genesis);
        for (int from = 0; from < NODES; from++) {
            for (int to = 0; to < NODES; to++) {
                ScenarioText.profile("uniform:20000000+10000000")
                        .apply(cluster.network().link(from, to), from, to);
            }
        }
        cluster.network().linksChanged(false);
        cluster.startAll();
        cluster.run(SECOND);
        return cluster;
    }
}
