package org.tallystick.projection;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.h2.store.fs.disk.FilePathDisk;

/** Locates the files of an in-process H2 database. This is a separate class so that H2 remains optional. */
final class H2Files {
    private H2Files() {}

    /** Returns the directory of the database; empty if it is in memory or in another process. */
    static Optional<Path> directoryOf(Connection connection) throws SQLException {
        if (!connection.isWrapperFor(JdbcConnection.class)
                || !(connection.unwrap(JdbcConnection.class).getSession() instanceof SessionLocal session)
                || !session.getDatabase().isPersistent()) {
            return Optional.empty();
        }
        FilePath path = FilePath.get(session.getDatabase().getDatabasePath());
        while (path instanceof FilePathWrapper wrapper) {
            path = wrapper.unwrap();
        }
        return path instanceof FilePathDisk
                ? Optional.ofNullable(Path.of(path.toString()).getParent())
                : Optional.empty();
    }
}
