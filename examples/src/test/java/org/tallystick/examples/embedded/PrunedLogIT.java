package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.api.Subscription;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.proof.LogExport;

/** Batched entries can be read, watched and proven without the blocks that appended them. */
@Timeout(300)
class PrunedLogIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final int ENTRIES = 3_000;

    private static String text(long index) {
        return "entry " + index + " " + "x".repeat(200);
    }

    @Test
    void entriesOutliveTheirBlocksAndReachANodeThatJoinsBySnapshot(@TempDir Path directory) {
        Retention shortest = Retention.ofBlocks(Retention.MIN_BLOCKS);
        try (LocalCluster cluster =
                LocalCluster.in(directory).validators(1).observers(1).create()) {
            Ledger validator = cluster.start(0, builder -> builder.retention(shortest));
            cluster.awaitRunning(0);
            AppendOnlyLog log = validator.log("audit");
            IntStream.range(0, ENTRIES)
                    .mapToObj(index -> log.append(text(index)))
                    .toList()
                    .forEach(CompletableFuture::join);
            long lastHeight = validator.head().height();
            while (validator.head().height() < lastHeight + 2 * Retention.MIN_BLOCKS) {
                validator.log("filler").append("a block").join();
            }
            validator.operations().prune().join();

            Ledger observer = cluster.start(1, builder -> builder.retention(shortest));
            cluster.awaitSameHead(0, 1);
            cluster.awaitRunning(1);

            for (Ledger node : List.of(validator, observer)) {
                assertThat(node.chain().block(lastHeight).join()).isEmpty();
                assertReadableAndProven(node);
                assertExported(node, directory.resolve(node.nodeId() + ".export"));
            }
            assertWatchedUpToANewBatch(observer, log);
            cluster.stopAll();
            assertThat(TokenLedger.verifyStore(cluster, 0).findings()).isEmpty();
            assertThat(TokenLedger.verifyStore(cluster, 1).findings()).isEmpty();
        }
    }

    @Test
    void anIdempotencyKeyOutlivesItsBlockAndARestartAndReachesANodeThatJoinsBySnapshot(@TempDir Path directory) {
        Retention shortest = Retention.ofBlocks(Retention.MIN_BLOCKS);
        PrivateKey key = PrivateKey.fromSeed(new byte[32]);
        Function<Ledger, Long> appendOnce = node -> node.log("sales")
                .as(node.account(key))
                .withIdempotencyKey("sale-1")
                .append("sold")
                .join();
        try (LocalCluster cluster =
                LocalCluster.in(directory).validators(1).observers(1).create()) {
            Ledger validator = cluster.start(0, builder -> builder.retention(shortest));
            cluster.awaitRunning(0);
            assertThat(appendOnce.apply(validator)).isZero();
            long firstHeight = validator.head().height();
            while (validator.head().height() < firstHeight + 600) {
                validator.log("filler").append("a block").join();
            }
            validator.operations().prune().join();
            cluster.stopAll();

            List<Ledger> nodes = IntStream.range(0, 2)
                    .mapToObj(node -> cluster.start(node, builder -> builder.retention(shortest)))
                    .toList();
            cluster.awaitSameHead(0, 1);
            cluster.awaitRunning(0);
            cluster.awaitRunning(1);

            for (Ledger node : nodes) {
                assertThat(node.chain().block(firstHeight).join()).isEmpty();
                assertThat(appendOnce.apply(node)).isZero();
                assertThat(node.log("sales").size().join()).isOne();
            }
        }
    }

    @Test
    void aSubscriptionContinuesAfterItsNodeHasCaughtUpBySnapshot(@TempDir Path directory) {
        Retention shortest = Retention.ofBlocks(Retention.MIN_BLOCKS);
        try (LocalCluster cluster =
                LocalCluster.in(directory).validators(1).observers(1).create()) {
            AppendOnlyLog log =
                    cluster.start(0, builder -> builder.retention(shortest)).log("audit");
            cluster.awaitRunning(0);
            List<String> texts =
                    IntStream.range(0, 600).mapToObj(PrunedLogIT::text).toList();
            texts.forEach(text -> log.append(text).join());
            cluster.stopAll();
            Ledger observer = cluster.start(1, builder -> builder.retention(shortest));
            List<String> seen = new CopyOnWriteArrayList<>();
            Subscription subscription = observer.log("audit").subscribe(0, entry -> seen.add(entry.text()));

            Ledger validator = cluster.start(0, builder -> builder.retention(shortest));

            ConditionFactory unlessEnded = await().atMost(TIMEOUT).failFast(() -> {
                subscription.ended().getNow(null);
            });
            unlessEnded.until(() -> seen.equals(texts));
            assertThat(observer.chain().block(1).join()).isEmpty();
            cluster.awaitRunning(0);
            validator.log("audit").append("later").join();
            unlessEnded.until(() -> seen.size() > texts.size());
            assertThat(seen.subList(texts.size(), seen.size())).containsExactly("later");
        }
    }

    private static void assertReadableAndProven(Ledger node) {
        AppendOnlyLog log = node.log("audit");
        for (long index : List.of(0L, 1L, 1_234L, ENTRIES - 1L)) {
            LogEntry entry = log.get(index).join().orElseThrow();
            assertThat(entry.text()).isEqualTo(text(index));
            assertThat(log.prove(index).join().verify(node.lightClient())).isEqualTo(entry);
        }
    }

    private static void assertExported(Ledger node, Path file) {
        node.log("audit").export(file);
        List<String> texts = new ArrayList<>();
        LogExport.verify("audit", file, node.trust().lightClient(new BftEngine()::finalityVerifier))
                .forEach(entry -> texts.add(entry.text()));
        assertThat(texts)
                .isEqualTo(
                        IntStream.range(0, ENTRIES).mapToObj(PrunedLogIT::text).toList());
    }

    private static void assertWatchedUpToANewBatch(Ledger node, AppendOnlyLog writer) {
        List<String> seen = new CopyOnWriteArrayList<>();
        try (Subscription subscription = node.log("audit").subscribe(0, entry -> seen.add(entry.text()))) {
            IntStream.range(ENTRIES, ENTRIES + 100)
                    .mapToObj(index -> writer.append(text(index)))
                    .toList()
                    .forEach(CompletableFuture::join);
            await().atMost(TIMEOUT)
                    .until(() ->
                            seen.size() == ENTRIES + 100 || subscription.ended().isDone());
        }
        assertThat(seen)
                .isEqualTo(IntStream.range(0, ENTRIES + 100)
                        .mapToObj(PrunedLogIT::text)
                        .toList());
    }
}
