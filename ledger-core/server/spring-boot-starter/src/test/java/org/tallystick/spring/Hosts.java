package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.time.Duration;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.gateway.bootstrap.HttpGateway;

/** Test applications with a {@link Bell}, whose listeners write the numbers they receive to the {@code notes} table. */
final class Hosts {
    static final Duration TIMEOUT = Duration.ofSeconds(90);

    private Hosts() {}

    /** With a node in memory, and no database yet. */
    static ApplicationContextRunner inMemory() {
        return starter().withUserConfiguration(InMemoryLedger.class);
    }

    /** With a node on disk, and no database yet. */
    static ApplicationContextRunner onDisk(Path directory) {
        return starter()
                .withPropertyValues(
                        "tallystick.development=true",
                        "tallystick.directory=" + directory,
                        "tallystick.listen=127.0.0.1:0");
    }

    /** Like {@link #onDisk}, with a gateway on a free port. */
    static ApplicationContextRunner withGateway(Path directory) {
        return onDisk(directory).withPropertyValues("tallystick.gateway.listen=127.0.0.1:0");
    }

    /** Without a node, but with the gateway and the account of another application. */
    static ApplicationContextRunner clientOf(ApplicationContext withNode, Path directory) {
        Ledger node = withNode.getBean(Ledger.class);
        return new ApplicationContextRunner()
                .withConfiguration(
                        AutoConfigurations.of(LedgerAutoConfiguration.class, RemoteLedgerAutoConfiguration.class))
                .withPropertyValues(
                        "tallystick.client.gateways="
                                + node.service(HttpGateway.class).orElseThrow().uri(),
                        "tallystick.client.chain-id=" + node.chainId(),
                        "tallystick.directory=" + directory);
    }

    private static ApplicationContextRunner starter() {
        return new ApplicationContextRunner()
                .withConfiguration(AutoConfigurations.of(LedgerAutoConfiguration.class))
                .withBean(Bell.class);
    }

    /** A database with the table {@code notes}. */
    static DataSource h2(Path directory, String name) {
        JdbcDataSource database = new JdbcDataSource();
        database.setURL("jdbc:h2:mem:" + directory.getFileName() + name + ";DB_CLOSE_DELAY=-1");
        new JdbcTemplate(database).execute("create table notes (number bigint)");
        return database;
    }

    static void ring(ApplicationContext context, long... numbers) {
        for (long number : numbers) {
            context.getBean(AccountClient.class)
                    .callForOutcome(new Bell.Ring(number))
                    .join()
                    .resultOrThrow();
        }
    }

    static void awaitNotes(DataSource database, Long... numbers) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(new JdbcTemplate(database)
                                .queryForList("select number from notes order by 1", Long.class))
                        .containsExactly(numbers));
    }

    static void awaitHealth(ApplicationContext context, String text) {
        await().atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(20))
                .untilAsserted(
                        () -> assertThat(context.getBean(Ledger.class).health().describe())
                                .contains(text));
    }
}
