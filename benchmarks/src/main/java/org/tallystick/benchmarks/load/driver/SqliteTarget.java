package org.tallystick.benchmarks.load.driver;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The unsigned baseline: inserts rows into SQLite, with a write-ahead log that is synced at every commit. */
final class SqliteTarget implements ReadableTarget {
    private final Connection connection;
    private final PreparedStatement insert;
    private final PreparedStatement select;
    private final int rowsPerCommit;
    private CompletableFuture<Void> commit = new CompletableFuture<>();
    private int rows;

    SqliteTarget(Path directory, int rowsPerCommit) throws IOException, SQLException {
        this.rowsPerCommit = rowsPerCommit;
        connection = DriverManager.getConnection(
                "jdbc:sqlite:" + Files.createDirectories(directory).resolve("load.db"));
        try (Statement statement = connection.createStatement()) {
            statement.execute("PRAGMA journal_mode = WAL");
            statement.execute("PRAGMA synchronous = FULL");
            statement.execute("CREATE TABLE log (number INTEGER PRIMARY KEY, content TEXT NOT NULL)");
        }
        connection.setAutoCommit(false);
        insert = connection.prepareStatement("INSERT INTO log VALUES (?, ?)");
        select = connection.prepareStatement("SELECT content FROM log WHERE number = ?");
    }

    @Override
    public CompletableFuture<?> write(long number) {
        try {
            insert.setLong(1, number);
            insert.setString(2, RandomText.of(number));
            insert.addBatch();
        } catch (SQLException e) {
            throw new IllegalStateException("cannot insert a row", e);
        }
        CompletableFuture<Void> committed = commit;
        if (++rows == rowsPerCommit) {
            flush();
        }
        return committed;
    }

    @Override
    public void flush() {
        try {
            insert.executeBatch();
            connection.commit();
        } catch (SQLException e) {
            throw new IllegalStateException("cannot commit", e);
        }
        commit.complete(null);
        commit = new CompletableFuture<>();
        rows = 0;
    }

    /** All reads share one transaction, which is SQLite's fastest way to read. */
    @Override
    public CompletableFuture<Boolean> matches(long number) {
        try {
            select.setLong(1, number);
            try (ResultSet row = select.executeQuery()) {
                return CompletableFuture.completedFuture(
                        row.next() && RandomText.of(number).equals(row.getString(1)));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("cannot read a row", e);
        }
    }

    @Override
    public List<String> readBack(long writes) {
        ReadBack readBack = new ReadBack();
        try (Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("SELECT number, content FROM log")) {
            while (row.next()) {
                readBack.check(row.getLong(1), row.getString(2));
            }
        } catch (SQLException e) {
            throw new IllegalStateException("cannot read the rows", e);
        }
        return readBack.problems(writes);
    }

    @Override
    public void close() {
        try {
            connection.close();
        } catch (SQLException e) {
            throw new IllegalStateException("cannot close the database", e);
        }
    }
}
