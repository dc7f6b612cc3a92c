package org.tallystick.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the checkpoint record. {@link EmbeddedDatabaseTest} covers the crashes that it distinguishes. */
class H2CheckpointTest {
    @TempDir
    private Path directory;

    private Path note;
    private Path file;
    private H2Checkpoint checkpoint;
    private Connection connection;

    @BeforeEach
    void open() throws SQLException {
        note = directory.resolve("checkpoint");
        file = directory.resolve("lists.mv.db");
        checkpoint = new H2Checkpoint(note);
        // H2 must not compact the file, since that saves versions at times of its own choosing.
        connection = checkpoint.follow(
                DriverManager.getConnection("jdbc:h2:" + directory.resolve("lists") + ";AUTO_COMPACT_FILL_RATE=0"));
        sql("create table notes (id int primary key)");
    }

    @AfterEach
    void crash() throws SQLException {
        if (!connection.isClosed()) {
            sql("shutdown immediately");
        }
    }

    private void sql(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    private MVStore maps() throws SQLException {
        SessionLocal session =
                (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
        return session.getDatabase().getStore().getMvStore();
    }

    @Test
    void anIdleDatabaseIsNotedOnceUntilTheNoteIsForgotten() throws IOException {
        checkpoint.take();
        Files.delete(note);

        checkpoint.take();
        assertThat(note).doesNotExist();

        checkpoint.clear();
        checkpoint.take();
        assertThat(note).exists();
    }

    @Test
    void aTransactionThatWritesPostponesTheCheckpoint() throws SQLException {
        connection.setAutoCommit(false);
        sql("insert into notes values (1)");
        checkpoint.take();
        assertThat(note).doesNotExist();

        connection.commit();
        sql("select * from notes");
        checkpoint.take();
        assertThat(note).exists();
    }

    @Test
    void aNoteThatCannotBeWrittenIsTriedAgain() throws IOException {
        Files.createDirectory(note);
        checkpoint.take();
        Files.delete(note);

        checkpoint.take();

        assertThat(note).isNotEmptyFile();
    }

    @Test
    void withoutAnOpenDatabaseNothingIsNoted() throws SQLException {
        new H2Checkpoint(note).take();
        crash();
        checkpoint.take();

        assertThat(note).doesNotExist();
    }

    @Test
    void aWriteDelayThatTheHostHasSetIsUndoneWithItsQueues() throws SQLException {
        int delay = maps().getAutoCommitDelay();
        sql("set write_delay 60000");

        checkpoint.take();

        assertThat(maps().getAutoCommitDelay()).isEqualTo(delay);
        assertThat(maps().getFileStore())
                .extracting("serializationExecutor", "bufferSaveExecutor")
                .containsOnlyNulls();
    }

    @Test
    void aNoteThatIsTornOrLostVouchesForNoFile() throws SQLException, IOException {
        checkpoint.take();
        crash();
        byte[] whole = Files.readAllBytes(note);
        assertThat(checkpoint.isLastVersionOf(file)).isTrue();

        for (byte[] torn : List.of(new byte[0], new byte[whole.length], Arrays.copyOf(whole, whole.length - 1))) {
            Files.write(note, torn);
            assertThat(checkpoint.isLastVersionOf(file)).isFalse();
        }
        Files.delete(note);
        assertThat(checkpoint.isLastVersionOf(file)).isFalse();
    }

    @Test
    void aCorruptFileIsNotWholeAndStaysAsItIs() throws SQLException, IOException {
        checkpoint.take();
        crash();
        byte[] whole = Files.readAllBytes(file);
        int headers = 8 << 10;

        for (byte[] corrupt : List.of(new byte[0], new byte[whole.length], Arrays.copyOf(whole, headers))) {
            Files.write(file, corrupt);

            assertThat(checkpoint.isLastVersionOf(file)).isFalse();
            assertThat(file).hasBinaryContent(corrupt);
        }
    }
}
