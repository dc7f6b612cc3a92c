package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.postgresql.ds.PGSimpleDataSource;
import org.postgresql.jdbc.PreferQueryMode;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.api.Projection.Selection;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.MorePets;
import org.tallystick.fixtures.Pets;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Hash;
import org.tallystick.schema.decoder.SchemaDecoder;
import org.tallystick.testkit.store.InMemoryAttachments;

/**
 * PostgreSQL as administrators set it up: a role without special rights and without the right to create in {@code public}, a
 * linguistic collation, an odd time zone, serializable transactions, and all tables published for replication.
 */
@EnabledIf(value = "isInstalled", disabledReason = "needs the programs of PostgreSQL")
class PostgresProjectionIT extends ProjectionContract {
    private static Postgres postgres;

    static boolean isInstalled() {
        return Postgres.programs().isPresent();
    }

    @BeforeAll
    static void start() throws Exception {
        postgres = new Postgres();
        for (String statement : List.of(
                "create role town login password '" + postgres.source().getPassword() + "'",
                "create database earnest template template0 locale_provider icu icu_locale 'nl-NL'",
                "alter role town set default_transaction_isolation = 'serializable'",
                "alter role town set timezone = 'Pacific/Chatham'")) {
            Town.sql(postgres.source(), statement);
        }
        asAdministrator("revoke create on schema public from public; create publication everything for all tables");
    }

    private static void asAdministrator(String statements) throws SQLException {
        Town.sql(postgres.source("earnest", "test"), statements);
    }

    @AfterAll
    static void stop() throws Exception {
        postgres.close();
    }

    @BeforeEach
    void empty() throws SQLException {
        asAdministrator("drop schema if exists town cascade; create schema authorization town");
    }

    @Override
    public PGSimpleDataSource source() {
        return postgres.source("earnest", "town");
    }

    /** Through PgBouncer, where it is installed: there a setting of the session would reach other tenants. */
    @Override
    public PGSimpleDataSource sourceOfTenants() throws Exception {
        asAdministrator("grant create on database earnest to town");
        PGSimpleDataSource source =
                Postgres.poolerProgram().isPresent() ? postgres.pooler("earnest", "town") : source();
        source.setPrepareThreshold(0);
        return source;
    }

    @Override
    public String createChildren() {
        return "create table children (name varchar, bill varchar collate \"nl-x-icu\") partition by hash (bill);"
                + " create table some_children partition of children for values with (modulus 1, remainder 0);"
                + " alter table some_children replica identity full";
    }

    @Override
    List<String> keywords() throws SQLException {
        return sql("select word from pg_get_keywords() where catcode <> 'U'"
                + " union select attname from pg_attribute where attnum < 0");
    }

    @Test
    void aRoleWithoutASchemaIsToldSoAndNeedsOnlyRightsOnRowsOnceTheTablesExist() throws Exception {
        asAdministrator("drop schema town");
        try (Ledger ledger = open()) {
            awaitHealth(ledger, "a schema on its search path");
        }
        PGSimpleDataSource owner = postgres.source("earnest", "test");
        owner.setCurrentSchema("town");
        asAdministrator("create schema town; grant usage on schema town to town;"
                + " alter default privileges in schema town grant select, insert, update, delete on tables to town");
        SqlProjection.into(owner).createTables(List.of(new Grants()));
        try (Ledger ledger = open()) {
            Town.call(ledger, Town.grant(1, 1, ""));

            assertThat(inStep(ledger).list(given(null, false, Optional.empty())).rows())
                    .hasSize(1);
        }
    }

    @Test
    void anEncodingThatCannotHoldEveryTextIsReportedImmediately() throws Exception {
        Town.sql(postgres.source(), "create database latin template template0 encoding 'LATIN1'");
        Town.sql(postgres.source(), "create database ascii template template0 encoding 'SQL_ASCII'");
        try (Ledger ledger = Town.node(directory)
                .service(SqlProjection.into(postgres.source("latin", "test")))
                .open()) {
            awaitHealth(ledger, "the encoding UTF8");
        }
        new RoundTrip(2).check(postgres.source("ascii", "test"), false);
    }

