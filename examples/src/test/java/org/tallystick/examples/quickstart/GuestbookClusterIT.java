package org.tallystick.examples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.node.cluster.LocalCluster;

/** The example of a cluster in testing.md. */
@Timeout(600)
class GuestbookClusterIT {
    @Test
    void aNodeCatchesUpAfterARestart(@TempDir Path directory) {
        try (LocalCluster cluster =
                LocalCluster.in(directory).contract(new Guestbook()).create().startAll()) {
            AccountClient alice = cluster.node(0).account(cluster.accountKey("alice"));

            cluster.stop(3);
            alice.call(new Guestbook.Write("Hello")).join();
            Ledger restarted = cluster.start(3);
            cluster.awaitSameHead();

            assertThat(restarted.query(new Guestbook.Read(0)).join()).hasSize(1);
        }
    }
}
