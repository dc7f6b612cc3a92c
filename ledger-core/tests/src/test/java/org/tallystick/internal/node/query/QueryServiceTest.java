package org.tallystick.internal.node.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.testkit.sim.SimClock;
import org.tallystick.testkit.sim.SimRuntime;
import org.tallystick.testkit.sim.SimScheduler;
import org.tallystick.testkit.sim.SimTrace;

class QueryServiceTest {
    private final SimRuntime runtime =
            new SimRuntime(0, new SimScheduler(), new SimClock(), 1, new SimTrace(), (node, thrown) -> {
                throw new AssertionError(thrown);
            });

    @Test
    void readsBeyondThoseThatMayWaitFailAsBusy() {
        QueryService queries = new QueryService(runtime, null, null, null, null, () -> {});
        CompletableFuture<String> last = null;
        for (int i = 0; i < 10_000; i++) {
            last = queries.read(() -> "");
        }
        assertThat(last).isNotDone();
        assertThatThrownBy(() -> queries.read(() -> "").join())
                .hasCauseInstanceOf(LedgerBusyException.class)
                .hasMessageContaining("retry later");
    }
}