    @Test
    void aDriverThatWouldGarbleBytesIsNamedAndNeitherWritesNorReads() throws Exception {
        PGSimpleDataSource simple = source();
        simple.setPreferQueryMode(PreferQueryMode.SIMPLE);
        try (Ledger ledger =
                Town.node(directory).service(SqlProjection.into(simple)).open()) {
            Town.call(ledger, Town.grant(1, 1, Town.NASTY));
            Projection lists = inStep(ledger);
            Selection all = given(null, false, Optional.empty());
            assertThat(lists.list(all).rows()).hasSize(1);

            simple.setOptions("-c standard_conforming_strings=off");

            assertThatThrownBy(() -> lists.list(all)).hasMessageContaining("remove preferQueryMode");
            assertThatThrownBy(() -> SqlProjection.into(simple).createTables(List.of()))
                    .hasMessageContaining("remove preferQueryMode");
            sql("select pg_terminate_backend(pid) from pg_stat_activity"
                    + " where usename = 'town' and pid <> pg_backend_pid()");
            Town.call(ledger, Town.grant(2, 1, ""));
            awaitHealth(ledger, "remove preferQueryMode");
            assertThat(sql("select id from ledger_grants_given")).containsExactly("1");
            assertThat(sql("select 1 from ledger_rejected")).isEmpty();

            simple.setPreferQueryMode(PreferQueryMode.EXTENDED);
            assertThat(inStep(ledger).list(all).rows()).hasSize(2);
        }
    }

    @Test
    void aTextTooLongForAnIndexOfTheHostAndItsTimeoutsStopNoOtherRow() throws Exception {
        PGSimpleDataSource impatient = source();
        impatient.setOptions("-c statement_timeout=400 -c idle_in_transaction_session_timeout=400");
        byte[] noise = new byte[2_200];
        new Random(1).nextBytes(noise);
        try (Ledger ledger =
                Town.node(directory).service(SqlProjection.into(impatient)).open()) {
            inStep(ledger);
            sql(
                    "create index on ledger_grants_given (note);"
                            + " create function slow() returns trigger language plpgsql as 'begin perform pg_sleep(0.5); return null; end';"
                            + " create trigger slow after insert on ledger_grants_given_events execute function slow();"
                            + " create function picky() returns trigger language plpgsql"
                            + " as 'begin case new.id when 1, 2 then return new; end case; end';"
                            + " create trigger picky before insert on ledger_grants_given for each row execute function picky()");

            Town.decide(
                    ledger,
                    Town.grant(1, 1, Base64.getEncoder().encodeToString(noise)),
                    Town.grant(2, 1, ""),
                    Town.grant(3, 1, ""));

            inStep(ledger);
            assertThat(sql("select id from ledger_grants_given")).containsExactly("2");
            assertThat(sql("select sql_state from ledger_rejected")).containsExactlyInAnyOrder("54000", "20000");
        }
    }

    @Test
    void aTriggerThatFailsForOneRowWithAStateOfRightsOrSyntaxStopsNoOtherRow() throws Exception {
        try (Ledger ledger = open()) {
            inStep(ledger);
            sql("create function search() returns trigger language plpgsql as 'begin"
                    + " if new.id = 1 then raise insufficient_privilege; end if;"
                    + " perform to_tsquery(new.note); return new; end';"
                    + " create trigger search before insert on ledger_grants_given"
                    + " for each row execute function search()");
            Town.decide(ledger, Town.grant(1, 1, "a"), Town.grant(2, 1, "b"), Town.grant(3, 1, "c &"));
            inStep(ledger);

            assertThat(sql("select id from ledger_grants_given")).containsExactly("2");
            assertThat(sql("select sql_state from ledger_rejected")).containsExactlyInAnyOrder("42501", "42601");

            sql("revoke update on ledger_grants_given from town");
            Town.call(ledger, Town.grant(4, 1, "d"));
            awaitHealth(ledger, "access denied");
            assertThat(sql("select 1 from ledger_rejected")).hasSize(2);
        }
    }

    @Test
    void aDerivedRowThatAPolicyOrATriggerKeepsHoldsBackTheReceipt() throws Exception {
        InMemoryAttachments files = new InMemoryAttachments();
        sql("create table children (bill varchar collate \"nl-x-icu\")");
        try (Ledger ledger = Town.node(directory)
                .attachments(files, files)
                .service(SqlProjection.into(source()).erasing("children", "bill"))
                .open()) {
            Hash bill = deposit(ledger);
            sql(
                    "insert into children values ('" + bill + "');"
                            + " create function keep() returns trigger language plpgsql as 'begin return null; end';"
                            + " create trigger keep before delete on children for each row execute function keep();"
                            + " alter table children replica identity full, enable row level security, force row level security");

            Town.decide(ledger, new Erase(List.of(bill)));

            awaitHealth(ledger, "confirms no erasure: access denied");
            sql("alter table children disable row level security");
            awaitHealth(ledger, "stay in children");
            assertThat(isConfirmed(ledger)).isFalse();
            sql("drop trigger keep on children");
            await().atMost(TIMEOUT).until(() -> isConfirmed(ledger));
            assertThat(sql("select 1 from children")).isEmpty();
        }
    }

