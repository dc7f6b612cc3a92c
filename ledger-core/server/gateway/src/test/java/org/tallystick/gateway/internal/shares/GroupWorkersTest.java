package org.tallystick.gateway.internal.shares;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.gateway.internal.TestRequests.address;

import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.tallystick.gateway.internal.ManualRuntime;

/** Each worker that has work asks for one thread, so the waiting tasks count the workers. */
class GroupWorkersTest {
    private final ManualRuntime runtime = new ManualRuntime();
    private final GroupWorkers workers = new GroupWorkers("test", runtime, new WorkBudgets(100, runtime::nanoTime));

    private void submitFrom(int count, IntFunction<String> ip) {
        for (int i = 1; i <= count; i++) {
            workers.submit(address(ip.apply(i)), () -> "done");
        }
    }

    @Test
    void theFirstThreeClientsOfANetworkHaveAThreadEachAndTheOthersShareOne() {
        submitFrom(20, client -> "192.0.2." + client);

        assertThat(runtime.waitingExecutors()).hasSize(3 + 1);
    }

    @Test
    void networksBeyondTheEighthCountAsOneUntilOthersAreIdle() {
        submitFrom(50, network -> network + ".0.0.1");
        assertThat(runtime.waitingExecutors()).hasSize(8 + 3 + 1);
        runtime.runTasks();

        submitFrom(8, network -> (100 + network) + ".0.0.1");
        assertThat(runtime.waitingExecutors()).hasSize(8);
    }
}
