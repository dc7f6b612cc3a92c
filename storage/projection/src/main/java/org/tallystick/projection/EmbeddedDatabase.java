package org.tallystick.projection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.crypto.OwnerOnlyFile;
import org.tallystick.internal.files.DurableFile;
import org.tallystick.internal.files.Interrupts;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;

/**
 * The H2 database in a node's directory. A class of its own, so that a host with another database can leave H2 out.
 *
 * <p>H2 saves its tables, indexes and undo logs one after the other while transactions go on (its issue 2080). So the file that a
 * crash leaves can have a part of a transaction, rows that stay locked for ever, or an index that differs from its table. Such a file
 * is copied row by row into a new one, which removes the locks and builds the indexes. The crash is counted, so that each writer
 * knows that it must write its rows again.
 */
final class EmbeddedDatabase {
    private static final Logger LOG = LoggerFactory.getLogger(SqlProjection.class);
    private static final String NAME = "lists";
    private static final String COPY = "copy";
    private static final String ENDING = ".mv.db";
    private static final String SCRIPT = "copy.sql";

    /** Has one byte for each crash. */
    private static final String CRASHES = "crashes";

    /** H2's file begins with a line of text, which has this from a close until the next write. */
    private static final String MARK_OF_CLOSE = ",clean:1,";

    private static final int HEADER_BYTES = 512;

    private final Path directory;

    private EmbeddedDatabase(Path directory) {
        this.directory = directory;
    }

    /** Makes the subdirectory if it is missing, and mends a database that a crash has left there. */
    static EmbeddedDatabase in(Path parent) {
        Path own = parent.toAbsolutePath().resolve(NAME);
        if (own.toString().contains(";")) {
            throw new IllegalArgumentException("H2 cannot use a path with ';': " + parent);
        }
        try {
            OwnerOnlyFile.directory(own); // H2 makes its files by the umask
        } catch (IOException e) {
            throw new LedgerException("the directory " + own + " cannot be made: " + e, e);
        }
        EmbeddedDatabase database = new EmbeddedDatabase(own);
        try {
            Interrupts.shield(database::mendIfCrashed);
        } catch (IOException e) { // the ledger does not depend on its lists
            LOG.warn("the lists in {} were not closed, and cannot be mended", own, SafeText.thrown(e));
        }
        return database;
    }

    DataSource source() {
        return sourceOf(NAME);
    }

    /** How often the database has been found as a crash left it. */
    long crashes() {
        return directory.resolve(CRASHES).toFile().length();
    }

    private DataSource sourceOf(String name) {
        JdbcDataSource h2 = new JdbcDataSource();
        // It survives interrupts, and has no shutdown hook.
        h2.setURL("jdbc:h2:retry:" + directory.resolve(name) + ";DB_CLOSE_ON_EXIT=FALSE");
        return h2;
    }

    private Path file() {
        return directory.resolve(NAME + ENDING);
    }

    private Void mendIfCrashed() throws IOException {
        if (Files.notExists(file())) {
            removeDrafts();
        } else if (wasLeftOpen()) {
            try (FileChannel crashes = FileChannel.open(
                    directory.resolve(CRASHES), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                crashes.lock(); // another process may be starting too
                if (wasLeftOpen()) {
                    crashes.write(ByteBuffer.wrap(new byte[] {'\n'}));
                    crashes.force(/* metaData= */ true);
                    replaceByCopy();
                }
            }
        }
        return null;
    }

    /** Whether the file is neither closed nor in use. Only a file without the mark is locked, so no opening is disturbed. */
    private boolean wasLeftOpen() throws IOException {
        try (FileChannel channel = FileChannel.open(file(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            return !hasMarkOfClose(channel) && channel.tryLock() != null && !hasMarkOfClose(channel);
        } catch (OverlappingFileLockException inUseByThisProcess) {
            return false;
        }
    }

    private static boolean hasMarkOfClose(FileChannel channel) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        channel.read(header, 0);
        return new String(header.array(), StandardCharsets.ISO_8859_1).contains(MARK_OF_CLOSE);
    }

    /** Until its last step the old file stays, without the mark. So the next start repeats a copying that was broken off. */
    private void replaceByCopy() throws IOException {
        LOG.info("the lists in {} were not closed; they are copied, and written again from the ledger", directory);
        removeDrafts();
        try {
            writeScript();
            runScript();
            DurableFile.replaceBy(file(), directory.resolve(COPY + ENDING));
        } catch (SQLException e) {
            throw new IOException("the database cannot be copied", e);
        } finally {
            removeDrafts();
        }
    }

    private void writeScript() throws SQLException {
        try (Connection old = sourceOf(NAME).getConnection();
                Statement statement = old.createStatement()) {
            try {
                executeWithScript(old, "script to ?");
            } finally {
                statement.execute("shutdown immediately"); // a close would set the mark
            }
        }
    }

    private void runScript() throws SQLException {
        try (Connection copy = sourceOf(COPY).getConnection();
                Statement statement = copy.createStatement()) {
            H2Heap.limitRows(copy); // until this connection closes the database
            executeWithScript(copy, "runscript from ?");
            statement.execute("checkpoint sync"); // a close would only log that the disk is full
        }
    }

    private void executeWithScript(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, directory.resolve(SCRIPT).toString());
            statement.execute();
        }
    }

    /** They have derived rows, which no erasure would reach. */
    private void removeDrafts() throws IOException {
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(directory, COPY + ".*")) {
            for (Path draft : drafts) {
                Files.delete(draft);
            }
        }
    }
}
