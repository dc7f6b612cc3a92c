package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.gateway.bootstrap.HttpGateway;

@Timeout(240)
@Tag("slow")
class RemoteLedgerStarterTest {
    private final ApplicationContextRunner service = new ApplicationContextRunner()
            .withConfiguration(
                    AutoConfigurations.of(LedgerAutoConfiguration.class, RemoteLedgerAutoConfiguration.class));

    @Test
    void aServiceWithoutANodeCallsThroughAGateway(@TempDir Path directory) {
        Hosts.withGateway(directory).run(withNode -> {
            assertThat(withNode.getBean(LedgerClient.class)).isSameAs(withNode.getBean(Ledger.class));
            Hosts.clientOf(withNode, directory).run(context -> {
                assertThat(context).hasSingleBean(LedgerClient.class).doesNotHaveBean(Ledger.class);
                Hosts.ring(context, 7);
                assertThat(context.getBean(LedgerClient.class).latestBlock().join().height()).isPositive();
            });
        });
    }

    @Test
    void aMissingChainIdIsNamed() {
        service.withPropertyValues("tallystick.client.gateways=http://127.0.0.1:1")
                .run(context -> assertThat(new LedgerFailureAnalyzer()
                                .analyze(context.getStartupFailure())
                                .getAction())
                        .startsWith("Change tallystick.client.chain-id"));
    }
}
