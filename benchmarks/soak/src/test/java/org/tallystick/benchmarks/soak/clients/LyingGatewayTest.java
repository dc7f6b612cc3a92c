package org.tallystick.benchmarks.soak.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.benchmarks.soak.clients.SessionRecorder.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.benchmarks.soak.clients.checker.GuaranteeViolation;
import org.tallystick.benchmarks.soak.clients.checker.HistoryChecker;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Genesis;
import org.tallystick.node.cluster.LocalCluster;

/** The reads of {@code soak clients} through the lying gateway, without the faults of nodes. */
@Tag("slow")
class LyingGatewayTest {
    private static final List<SeededBug> BUGS =
            List.of(SeededBug.TRUSTS_ALTERED_READS, SeededBug.TRUSTS_REPLAYED_READS, SeededBug.ACCEPTS_OLD_PROOFS);

    /** The lies are random, and a few rounds have them all. */
    private static final int MAX_ROUNDS = 15;

    private static final int READS_PER_ROUND = 50;

    private final Map<GatewayLie, Long> lies = new ConcurrentHashMap<>();

    @TempDir
    Path directory;

    @Test
    void onlyClientsThatSkipACheckBelieveAlteredAndReplayedReads() throws IOException {
        GatewayLimits limits = GatewayLimits.DEFAULT;
        HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0)
                .publicScope("")
                .limits(new GatewayLimits(limits.connections(), 100 * limits.workMillis(), limits.timeout()));
        try (LocalCluster cluster = LocalCluster.in(directory.resolve("cluster"))
                .validators(2)
                .genesis(Genesis.Builder::openNetwork)
                .create()) {
            cluster.start(1);
            Ledger node = cluster.start(0, builder -> builder.service(gateway));
            await(node.ready());

            HistoryChecker checker = record(cluster, node, gateway.uri());

            assertThat(checker.violations())
                    .extracting(GuaranteeViolation::client)
                    .isSubsetOf(BUGS.stream().map(SeededBug::client).toList());
            assertThat(missingIn(checker)).isEmpty();
            assertThat(checker.outcomes(RemoteRole.DECEIVED.client()::equals))
                    .extractingByKeys("get", "size", "proof")
                    .allSatisfy(outcomes -> assertThat(outcomes).containsOnlyKeys("ok", "fail"));
            assertThat(new ClientsReport(checker, lies).fields())
                    .extractingByKeys("altered_reads", "replayed_reads", "verified_reads_through_liar")
                    .allSatisfy(count -> assertThat((Long) count).isPositive());
        }
    }

    private HistoryChecker record(LocalCluster cluster, Ledger node, URI honest) throws IOException {
        try (LyingGateway liar = new LyingGateway(honest, lie -> lies.merge(lie, 1L, Long::sum))) {
            SoakNetwork network = new SoakNetwork(directory, List.of(honest), liar.uri());
            try (HistoryFile history = new HistoryFile(network.history());
                    ClientGroup group = new ClientGroup(network, cluster, history)) {
                SoakClient deceived = group.client(
                        RemoteRole.DECEIVED.client(),
                        group.connect(group.builder(List.of(liar.uri()))),
                        Optional.empty());
                List<SoakClient> clients = Stream.concat(
                                Stream.of(deceived), BUGS.stream().map(bug -> bug.connect(group)))
                        .toList();
                ClientsSoak.openToWriters(node, cluster);
                ChangeRecorder changes = new ChangeRecorder(node, history);
                HistoryChecker checker;
                int rounds = 0;
                do {
                    clients.forEach(LyingGatewayTest::writeAndRead);
                    liar.awaitLateSubmissions();
                    changes.recordTotals();
                    checker = new HistoryChecker(Files.readAllLines(network.history()));
                } while (++rounds < MAX_ROUNDS && !missingIn(checker).isEmpty());
                return checker;
            }
        }
    }

    private static void writeAndRead(SoakClient client) {
        new WriteWorkload(client).writeBurst();
        for (int read = 0; read < READS_PER_ROUND; read++) {
            if (!client.has(SeededBug.ACCEPTS_OLD_PROOFS)) {
                new ReadWorkload(client).readProvable();
            }
            if (client.bug().isEmpty() || client.has(SeededBug.ACCEPTS_OLD_PROOFS)) {
                new ProofWorkload(client).prove();
            }
        }
    }

    /** Returns the lies about reads that were never told, and the bugs that the checker has not found. */
    private List<Object> missingIn(HistoryChecker checker) {
        List<GuaranteeViolation> violations = checker.violations();
        return Stream.<Object>concat(
                        Stream.of(GatewayLie.values())
                                .filter(lie -> lie.effect() != GatewayLie.Effect.MISREPORTS_WRITE)
                                .filter(lie -> !lies.containsKey(lie)),
                        BUGS.stream().filter(bug -> violations.stream().noneMatch(bug::isFoundBy)))
                .toList();
    }
}
