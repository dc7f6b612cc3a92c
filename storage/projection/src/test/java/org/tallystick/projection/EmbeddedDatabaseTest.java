package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.tallystick.projection.ProjectionContract.inStep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVMap;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.fixtures.Town;

/** The files that H2 leaves when its process is killed while it saves. */
class EmbeddedDatabaseTest {
    private static final String CREATE_NOTES = "create table notes (id int primary key, note varchar);"
            + " create index by_note on notes (note); insert into notes values (1, 'old')";

    private static final Path LOCKS = Path.of("/proc/locks");

    @TempDir
    private Path directory;

    private DataSource source() {
        return SqlProjection.embedded(directory).dataSource();
    }

    private List<String> sql(String sql) throws SQLException {
        return Town.sql(source(), sql);
    }

    /** Crashes within a transaction, and saves the maps whose names have a prefix without their last entries. */
    private void crashDuring(String sql, String tornMaps, int lostEntries) throws SQLException {
        try (Connection connection = source().getConnection();
                Statement statement = connection.createStatement()) {
            connection.setAutoCommit(false);
            statement.execute(sql);
            SessionLocal session =
                    (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
            MVStore store = session.getDatabase().getStore().getMvStore();
            store.getMapNames().stream()
                    .filter(name -> name.startsWith(tornMaps))
                    .forEach(name -> removeLast(store.openMap(name), lostEntries));
            statement.execute("checkpoint sync; shutdown immediately");
        }
    }

    private static void removeLast(MVMap<Object, Object> map, int entries) {
        for (int removed = 0; removed < entries && !map.isEmpty(); removed++) {
            map.remove(map.lastKey());
        }
    }

    private void crashAfter(String sql) throws SQLException {
        sql(sql + "; checkpoint sync; shutdown immediately");
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "a backslash is the separator")
    void aFolderThatH2WouldMisreadIsRejected() {
        for (String name : List.of("a;b", "a\\b")) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> EmbeddedDatabase.in(directory.resolve(name)))
                    .withMessageContaining(name);
        }
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void aRowWhoseUndoLogWasLostCanBeWrittenAgain() throws SQLException {
        sql(CREATE_NOTES);
        crashDuring(
                "update notes set note = 'torn'; insert into notes values (2, 'torn')", "undoLog", Integer.MAX_VALUE);

        DataSource repaired = source();
        try (Connection first = repaired.getConnection();
                Statement statement = first.createStatement()) {
            first.setAutoCommit(false);
            statement.execute("insert into notes values (3, 'open')"); // its transaction has the number of the torn one
            Town.sql(repaired, "merge into notes key (id) values (1, 'new'), (2, 'new')");
        }

        assertThat(sql("select id from notes where note = 'new'")).containsExactlyInAnyOrder("1", "2");
    }

    @Test
    void anIndexThatDiffersFromItsTableIsBuiltAgain() throws SQLException {
        sql(CREATE_NOTES);
        crashDuring("insert into notes values (2, 'later'); commit", "index.", 1);

        assertThat(sql("select id from notes where note = 'old'")).containsExactly("1");
    }

    @Test
    @Tag("slow")
    void theRowsOfAHalfSavedTransactionAreWrittenAgainAndThoseOfTheHostStay() throws SQLException {
        try (Ledger ledger = open()) {
            Town.call(ledger, Town.grant(1, 1, "first"));
            inStep(ledger);
        }
        sql(CREATE_NOTES);
        crashAfter("delete from ledger_grants_given; delete from ledger_grants_given_events");

        try (Ledger ledger = open()) {
            assertThat(inStep(ledger).lag().skippedBlocks()).isZero();
        }

        assertThat(sql("select note from ledger_grants_given")).containsExactly("first");
        assertThat(sql("select 1 from ledger_grants_given_events")).hasSize(1);
        assertThat(sql("select note from notes")).containsExactly("old");
        assertThat(sql("select crashes from ledger_position")).containsExactly("1");
    }

    private Ledger open() {
        return Town.node(directory).service(SqlProjection.embedded(directory)).open();
    }

