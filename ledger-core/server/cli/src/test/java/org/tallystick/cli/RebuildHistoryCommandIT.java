package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.node.cluster.LocalCluster;

/** A standalone node is restored from the backup of another, and its operator follows the remedy that it prints. */
class RebuildHistoryCommandIT extends Terminal {
    private static final int CHANGES = 10;
    private static final String HISTORY = "history kv entries store=cars key=7";

    @Test
    void aRestoredNodeRebuildsItsHistory() throws Exception {
        try (LocalCluster cluster = LocalCluster.in(directory.resolve("cluster"))
                .validators(1)
                .observers(1)
                .create()) {
            Ledger first = cluster.start(0);
            cluster.awaitRunning(0);
            for (int i = 0; i < CHANGES; i++) {
                first.keyValueStore("cars").put("7", "colour " + i).join();
            }
            Path backup = directory.resolve("backup");
            first.operations().backup(backup).join();
            String node = directory.relativize(cluster.directory(1)).toString();
            ok(node, "store restore backup");
            start(node);
            until(node, "status", "tallystick store rebuild-history");

            Typed refused = type(node, HISTORY);
            assertThat(refused.exit()).isEqualTo(Exit.UNKNOWN);
            assertThat(refused.err()).contains("tallystick store rebuild-history", "--partial");
            assertThat(ok(node, HISTORY + " --partial")).contains("no changes from before block");

            assertThat(ok(node, "store rebuild-history")).contains("complete");

            assertThat(ok(node, HISTORY).lines().filter(line -> line.startsWith("Block ")))
                    .hasSize(CHANGES);
            assertThat(type(node, "status").out()).doesNotContain("rebuild-history");
            stop(node);
            assertThat(ok(node, "store verify")).contains("Corrupt records: 0");
        }
    }
}
