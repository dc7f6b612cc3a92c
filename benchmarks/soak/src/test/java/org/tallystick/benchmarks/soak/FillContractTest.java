package org.tallystick.benchmarks.soak;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.SubmitResult;
import org.tallystick.model.Bytes;
import org.tallystick.node.cluster.LocalCluster;

@Tag("slow")
class FillContractTest {
    @Test
    void theLargestCallSucceedsOnTheSoakLedger(@TempDir Path directory) {
        try (LocalCluster cluster = SoakLedger.openOrCreate(directory, 1, 0).startAll()) {
            SubmitResult result = cluster.node(0)
                    .account(cluster.accountKey("filler"))
                    .callForOutcome(FillContract.ID, FillContract.accounts(0, FillContract.MAX_SIZE))
                    .join();

            assertThat(result.resultOrThrow()).isEqualTo(Bytes.EMPTY);
        }
    }
}
