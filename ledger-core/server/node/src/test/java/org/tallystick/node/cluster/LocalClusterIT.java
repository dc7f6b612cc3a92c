package org.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.node.Notebook;

@Timeout(600)
class LocalClusterIT {
    @TempDir
    private Path directory;

    @Test
    void aSpawnedValidatorIsKilledAndComesBackInThisJvm() {
        try (LocalCluster cluster =
                LocalCluster.in(directory).contract(new Notebook()).create()) {
            ChildJvm child = cluster.spawn(3);
            Ledger first = cluster.start(0);
            cluster.start(1);
            cluster.start(2);
            cluster.awaitRunning();
            cluster.stop(2);
            cluster.decide(new Notebook.WritePage(1, "needs the vote of the process"));
            long height = first.head().height();
            cluster.awaitHeight(height);
            cluster.awaitSameHead(0, 3);

            cluster.kill(3);

            assertThat(child.isAlive()).isFalse();
            assertThat(LedgerStores.verify(cluster.storage(3), cluster.genesis(), true)
                            .height())
                    .isGreaterThanOrEqualTo(height);
            Ledger back = cluster.start(3);
            cluster.decide(new Notebook.WritePage(2, "needs its vote again"));
            cluster.awaitSameHead();
            assertThat(back.query(new Notebook.ReadPage(2)).join()).isPresent();
        }
    }

    @Test
    void aProcessThatCannotOpenItsNodeEndsTheWaitWithItsError() throws IOException {
        try (LocalCluster cluster = LocalCluster.in(directory).validators(1).create()) {
            Files.writeString(directory.resolve("genesis.json"), "damaged");
            cluster.spawn(0);

            assertThatThrownBy(cluster::awaitRunning).hasMessageContainingAll("node-0 has ended", "expected a value");
        }
    }
}
