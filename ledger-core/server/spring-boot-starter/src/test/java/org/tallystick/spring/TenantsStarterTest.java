package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.LazyInitializationBeanFactoryPostProcessor;
import org.springframework.boot.actuate.health.Health;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.model.Genesis;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;

class TenantsStarterTest {
    @TempDir
    private Path directory;

    private ApplicationContextRunner application() {
        return Hosts.onDisk(directory)
                .withConfiguration(AutoConfigurations.of(TenantsAutoConfiguration.class))
                .withPropertyValues("tallystick.tenants=true");
    }

    @Test
    @Tag("slow")
    void theHostIsABeanWhoseTenantsHaveContractsSchemasHealthAndMeters() {
        DataSource database = Hosts.h2(directory, "tenants");
        MeterRegistry registry = new SimpleMeterRegistry();
        Queue<LedgerBuilder> customized = new ConcurrentLinkedQueue<>();
        application()
                .withBean(DataSource.class, () -> database)
                .withBean(MeterRegistry.class, () -> registry)
                .withBean(LedgerCustomizer.class, () -> customized::add)
                .run(context -> {
                    assertThat(context).doesNotHaveBean(Ledger.class);
                    NodeHost host = context.getBean(NodeHost.class);
                    NodeSettings keys = context.getBean(NodeSettings.class);
                    Genesis genesis = NodeSettings.singleNodeGenesis(
                            keys.identity(), keys.account().publicKey(), List.of(new Bell()));
                    host.add("delft", genesis, Map.of());
                    Ledger delft = host.ledger("delft").orElseThrow();
                    delft.ready().join();
                    keys.client(delft).call(new Bell.Ring(7)).join();

                    assertThat(customized).hasSize(1);
                    await().atMost(Hosts.TIMEOUT).until(() -> !schemas(database).isEmpty());
                    LedgerMeters meters = context.getBean(LedgerMeters.class);
                    meters.stop(); // spares the wait for its next reading
                    meters.start();
                    assertThat(registry.get("tallystick.block.height")
                                    .tag("ledger", "delft")
                                    .gauge()
                                    .value())
                            .isPositive();

                    host.suspend("delft");
                    Files.delete(directory.resolve("tenants/delft/genesis.json"));
                    assertThatThrownBy(() -> host.resume("delft")).hasMessageContaining("genesis.json");
                    Health health = context.getBean("tenantsHealthIndicator", HealthIndicator.class)
                            .health();
                    assertThat(health.getStatus()).isEqualTo(Status.UP);
                    assertThat(health.getDetails()).containsEntry("troubled", 1);

                    host.destroy("delft");
                    assertThat(schemas(database)).isEmpty();
                });
        assertThat(registry.getMeters()).isEmpty();
    }

    private static List<String> schemas(DataSource database) {
        return new JdbcTemplate(database)
                .queryForList(
                        "select schema_name from information_schema.schemata where lower(schema_name) = 'ledger_delft'",
                        String.class);
    }

    @Test
    void aListenerThatWouldNeverBeCalledStopsTheStart() {
        application()
                .withBean(BellEar.class)
                .run(context ->
                        assertThat(context).getFailure().hasStackTraceContaining("remove @LedgerEventListener"));
    }

    /** Nothing need ask for the host, and without Micrometer nothing does. */
    @Test
    @Tag("slow")
    void theHostOpensAlsoIfAllBeansAreLazy() {
        application()
                .withClassLoader(new FilteredClassLoader(MeterRegistry.class))
                .withInitializer(context ->
                        context.addBeanFactoryPostProcessor(new LazyInitializationBeanFactoryPostProcessor()))
                .run(context -> assertThat(context.getBeanFactory().containsSingleton("nodeHost"))
                        .isTrue());
    }
}
