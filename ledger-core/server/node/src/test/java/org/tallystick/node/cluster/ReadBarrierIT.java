package org.tallystick.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Amount;

/** Read barriers on four validators and an observer, over sockets. */
@Timeout(300)
class ReadBarrierIT {
    private static final int OBSERVER = 4;

    @TempDir
    private Path directory;

    @Test
    void aBarrierCoversWhatANodeHasMissedAndNeedsAQuorum() {
        try (LocalCluster cluster = LocalCluster.in(directory).observers(1).create()) {
            cluster.startAll();
            cluster.stop(3);
            cluster.stop(OBSERVER);
            var account = cluster.node(0).account(cluster.accountKey("alice"));
            long written = account.call(new TokenContract.Issue("EUR", account.id(), Amount.of(1)))
                    .join()
                    .receipt()
                    .height();

            assertThat(heightAfterBarrier(cluster.start(OBSERVER))).isGreaterThanOrEqualTo(written);
            assertThat(heightAfterBarrier(cluster.start(3))).isGreaterThanOrEqualTo(written);

            cluster.stop(0);
            cluster.stop(1);
            assertThatThrownBy(cluster.node(OBSERVER).readBarrier()::join)
                    .hasCauseInstanceOf(LedgerBusyException.class)
                    .hasMessageContaining("quorum of validators");
        }
    }

    /** Repeats a barrier that has timed out, as it may on a busy machine. */
    private static long heightAfterBarrier(Ledger node) {
        return await().atMost(Duration.ofMinutes(2))
                .pollDelay(Duration.ZERO)
                .ignoreExceptionsMatching(failure -> failure.getCause() instanceof LedgerBusyException)
                .until(() -> node.readBarrier().join().height(), height -> true);
    }
}
