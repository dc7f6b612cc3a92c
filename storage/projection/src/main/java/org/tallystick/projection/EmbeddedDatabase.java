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
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.support.AtomicFiles;
import org.tallystick.support.ThrottledLogger;
import org.tallystick.support.internal.Interrupts;
import org.tallystick.support.internal.LocalPaths;

/**
 * The embedded H2 database in a node's directory, with crash recovery. A separate class, so that H2 remains optional.
 * Thread-safe.
 *
 * <p>H2 saves tables, indexes and undo logs sequentially while transactions continue (H2 issue 2080). After a crash, the file
 * can contain a partial transaction, permanently locked rows, or an inconsistent index. Unless it ends with an
 * {@link H2Checkpoint}, it is copied row by row into a new file, which clears the locks and rebuilds the indexes. The crash is
 * counted, so that each writer knows to rewrite its rows.
 *
 * <p>H2 leaves the same state when it closes itself after a failed write, for example on a full disk, so the file is checked
 * whenever it is opened. An unrepaired file yields no connection, because its next close would mask the crash.
 */
final class EmbeddedDatabase extends DataSourceView implements CrashTracker {
    private static final ThrottledLogger LOG = ThrottledLogger.of(SqlProjection.class);
    private static final String NAME = "lists";
    private static final String COPY = "copy";
    private static final String FILE_SUFFIX = ".mv.db";
    private static final String SCRIPT = "copy.sql";
    private static final String CHECKPOINT = "checkpoint";

    /** A file with one byte per crash that caused the database to be copied. */
    private static final String CRASHES = "crashes";

    /** Present in the text header of an H2 file from a clean close until the next write. */
    private static final String CLEAN_CLOSE_MARKER = ",clean:1,";

    private static final int HEADER_BYTES = 512;

    /** The free space that a copy may need, as a multiple of the file size. */
    private static final int COPY_SPACE_FACTOR = 3;

    private static final int MAX_FAILED_COPIES = 5;

    /** H2 ignores this setting when connecting to an open database, and otherwise rejects it before touching the file. */
    private static final String ONLY_IF_OPEN = ";FILE_LOCK=NEVER_OPEN";

    private final Path directory;
    private final H2Checkpoint checkpoint;
    private int failedCopies; // guarded by this

    private EmbeddedDatabase(Path directory) {
        super(sourceOf(directory.resolve(NAME), ""));
        this.directory = directory;
        this.checkpoint = new H2Checkpoint(directory.resolve(CHECKPOINT));
    }