    /** Runs statements, takes a checkpoint, runs more, and crashes. Returns whether the file was then taken for a whole one. */
    private boolean isWholeAfter(String beforeCheckpoint, String afterCheckpoint) throws SQLException {
        EmbeddedDatabase database = EmbeddedDatabase.in(directory);
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(CREATE_NOTES);
            connection.setAutoCommit(false);
            statement.execute(beforeCheckpoint);
            database.checkpoint();
            statement.execute(afterCheckpoint + "; shutdown immediately");
        }
        return SqlProjection.embedded(directory).crashes() == 0;
    }

    @Test
    void aCrashAfterACheckpointNeedsNoCopy() throws SQLException {
        assertThat(isWholeAfter("insert into notes values (2, 'new'); commit", "select 1"))
                .isTrue();

        assertThat(sql("select id from notes where note = 'new'")).containsExactly("2");
    }

    @Test
    void aSaveAfterACheckpointMayBeTorn() throws SQLException {
        assertThat(isWholeAfter("select 1", "delete from notes; commit; checkpoint"))
                .isFalse();
    }

    @Test
    void noCheckpointHasHalfATransaction() throws SQLException {
        assertThat(isWholeAfter("delete from notes; checkpoint", "select 1")).isFalse();
    }

    @Test
    void aCheckpointDoesNotOutliveItsFile() throws SQLException, IOException {
        isWholeAfter("select 1", "select 1");
        Files.delete(directory.resolve("lists/lists.mv.db"));

        SqlProjection.embedded(directory);

        assertThat(directory.resolve("lists/checkpoint")).doesNotExist();
    }

    @Test
    @Tag("slow")
    void aRunningProjectionTakesCheckpoints() {
        try (Ledger ledger = open()) {
            await().until(() -> Files.exists(directory.resolve("lists/checkpoint")));
        }
    }

    @Test
    void onlyADatabaseThatIsNeitherClosedNorInUseHasCrashed() throws SQLException {
        sql(CREATE_NOTES);
        assertThat(SqlProjection.embedded(directory).crashes()).isZero();
        try (Connection open = source().getConnection()) {
            sql("insert into notes values (2, 'new'); checkpoint sync");
            assertThat(SqlProjection.embedded(directory).crashes()).isZero();
        }

        crashAfter("delete from notes");

        assertThat(SqlProjection.embedded(directory).crashes()).isEqualTo(1);
        assertThat(SqlProjection.embedded(directory)
                        .prefix("other_")
                        .erasing("a", "b")
                        .crashes())
                .isEqualTo(1);
    }

    @Test
    void aCopyingThatWasBrokenOffIsRepeatedAndLeavesNoRows() throws SQLException, IOException {
        crashAfter(CREATE_NOTES + "; update notes set note = '" + Town.NASTY.replace("'", "''") + "'");
        Path own = directory.resolve("lists");
        Files.writeString(own.resolve("copy.sql"), "half a script");
        Files.writeString(own.resolve("copy.mv.db"), "half a database");

        assertThat(sql("select note from notes")).containsExactly(Town.NASTY);
        assertThat(own).isDirectoryNotContaining("glob:**/copy*");
    }

    @Test
    void aScriptThatOutlivesItsCopyingLeavesNoRows() throws SQLException, IOException {
        sql(CREATE_NOTES);
        Path script = Files.writeString(directory.resolve("lists/copy.sql"), "rows that no erasure reaches");

        assertThat(SqlProjection.embedded(directory).crashes()).isZero();
        assertThat(script).doesNotExist();
    }

    @Test
    void aDatabaseThatHasClosedItselfIsRepairedBeforeItIsOpenedAgain() throws SQLException {
        SqlProjection running = SqlProjection.embedded(directory);
        Town.sql(running.dataSource(), CREATE_NOTES);
        crashDuring("insert into notes values (2, 'later'); commit", "index.", 1);

        assertThat(Town.sql(running.dataSource(), "select id from notes where note = 'old'"))
                .containsExactly("1");
        assertThat(running.crashes()).isEqualTo(1);
    }

    @Test
    void aFileWhoseCopyingHasFailedIsNotUsedUntilItIsRepaired() throws SQLException, IOException {
        sql(CREATE_NOTES);
        crashDuring("insert into notes values (2, 'later'); commit", "index.", 1);
        Path obstacle = Files.createDirectories(directory.resolve("lists/copy.sql/obstacle"));
        DataSource lists = source();
        String query = "select id from notes where note = 'old'";

        assertThatThrownBy(() -> Town.sql(lists, query)).hasMessageContaining("delete the directory lists");

        Files.delete(obstacle);
        assertThat(Town.sql(lists, query)).containsExactly("1");
    }

    /** Without its lock, a second process would take the file for a crashed one, and replace it. */
    @Test
    void aSecondProjectionInTheProcessLeavesTheFileLocked() throws SQLException, IOException {
        assumeTrue(Files.isReadable(LOCKS), "needs Linux");
        try (Connection open = source().getConnection()) {
            String lock = ":" + Files.getAttribute(directory.resolve("lists/lists.mv.db"), "unix:ino") + " ";
            assumeTrue(isListed(lock), "needs a file system whose locks are listed");

            sql("select 1");

            await().pollDelay(Duration.ZERO).until(() -> isListed(lock)); // a list that changes can skip a line
        }
    }

    private static boolean isListed(String lock) throws IOException {
        return Files.readString(LOCKS).contains(lock);
    }

    /** Otherwise a loss of power can take the database back behind a sync, and so behind a confirmed erasure. */
    @Test
    @Tag("slow")
    void eachWriteIsOnTheDiskBeforeTheNext() throws SQLException, IOException {
        Path events = directory.resolve("events.jfr");
        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileWrite").withoutThreshold().withoutStackTrace();
            recording.enable("jdk.FileForce").withoutThreshold().withoutStackTrace();
            recording.start();
            sql("create table numbers as select x from system_range(1, 10000)");
            recording.stop();
            recording.dump(events);
        }

        String file = directory.resolve("lists/lists.mv.db").toString();
        String operations = RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.hasField("path") && file.equals(event.getString("path")))
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> event.hasField("bytesWritten") ? "write " : "sync ")
                .collect(Collectors.joining());
        assertThat(operations)
                .startsWith("write ")
                .doesNotContain("write write")
                .endsWith("sync ");
    }

    @Test
    void noChunksWaitInTheHeapForASlowDisk() throws SQLException {
        try (Connection open = source().getConnection()) {
            SessionLocal session =
                    (SessionLocal) open.unwrap(JdbcConnection.class).getSession();

            assertThat(session.getDatabase().getStore().getMvStore().getFileStore())
                    .extracting("serializationExecutor", "bufferSaveExecutor")
                    .containsOnlyNulls();
        }
    }

    @Test
    void aFileThatCannotBeCopiedStaysAndStopsNoNode() throws IOException {
        Path file = Files.createDirectory(directory.resolve("lists")).resolve("lists.mv.db");
        Files.writeString(file, "no database".repeat(1_000));

        assertThat(SqlProjection.embedded(directory).crashes()).isEqualTo(1);
        assertThat(file).hasContent("no database".repeat(1_000));
    }
}
