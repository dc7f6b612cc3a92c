package org.tallystick.examples.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerHost;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.runtime.NodeRuntime;

/** Three validators of a ledger are tenants of a host. The fourth is not, so it never stops sending its status. */
@Timeout(300)
class IdleTenantsIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @Test
    void idleTenantsStayPresentAndWakeForCallsAndLosses(@TempDir Path directory) throws Exception {
        try (LocalCluster cluster = TokenLedger.in(directory).validators(4).create();
                LedgerHost host = LedgerHost.create();
                Ledger single = cluster.builder(3).open()) {
            List<Ledger> tenants = IntStream.range(0, 3)
                    .mapToObj(index -> cluster.builder(index).host(host).open())
                    .toList();
            List<NodeRuntime> runtimes = tenants.stream()
                    .map(tenant -> tenant.operations().newRuntime("observer"))
                    .toList();
            await().atMost(TIMEOUT).until(() -> seesAll(single));

            await("longer than a silent validator counts as present")
                    .atMost(TIMEOUT)
                    .during(Duration.ofSeconds(4))
                    .until(() -> runtimes.stream().allMatch(NodeRuntime::isIdle)
                            && seesAll(single)
                            && tenants.stream().allMatch(IdleTenantsIT::seesAll));

            TokenLedger.issue(TokenLedger.newAccount(tenants.get(0)));
            await().atMost(TIMEOUT).until(() -> tenants.get(2).head().height() > 0);

            await().atMost(TIMEOUT).until(() -> runtimes.stream().allMatch(NodeRuntime::isIdle));
            tenants.get(2).close();
            await().atMost(TIMEOUT).until(() -> !seesAll(tenants.get(0)) && !seesAll(single));
            TokenLedger.issue(TokenLedger.newAccount(single));
            assertThat(single.head().height()).isGreaterThan(1);
        }
    }

    private static boolean seesAll(Ledger node) {
        return node.health().isRunning() && !node.health().has(Health.Cause.VALIDATORS_OFFLINE);
    }
}
