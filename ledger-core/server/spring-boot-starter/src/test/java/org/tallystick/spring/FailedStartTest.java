package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.support.GenericApplicationContext;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.model.Governance;
import org.tallystick.model.Governor;
import org.tallystick.model.PublicKey;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;

/** A deployment whose vote alone would release its new contract, and whose start fails at some point. */
@Timeout(240)
@Tag("slow")
class FailedStartTest {
    /** Longer than an active node needs to finalize a proposal. */
    private static final Duration OPPORTUNITY = Duration.ofSeconds(2);

    @TempDir
    private Path directory;

    @ImportAutoConfiguration(LedgerAutoConfiguration.class)
    static class Deployment {}

    @BeforeEach
    void createLedgerWithoutBell() {
        try (NodeSettings settings = new NodeSettings("", Map.of(Setting.DIRECTORY, directory.toString()))) {
            settings.createKeys();
            PublicKey key = settings.account().publicKey();
            GenesisFile.save(
                    settings.path(Setting.GENESIS),
                    NodeSettings.genesisBuilder("towns", List.of())
                            .validator(settings.validator("assen"))
                            .governance(
                                    new Governance(List.of(new Governor("assen", AccountCodec.idOf(key), key)), 1, 1))
                            .build());
        }
    }

    private ConfigurableApplicationContext start(int port, Consumer<GenericApplicationContext> beans) {
        return new SpringApplicationBuilder(Deployment.class, Bell.class)
                .web(WebApplicationType.NONE)
                .bannerMode(Banner.Mode.OFF)
                .registerShutdownHook(false)
                .initializers(context -> beans.accept((GenericApplicationContext) context))
                .run(
                        "--tallystick.directory=" + directory,
                        "--tallystick.listen=127.0.0.1:" + port,
                        "--tallystick.propose-releases=true");
    }

    private static void assertNoBlockIsMade(Ledger ledger) {
        await().during(OPPORTUNITY).until(() -> ledger.head().height() == 0);
    }

    /** Starts last, like a web server, and finds its port taken. */
    private record FailingServer(Ledger ledger) implements SmartLifecycle {
        @Override
        public void start() {
            assertNoBlockIsMade(ledger);
            assertThat(ledger.health().state()).isEqualTo(Health.State.STARTING);
            assertThat(ledger.operations().listenAddress()).isEmpty();
            throw new IllegalStateException("the web port is taken");
        }

        @Override
        public void stop() {}

        @Override
        public boolean isRunning() {
            return false;
        }
    }

    @Test
    void onlyAStartThatSucceedsVotes() {
        assertThatThrownBy(() -> start(0, context -> context.registerBean(FailingServer.class)))
                .hasRootCauseMessage("the web port is taken");

        assertThatThrownBy(() -> start(
                        0,
                        context -> context.registerBean(ApplicationRunner.class, () -> arguments -> {
                            Ledger ledger = context.getBean(Ledger.class);
                            ledger.ready().join();
                            assertNoBlockIsMade(ledger);
                            throw new IllegalStateException("a runner fails");
                        })))
                .hasMessage("a runner fails");

        try (ConfigurableApplicationContext context = start(0, beans -> {})) {
            Ledger ledger = context.getBean(Ledger.class);
            await().atMost(Hosts.TIMEOUT)
                    .until(() -> ledger.query(new RegistryContract.AllVersions())
                                    .join()
                                    .versionOf("bell")
                            == 1);
        }
    }

    @Test
    void aPeerPortThatIsTakenFailsTheStart() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> start(taken.getLocalPort(), beans -> {}))
                    .satisfies(failure -> assertThat(
                                    new LedgerFailureAnalyzer().analyze(failure).getAction())
                            .endsWith("change tallystick.listen."));
        }
    }
}