    @Test
    void aCrashBringsNoDerivedRowBackAfterAReceiptWhereCommitsDoNotWait() throws Exception {
        asAdministrator("alter system set wal_writer_delay = '10s'");
        asAdministrator("select pg_reload_conf()");
        PGSimpleDataSource hasty = source();
        hasty.setOptions("-c synchronous_commit=off");
        InMemoryAttachments files = new InMemoryAttachments();
        sql(createChildren());
        try (Ledger ledger = Town.node(directory)
                .attachments(files, files)
                .service(SqlProjection.into(hasty).erasing("children", "bill"))
                .open()) {
            Hash bill = deposit(ledger);
            inStep(ledger);
            sql("insert into children (bill) values ('" + bill + "')");

            Town.decide(ledger, new Erase(List.of(bill)));
            await().atMost(TIMEOUT).until(() -> isConfirmed(ledger));
            postgres.kill();
        } finally {
            postgres.start();
        }

        assertThat(sql("select bill from children")).isEmpty();
        assertThat(sql("select commitment from ledger_erased")).hasSize(1);
    }

    @Test
    @EnabledIf(value = "hasPooler", disabledReason = "needs PgBouncer")
    void worksThroughAPoolerThatSharesOneConnectionByTransaction() throws Exception {
        PGSimpleDataSource pooled = postgres.pooler("earnest", "town");
        pooled.setPrepareThreshold(0);
        try (Ledger ledger =
                Town.node(directory).service(SqlProjection.into(pooled)).open()) {
            for (int order = 1; order <= 7; order++) {
                Town.call(ledger, Town.grant(order, 1, ""));

                assertThat(inStep(ledger)
                                .list(given(null, true, Optional.empty()))
                                .rows())
                        .hasSize(Math.min(order, 3));
            }
            assertThat(Town.sql(pooled, "show statement_timeout")).containsExactly("0");
        }
    }

    @Test
    @EnabledIf(value = "hasPooler", disabledReason = "needs PgBouncer")
    void aPoolerWithoutPreparedStatementsIsExplainedWithTheVersionThatHasThemByDefault() throws Exception {
        PGSimpleDataSource pooled = postgres.pooler("earnest", "town");
        pooled.setPrepareThreshold(1);

        SQLException failure = catchThrowableOfType(SQLException.class, () -> prepareOnTwoConnections(pooled));

        assumeTrue(failure != null, "needs a PgBouncer before 1.24");
        assertThat(SqlErrors.describe(failure)).contains("prepareThreshold=0", "PgBouncer before 1.24");
        assertThat(Files.readString(Path.of("../../ledger-core/docs/start/sql.md")))
                .contains("before version 1.24 add `prepareThreshold=0`");
        pooled.setPrepareThreshold(0);
        prepareOnTwoConnections(pooled);
    }

    private static void prepareOnTwoConnections(PGSimpleDataSource pooled) throws SQLException {
        for (int client = 0; client < 2; client++) {
            try (Connection connection = pooled.getConnection();
                    PreparedStatement statement = connection.prepareStatement("select " + client)) {
                statement.execute();
            }
        }
    }

    @Test
    void aSchemaThatThePoolHasSelectedWithoutACommitStaysAndAnAbandonedWriteDoesNot() throws Exception {
        sql("create table notes (number bigint)");
        try (Connection pooled = source().getConnection();
                Statement statement = pooled.createStatement()) {
            pooled.setAutoCommit(false);
            statement.execute("insert into notes values (1)");
            new SqlSession(pooled, "ledger_", 60_000).close();
            assertThatThrownBy(() -> statement.execute("select 1 / 0")).isInstanceOf(SQLException.class);
            new SqlSession(pooled, "ledger_", 60_000).close();

            pooled.setSchema("information_schema");
            new SqlSession(pooled, "ledger_", 60_000).close();

            assertThat(pooled.getSchema()).isEqualTo("information_schema");
            assertThat(sql("select 1 from notes")).isEmpty();
        }
    }

