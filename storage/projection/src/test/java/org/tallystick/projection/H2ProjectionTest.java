package org.tallystick.projection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.h2.util.ParserUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.Retention;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Pets;
import org.tallystick.fixtures.Town;
import org.tallystick.internal.node.health.findings.Findings;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.testkit.store.InMemoryAttachments;

@Tag("slow")
class H2ProjectionTest extends ProjectionContract {
    @Override
    public DataSource source() {
        return SqlProjection.embedded(directory).dataSource();
    }

    @Override
    List<String> keywords() {
        return Stream.of(ParserUtil.class.getFields()).map(Field::getName).toList();
    }

    @Test
    void eventsOfPrunedBlocksAreReportedAsSkippedUntilTheNodeHasThemAgain() throws Exception {
        Path backup = directory.resolve("backup");
        Genesis genesis;
        long calls = 0;
        try (Ledger ledger =
                Town.node(directory).retention(Retention.ofBlocks(256)).open()) {
            genesis = ledger.genesis();
            while (ledger.chain().firstRetained() < 4 && calls < 2_000) {
                Town.call(ledger, Town.grant(calls++, 1, ""));
                if (calls == 10) {
                    ledger.operations().backup(backup).join();
                }
            }
        }
        try (Ledger ledger = open()) {
            long skipped = inStep(ledger).lag().skippedBlocks();
            assertThat(skipped).isPositive().isEqualTo(ledger.chain().firstRetained() - 1);
            await().atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(ledger.health().findings(Health.Cause.CONSUMER_GAP))
                            .containsExactly(Findings.consumerGap("projection", skipped)));
            assertThat(sql("select 1 from ledger_grants_given")).hasSize((int) calls);
            assertThat(sql("select min(block_height) from ledger_grants_given_events"))
                    .containsExactly("" + (skipped + 1));
        }
        SqlProjection lists = SqlProjection.into(source());
        try (Ledger ledger = Town.node(restore(backup, genesis)).service(lists).open()) {
            inStep(ledger);
            await().atMost(TIMEOUT).until(() -> lists.lag().skippedBlocks() == 0);
            assertThat(sql("select 1 from ledger_grants_given_events")).hasSize(10);
        }
    }

    @Test
    void aDatabaseThatACrashHasLeftBehindGetsOnlyWhatItLacks() throws Exception {
        String heightOfFirst = "select block_height from ledger_grants_given where note = 'first'";
        try (Ledger ledger = open()) {
            Town.call(ledger, Town.grant(1, 1, "first"));
            inStep(ledger);
        }
        List<String> before = sql(heightOfFirst);
        try (Ledger ledger = Town.node(directory)
                .service(SqlProjection.embedded(directory.resolve("elsewhere")))
                .open()) {
            Town.call(ledger, Town.grant(2, 1, "missed"));
        }

        try (Ledger ledger = open()) {
            inStep(ledger);
        }

        assertThat(sql("select note from ledger_grants_given")).containsExactlyInAnyOrder("first", "missed");
        assertThat(sql(heightOfFirst))
                .as("reading the whole state writes every row")
                .isEqualTo(before);
    }

    @Test
    void theTablesOfAnotherLedgerAreLeftAloneAndThoseOfAnotherHistoryRebuilt() throws Exception {
        try (Ledger ledger = open()) {
            Town.call(ledger, Town.grant(1, 1, "first"));
            inStep(ledger);
        }
        try (Ledger other = Town.node(directory.resolve("other"), new Pets())
                .service(SqlProjection.into(source()))
                .open()) {
            awaitHealth(other, "belongs to another ledger");
        }
        assertThat(sql("select note from ledger_grants_given")).containsExactly("first");
        try (Ledger fork = Town.node(directory.resolve("fork")).open()) {
            Town.call(fork, Town.grant(2, 1, "second"));
        }
        try (Ledger fork = Town.node(directory.resolve("fork"))
                .service(SqlProjection.into(source()))
                .open()) {
            inStep(fork); // at the same height as the database
        }
        assertThat(sql("select note from ledger_grants_given")).containsExactly("second");
        assertThat(sql("select note from ledger_grants_given_events")).containsExactly("second");
    }

    @Test
    void absentHashesVouchForNoEventAndAbsentNamesAreReported() throws Exception {
        try (Connection keepsTheDatabaseOpen = source().getConnection()) {
            try (Ledger ledger = open()) {
                Town.call(ledger, Town.grant(1, 1, "lost"));
                inStep(ledger);
            }
            sql("drop table ledger_blocks");
            sql("alter table ledger_names rename to mislaid");

            try (Ledger fork = Town.node(directory.resolve("fork"))
                    .service(SqlProjection.into(source()))
                    .open()) {
                fork.account(Town.FAMILY).callForOutcome(new Grants.Withdraw(1)).join(); // a block without events
                awaitHealth(fork, "ledger_names is missing");
                sql("alter table mislaid rename to ledger_names");

                inStep(fork);
                assertThat(sql("select note from ledger_grants_given_events")).isEmpty();
            }
        }
    }

    @Test
    void aHeightOfALostHistoryCoversNoErasureOnceTheNodeHasOvertakenIt() throws Exception {
        sql("create table children (bill varchar)");
        try (Ledger lost = Town.node(directory).open();
                Ledger present = Town.node(directory.resolve("present")).open();
                SqlProjection lists = SqlProjection.into(source()).erasing("children", "bill")) {
            IntStream.range(0, 3).forEach(order -> Town.call(lost, Town.grant(order, 1, "lost")));
            IntStream.range(0, 6).forEach(order -> Town.call(present, Town.grant(order, 1, "present")));
            AtomicReference<Ledger> history = new AtomicReference<>(lost);
            lists.start(following(history));
            await().atMost(TIMEOUT)
                    .until(() -> lists.erased().height() == lost.head().height());

            sql("alter table children rename to hidden");
            history.set(present);
            await().atMost(TIMEOUT)
                    .until(() -> sql("select 1 from ledger_grants_given").size() == 6);
            assertThat(lists.erased().height()).isEqualTo(-1);

            sql("alter table hidden rename to children");
            await().atMost(TIMEOUT)
                    .until(() -> lists.erased().height() == present.head().height());
        }
    }

    @Test
    void aCustodianThatLacksAnEarlierPlaceOfDerivedDataSignsOnlyAfterItsOperatorsWord() throws Exception {
        InMemoryAttachments files = new InMemoryAttachments();
        Supplier<LedgerBuilder> custodian = () -> Town.node(directory).attachments(files, files);
        SqlProjection other = SqlProjection.embedded(directory.resolve("other")).erasing("children", "bill");
        sql("create table children (bill varchar)");
        Town.sql(other.dataSource(), "create table children (bill varchar)");
        Hash bill;
        try (Ledger ledger = custodian
                .get()
                .onErased(order -> {})
                .service(SqlProjection.into(source()).erasing("children", "bill"))
                .open()) {
            bill = deposit(ledger);
            await().atMost(TIMEOUT)
                    .until(() -> new String(files.files.get("derived"), UTF_8).contains("in the database"));
        }
        try (Ledger ledger = custodian.get().open()) {
            Town.decide(ledger, new Erase(List.of(bill)));
            awaitHealth(ledger, "through listener 1 of onErased and the table children (column bill) and");
            assertThat(isConfirmed(ledger)).isFalse();
        }
        String code;
        try (Ledger ledger =
                custodian.get().onErased(order -> {}).service(other).open()) {
            awaitHealth(ledger, "through the table children (column bill) in the database");
            assertThat(isConfirmed(ledger)).isFalse();
            code = ledger.health().describe().replaceAll("(?s).*declare-loss=(\\S+).*", "$1");
        }
        try (Ledger ledger = custodian
                .get()
                .onErased(order -> {})
                .service(other.dataSource(other.dataSource()))
                .declareLoss(code)
                .open()) {
            await().atMost(TIMEOUT).until(() -> isConfirmed(ledger));
        }
        files.files.remove("derived");
        assertThatThrownBy(() -> custodian.get().open()).hasMessageContaining("the file derived is missing");
    }

    @Test
    void aConnectionGoesBackToItsPoolAsItCame() throws Exception {
        try (Connection pooled = source().getConnection()) {
            new SqlSession(pooled, "ledger_", 1_000).close();

            assertThat(pooled.getAutoCommit()).isTrue();
        }
    }

    /** A node whose store can be replaced while its services run. */
    private static Ledger following(AtomicReference<Ledger> history) {
        return (Ledger) Proxy.newProxyInstance(
                Ledger.class.getClassLoader(),
                new Class<?>[] {Ledger.class},
                (proxy, method, arguments) -> method.invoke(history.get(), arguments));
    }

    @Test
    void aDatabaseThatIgnoresCaseGivesTheSameResults() throws Exception {
        JdbcDataSource lenient = new JdbcDataSource();
        lenient.setURL("jdbc:h2:mem:lenient;IGNORECASE=TRUE;MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE");

        for (int seed = 0; seed < 4; seed++) {
            new RoundTrip(seed).check(lenient, false);
        }
        try (Connection keepsItOpen = lenient.getConnection()) {
            SqlProjection.into(lenient).createTables(List.of(new Grants()));

            assertThat(Town.sql(lenient, "select sql_name from ledger_names where field = 'grants/given'"))
                    .containsExactlyInAnyOrder("ledger_grants_given", "ledger_grants_given_events");
        }
    }

    @Test
    void aDatabaseThatKeepsTheCaseOfNamesIsFilledAndGuarded() throws Exception {
        JdbcDataSource exact = new JdbcDataSource();
        exact.setURL("jdbc:h2:" + directory.resolve("exact") + ";DATABASE_TO_UPPER=FALSE");
        InMemoryAttachments files = new InMemoryAttachments();
        try (Connection keepsItOpen = exact.getConnection();
                Ledger ledger = Town.node(directory)
                        .attachments(files, files)
                        .service(SqlProjection.into(exact).erasing("Children", "Bill"))
                        .open()) {
            Town.sql(exact, "create table Children (Bill varchar)");
            Hash bill = deposit(ledger);

            Town.decide(ledger, new Erase(List.of(bill)));

            await().atMost(TIMEOUT).until(() -> isConfirmed(ledger));
            assertThatThrownBy(() -> Town.sql(exact, "insert into Children values ('" + bill + "')"))
                    .hasMessageContaining("has been erased");
        }
    }

    @Test
    void aUserThatCannotSeeOpenTransactionsConfirmsNoErasure() throws Exception {
        JdbcDataSource owner = new JdbcDataSource();
        owner.setURL("jdbc:h2:mem:rights");
        JdbcDataSource restricted = new JdbcDataSource();
        restricted.setURL("jdbc:h2:mem:rights");
        restricted.setUser("lists");
        restricted.setPassword("secret");
        InMemoryAttachments files = new InMemoryAttachments();
        try (Connection host = owner.getConnection();
                Statement statement = host.createStatement()) {
            statement.execute("create table children (bill varchar); create user lists password 'secret';"
                    + " grant alter any schema to lists");
            SqlProjection lists = SqlProjection.into(owner).erasing("children", "bill");
            lists.createTables(List.of(new Grants()));
            statement.execute("grant select, insert, update, delete on schema public to lists");
            try (Ledger ledger = Town.node(directory)
                    .attachments(files, files)
                    .service(lists.dataSource(restricted))
                    .open()) {
                Hash bill = deposit(ledger);
                host.setAutoCommit(false);
                statement.execute("insert into children values ('" + bill + "')");

                Town.decide(ledger, new Erase(List.of(bill)));

                awaitHealth(ledger, "as an administrator");
                assertThat(isConfirmed(ledger)).isFalse();
            }
        }
    }

    /** H2 writes its file some time after a commit. A copy of that file is what a killed process leaves. */
    @Test
    void aCrashBringsNoDerivedRowBackAfterAReceipt() throws Exception {
        JdbcDataSource lazy = new JdbcDataSource();
        lazy.setURL("jdbc:h2:" + directory.resolve("lazy") + ";WRITE_DELAY=600000;FILE_LOCK=NO");
        InMemoryAttachments files = new InMemoryAttachments();
        Town.sql(lazy, createChildren());
        try (Ledger ledger = Town.node(directory)
                .attachments(files, files)
                .service(SqlProjection.into(lazy).erasing("children", "bill"))
                .open()) {
            Hash bill = deposit(ledger);
            inStep(ledger);
            Town.sql(lazy, "insert into children (bill) values ('" + bill + "'); checkpoint");

            Town.decide(ledger, new Erase(List.of(bill)));
            await().atMost(TIMEOUT).until(() -> isConfirmed(ledger));
            Files.copy(directory.resolve("lazy.mv.db"), directory.resolve("crashed.mv.db"));
        }

        JdbcDataSource crashed = new JdbcDataSource();
        crashed.setURL("jdbc:h2:" + directory.resolve("crashed"));
        assertThat(Town.sql(crashed, "select bill from children")).isEmpty();
    }

    @Test
    void aNodeTakesNoSecondProjectionSinceErasuresWouldNotWaitForIt() {
        assertThatThrownBy(() -> Town.node(directory)
                        .service(SqlProjection.into(source()))
                        .service(SqlProjection.into(source()).prefix("other_")))
                .hasMessageContaining("a projection is already configured");
    }
}
