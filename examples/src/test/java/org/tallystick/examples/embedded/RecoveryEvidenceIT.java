package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.Health;
import org.tallystick.api.HistoryQuery;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.api.PruneResult;
import org.tallystick.api.Retention;
import org.tallystick.api.StoreReport;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.crypto.Ed25519Verifier;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.internal.node.CodePolicy;
import org.tallystick.internal.node.NodeConfig;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.internal.node.mempool.MempoolLimits;
import org.tallystick.internal.node.sync.SyncLimits;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.NodeId;
import org.tallystick.model.Receipt;
import org.tallystick.model.Validator;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.p2p.NettyTransport;
import org.tallystick.projection.SqlProjection;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.AtomicFiles;
import org.tallystick.testkit.UncheckedContract;
import org.tallystick.testkit.node.SoloLedger;

/** Checks, pruning and rejoining lose nothing silently: the data stays, or health reports the loss across restarts. */
@Timeout(300)
class RecoveryEvidenceIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    private Path directory;

    private static void grow(Ledger node, long height) throws Exception {
        AccountClient account = TokenLedger.newAccount(node);
        while (node.head().height() < height) {
            TokenLedger.issue(account);
        }
    }

    private static List<Health.Finding> findings(Ledger node, Health.Cause cause) {
        return await().atMost(TIMEOUT).until(node::health, Health::isRunning).findings(cause);
    }

    private static Map<Path, Bytes> contents(Path root) throws IOException {
        Map<Path, Bytes> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(root.relativize(file), Bytes.wrap(Files.readAllBytes(file)));
            }
        }
        return contents;
    }

    @Test
    void aCorruptCommitLogIsReportedByACheckThatChangesNothingAndKeptByAStart() throws Exception {
        try (LocalCluster cluster =
                TokenLedger.in(directory).validators(1).observers(1).create().startAll()) {
            grow(cluster.node(0), 20);
            cluster.awaitSameHead(0, 1);
            Path store = cluster.storage(1).directory();
            Map<Path, Bytes> killed = contents(store.resolve("db")); // the node is idle
            cluster.stop(1);
            AtomicFiles.deleteTree(store.resolve("db"));
            Path database = Files.createDirectory(store.resolve("db"));
            for (Map.Entry<Path, Bytes> file : killed.entrySet()) {
                Files.write(database.resolve(file.getKey()), file.getValue().toArray());
            }
            byte[] log = Files.readAllBytes(database.resolve("commits"));
            log[100] ^= 1;
            Files.write(database.resolve("commits"), log);
            Map<Path, Bytes> before = contents(store);

            StoreReport report = TokenLedger.verifyStore(cluster, 1);

            assertThat(report.findings()).singleElement().isInstanceOf(StoreReport.BadLog.class);
            assertThat(contents(store)).isEqualTo(before);

            cluster.start(1);
            cluster.awaitSameHead(0, 1);
            cluster.stop(1);
            Ledger node = cluster.start(1);
            Predicate<Health.Finding> isOfLog = notice -> notice.text().contains("logs.damaged");
            assertThat(findings(node, Health.Cause.NOTICE)).anyMatch(isOfLog);
            assertThat(contents(store.resolve("logs.damaged"))).containsValue(Bytes.wrap(log));
            AtomicFiles.deleteTree(store.resolve("logs.damaged"));
            assertThat(findings(node, Health.Cause.NOTICE)).noneMatch(isOfLog);
        }
    }

    private Ledger restart(LocalCluster cluster, boolean hasProjection) {
        cluster.stopAll();
        Ledger node = cluster.start(0, builder -> {
            builder.retention(Retention.ofBlocks(256).withConsumerGrace(50));
            return hasProjection ? builder.service(SqlProjection.embedded(directory.resolve("sql"))) : builder;
        });
        cluster.awaitRunning(0);
        return node;
    }

    private static Projection.Lag awaitProjection(Ledger node) {
        Projection projection = node.service(Projection.class).orElseThrow();
        return await().atMost(TIMEOUT).until(projection::lag, lag -> lag.blocks() == 0);
    }

    @Test
    void pruningWaitsForAnAbsentProjectionUpToTheGraceAndThenReportsItsGap() throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).validators(1).create()) {
            awaitProjection(restart(cluster, true));
            Ledger node = restart(cluster, false);
            grow(node, 290);
            assertThat(node.operations().prune().join().obstacle()).contains(PruneResult.Obstacle.CONSUMER);
            assertThat(node.chain().block(1).join()).isPresent();
            assertThat(findings(node, Health.Cause.CONSUMER_GAP)).isEmpty();

            grow(node, 330);
            long first = node.chain().firstRetained();
            assertThat(first).isEqualTo(node.head().height() - 255 - 50);
            Health.Finding gap = Findings.consumerGap("projection", first - 1);
            assertThat(findings(node, Health.Cause.CONSUMER_GAP)).containsExactly(gap);

            assertThat(awaitProjection(restart(cluster, true)).skippedBlocks()).isEqualTo(first - 1);
            node = restart(cluster, true);
            awaitProjection(node);
            node.operations().prune().join();
            assertThat(findings(node, Health.Cause.CONSUMER_GAP)).containsExactly(gap);

            assertThat(node.operations().releaseConsumer("projection")).isTrue();
            node = restart(cluster, true);
            awaitProjection(node);
            assertThat(findings(node, Health.Cause.CONSUMER_GAP)).isEmpty();
        }
    }

    @Test
    void aConsumerWaitsAtAGapUntilItIsReleasedAndOneThatPassesItIsReported() throws Exception {
        Retention shortest = Retention.ofBlocks(Retention.MIN_BLOCKS);
        try (LocalCluster cluster =
                TokenLedger.in(directory).validators(1).observers(1).create()) {
            Ledger validator = cluster.start(0, builder -> builder.retention(shortest));
            Ledger first = cluster.start(1, builder -> builder.retention(shortest));
            first.operations().registerConsumer("export");
            cluster.awaitRunning(0);
            grow(validator, 50);
            cluster.awaitSameHead(0, 1);
            long next = first.head().height() + 1;
            first.operations().advanceConsumer("export", next); // too close to the head to be stored
            first.operations().advanceConsumer("audit", next);
            cluster.stop(1);
            grow(validator, 450);

            Ledger observer = cluster.start(1, builder -> builder.retention(shortest));
            await().atMost(TIMEOUT)
                    .until(() -> observer.health()
                                    .findings(Health.Cause.CONSUMER_GAP)
                                    .size()
                            == 2);
            long resumed = observer.chain().firstRetained();
            Health.Finding gap = Findings.consumerGap("export", resumed - next);
            assertThat(findings(observer, Health.Cause.CONSUMER_GAP)).contains(gap);

            observer.operations().advanceConsumer("export", observer.head().height() + 1);
            assertThat(observer.chain().nextAvailable(next)).isEqualTo(next);
            assertThat(observer.operations().releaseConsumer("audit")).isTrue();
            assertThat(observer.chain().nextAvailable(next)).isEqualTo(resumed);
            observer.operations().advanceConsumer("audit", observer.head().height() + 1);
            grow(validator, 530);
            cluster.awaitSameHead(0, 1);
            assertThat(findings(observer, Health.Cause.HISTORY_GAP)).isEmpty();
            assertThat(findings(observer, Health.Cause.CONSUMER_GAP)).containsExactly(gap);
        }
    }

    /** Four validators with a contract that bypasses the checker, which no public builder allows. */
    private final class UncheckedCluster implements AutoCloseable {
        final Ledger[] nodes = new Ledger[4];
        private final List<InetSocketAddress> addresses = new ArrayList<>();
        private final List<PrivateKey> keys =
                Stream.generate(TokenLedger::newKey).limit(2L * nodes.length).toList();
        private final Genesis genesis;

        UncheckedCluster() {
            Genesis.Builder builder = Genesis.builder("outvoted", BftEngine.NAME, Instant.EPOCH)
                    .contract(UncheckedContract.ID, 1)
                    .contract(KeyValueContract.ID, 1);
            for (int i = 0; i < nodes.length; i++) {
                builder.validator(new Validator(
                        "v" + i, keys.get(i).publicKey(), new NodeId(nodeKey(i).publicKey())));
            }
            genesis = builder.build();
        }

        private PrivateKey nodeKey(int index) {
            return keys.get(nodes.length + index);
        }

        Ledger restart(int index) {
            if (nodes[index] != null) {
                nodes[index].close();
            }
            NodeConfig config = new NodeConfig(
                    genesis,
                    nodeKey(index),
                    List.of(keys.get(index)),
                    RocksDbStorage.at(directory.resolve("v" + index)),
                    NettyTransport.listen("127.0.0.1", 0).bootstrap(List.copyOf(addresses)),
                    new BftEngine(),
                    List.of(new KeyValueContract(), new UncheckedContract(index, () -> {})),
                    new Ed25519Verifier(),
                    MempoolLimits.DEFAULT,
                    SyncLimits.DEFAULT,
                    SystemRuntime::new,
                    CodePolicy.DEFAULT);
            nodes[index] = SoloLedger.open(config, Retention.ALL_BLOCKS);
            String address = nodes[index].operations().listenAddress();
            addresses.add(new InetSocketAddress(
                    "127.0.0.1", Integer.parseInt(address.substring(address.lastIndexOf(':') + 1))));
            return nodes[index];
        }

        /** Calls the contract through the first node, and waits until the last one has that height. */
        Receipt call(String call) {
            Receipt receipt = TokenLedger.newAccount(nodes[0])
                    .callForOutcome(UncheckedContract.ID, Bytes.utf8(call))
                    .join()
                    .receiptOrThrow();
            await().atMost(TIMEOUT).until(() -> nodes[3].head().height() >= receipt.height());
            return receipt;
        }

        @Override
        public void close() {
            Stream.of(nodes).filter(Objects::nonNull).forEach(Ledger::close);
        }
    }

    @Test
    void anOutvotedValidatorKeepsItsHistoryAndItsOwnResultUntilThatIsAcknowledged() throws Exception {
        try (UncheckedCluster cluster = new UncheckedCluster()) {
            IntStream.range(0, 4).forEach(cluster::restart);
            Stream.of(cluster.nodes).forEach(node -> node.ready().join());
            KeyValueStore values =
                    cluster.nodes[0].keyValueStore("values").as(TokenLedger.newAccount(cluster.nodes[0]));
            for (int i = 0; i < 3; i++) {
                values.put("key", "value " + i).join();
            }
            Receipt earlier = cluster.call("a");

            Receipt offender = cluster.call("aaab");
            Ledger node = cluster.restart(3);

            assertThat(findings(node, Health.Cause.UNREPRODUCED_BLOCK))
                    .extracting(finding -> Long.valueOf(finding.details().get("height")))
                    .containsExactly(offender.height());
            DivergenceEvidence evidence =
                    node.operations().divergenceEvidence().join().get(0);
            assertThat(evidence.stateRoot().orElseThrow())
                    .isNotEqualTo(evidence.certified().stateRoot());
            assertThat(evidence.receipts()).extracting(Receipt::transactionId).contains(offender.transactionId());
            assertThat(node.chain().block(earlier.height()).join().orElseThrow().receipts())
                    .contains(earlier);
            HistoryQuery<?> history = node.keyValueStore("values").historyQuery("key");
            assertThatThrownBy(node.history(history)::join).hasMessageContaining("block " + offender.height());
            assertThat(node.history(history.allowPartial()).join().changes()).hasSize(3);

            node.operations().acknowledgeDivergence(offender.height()).join();
            node = cluster.restart(3);
            assertThat(findings(node, Health.Cause.UNREPRODUCED_BLOCK)).isEmpty();
            assertThat(node.operations().divergenceEvidence().join()).isEmpty();
        }
    }
}