    @Test
    void aNewColumnThatWaitsForALongReaderLetsOtherReadersPass() throws Exception {
        SqlProjection lists = SqlProjection.into(source());
        lists.createTables(List.of(new Pets()));
        try (Connection dump = source().getConnection();
                Statement statement = dump.createStatement()) {
            dump.setAutoCommit(false);
            statement.execute("select * from ledger_pets_all");
            CompletableFuture<Void> release = CompletableFuture.runAsync(
                    () -> lists.createTables(List.of(new MorePets())), task -> new Thread(task).start());
            await().atMost(TIMEOUT)
                    .until(() ->
                            !sql("select 1 from pg_locks where not granted").isEmpty());

            sql("set lock_timeout = '60s'; select * from ledger_pets_all");

            dump.commit();
            release.join();
        }
        assertThat(sql("select age_2 from ledger_pets_all")).isEmpty();
    }

    @Test
    void theTimeLimitOfAListHoldsAlsoAfterItsFirstRows() throws Exception {
        try (Connection connection = source().getConnection();
                SqlSession session = new SqlSession(connection, "ledger_", 30_000)) {
            SchemaDecoder grants = new SchemaDecoder(new Grants().codec().schema());
            SqlTable table = SqlCatalog.prepare(session, List.of(grants)).get("grants/given");
            sql("insert into ledger_grants_given (row_key, row_value, block_height)"
                    + " select int4send(n), '', n from generate_series(1, 200) n;"
                    + " alter table ledger_grants_given enable row level security, force row level security;"
                    + " create policy slow on ledger_grants_given using (block_height < 150 or pg_sleep(40) is null)");
            session.execute("set enable_sort = off"); // as in a large table
            Selection all = new Selection(
                    grants.schema().contract(), "given", List.of(), Optional.empty(), false, Optional.empty(), 200);

            assertThatThrownBy(() -> new SqlSelect(session, table, all).read(1, Hash.ZERO))
                    .hasFieldOrPropertyWithValue("SQLState", "57014");
        }
    }

    @Test
    void twoWritersShareANewDatabase() throws Exception {
        try (Ledger ledger = open();
                SqlProjection second = SqlProjection.into(source())) {
            second.start(ledger);
            for (int order = 1; order <= 20; order++) {
                Town.call(ledger, Town.grant(order, 1, ""));
            }

            inStep(ledger);
            await().atMost(TIMEOUT).until(() -> second.lag().blocks() == 0);
            assertThat(sql("select 1 from ledger_grants_given_events")).hasSize(20);
            assertThat(sql("select sql_name from ledger_names where table_name = ''"))
                    .noneMatch(table -> table.endsWith("_2"));
        }
    }

    static boolean hasPooler() {
        return Postgres.poolerProgram().isPresent();
    }

    @Test
    void aDatabaseThatIsKilledOrEmptiedIsFilledAgain() throws Exception {
        try (Ledger ledger = open()) {
            Town.call(ledger, Town.grant(1, 1, ""));
            postgres.kill();
            Town.call(ledger, Town.grant(2, 1, ""));
            awaitHealth(ledger, "no connection");
            postgres.start();
            inStep(ledger);
            assertThat(sql("select 1 from ledger_grants_given_events")).hasSize(2);
            empty();
            await().atMost(TIMEOUT)
                    .ignoreExceptions()
                    .until(() -> sql("select 1 from ledger_grants_given_events").size() == 2);
            assertThat(sql("select indexdef from pg_indexes where tablename = 'ledger_grants_given'")
                            .toString())
                    .contains("(id)", "(to_)");
        }
    }

    @Test
    void aDatabaseThatHangsDelaysNeitherBlocksNorClosing() throws Exception {
        try (var host = source().getConnection();
                Ledger ledger = open()) {
            inStep(ledger);
            host.setAutoCommit(false);
            host.createStatement().execute("lock table ledger_grants_given");
            Town.call(ledger, Town.grant(1, 1, ""));
            await().until(() -> !sql("select 1 from pg_locks where not granted").isEmpty());
            Town.call(ledger, Town.grant(2, 1, ""));
            ledger.close();
            assertThat(Thread.getAllStackTraces().keySet())
                    .noneMatch(thread -> thread.getName().endsWith("/projection"));
        }
    }
}
