package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerChain;
import org.tallystick.api.LedgerService;
import org.tallystick.api.LedgerState;
import org.tallystick.fixtures.Town;
import org.tallystick.model.Hash;
import org.tallystick.projection.DerivedRows.Reference;
import org.tallystick.projection.ProjectionTracker.Status;
import org.tallystick.projection.SqlPosition.Mark;
import org.tallystick.testkit.store.InMemoryStorage;

/** Takes single steps with a clock of its own. Two trackers share one database, as two nodes of an organisation may. */
@Timeout(240)
@Tag("slow")
class ProjectionTrackerTest {
    private static final Duration BEYOND_GRACE = Duration.ofSeconds(4);
    private static final Reference CHILDREN = new Reference("children", "bill");

    private static Ledger ledger;

    private SqlSession sql;
    private long nanoTime;
    private BlockRef headOfSlowNode;
    private Health healthOfSlowNode;

    /** A node keeps the changes of recent blocks only if a service reads them. */
    private static final class IdleService implements LedgerService {
        @Override
        public void start(Ledger node) {}

        @Override
        public boolean readsStateChanges() {
            return true;
        }

        @Override
        public void close() {}
    }

    @BeforeAll
    static void openLedger(@TempDir Path directory) {
        ledger = Town.node(directory)
                .storage(new InMemoryStorage())
                .service(new IdleService())
                .open();
    }

    @AfterAll
    static void closeLedger() {
        ledger.close();
    }

    @BeforeEach
    void connect(TestInfo test) throws SQLException {
        sql = new SqlSession(InMemoryH2.of(test).getConnection(), "ledger_", InMemoryH2.TIMEOUT_MS);
        headOfSlowNode = nextBlock();
        healthOfSlowNode = await().atMost(ProjectionContract.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(ledger::health, Health::isRunning);
    }

    @AfterEach
    void dropDatabase() throws SQLException {
        sql.connection().close();
    }

    private static BlockRef nextBlock() {
        Town.call(ledger, Town.grant(1, 1, ""));
        return ledger.head();
    }

    private ProjectionTracker trackerOf(Ledger node, Reference... references) {
        return new ProjectionTracker(
                node, sql, 0, List.of(references), EagerTables.ALL, () -> false, () -> nanoTime, millis -> {});
    }

    /** A node on the same chain, whose head and health the test sets. */
    private Ledger slowNode() {
        InvocationHandler responses = (proxy, method, arguments) -> switch (method.getName()) {
            case "head" -> headOfSlowNode;
            case "health" -> healthOfSlowNode;
            default -> method.invoke(ledger, arguments);
        };
        return proxy(Ledger.class, responses);
    }

    /** A node on the same chain that prunes all blocks up to a height while its state is read. */
    private static Ledger pruningUpTo(long height) {
        AtomicBoolean hasPruned = new AtomicBoolean();
        LedgerState state = proxy(LedgerState.class, (proxy, method, arguments) -> {
            hasPruned.compareAndSet(false, method.getName().equals("scan"));
            return method.invoke(ledger.state(), arguments);
        });
        LedgerChain chain = proxy(LedgerChain.class, (proxy, method, arguments) -> {
            if (hasPruned.get() && method.getName().equals("firstRetained")) {
                return height + 1;
            } else if (hasPruned.get() && method.getName().equals("block") && (long) arguments[0] <= height) {
                return CompletableFuture.completedFuture(Optional.empty());
            }
            return method.invoke(ledger.chain(), arguments);
        });
        return proxy(Ledger.class, (proxy, method, arguments) -> switch (method.getName()) {
            case "state" -> state;
            case "chain" -> chain;
            default -> method.invoke(ledger, arguments);
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler responses) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, responses));
    }

    private Status stepAfterACrash(Ledger node) throws SQLException {
        return new ProjectionTracker(
                        node, sql, 1, List.of(), EagerTables.ALL, () -> false, () -> nanoTime, millis -> {})
                .step();
    }

    private List<Long> heightsOfEvents() throws SQLException {
        return sql.query("select block_height from ledger_grants_given_events order by 1", row -> row.getLong(1));
    }

