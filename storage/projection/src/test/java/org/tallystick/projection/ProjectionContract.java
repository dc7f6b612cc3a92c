package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.call;
import static org.tallystick.fixtures.Town.grant;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.Projection;
import org.tallystick.api.Projection.Comparison;
import org.tallystick.api.Projection.Filter;
import org.tallystick.api.Projection.Selection;
import org.tallystick.api.bootstrap.LedgerStores;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.Attachment;
import org.tallystick.contract.Blob;
import org.tallystick.contract.Deposit.DataClass;
import org.tallystick.contract.attachments.AttachmentRecords.Erase;
import org.tallystick.contract.attachments.AttachmentRecords.ReceiptOf;
import org.tallystick.contract.attachments.AttachmentRecords.SetClass;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.MorePets;
import org.tallystick.fixtures.Pets;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Genesis;
import org.tallystick.model.Hash;
import org.tallystick.schema.FieldType;
import org.tallystick.schema.FieldType.Basic;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.testkit.LongRun;
import org.tallystick.testkit.RunLength;
import org.tallystick.testkit.store.InMemoryAttachments;

/** What holds in every database. */
@Timeout(240)
abstract class ProjectionContract implements DerivedRowsContract, TenantsContract {
    static final Duration TIMEOUT = Duration.ofSeconds(60);

    @TempDir
    Path directory;

    @Override
    public DataSource sourceOfTenants() throws Exception {
        return source();
    }

    Ledger open() {
        return Town.node(directory).service(SqlProjection.into(source())).open();
    }

    List<String> sql(String sql) throws SQLException {
        return Town.sql(source(), sql);
    }

