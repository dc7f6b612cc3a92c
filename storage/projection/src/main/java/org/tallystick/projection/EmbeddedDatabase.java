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
import java.util.Optional;
import javax.sql.DataSource;
import org.h2.api.ErrorCode;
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
 * crash leaves can have a part of a transaction, rows that stay locked for ever, or an index that differs from its table. Unless it
 * ends with an {@link H2Checkpoint}, it is copied row by row into a new one, which removes the locks and builds the indexes. That crash
 * is counted, so that each writer knows that it must write its rows again.
 *
 * <p>H2 leaves the same file when it closes itself after a failed write, as on a full disk. So the file is looked at whenever it is
 * opened. One that is not mended gives no connection, since its next close would hide the crash. Safe for use by several threads.
 */
final class EmbeddedDatabase extends DataSourceView implements Crashes {
    private static final Logger LOG = LoggerFactory.getLogger(SqlProjection.class);
    private static final String NAME = "lists";
    private static final String COPY = "copy";
    private static final String ENDING = ".mv.db";
    private static final String SCRIPT = "copy.sql";
    private static final String CHECKPOINT = "checkpoint";

    /** Has one byte for each crash after which the file was copied. */
    private static final String CRASHES = "crashes";

    /** H2's file begins with a line of text, which has this from a close until the next write. */
    private static final String MARK_OF_CLOSE = ",clean:1,";

    private static final int HEADER_BYTES = 512;

    /** The free room that a copy may take, as a multiple of the file's size. */
    private static final int ROOM_OF_COPY = 3;

    private static final int MAX_FAILED_COPIES = 5;

    /** H2 ignores this setting when it joins an open database, and otherwise rejects it before it touches the file. */
    private static final String ONLY_IF_OPEN = ";FILE_LOCK=NEVER_OPEN";

    private final Path directory;
    private final H2Checkpoint checkpoint;
    private int failedCopies; // guarded by this

    private EmbeddedDatabase(Path directory) {
        super(sourceOf(directory.resolve(NAME), ""));
        this.directory = directory;
        this.checkpoint = new H2Checkpoint(directory.resolve(CHECKPOINT));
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
            database.mendUnlessOpen();
        } catch (IOException | SQLException e) { // the ledger does not depend on its lists
            LOG.warn("the lists in {} were not closed, and cannot be mended", own, SafeText.thrown(e));
        }
        return database;
    }

    @Override
    public Connection getConnection() throws SQLException {
        return getConnection("", "");
    }

    @Override
    public synchronized Connection getConnection(String user, String password) throws SQLException {
        Optional<Connection> joined = join(user, password);
        if (joined.isPresent()) {
            return checkpoint.follow(joined.get());
        }
        mendBeforeOpening();
        return checkpoint.follow(database.getConnection(user, password));
    }

    /** Connects only if this process has the database open. The file must not be read then: POSIX would drop H2's lock on it. */
    private Optional<Connection> join(String user, String password) throws SQLException {
        try {
            return Optional.of(sourceOf(directory.resolve(NAME), ONLY_IF_OPEN).getConnection(user, password));
        } catch (SQLException e) {
            if (e.getErrorCode() == ErrorCode.UNSUPPORTED_LOCK_METHOD_1) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private void mendUnlessOpen() throws IOException, SQLException {
        Optional<Connection> joined = join("", "");
        if (joined.isPresent()) {
            joined.get().close();
        } else {
            Interrupts.shield(() -> mendIfCrashed(/* isStart= */ true));
        }
    }

    private void mendBeforeOpening() throws SQLException {
        try {
            Interrupts.shield(() -> mendIfCrashed(/* isStart= */ false));
        } catch (IOException e) {
            throw new SQLException(
                    "the embedded database was not closed, as on a full disk, and cannot be mended yet; make room for three"
                            + " times its size, or stop the node and delete the directory lists",
                    SqlSession.MISMATCH,
                    e);
        }
    }

    @Override
    public long count() {
        return directory.resolve(CRASHES).toFile().length();
    }

    @Override
    public void checkpoint() {
        checkpoint.take();
    }

    private static DataSource sourceOf(Path name, String settings) {
        JdbcDataSource h2 = new JdbcDataSource();
        boolean isCopy = name.endsWith(COPY); // synced once, before it replaces the file
        // It survives interrupts, and has no shutdown hook.
        String path = "retry:" + name;
        h2.setURL("jdbc:h2:" + (isCopy ? path : H2WriteOrder.nameOf(path)) + ";DB_CLOSE_ON_EXIT=FALSE" + settings);
        return h2;
    }

    private Path file() {
        return directory.resolve(NAME + ENDING);
    }

    private synchronized Void mendIfCrashed(boolean isStart) throws IOException {
        if (Files.notExists(file()) || wasClosed()) {
            checkpoint.forget();
            removeDrafts(); // a copying may have been killed after its last step
        } else if (mayBeTorn()) {
            if (!isStart) {
                requireAnotherAttempt();
            }
            try (FileChannel crashes = FileChannel.open(
                    directory.resolve(CRASHES), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                crashes.lock(); // another process may be starting too
                if (mayBeTorn()) {
                    checkpoint.forget();
                    crashes.write(ByteBuffer.wrap(new byte[] {'\n'}));
                    crashes.force(/* metaData= */ true);
                    failedCopies++; // until it has succeeded
                    replaceByCopy();
                    failedCopies = 0;
                }
            }
        }
        return null;
    }

    /** While the node runs, a copy must not fill the disk of its ledger, nor be repeated with each connection. */
    private void requireAnotherAttempt() throws IOException {
        if (failedCopies >= MAX_FAILED_COPIES) {
            throw new IOException(failedCopies + " copies have failed; the next start tries again");
        } else if (directory.toFile().getUsableSpace() < ROOM_OF_COPY * Files.size(file())) {
            throw new IOException("the disk has too little room for a copy");
        }
    }

    private boolean wasClosed() throws IOException {
        try (FileChannel channel = FileChannel.open(file())) {
            return hasMarkOfClose(channel);
        }
    }

    private boolean mayBeTorn() throws IOException {
        return wasLeftOpen() && !checkpoint.isLastVersionOf(file());
    }

    /** Whether the file is neither closed nor in use. Only a file without the mark is locked, so no opening is disturbed. */
    private boolean wasLeftOpen() throws IOException {
        try (FileChannel channel = FileChannel.open(file(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            boolean isBeingMade = channel.size() == 0;
            return !isBeingMade && !hasMarkOfClose(channel) && channel.tryLock() != null && !hasMarkOfClose(channel);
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
        LOG.info(
                "the lists in {} may have a part of a transaction; they are copied, and written again from the ledger",
                directory);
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
        try (Connection old = database.getConnection();
                Statement statement = old.createStatement()) {
            try {
                executeWithScript(old, "script to ?");
            } finally {
                statement.execute("shutdown immediately"); // a close would set the mark
            }
        }
    }

    private void runScript() throws SQLException {
        try (Connection copy = sourceOf(directory.resolve(COPY), "").getConnection();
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
                Files.deleteIfExists(draft);
            }
        }
    }
}