    /** H2 commits a new table immediately, so an interrupted startup can leave it without its indexes. */
    @Test
    void indexesThatABrokenOffStartHasNotMadeAreMadeByTheNext() throws SQLException {
        trackerOf(ledger).step();
        List<String> indexes = indexesOfGrants();
        assertThat(indexes).isNotEmpty();
        for (String index : indexes) {
            sql.execute("drop index " + index);
        }

        trackerOf(ledger).step();

        assertThat(indexesOfGrants()).isEqualTo(indexes);
    }

    private List<String> indexesOfGrants() throws SQLException {
        return sql.query(
                "select index_name from information_schema.indexes where index_name like 'LEDGER_GRANTS%' order by 1",
                row -> row.getString(1));
    }

    @Test
    void ofTheBlocksThatArePrunedAfterACrashOnlyThoseNeverWrittenAreSkipped() throws SQLException {
        long written = trackerOf(ledger).step().verified().events();
        List<Long> events = heightsOfEvents();
        long missed = nextBlock().height();

        Status status = stepAfterACrash(pruningUpTo(missed));

        assertThat(status.verified().skipped()).isEqualTo(missed - written);
        assertThat(heightsOfEvents()).isEqualTo(events);
    }

    @Test
    void theEventsOfATableThatIsDroppedAfterACrashAreSkippedOnceTheirBlocksArePruned() throws SQLException {
        trackerOf(ledger).step();
        long written = stepAfterACrash(ledger).verified().events();
        commit("drop table ledger_grants_given_events");

        assertThat(stepAfterACrash(pruningUpTo(written)).verified().skipped()).isEqualTo(written);
    }

    @Test
    void aCrashLeavesNoEventOfABlockThatThePositionLacksAndARestoreHasLost() throws SQLException {
        trackerOf(ledger).step();
        List<Long> events = heightsOfEvents();
        long lost = ledger.head().height() + 1_000;
        commit(
                "insert into ledger_grants_given_events (row_key, row_value, block_height) values (?, x'', ?)",
                ByteBuffer.allocate(Long.BYTES + Integer.BYTES).putLong(lost).array(),
                lost);

        stepAfterACrash(ledger);

        assertThat(heightsOfEvents()).isEqualTo(events);
    }

    /** H2 keeps all rows that a statement changes in the heap, and a table can be larger than that. */
    @Test
    void readingTheStateAgainAtTheSameHeightUpdatesOneRowAtATime() throws SQLException {
        Town.call(ledger, Town.grant(2, 1, ""));
        trackerOf(ledger).step();
        commit("set query_statistics true; set query_statistics_max_entries 10000");

        stepAfterACrash(ledger);

        String query = "select max(max_row_count) from information_schema.query_statistics"
                + " where sql_statement like 'update ledger_grants_given %'";
        assertThat(sql.query(query, row -> row.getLong(1)).get(0)).isLessThan(2);
    }

    private void commit(String statement, Object... values) throws SQLException {
        sql.execute(statement, values);
        sql.commit();
    }

    /** Another node of a cluster writes a new block, which the slow node lacks. */
    private BlockRef fasterNodeWritesABlock() throws SQLException {
        BlockRef block = nextBlock();
        trackerOf(ledger).step();
        commit("update ledger_position set sole_validator = false");
        return block;
    }

    private static void assertVerified(Status status, BlockRef block) {
        assertThat(status.problem()).isEmpty();
        assertThat(status.verified()).returns(block.hash(), Mark::hash).returns(block.height(), Mark::events);
    }

    @Test
    void aDatabaseThatIsAheadIsAProblemOnlyAfterAWhile() throws SQLException {
        ProjectionTracker tracker = trackerOf(slowNode());
        assertVerified(tracker.step(), headOfSlowNode);
        BlockRef ahead = fasterNodeWritesABlock();
        assertVerified(tracker.step(), headOfSlowNode);

        nanoTime += BEYOND_GRACE.toNanos();
        Status late = tracker.step();

        assertThat(late.problem().orElseThrow())
                .startsWith("the database has block " + ahead.height() + ", but this node only block");
        assertThat(late.verified().hash()).isEqualTo(headOfSlowNode.hash());
    }

    @Test
    void aNodeThatIsAlwaysALittleBehindStillVerifiesTheBlocksThatItReaches() throws SQLException {
        ProjectionTracker tracker = trackerOf(slowNode());
        tracker.step();
        BlockRef awaited = fasterNodeWritesABlock();
        tracker.step();
        fasterNodeWritesABlock();

        nanoTime += BEYOND_GRACE.toNanos();
        headOfSlowNode = awaited;

        assertVerified(tracker.step(), awaited);
    }