    static Projection inStep(Ledger ledger) {
        Projection projection = ledger.service(Projection.class).orElseThrow();
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(projection.lag())
                        .matches(lag -> lag.blocks() == 0 && lag.problem().isEmpty()));
        return projection;
    }

    static void awaitHealth(Ledger ledger, String text) {
        await().atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(ledger.health().describe()).contains(text));
    }

    static Selection given(String order, boolean descending, Optional<String> after, Filter... where) {
        return new Selection(
                new ContractId("grants"), "given", List.of(where), Optional.ofNullable(order), descending, after, 3);
    }

    @Test
    void tablesFollowTheStateAndTheHostJoinsItsOwn() throws Exception {
        try (Ledger ledger = open()) {
            inStep(ledger);
            call(ledger, grant(1, 100, "old"));
            call(ledger, grant(2, 200, "gone"));
            inStep(ledger);
            call(ledger, grant(1, Long.MAX_VALUE, Town.NASTY));
            call(ledger, new Grants.Withdraw(2));
            Projection lists = inStep(ledger);
            sql("create table families (account varchar(64), name varchar)");
            sql("insert into families values ('" + Town.id(Town.FAMILY) + "', 'Jansen')");
            assertThat(
                            sql(
                                    "select name, id, order_, amount - 1, purpose, end_, ages, note from ledger_grants_given join families on account = to_"))
                    .containsExactly("Jansen 1 1 9223372036854775806 SPORT null [7,9] " + Town.NASTY);
            assertThat(sql("select note from ledger_grants_given_events order by row_key"))
                    .containsExactly("old", "gone", Town.NASTY);
            assertThat(sql("select block_hash from ledger_position"))
                    .containsExactly(ledger.head().hash().toHex());
            assertThat(lists.list(given(
                                    null, false, Optional.empty(), new Filter("value.note", Comparison.EQ, Town.NASTY)))
                            .rows())
                    .hasSize(1);
            assertThatThrownBy(() -> lists.list(given(Town.NASTY, false, Optional.empty())))
                    .hasMessageContaining("there is no field");
        }
    }

    private Ledger openSparse(DataSource database) {
        return Town.node(directory)
                .service(SqlProjection.into(database).schema("sparse").emptyTablesOnlyFor(List.of("accounts")))
                .open();
    }

    private static List<String> tablesIn(DataSource database, String schema) throws SQLException {
        return Town.sql(
                database,
                "select lower(TABLE_NAME) from INFORMATION_SCHEMA.TABLES where lower(TABLE_SCHEMA) = '" + schema + "'");
    }

    @Test
    void aDeferredTableReadsAsEmptyAndAppearsInTheSchemaWithItsFirstRow() throws Exception {
        DataSource database = sourceOfTenants(); // whose user may create schemas
        try {
            try (Ledger ledger = openSparse(database)) {
                Projection lists = inStep(ledger);
                assertThat(tablesIn(database, "sparse"))
                        .anyMatch(table -> table.startsWith("ledger_accounts_"))
                        .noneMatch(table -> table.startsWith("ledger_grants_"));
                assertThat(tablesIn(database, "public")).noneMatch(table -> table.startsWith("ledger_"));
                assertThat(lists.list(given("value.end", false, Optional.empty()))
                                .rows())
                        .isEmpty();
                assertThatThrownBy(() -> lists.list(given("nothing", false, Optional.empty())))
                        .hasMessageContaining("there is no field");

                call(ledger, grant(1, 100, "first"));
                assertThat(inStep(ledger)
                                .list(given(null, false, Optional.empty()))
                                .rows())
                        .hasSize(1);
                assertThat(Town.sql(database, "select note from sparse.ledger_grants_given_events"))
                        .containsExactly("first");
            }
            try (Ledger ledger = openSparse(database)) {
                call(ledger, new Grants.Withdraw(1));
                inStep(ledger);
                assertThat(Town.sql(database, "select 1 from sparse.ledger_grants_given"))
                        .isEmpty();
            }
        } finally {
            Town.sql(database, "drop schema if exists sparse cascade");
        }
    }

    @Test
    void aWriterNoticesADeferredTableThatAnotherHasCreated() throws Exception {
        try (Ledger ledger = Town.node(directory).open();
                Connection first = source().getConnection();
                Connection second = source().getConnection()) {
            SqlWriter late = sparseWriter(ledger, first);
            late.step();
            call(ledger, grant(1, 100, ""));
            sparseWriter(ledger, second).step();
            assertThat(sql("select 1 from ledger_grants_given")).hasSize(1);
            call(ledger, new Grants.Withdraw(1));

            late.step();

            assertThat(sql("select 1 from ledger_grants_given")).isEmpty();
        }
    }

    private static SqlWriter sparseWriter(Ledger ledger, Connection connection) throws SQLException {
        SqlSession sql = new SqlSession(connection, "ledger_", SqlSession.WRITER_TIMEOUT_MS);
        return new SqlWriter(ledger, sql, new SqlPosition(sql, ledger), 0, EagerTables.of(Set.of()), () -> false);
    }

    @Test
    void pagesHaveEachRowOnceWhateverIsEqualAbsentOrExtreme() {
        try (Ledger ledger = open()) {
            List<Instant> ends = Arrays.asList(
                    Instant.ofEpochMilli(Long.MIN_VALUE), Instant.EPOCH, Instant.ofEpochMilli(Long.MAX_VALUE), null);
            IntStream.range(0, 40)
                    .mapToObj(i -> new Grants.Give(
                            i,
                            Town.id(Town.FAMILY),
                            Amount.of(i),
                            Grants.Purpose.SCHOOL,
                            "",
                            Optional.ofNullable(ends.get(i % 4)),
                            List.of()))
                    .map(ledger.account(Town.FAMILY)::callForOutcome)
                    .toList()
                    .forEach(CompletableFuture::join);
            Projection lists = inStep(ledger);
            Comparator<Integer> byEnd = Comparator.comparing(i -> i % 4 * 100 + i);
            for (boolean descending : List.of(false, true)) {
                List<Integer> seen = new ArrayList<>();
                Optional<String> after = Optional.empty();
                do {
                    Projection.RowPage page = lists.list(
                            given("value.end", descending, after, new Filter("value.amount", Comparison.LT, "20")));
                    page.rows().forEach(row -> seen.add((int) row.key().get(8)));
                    after = page.next();
                } while (after.isPresent() && seen.size() < 100);
                assertThat(seen)
                        .isEqualTo(IntStream.range(0, 20)
                                .boxed()
                                .sorted(descending ? byEnd.reversed() : byEnd)
                                .toList());
            }
        }
    }

    @Test
    void afterAGapTheStateIsReadAgainAndTheEventsAreCaughtUp() throws Exception {
        try (Ledger ledger = open()) {
            call(ledger, grant(1, 1, "stays"));
            call(ledger, grant(2, 1, "goes"));
            inStep(ledger);
            sql("create table remarks (grant_key bytea references ledger_grants_given)");
            sql("insert into remarks select row_key from ledger_grants_given where id = 1");
        }
        try (Ledger ledger = Town.node(directory).open()) {
            call(ledger, new Grants.Withdraw(2));
            call(ledger, grant(3, 1, "large".repeat(500)));
        }
        try (Ledger ledger = open()) {
            assertThat(inStep(ledger).lag().skippedBlocks()).isZero();
            assertThat(sql("select id, length(note) from ledger_grants_given order by id"))
                    .containsExactly("1 5", "3 2500");
            assertThat(sql("select 1 from ledger_grants_given_events")).hasSize(3);
        }
    }

    @Test
    void gapsInTheLogsAreFilledFromTheBlocksThatTheNodeHas() throws Exception {
        try (Ledger ledger = open()) {
            IntStream.range(0, 6).forEach(order -> call(ledger, grant(order, 1, "")));
            inStep(ledger);
        }
        String inGaps = " where block_height in (1, 3, 4, (select events_height from ledger_position))";
        sql("delete from ledger_grants_given_events" + inGaps);
        sql("delete from ledger_blocks" + inGaps);
        sql("update ledger_position set skipped_blocks = 4");
        sql("delete from ledger_grants_given_events where block_height = 2"); // as an operator might, to free space

        try (Ledger ledger = open()) {
            Projection lists = inStep(ledger);
            await().atMost(TIMEOUT).until(() -> lists.lag().skippedBlocks() == 0);
        }

        assertThat(sql("select block_height from ledger_grants_given_events order by row_key"))
                .containsExactly("1", "3", "4", "5", "6");

        sql("update ledger_position set skipped_blocks = 1"); // a count without a gap among the hashes
        try (Ledger ledger = open()) {
            Projection lists = inStep(ledger);
            await().atMost(TIMEOUT).until(() -> lists.lag().skippedBlocks() == 0);
        }
        assertThat(sql("select 1 from ledger_grants_given_events")).hasSize(6);
    }

    @Test
    void aFailureBetweenRowsLeavesNoneOfThemAndDelaysNoBlock() throws Exception {
        try (Ledger ledger = open()) {
            inStep(ledger);
            failLoggingBlocks();
            call(ledger, grant(1, 9, "secret"));
            awaitHealth(ledger, "a statement failed");
            call(ledger, grant(2, 1, ""));
            assertThat(ledger.health().describe()).contains("2 blocks").doesNotContain("secret");
            assertThat(sql("select 1 from ledger_grants_given_events")).isEmpty();
            sql("alter table ledger_blocks drop constraint early");
            inStep(ledger);
            assertThat(sql("select amount from ledger_grants_given_events order by row_key"))
                    .containsExactly("9", "1");
        }
    }

    private void failLoggingBlocks() throws SQLException {
        sql("alter table ledger_blocks add constraint early check (block_height < 1)");
    }

    @Test
    void aRowThatTheHostRejectsStopsNoOtherAndIsTriedAgain() throws Exception {
        try (Ledger ledger = open()) {
            call(ledger, grant(1, 1, "referenced"));
            inStep(ledger);
            sql("alter table ledger_grants_given add constraint small check (amount < 5)");
            sql("alter table ledger_grants_given_events add constraint tiny check (amount < 5)");
            sql("create table remarks (grant_key bytea references ledger_grants_given)");
            sql("insert into remarks select row_key from ledger_grants_given");

            Town.decide(ledger, grant(2, 9, "secret"), grant(3, 1, ""), grant(4, 8, ""), new Grants.Withdraw(1));
            inStep(ledger);
            call(ledger, grant(4, 2, "replaces a rejected one"));
            inStep(ledger);

            assertThat(sql("select id from ledger_grants_given order by id")).containsExactly("1", "3", "4");
            assertThat(ledger.health().describe())
                    .contains("ledger_grants_given=2", "ledger_grants_given_events=2")
                    .doesNotContain("secret");

            sql("alter table ledger_grants_given drop constraint small");
            sql("alter table ledger_grants_given_events drop constraint tiny");
            sql("drop table remarks");
            await().atMost(TIMEOUT).until(() -> !ledger.health().describe().contains("rejects"));
            assertThat(sql("select id, amount from ledger_grants_given order by id"))
                    .containsExactly("2 9", "3 1", "4 2");
            assertThat(sql("select amount from ledger_grants_given_events order by row_key"))
                    .containsExactly("1", "9", "1", "8", "2");
        }
    }

    @Test
    void aDroppedTableIsWrittenAgainAndOneOfTheHostIsLeftAlone() throws Exception {
        sql("create table ledger_token_balances (own varchar)");
        try (Ledger ledger = open()) {
            call(ledger, grant(1, 1, ""));
            Projection lists = inStep(ledger);

            sql("drop table ledger_grants_given");
            sql("alter table ledger_grants_given_events drop column amount");

            await().atMost(TIMEOUT)
                    .ignoreExceptionsInstanceOf(LedgerBusyException.class)
                    .until(() -> lists.list(given(null, false, Optional.empty()))
                                    .rows()
                                    .size()
                            == 1);
            assertThat(sql("select amount from ledger_grants_given_events")).containsExactly("1");
            assertThat(sql("select own from ledger_token_balances")).isEmpty();
            assertThat(sql("select amount from ledger_token_balances_2")).isEmpty();
        }
    }

    @Test
    void aFieldWithDifferentTypesIsFilteredAndOrderedAcrossItsRecords() throws Exception {
        try (var keepsAnEmbeddedDatabaseOpen = source().getConnection()) {
            new RoundTrip(71).checkSharedField(source(), Basic.INT, Basic.LONG, Basic.AMOUNT, Basic.DECIMAL);
            new RoundTrip(72).checkSharedField(source(), Basic.HASH, Basic.MONTH, new FieldType.Text(20));
        }
    }

    @Test
    void datesDurationsAndDecimalsAreFilteredAndOrderedAsTheirValues() throws Exception {
        try (var keepsAnEmbeddedDatabaseOpen = source().getConnection()) {
            new RoundTrip(7).checkTypes(source(), Basic.DATE, Basic.MONTH, Basic.DURATION, Basic.DECIMAL, Basic.UUID);
            new RoundTrip(8).checkCollectionsAndDefaultLimits(source());
        }
    }

    @Test
    @LongRun
    void whateverASchemaAllowsIsFoundAgainByFiltersAndInOrder() throws Exception {
        try (var keepsAnEmbeddedDatabaseOpen = source().getConnection()) {
            for (int seed = 0; seed < RunLength.of(6, 60); seed++) {
                new RoundTrip(seed).check(source(), seed % 6 == 1);
            }
        }
    }

    /** The words of this database's SQL that might not serve as names, in any case. */
    abstract List<String> keywords() throws SQLException;

    @Test
    void aFieldCanBeNamedAsAnyKeyword() throws Exception {
        Pattern separator = Pattern.compile("_(.)");
        List<String> names = keywords().stream()
                .map(word -> separator
                        .matcher(word.toLowerCase(Locale.ROOT))
                        .replaceAll(next -> next.group(1).toUpperCase(Locale.ROOT)))
                .filter(name -> name.matches("[a-z][A-Za-z0-9]*"))
                .toList();
        assertThat(names).hasSizeGreaterThan(50);

        new RoundTrip(0).checkNames(source(), names);
    }

    /** Replaces the node's store by a backup; its attachments stay. */
    Path restore(Path backup, Genesis genesis) {
        Path restored = directory.resolve("restored");
        LedgerStores.restore(backup, RocksDbStorage.at(restored.resolve("store")), genesis, new BftEngine());
        return restored;
    }

    @Test
    void afterARestoreTheLostHistoryLeavesTheListsAndNoReceiptPrecedesTheDerivedRow() throws Exception {
        InMemoryAttachments files = new InMemoryAttachments();
        SqlProjection first = SqlProjection.into(source());
        Path backup = directory.resolve("backup");
        Genesis genesis;
        Hash bill;
        try (Ledger ledger =
                Town.node(directory).attachments(files, files).service(first).open()) {
            genesis = ledger.genesis();
            bill = deposit(ledger);
            sql("create table children (bill varchar primary key)");
            sql("insert into children values ('" + bill + "'), (upper('" + bill + "')), ('other')");
            call(ledger, grant(0, 1, "kept"));
            ledger.operations().backup(backup).join();
            IntStream.rangeClosed(1, 10).forEach(order -> call(ledger, grant(order, 1, "lost")));
            inStep(ledger);
        }
        SqlProjection second = SqlProjection.into(source()).erasing("children", "bill");
        try (Ledger ledger = Town.node(restore(backup, genesis))
                .attachments(files, files)
                .service(second)
                .open()) {
            inStep(ledger); // the only validator needs no new block to know
            assertThat(sql("select note from ledger_grants_given")).containsExactly("kept");
            assertThat(sql("select note from ledger_grants_given_events")).containsExactly("kept");

            sql("alter table children rename to hidden");
            Town.decide(ledger, new Erase(List.of(bill)), grant(1, 1, "new"));
            awaitHealth(ledger, "confirms no erasure");
            await().atMost(TIMEOUT)
                    .until(() -> second.list(given(null, false, Optional.empty()))
                                    .rows()
                                    .size()
                            == 2);
            assertThat(second.lag().blocks()).isPositive();
            assertThat(isConfirmed(ledger)).isFalse();

            sql("alter table hidden rename to children");
            await().atMost(TIMEOUT).until(() -> isConfirmed(ledger));
            assertThat(sql("select bill from children")).containsExactly("other");
        }
    }

    @Test
    void aNodeThatHasOvertakenALostHistoryFindsWhereTheyPartAndKeepsOlderEvents() throws Exception {
        Path backup = directory.resolve("backup");
        Genesis genesis;
        try (Ledger ledger = open()) {
            genesis = ledger.genesis();
            IntStream.range(0, 3).forEach(order -> call(ledger, grant(order, 1, "kept")));
            ledger.operations().backup(backup).join();
            IntStream.range(3, 8).forEach(order -> call(ledger, grant(order, 1, "lost")));
            inStep(ledger);
        }
        sql("create table remarks (event bytea primary key references ledger_grants_given_events on delete cascade)");
        sql("insert into remarks select row_key from ledger_grants_given_events");
        Path restored = restore(backup, genesis);
        try (Ledger ledger = Town.node(restored).open()) {
            IntStream.range(10, 17).forEach(order -> call(ledger, grant(order, 1, "new")));
        }

        try (Ledger ledger =
                Town.node(restored).service(SqlProjection.into(source())).open()) {
            inStep(ledger);
        }

        for (String table : List.of("ledger_grants_given", "ledger_grants_given_events")) {
            assertThat(sql("select note, count(*) from " + table + " group by note order by note"))
                    .containsExactly("kept 3", "new 7");
        }
        assertThat(sql("select 1 from remarks")).hasSize(3);
    }

    static Hash deposit(Ledger ledger) {
        DataClass benefits = new DataClass("Town hall", "benefits");
        Town.decide(
                ledger, new SetClass(benefits, 30, 0, List.of(ledger.nodeId().key())));
        return ledger.account(Town.FAMILY)
                .callForOutcome(new Grants.Prove(Attachment.of(new Grants.Bill("Jansen", Blob.of(Bytes.utf8("scan"))))))
                .join()
                .resultOrThrow();
    }

    static boolean isConfirmed(Ledger ledger) {
        return ledger.query(new ReceiptOf(1)).join().orElseThrow().missing().isEmpty();
    }

    @Test
    void aDatabaseAheadOfTheNodeIsNamedServesNoListAndIsRebuiltWithTheNextBlock() throws Exception {
        Path backup = directory.resolve("backup");
        Genesis genesis;
        try (Ledger ledger = open()) {
            genesis = ledger.genesis();
            call(ledger, grant(0, 1, "kept"));
            ledger.operations().backup(backup).join();
            IntStream.rangeClosed(1, 4).forEach(order -> call(ledger, grant(order, 1, "lost")));
            inStep(ledger);
        }
        sql("drop table ledger_token_balances"); // the position then keeps only the height of the logs
        sql("update ledger_position set sole_validator = false"); // as in a cluster, where the node may still catch up
        SqlProjection lists = SqlProjection.into(source());
        try (Ledger ledger = Town.node(restore(backup, genesis)).service(lists).open()) {
            awaitHealth(ledger, "but this node only block");
            assertThat(lists.lag().blocks()).isPositive();
            assertThatThrownBy(() -> lists.list(given(null, false, Optional.empty())))
                    .isInstanceOf(LedgerBusyException.class);
            assertThat(sql("select 1 from ledger_grants_given")).hasSize(5);

            call(ledger, grant(9, 1, "new"));

            inStep(ledger);
            assertThat(sql("select note from ledger_grants_given order by id")).containsExactly("kept", "new");
            assertThat(sql("select note from ledger_grants_given_events order by row_key"))
                    .containsExactly("kept", "new");
        }
    }

    /** What both versions of {@link Pets} wrote, in the columns that a database has when it has followed the release. */
    private void assertPets(String prefix) throws SQLException {
        assertThat(sql("select kennel, record_type, age, age_2, block_height_2 from " + prefix + "pets_all order by 1"))
                .containsExactly("NORTH Dog 3 null null", "SOUTH Cat null old 4");
        assertThat(sql("select cents, fee from " + prefix + "pets_paid_events")).containsExactly("30000 5");
        assertThat(sql("select name from " + prefix + "other_events")).isEmpty();
    }

    @Test
    void aNewVersionAddsColumnsAndKeepsNamesAndRowsAlsoForALaterDatabase() throws Exception {
        try (Ledger ledger = Town.node(directory, new Pets())
                .contract(new MorePets())
                .service(SqlProjection.into(source()))
                .open()) {
            call(ledger, new Pets.Dog(3));
            inStep(ledger);
            Town.release(ledger, new MorePets());
            await().until(() -> ledger.state().schemas().get("pets").schema().version() == 2);
            call(ledger, new MorePets.Cat("old", 4));
            inStep(ledger);
            assertPets("ledger_");
            for (String age : List.of("3", "old")) { // one path, with another type in each record
                List<Filter> where = List.of(new Filter("value.age", Comparison.EQ, age));
                Selection pets = new Selection(
                        new ContractId("pets"), "all", where, Optional.empty(), false, Optional.empty(), 9);
                assertThat(inStep(ledger).list(pets).rows()).hasSize(1);
            }
        }
        try (Ledger ledger = Town.node(directory, new Pets())
                .service(SqlProjection.into(source()).prefix("later_"))
                .open()) {
            inStep(ledger);
            assertPets("later_");
        }
    }
}