    /** Creates the subdirectory if it is missing, and repairs a crashed database. */
    static EmbeddedDatabase in(Path parent) {
        Path own = LocalPaths.absolute(parent).resolve(NAME);
        for (Path name : own) { // H2 would read them as the start of a setting, and as a separator
            if (name.toString().contains(";") || name.toString().contains("\\")) {
                throw new IllegalArgumentException("H2 cannot use a folder with ';' or '\\' in its name: " + own);
            }
        }
        try {
            AtomicFiles.createOwnerOnlyDirectory(own); // H2's file permissions follow the umask
        } catch (IOException e) {
            throw new LedgerException("the directory " + own + " cannot be created: " + e, e);
        }
        EmbeddedDatabase database = new EmbeddedDatabase(own);
        try {
            database.repairUnlessOpen();
        } catch (IOException | SQLException e) { // the ledger does not depend on its projection
            LOG.warn("the embedded database in {} was not closed, and cannot be repaired", own, SafeText.thrown(e));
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
        repairBeforeOpening();
        return checkpoint.follow(database.getConnection(user, password));
    }

    /** Connects only if this process has the database open. Reading the file in that state would release H2's POSIX lock. */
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

    private void repairUnlessOpen() throws IOException, SQLException {
        Optional<Connection> joined = join("", "");
        if (joined.isPresent()) {
            joined.get().close();
        } else {
            Interrupts.shield(() -> repairIfCrashed(/* isStart= */ true));
        }
    }

    private void repairBeforeOpening() throws SQLException {
        try {
            Interrupts.shield(() -> repairIfCrashed(/* isStart= */ false));
        } catch (IOException e) {
            throw new SQLException(
                    "the embedded database was not closed, as on a full disk, and cannot be repaired yet; free"
                            + " up three times its size, or stop the node and delete the directory lists",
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
        // This configuration survives interrupts and has no shutdown hook.
        String path = "retry:" + name;
        h2.setURL("jdbc:h2:" + (isCopy ? path : H2WriteOrder.nameOf(path)) + ";DB_CLOSE_ON_EXIT=FALSE" + settings);
        return h2;
    }

    private Path file() {
        return directory.resolve(NAME + FILE_SUFFIX);
    }

    private synchronized Void repairIfCrashed(boolean isStart) throws IOException {
        if (Files.notExists(file()) || wasClosed()) {
            checkpoint.clear();
            removeTemporaryFiles(); // a copy may have been killed after its last step
        } else if (mayBeTorn()) {
            if (!isStart) {
                requireAnotherAttempt();
            }
            try (FileChannel crashes = FileChannel.open(
                    directory.resolve(CRASHES), StandardOpenOption.CREATE, StandardOpenOption.APPEND)) {
                crashes.lock(); // another process may be starting too
                if (mayBeTorn()) {
                    checkpoint.clear();
                    crashes.write(ByteBuffer.wrap(new byte[] {'\n'}));
                    crashes.force(/* metaData= */ true);
                    failedCopies++; // counts as failed until it succeeds
                    replaceByCopy();
                    failedCopies = 0;
                }
            }
        }
        return null;
    }

    /** While the node is running, a copy must not fill the ledger's disk or be retried on every connection. */
    private void requireAnotherAttempt() throws IOException {
        if (failedCopies >= MAX_FAILED_COPIES) {
            throw new IOException(failedCopies + " copies have failed; the next start tries again");
        } else if (directory.toFile().getUsableSpace() < COPY_SPACE_FACTOR * Files.size(file())) {
            throw new IOException("the disk has too little space for a copy");
        }
    }

    private boolean wasClosed() throws IOException {
        try (FileChannel channel = FileChannel.open(file())) {
            return hasCleanCloseMarker(channel);
        }
    }

    private boolean mayBeTorn() throws IOException {
        return wasLeftOpen() && !checkpoint.isLastVersionOf(file());
    }

    /**
     * Whether the file is neither cleanly closed nor in use. Locks it only if the marker is missing, so as not to disturb an
     * open.
     */
    private boolean wasLeftOpen() throws IOException {
        try (FileChannel channel = FileChannel.open(file(), StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            boolean isBeingMade = channel.size() == 0;
            return !isBeingMade
                    && !hasCleanCloseMarker(channel)
                    && channel.tryLock() != null
                    && !hasCleanCloseMarker(channel);
        } catch (OverlappingFileLockException inUseByThisProcess) {
            return false;
        }
    }

    private static boolean hasCleanCloseMarker(FileChannel channel) throws IOException {
        ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
        channel.read(header, 0);
        return new String(header.array(), StandardCharsets.ISO_8859_1).contains(CLEAN_CLOSE_MARKER);
    }

    /** The old file remains, without the marker, until the last step, so the next start repeats an interrupted copy. */
    private void replaceByCopy() throws IOException {
        LOG.info(
                "the embedded database in {} may contain a partial transaction; it is copied and rebuilt from the ledger",
                directory);
        removeTemporaryFiles();
        try {
            writeScript();
            runScript();
            AtomicFiles.replaceBy(file(), directory.resolve(COPY + FILE_SUFFIX));
        } catch (SQLException e) {
            throw new IOException("the database cannot be copied", e);
        } finally {
            removeTemporaryFiles();
        }
    }

    private void writeScript() throws SQLException {
        try (Connection old = database.getConnection();
                Statement statement = old.createStatement()) {
            try {
                executeWithScript(old, "script to ?");
            } finally {
                statement.execute("shutdown immediately"); // a normal close would write the clean-close marker
            }
        }
    }

    private void runScript() throws SQLException {
        try (Connection copy = sourceOf(directory.resolve(COPY), "").getConnection();
                Statement statement = copy.createStatement()) {
            H2Heap.limitRows(copy); // until this connection closes the database
            executeWithScript(copy, "runscript from ?");
            statement.execute("checkpoint sync"); // closing would only log a disk-full error
        }
    }

    private void executeWithScript(Connection connection, String sql) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            statement.setString(1, directory.resolve(SCRIPT).toString());
            statement.execute();
        }
    }

    /** Deletes the temporary files, which contain derived rows that erasures would miss. */
    private void removeTemporaryFiles() throws IOException {
        try (DirectoryStream<Path> drafts = Files.newDirectoryStream(directory, COPY + ".*")) {
            for (Path draft : drafts) {
                Files.deleteIfExists(draft);
            }
        }
    }
}