    @Test
    void aBlockThatTheNodeReachesWithAnotherHashIsNotVerified() throws SQLException {
        ProjectionTracker tracker = trackerOf(slowNode());
        BlockRef common = headOfSlowNode;
        tracker.step();
        BlockRef awaited = fasterNodeWritesABlock();
        commit("update ledger_position set block_hash = ?", Hash.ZERO.toHex());
        tracker.step();
        fasterNodeWritesABlock();

        headOfSlowNode = awaited;

        assertVerified(tracker.step(), common);
    }

    @Test
    void aNodeThatIsOutOfTouchReportsAnotherHistoryAndRebuildsOnlyOnceItRuns() throws SQLException {
        ProjectionTracker tracker = trackerOf(slowNode());
        tracker.step();
        commit("update ledger_position set block_hash = ?", Hash.ZERO.toHex());
        Health running = healthOfSlowNode;

        healthOfSlowNode = Health.of(Health.State.STARTING);
        Status outOfTouch = tracker.step();
        assertThat(outOfTouch.verified()).isEqualTo(Mark.NONE);
        assertThat(outOfTouch.problem().orElseThrow()).startsWith("the database has another block");

        healthOfSlowNode = running;
        assertVerified(tracker.step(), headOfSlowNode);
    }

    /** A node that has another block at a height, until the first block is read from it. */
    private static Ledger replacingItsHistory(long height, Hash lostBlock) {
        AtomicBoolean isReplaced = new AtomicBoolean();
        LedgerChain chain = proxy(LedgerChain.class, (proxy, method, arguments) -> {
            isReplaced.compareAndSet(false, method.getName().equals("block"));
            if (!isReplaced.get() && method.getName().equals("blockHash") && (long) arguments[0] == height) {
                return CompletableFuture.completedFuture(Optional.of(lostBlock));
            }
            return method.invoke(ledger.chain(), arguments);
        });
        return proxy(
                Ledger.class,
                (proxy, method, arguments) ->
                        method.getName().equals("chain") ? chain : method.invoke(ledger, arguments));
    }

    @Test
    void theEventsOfAHistoryThatIsReplacedDuringAStepAreRemoved() throws SQLException {
        long lost = trackerOf(ledger).step().verified().events();
        List<Long> events = heightsOfEvents();
        commit("update ledger_blocks set block_hash = ? where block_height = ?", Hash.ZERO.toHex(), lost);
        commit(
                "insert into ledger_grants_given_events (row_key, row_value, block_height) values (?, x'', ?)",
                ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                        .putLong(lost)
                        .putInt(99)
                        .array(),
                lost);
        BlockRef next = nextBlock();

        trackerOf(replacingItsHistory(lost, Hash.ZERO)).step();

        assertVerified(trackerOf(ledger).step(), next);
        assertThat(heightsOfEvents()).filteredOn(height -> height <= lost).isEqualTo(events);
    }

    @Test
    void noBlockIsVerifiedWhileATableOfDerivedRowsIsMissing() throws SQLException {
        ProjectionTracker tracker = trackerOf(ledger, CHILDREN);

        Status missing = tracker.step();
        assertThat(missing.verified()).isEqualTo(Mark.NONE);
        assertThat(missing.problem().orElseThrow()).contains("confirms no erasure");
        assertThat(missing.locations()).isEmpty();

        commit("create table children (bill varchar)");
        Status found = tracker.step();
        assertVerified(found, ledger.head());
        assertThat(found.locations()).singleElement().asString().startsWith(CHILDREN.describe());
    }

    @Test
    void noBlockIsVerifiedWhileRowsOfTheRegisterAreRejected() throws SQLException {
        commit("create table children (bill varchar)");
        ProjectionTracker tracker = trackerOf(ledger, CHILDREN);
        Mark before = tracker.step().verified();
        commit("insert into ledger_rejected (table_name, row_key, sql_state)"
                + " values ('ledger_attachments_entries', X'01', '23513')");
        nextBlock();

        Status status = tracker.step();

        assertThat(status.verified()).isEqualTo(before);
        assertThat(status.problem().orElseThrow()).contains("erased attachments may be missed");
    }
}
