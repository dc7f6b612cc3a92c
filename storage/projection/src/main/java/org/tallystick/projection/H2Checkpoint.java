package org.tallystick.projection;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Arrays;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;
import org.h2.mvstore.MVStoreException;
import org.h2.mvstore.db.Store;
import org.h2.mvstore.tx.Transaction;
import org.h2.mvstore.tx.TransactionStore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.model.SafeText;

/**
 * Distinguishes a consistent H2 file from a possibly torn one, without reading its rows. Thread-safe.
 *
 * <p>H2 numbers the versions that it saves. A version is consistent, as after a clean close, if nothing has changed since it
 * was saved and no transaction is partly done. A checkpoint saves until that holds, and records the number in a marker file.
 * After a crash, the database is consistent if its last version has that number. A stale, lost or torn marker only causes an
 * unnecessary copy, so it is not synced.
 */
final class H2Checkpoint {
    private static final Logger LOG = LoggerFactory.getLogger(SqlProjection.class);
    private static final int MAX_ROUNDS = 5;
    private static final long NO_VERSION = -1;

    /** H2 saves automatically, even mid-transaction, after this long without a save. Its default is 500. */
    private static final int WRITE_DELAY_MS = 2_000;

    private final Path markerFile;
    private volatile Store store; // from the latest connection; null before the first
    private volatile long recordedVersion = NO_VERSION;

    H2Checkpoint(Path markerFile) {
        this.markerFile = markerFile;
    }

    /** Directs subsequent checkpoints to this connection's database. */
    Connection follow(Connection connection) throws SQLException {
        if (connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal session) {
            Store open = session.getDatabase().getStore();
            if (!open.equals(store)) {
                configure(open.getMvStore());
                store = open;
            }
        }
        return connection;
    }

    private static void configure(MVStore maps) {
        maps.setAutoCommitDelay(WRITE_DELAY_MS);
        H2WriteOrder.stopQueueing(maps);
    }

    /** Gives up if other threads keep writing. Writes nothing while the database is idle. */
    synchronized void take() {
        Store open = store;
        if (open == null || open.getMvStore().isClosed()) {
            return;
        }
        try {
            if (open.getMvStore().getAutoCommitDelay() != WRITE_DELAY_MS) { // the application has changed it
                configure(open.getMvStore());
            }
            saveUntilConsistent(open);
        } catch (IOException | MVStoreException e) { // if H2 has failed, the next statement reports it
            LOG.debug("cannot checkpoint the embedded database", SafeText.thrown(e));
        }
    }

    private void saveUntilConsistent(Store open) throws IOException {
        MVStore maps = open.getMvStore();
        for (int round = 0; round < MAX_ROUNDS && !isBeingWritten(open); round++) {
            long version = maps.getCurrentVersion();
            maps.commit(); // saves only if there are changes, and waits for another thread that is saving this version
            if (maps.getCurrentVersion() == recordedVersion) {
                return;
            } else if (!hasSavedUndoLog(maps) && !maps.hasUnsavedChanges() && maps.getCurrentVersion() == version) {
                Files.write(markerFile, bytesOf(version), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                recordedVersion = version;
                return;
            }
        }
    }

    /** Saving during a write would only invalidate the last checkpoint. */
    private static boolean isBeingWritten(Store open) {
        return open.getTransactionStore().getOpenTransactions().stream().anyMatch(Transaction::hasChanges);
    }

    private static boolean hasSavedUndoLog(MVStore maps) {
        return maps.getMapNames().stream()
                .filter(name -> name.startsWith(TransactionStore.UNDO_LOG_NAME_PREFIX))
                .anyMatch(maps::hasData);
    }

    /** Whether a file ends with the recorded version. No process may have the file open. Does not modify it. */
    boolean isLastVersionOf(Path file) {
        try {
            byte[] version = InputFiles.read(markerFile);
            try (MVStore maps =
                    new MVStore.Builder().fileName(file.toString()).readOnly().open()) {
                return Arrays.equals(version, bytesOf(maps.getCurrentVersion()));
            }
        } catch (IOException | RuntimeException | StackOverflowError e) { // H2 can recurse on a corrupt file
            LOG.debug("the embedded database has no usable checkpoint", SafeText.thrown(e));
            return false;
        }
    }

    /** Call before replacing the file, since version numbers restart in a new file. */
    void clear() throws IOException {
        recordedVersion = NO_VERSION;
        Files.deleteIfExists(markerFile);
    }

    private static byte[] bytesOf(long version) {
        return ByteBuffer.allocate(Long.BYTES).putLong(version).array();
    }
}
