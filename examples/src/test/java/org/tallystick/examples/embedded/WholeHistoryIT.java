package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Health;
import org.tallystick.api.KeyHistory;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.examples.embedded.JoinBySnapshotIT.Till;
import org.tallystick.model.Hash;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.proof.Checkpoint;

/** A node with the default retention executes every block, however it catches up. */
@Timeout(600)
class WholeHistoryIT {
    private static final int CHANGES = 10;

    @TempDir
    private Path directory;

    private static void changeKey(Ledger node, int times, int blocksApart) {
        for (int i = 0; i < times; i++) {
            long next = node.head().height() + blocksApart;
            node.keyValueStore("cars").put("7", "colour " + next).join();
            while (node.head().height() < next) {
                node.log("filler").append("entry").join();
            }
        }
    }

    private static void assertGetsWholeHistory(Ledger node, Ledger source) {
        long height = source.head().height();
        await().atMost(Duration.ofMinutes(3)).until(() -> node.head().height() >= height);
        KeyHistory<?> history = node.keyValueStore("cars").history("7").join();
        assertThat(history.isTruncated()).isFalse();
        assertThat(history.changes()).hasSize(CHANGES);
    }

    @Test
    void nodesThatJoinOrReturnAfterThreeThousandBlocksHaveAllChanges() {
        try (LocalCluster cluster =
                TokenLedger.in(directory).validators(1).observers(3).create()) {
            Ledger first = cluster.start(0);
            cluster.start(1);
            cluster.awaitRunning();
            changeKey(first, 1, 1);
            cluster.awaitSameHead();
            cluster.stop(1);
            changeKey(first, CHANGES - 1, 334);
            Checkpoint checkpoint = first.governance().checkpoint();

            assertGetsWholeHistory(cluster.start(3, builder -> builder.checkpoint(checkpoint)), first);
            assertGetsWholeHistory(cluster.start(2), first);
            assertGetsWholeHistory(cluster.start(1), first);
        }
    }

    @Test
    void aPeerWithTheBlocksBeatsASnapshotThatIsAlreadyDownloaded() {
        try (LocalCluster cluster =
                TokenLedger.in(directory).validators(1).observers(2).create()) {
            Ledger pruning = cluster.start(0, builder -> builder.retention(Retention.ofBlocks(Retention.MIN_BLOCKS)));
            cluster.start(1);
            cluster.awaitRunning();
            changeKey(pruning, CHANGES, 40);
            cluster.awaitSameHead();
            cluster.stop(1);
            pruning.operations().prune().join();

            Ledger joining = cluster.start(2);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> joining.health().describe().contains("snapshot: 100 %"));
            cluster.start(1);

            assertGetsWholeHistory(joining, pruning);
        }
    }

    @Test
    void consentToTheActiveVersionCoversReplayingTheEarlierOnes() {
        try (LocalCluster cluster = TokenLedger.in(directory)
                .validators(1)
                .observers(4)
                .separateOperators()
                .contract(new Till(new Till.Settings(1)))
                .create()) {
            Ledger first = cluster.start(0);
            cluster.start(1);
            cluster.awaitRunning();
            changeKey(first, CHANGES / 2, 1);
            cluster.awaitSameHead();
            cluster.stop(1);
            cluster.release(new Till(new Till.Settings(2)));
            cluster.release(new Till(new Till.Settings(3)));
            Hash active = cluster.release(new Till(new Till.Settings(4))).hash();
            changeKey(first, CHANGES / 2, 1);

            for (int node : List.of(2, 1)) {
                assertGetsWholeHistory(cluster.start(node, builder -> builder.acceptCode(active)), first);
            }

            Ledger undecided = cluster.start(3);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> undecided.health().isBlockedBy(Health.Cause.AWAITING_CONSENT)
                            && undecided.health().describe().contains(active.toHex()));
            assertThat(undecided.governance().code(active).join()).isPresent();
            undecided.governance().acceptCode(active).join();
            assertGetsWholeHistory(undecided, first);

            cluster.stop(3);
            Checkpoint checkpoint = first.governance().checkpoint();
            Ledger bySnapshot = cluster.start(
                    4,
                    builder -> builder.acceptCode(active).checkpoint(checkpoint).snapshotSyncAbove(1));
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> bySnapshot.health().has(Health.Cause.KEY_HISTORY_GAP));
            bySnapshot.operations().rebuildHistory().join();
            assertGetsWholeHistory(bySnapshot, first);
        }
    }
}
