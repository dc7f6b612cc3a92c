package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerService;
import org.tallystick.model.Hash;
import org.tallystick.projection.DerivedRows.Reference;
import org.tallystick.projection.ProjectionTracker.Status;
import org.tallystick.projection.SqlPosition.Mark;
import org.tallystick.testkit.store.InMemoryStorage;

/** Takes single steps with a clock of its own. Two trackers share one database, as two nodes of an organisation may. */
@Timeout(240)
class ProjectionTrackerTest {
    private static final Duration BEYOND_GRACE = Duration.ofSeconds(4);
    private static final Reference CHILDREN = new Reference("children", "bill");

    private static Ledger ledger;

    private SqlSession sql;
    private long nanoTime;
    private BlockRef headOfSlowNode;
    private Health healthOfSlowNode;

    /** A node keeps the changes of recent blocks only if it has a service. */
    private static final class IdleService implements LedgerService {
        @Override
        public void start(Ledger node) {}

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
        healthOfSlowNode = await().atMost(ProjectionContract.PATIENCE)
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
        return new ProjectionTracker(node, sql, 0, List.of(references), () -> false, () -> nanoTime, millis -> {});
    }

    /** A node on the same chain, whose head and health the test sets. */
    private Ledger slowNode() {
        InvocationHandler answers = (proxy, method, arguments) -> switch (method.getName()) {
            case "head" -> headOfSlowNode;
            case "health" -> healthOfSlowNode;
            default -> method.invoke(ledger, arguments);
        };
        return (Ledger) Proxy.newProxyInstance(Ledger.class.getClassLoader(), new Class<?>[] {Ledger.class}, answers);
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

        healthOfSlowNode = new Health.Starting();
        Status outOfTouch = tracker.step();
        assertThat(outOfTouch.verified()).isEqualTo(Mark.NONE);
        assertThat(outOfTouch.problem().orElseThrow()).startsWith("the database has another block");

        healthOfSlowNode = running;
        assertVerified(tracker.step(), headOfSlowNode);
    }

    @Test
    void noBlockIsVerifiedWhileATableOfDerivedRowsIsMissing() throws SQLException {
        ProjectionTracker tracker = trackerOf(ledger, CHILDREN);

        Status missing = tracker.step();
        assertThat(missing.verified()).isEqualTo(Mark.NONE);
        assertThat(missing.problem().orElseThrow()).contains("confirms no erasure");
        assertThat(missing.places()).isEmpty();

        commit("create table children (bill varchar)");
        Status found = tracker.step();
        assertVerified(found, ledger.head());
        assertThat(found.places()).singleElement().asString().startsWith(CHILDREN.describe());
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
