package org.tallystick.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.spring.Hosts.awaitNotes;
import static org.tallystick.spring.Hosts.ring;

import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.Table;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.StaticListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.flyway.FlywayAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.autoconfigure.jdbc.JdbcTemplateAutoConfiguration;
import org.springframework.boot.autoconfigure.liquibase.LiquibaseAutoConfiguration;
import org.springframework.boot.autoconfigure.orm.jpa.HibernateJpaAutoConfiguration;
import org.springframework.boot.autoconfigure.sql.init.SqlInitializationAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.tallystick.api.Ledger;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Hash;
import org.tallystick.projection.SqlProjection;
import org.tallystick.spring.ListenerPositions.Cursor;

/** The starter with Spring Boot's own pool, migrations and JPA, on a new database of PostgreSQL for each test. */
@Timeout(240)
@EnabledIf(value = "isInstalled", disabledReason = "needs the programs of PostgreSQL")
@Tag("smoke")
class SpringOnPostgresIT {
    private static final AtomicInteger DATABASES = new AtomicInteger();
    private static final Cursor FIRST = Cursor.startOf(1);
    private static final Cursor NEXT = Cursor.startOf(2);
    private static Postgres postgres;

    private String name;
    private DataSource database;

    static boolean isInstalled() {
        return Postgres.programs().isPresent();
    }

    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
        for (String role : new String[] {"town", "migrator"}) {
            Town.sql(
                    postgres.source(),
                    "create role " + role + " login password '"
                            + postgres.source().getPassword() + "'");
        }
    }

    @AfterAll
    static void stop() throws Exception {
        postgres.close();
    }

    @BeforeEach
    void createDatabase() throws SQLException {
        name = "host" + DATABASES.incrementAndGet();
        Town.sql(postgres.source(), "create database " + name + " owner town");
        database = postgres.source(name, "town");
    }

    private ApplicationContextRunner host(Class<?>... more) {
        return Hosts.inMemory()
                .withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class))
                .withConfiguration(AutoConfigurations.of(more))
                .withPropertyValues(
                        "spring.datasource.url=jdbc:postgresql://127.0.0.1:"
                                + postgres.source().getPortNumbers()[0] + "/" + name + "?sslmode=disable",
                        "spring.datasource.username=town",
                        "spring.datasource.password=" + postgres.source().getPassword(),
                        "spring.datasource.hikari.minimum-idle=1",
                        "tallystick.sql.contracts=token");
    }

    private void assertIndexedAndProjected(ApplicationContext context) throws SQLException {
        String table = context.getBean(Ledger.class)
                        .service(SqlProjection.class)
                        .flatMap(SqlProjection::schema)
                        .map(schema -> schema + ".")
                        .orElse("")
                + "ledger_bell_rung_events";
        assertThat(Town.sql(database, "select tablename from pg_indexes where indexname = 'rung_by_number'"))
                .containsExactly("ledger_bell_rung_events");
        ring(context, 5);
        await().atMost(Hosts.TIMEOUT)
                .untilAsserted(() -> assertThat(Town.sql(database, "select number from " + table))
                        .containsExactly("5"));
    }

    @ParameterizedTest
    @ValueSource(classes = {FlywayAutoConfiguration.class, LiquibaseAutoConfiguration.class})
    void aMigrationIndexesALedgerTableOfANewDatabase(Class<?> tool) {
        host(tool, SqlInitializationAutoConfiguration.class)
                .withPropertyValues(
                        "spring.flyway.locations=classpath:migrations",
                        "spring.liquibase.change-log=classpath:liquibase.sql",
                        "spring.liquibase.analytics-enabled=false")
                .run(this::assertIndexedAndProjected);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "schema-locations=classpath:migrations/V1__index.sql",
                "data-locations=classpath:migrations/V1__index.sql",
                "platform=bell"
            })
    void aScriptDoesSoToo(String choice) {
        host(SqlInitializationAutoConfiguration.class)
                .withPropertyValues("spring.sql.init.mode=always", "spring.sql.init." + choice)
                .run(this::assertIndexedAndProjected);
    }

    @ParameterizedTest
    @ValueSource(classes = {FlywayAutoConfiguration.class, SqlInitializationAutoConfiguration.class})
    void theUserOfTheMigrationsOwnsTheTablesOfTheHostsOwnProjection(Class<?> tool) throws SQLException {
        migratedByItsOwner(tool)
                .withBean(
                        SqlProjection.class, () -> SqlProjection.into(database).erasing("letters", "bill"))
                .withPropertyValues(
                        "spring.sql.init.mode=always",
                        "spring.flyway.locations=classpath:in-own-schema",
                        "spring.sql.init.schema-locations=classpath:in-own-schema/V1__index.sql",
                        "spring.sql.init.username=migrator",
                        "spring.sql.init.password=" + postgres.source().getPassword())
                .run(context -> {
                    assertIndexedAndProjected(context);
                    assertThat(Town.sql(database, "select 1 from pg_trigger where tgrelid = 'letters'::regclass"))
                            .hasSize(1);
                    assertThat(context.getBean(SqlProjection.class).lag().problem())
                            .isEmpty();
                });
    }

    /** As when the application goes through a pooler, and the migrations do not. */
    @ParameterizedTest
    @ValueSource(classes = {FlywayAutoConfiguration.class, LiquibaseAutoConfiguration.class})
    void theUserOfTheMigrationsOwnsThemAlsoUnderAnotherAddress(Class<?> tool) throws SQLException {
        String url = "jdbc:postgresql://localhost:" + postgres.source().getPortNumbers()[0] + "/" + name;
        migratedByItsOwner(tool)
                .withPropertyValues("spring.flyway.url=" + url, "spring.liquibase.url=" + url)
                .run(this::assertIndexedAndProjected);
    }

    @ParameterizedTest
    @ValueSource(classes = {FlywayAutoConfiguration.class, LiquibaseAutoConfiguration.class})
    void theUserOfTheMigrationsOwnsThemAlsoInASchemaThatItsToolSelects(Class<?> tool) throws SQLException {
        ApplicationContextRunner host = migratedByItsOwner(tool);
        Town.sql(
                postgres.source(name, "test"),
                "create schema app authorization migrator; grant usage on schema app to town;"
                        + " alter role town in database " + name + " set search_path = app");
        host.withPropertyValues(
                        "tallystick.sql.schema=",
                        "spring.flyway.locations=classpath:in-own-schema",
                        "spring.liquibase.change-log=classpath:in-own-schema/liquibase.sql",
                        "spring.flyway.default-schema=app",
                        "spring.liquibase.default-schema=app")
                .run(this::assertIndexedAndProjected);
    }

    @Test
    void aUserWhoMayCreateNoSchemaIsToldWhatToAskFor() throws SQLException {
        DataSource administrator = postgres.source(name, "test");
        Town.sql(administrator, "alter database " + name + " owner to migrator");
        host().run(context -> {
            Hosts.awaitHealth(context, "create schema tallystick authorization USER");
            Town.sql(administrator, "create schema tallystick authorization town");
            ring(context, 5);

            await().atMost(Hosts.TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> Town.sql(database, "select number from tallystick.ledger_bell_rung_events")
                            .equals(List.of("5")));
        });
    }

    /** The application's own user may create nothing. */
    private ApplicationContextRunner migratedByItsOwner(Class<?> tool) throws SQLException {
        Town.sql(
                postgres.source(name, "test"),
                "alter database " + name + " owner to migrator;"
                        + " alter default privileges for role migrator grant select, insert, update, delete on tables to town");
        String password = postgres.source().getPassword();
        return host(tool)
                .withPropertyValues(
                        "spring.flyway.locations=classpath:migrations",
                        "spring.flyway.user=migrator",
                        "spring.flyway.password=" + password,
                        "spring.liquibase.change-log=classpath:liquibase.sql",
                        "spring.liquibase.analytics-enabled=false",
                        "spring.liquibase.user=migrator",
                        "spring.liquibase.password=" + password);
    }

    record Tolerant(JdbcTemplate sql) {
        @LedgerEventListener("tolerant")
        void note(Bell.Rung rung) {
            sql.update("insert into notes values (?)", rung.number());
            try {
                sql.update("insert into notes values (0)");
            } catch (DuplicateKeyException e) {
                assertThat(rung.number()).isGreaterThan(1); // and nothing else, so that no statement of its own fails
            }
        }
    }

    @Test
    void aListenerThatCatchesADuplicateKeyContinuesWithAllThatItHasWritten() throws SQLException {
        Town.sql(database, "create table notes (number bigint primary key)");
        host().withBean(Tolerant.class).run(context -> {
            ring(context, 1, 2, 3);

            awaitNotes(database, 0L, 1L, 2L, 3L);
        });
    }

    /** Does the work of {@link Tolerant} just before the commit, as a {@code @TransactionalEventListener} of that phase would. */
    record Deferring(JdbcTemplate sql) {
        @LedgerEventListener("deferring")
        void note(Bell.Rung rung) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCommit(boolean readOnly) {
                    new Tolerant(sql).note(rung);
                }
            });
        }
    }

    @Test
    void aCallbackThatCatchesADuplicateKeyBeforeTheCommitContinuesToo() throws SQLException {
        Town.sql(database, "create table notes (number bigint primary key)");
        host().withBean(Deferring.class).run(context -> {
            ring(context, 1, 2, 3);

            awaitNotes(database, 0L, 1L, 2L, 3L);
        });
    }

    /** Does it in the last callback before the commit, whose exceptions Spring only logs. */
    record Tidying(JdbcTemplate sql) {
        @LedgerEventListener("tidying")
        void note(Bell.Rung rung) {
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void beforeCompletion() {
                    sql.update("insert into notes values (?)", rung.number());
                    sql.update("insert into notes values (0)");
                }
            });
        }
    }

    @Test
    void aCallbackWhoseFailureSpringSwallowsContinuesToo() throws SQLException {
        Town.sql(database, "create table notes (number bigint primary key)");
        host().withBean(Tidying.class).run(context -> {
            ring(context, 1, 2, 3);

            awaitNotes(database, 0L, 1L, 2L, 3L);
        });
    }

    private ListenerPositions positionsAt(String isolation) throws SQLException {
        Town.sql(database, "alter database " + name + " set default_transaction_isolation = '" + isolation + "'");
        return JdbcListenerPositions.of(new StaticListableBeanFactory(Map.of("source", database)), Hash.ZERO)
                .orElseThrow();
    }

    private static CompletableFuture<Boolean> advanceElsewhere(ListenerPositions positions, String listener) {
        return CompletableFuture.supplyAsync(
                () -> positions.advance(listener, FIRST, NEXT, () -> {}), task -> new Thread(task).start());
    }

    @Test
    void serializableListenersDoNotFailOneAnother() throws SQLException {
        ListenerPositions positions = positionsAt("serializable");
        positions.load("one", FIRST);
        positions.load("other", FIRST);
        Town.sql(database, "analyze listener_positions"); // as autovacuum does after some events

        boolean moved = positions.advance("one", FIRST, NEXT, () -> {
            assertThat(advanceElsewhere(positions, "other").join()).isTrue();
            assertThat(new JdbcTemplate(database).queryForObject("show enable_seqscan", String.class))
                    .isEqualTo("on");
        });

        assertThat(moved).isTrue();
    }

    @Test
    void anInstanceThatIsOvertakenAtAStrictIsolationHasNotFailed() throws SQLException {
        ListenerPositions positions = positionsAt("repeatable read");
        positions.load("shared", FIRST);
        List<CompletableFuture<Boolean>> slower = new ArrayList<>();

        positions.advance("shared", FIRST, NEXT, () -> {
            slower.add(advanceElsewhere(positions, "shared"));
            await().atMost(Hosts.TIMEOUT)
                    .until(() -> !Town.sql(database, "select 1 from pg_locks where not granted")
                            .isEmpty());
        });

        assertThat(slower.get(0).join()).isFalse();
    }

    @Entity
    @Table(name = "notes")
    public static class Note {
        @Id
        long number;
    }

    @Entity
    @Table(schema = "tallystick", name = "ledger_bell_rung_events")
    public static class Ringing {
        @Id
        byte[] rowKey;

        long number;
    }

    static class Persistent {
        private final AtomicBoolean hasFailed = new AtomicBoolean();

        @PersistenceContext
        EntityManager entities;

        @LedgerEventListener("persistent")
        void note(Bell.Rung rung) {
            Note note = new Note();
            note.number = rung.number();
            entities.persist(note);
            entities.flush();
            if (!hasFailed.getAndSet(true)) {
                throw new IllegalStateException("after writing");
            }
        }
    }

    @Test
    void jpaValidatesALedgerTableAndSharesTheTransactionOfThePosition() throws SQLException {
        Town.sql(database, "create table notes (number bigint primary key)");
        host(HibernateJpaAutoConfiguration.class)
                .withBean(
                        PersistenceManagedTypes.class,
                        () -> PersistenceManagedTypes.of(Note.class.getName(), Ringing.class.getName()))
                .withPropertyValues("spring.jpa.hibernate.ddl-auto=validate")
                .withBean(Persistent.class)
                .run(context -> {
                    ring(context, 1, 2);

                    awaitNotes(database, 1L, 2L);
                });
    }
}
