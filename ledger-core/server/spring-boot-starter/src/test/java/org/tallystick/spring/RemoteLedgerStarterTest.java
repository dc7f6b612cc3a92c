package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerClient;
import org.tallystick.api.TrustFile;
import org.tallystick.client.RemoteLedger;
import org.tallystick.fixtures.AdjustableClock;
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
                assertThat(context.getBean(LedgerClient.class)
                                .latestBlock()
                                .join()
                                .height())
                        .isPositive();
            });
        });
    }

    @Test
    void aServiceIsServedWhileLedgerTimeIsAheadOfTheClocks(@TempDir Path directory) {
        AdjustableClock clock = new AdjustableClock();
        Hosts.withGateway(directory)
                .withBean(LedgerCustomizer.class, () -> node -> node.clock(clock))
                .run(withNode -> {
                    clock.setAhead(Duration.ofDays(30));
                    Hosts.ring(withNode, 1);
                    clock.setAhead(Duration.ZERO);
                    Ledger node = withNode.getBean(Ledger.class);
                    long height = node.head().height();

                    Hosts.clientOf(withNode, directory).run(context -> Hosts.ring(context, 2));

                    assertThat(node.head().height()).isGreaterThan(height);
                    assertThat(node.now()).isAfter(clock.instant().plus(Duration.ofDays(29)));
                });
    }

    @Test
    void thePropertiesReachTheClient(@TempDir Path directory) throws IOException {
        Set<String> keys = ConcurrentHashMap.newKeySet();
        HttpServer apiGateway = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        apiGateway.createContext("/", exchange -> {
            keys.add(String.valueOf(exchange.getRequestHeaders().getFirst("X-Api-Key")));
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        apiGateway.start();
        try {
            Hosts.withGateway(directory).run(node -> {
                ApplicationContextRunner client = Hosts.clientOf(node, directory);
                String gateways = "tallystick.client.gateways=http://127.0.0.1:"
                        + apiGateway.getAddress().getPort() + ","
                        + node.getBean(Ledger.class)
                                .service(HttpGateway.class)
                                .orElseThrow()
                                .uri();
                client.withPropertyValues(
                                gateways,
                                "tallystick.client.headers.X-Api-Key=a, b",
                                "tallystick.client.trust-gateways=true")
                        .run(context -> assertFlags(context, "trustsGateways"));
                client.withPropertyValues("tallystick.client.allow-stale-reads=true")
                        .run(context -> assertFlags(context, "allowsStaleReads", "verifiesReads"));
                client.withPropertyValues("tallystick.client.unverified-reads=true")
                        .run(context -> assertFlags(context));
                client.withPropertyValues("tallystick.client.headers.Host=secret")
                        .run(context -> assertThat(new LedgerFailureAnalyzer()
                                        .analyze(context.getStartupFailure())
                                        .getAction())
                                .startsWith("Change tallystick.client.headers")
                                .doesNotContain("secret"));
            });
        } finally {
            apiGateway.stop(0);
        }

        assertThat(keys).containsExactly("a, b");
    }

    /** Asserts which of the client's flags are on. */
    private static void assertFlags(ApplicationContext context, String... enabled) {
        for (String flag : List.of("trustsGateways", "allowsStaleReads", "verifiesReads")) {
            assertThat(context.getBean(LedgerClient.class))
                    .hasFieldOrPropertyWithValue(
                            "session.settings." + flag, List.of(enabled).contains(flag));
        }
    }

    @Test
    void aTrustFileReplacesTheChainIdAndSuppliesTheCheckpoint(@TempDir Path directory) {
        Hosts.withGateway(directory).run(withNode -> {
            Hosts.ring(withNode, 1);
            Ledger node = withNode.getBean(Ledger.class);
            TrustFile trust = node.trust();
            Path file = directory.resolve("copy.json");
            ApplicationContextRunner withChainId = Hosts.clientOf(withNode, directory);
            ApplicationContextRunner withNeither = withChainId.withPropertyValues("tallystick.client.chain-id=");
            String property = "tallystick.client.trust-file=" + file;

            assertAction(withNeither, "Change tallystick.client.trust-file: a client needs a copy of trust.json");
            assertAction(
                    withNeither.withPropertyValues(property),
                    "Change tallystick.client.trust-file: there is no trust file " + file);
            trust.save(file);
            assertAction(withChainId.withPropertyValues(property), "Remove tallystick.client.chain-id");
            withNeither.withPropertyValues(property).run(context -> {
                assertThat(context.getBean(RemoteLedger.class).checkpoint().height())
                        .isPositive()
                        .isEqualTo(trust.checkpoint().height());
                Hosts.ring(context, 2);
            });
        });
    }

    @Test
    void aWrongChainIdIsNamed() {
        assertAction(
                service.withPropertyValues(
                        "tallystick.client.gateways=http://127.0.0.1:1", "tallystick.client.chain-id=abc"),
                "Change tallystick.client.chain-id");
    }

    private static void assertAction(ApplicationContextRunner application, String start) {
        application.run(context -> assertThat(new LedgerFailureAnalyzer()
                        .analyze(context.getStartupFailure())
                        .getAction())
                .startsWith(start));
    }
}
