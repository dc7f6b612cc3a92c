package org.tallystick.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerGovernance;
import org.tallystick.api.QueryResult;
import org.tallystick.internal.common.runtime.SystemRuntime;
import org.tallystick.samples.TextIdioms;
import org.tallystick.spi.runtime.NodeRuntime;

/** What a contract logs leaves the node through an executor of its own, which the ledger never waits for. */
@Tag("slow")
@Timeout(120)
class ContractLogOnNodeTest {
    private final TextIdioms contract = new TextIdioms();
    private final Queue<Runnable> stalled = new ConcurrentLinkedQueue<>();

    @Test
    void transactionsAndQueriesLogAndSucceedWhileTheBackendIsStalled() {
        try (FeeLedger node = new FeeLedger()) {
            node.solo
                    .code(LedgerGovernance.codeOf(contract))
                    .runtime((name, onFailure) -> withStalledLog(new SystemRuntime(name, onFailure)));
            Ledger ledger = node.open(node.policy(contract));

            node.call(FeeLedger.USER, new TextIdioms.Report(0));
            assertThat(stalled).isEmpty();
            node.call(FeeLedger.USER, new TextIdioms.Report(1_000));
            node.call(FeeLedger.USER, new TextIdioms.Report(1_000));
            assertThat(stalled).hasSize(1);

            stalled.remove().run();
            var query = contract.codec().encode(new TextIdioms.Apply(TextIdioms.Idiom.LOGGING, "a"));
            assertThat(ledger.state().query(contract.id(), query).join()).isInstanceOf(QueryResult.Answer.class);
            assertThat(stalled).hasSize(1);
        }
    }

    private NodeRuntime withStalledLog(NodeRuntime runtime) {
        Executor never = stalled::add;
        return (NodeRuntime) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {NodeRuntime.class},
                (proxy, method, arguments) ->
                        method.getName().equals("callbacks") && arguments[0].equals("contract-log")
                                ? never
                                : method.invoke(runtime, arguments));
    }
}
