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
import org.tallystick.model.SafeText;

/**
 * Tells a whole file of H2 from one that may be torn, without reading its rows.
 *
 * <p>H2 numbers the versions that it saves. One is whole if nothing has changed since it was saved, and no transaction is half done:
 * it is then what a close would have left. A checkpoint saves until that is so, and notes the number in a file of its own. After a crash
 * the database is whole if its last version has that number. A note that is old, lost or torn only causes a needless copy, so it is not
 * forced to the disk. Safe for use by several threads.
 */
final class H2Checkpoint {
    private static final Logger LOG = LoggerFactory.getLogger(SqlProjection.class);
    private static final int MAX_ROUNDS = 5;
    private static final long NO_VERSION = -1;

    /** H2 saves by itself, in the middle of any transaction, when nothing else has for this long. Its default is 500. */
    private static final int WRITE_DELAY_MS = 2_000;

    private final Path note;
    private volatile Store store; // of the last connection; null before the first
    private volatile long noted = NO_VERSION;

    H2Checkpoint(Path note) {
        this.note = note;
    }

    /** Makes checkpoints go to the database of a connection. */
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
            if (open.getMvStore().getAutoCommitDelay() != WRITE_DELAY_MS) { // the host has set another
                configure(open.getMvStore());
            }
            saveUntilWhole(open);
        } catch (IOException | MVStoreException e) { // if H2 has failed, the next statement reports it
            LOG.debug("the lists get no checkpoint", SafeText.thrown(e));
        }
    }

    private void saveUntilWhole(Store open) throws IOException {
        MVStore maps = open.getMvStore();
        for (int round = 0; round < MAX_ROUNDS && !isBeingWritten(open); round++) {
            long version = maps.getCurrentVersion();
            maps.commit(); // saves only if there are changes, and waits for another thread that is saving this version
            if (maps.getCurrentVersion() == noted) {
                return;
            } else if (!hasSavedUndoLog(maps) && !maps.hasUnsavedChanges() && maps.getCurrentVersion() == version) {
                Files.write(note, bytesOf(version), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
                noted = version;
                return;
            }
        }
    }

    /** A save would then only spoil the last checkpoint. */
    private static boolean isBeingWritten(Store open) {
        return open.getTransactionStore().getOpenTransactions().stream().anyMatch(Transaction::hasChanges);
    }

    private static boolean hasSavedUndoLog(MVStore maps) {
        return maps.getMapNames().stream()
                .filter(name -> name.startsWith(TransactionStore.UNDO_LOG_NAME_PREFIX))
                .anyMatch(maps::hasData);
    }

    /** Whether a file that no process has open ends with the noted version. Does not change it. */
    boolean isLastVersionOf(Path file) {
        try {
            byte[] version = Files.readAllBytes(note);
            try (MVStore maps =
                    new MVStore.Builder().fileName(file.toString()).readOnly().open()) {
                return Arrays.equals(version, bytesOf(maps.getCurrentVersion()));
            }
        } catch (IOException | RuntimeException | StackOverflowError e) { // H2 can recurse in a damaged file
            LOG.debug("the lists have no usable checkpoint", SafeText.thrown(e));
            return false;
        }
    }

    /** Call it before the file is replaced, since another one counts its versions from the start. */
    void forget() throws IOException {
        noted = NO_VERSION;
        Files.deleteIfExists(note);
    }

    private static byte[] bytesOf(long version) {
        return ByteBuffer.allocate(Long.BYTES).putLong(version).array();
    }
}
