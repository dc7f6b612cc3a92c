package org.tallystick.projection;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.jdbcx.JdbcDataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.Projection;
import org.tallystick.crypto.OwnerOnlyFile;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.spi.runtime.SystemRuntime;

/**
 * Writes every table and event of the contracts into PostgreSQL or H2. Pass it to {@link LedgerBuilder#service}.
 *
 * <p>It works on a thread of its own with one connection, and takes another for each {@link #list}. A database that is slow,
 * full or absent delays no block: {@link #lag()} and the node's health report it, and it is tried again each second.
 * {@code ledger-core/docs/sql.md} has the names and types of the columns.
 */
public final class SqlProjection implements Projection {
    private static final Logger LOG = LoggerFactory.getLogger(SqlProjection.class);
    private static final long PAUSE_MS = 200;
    private static final int PAUSES_WHEN_IDLE = 5;
    private static final int NETWORK_TIMEOUT_MS = 120_000;
    private static final long CLOSE_SECONDS = 3;

    private final DataSource source;
    private final String prefix;
    private final List<Map.Entry<String, String>> derived;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Ledger ledger;
    private volatile NodeRuntime runtime;
    private volatile Connection writing;
    private volatile boolean cancelled;
    private volatile Map<String, SqlTable> tables = Map.of();
    private volatile SqlWriter.Mark mark = new SqlWriter.Mark(-1, Hash.ZERO, -1, 0);
    private volatile long inStepAt; // nanoseconds; the database has all blocks that were final then
    private volatile Optional<String> problem = Optional.empty();

    private SqlProjection(DataSource source, String prefix, List<Map.Entry<String, String>> derived) {
        this.derived = derived;
        this.source = Objects.requireNonNull(source, "source");
        this.prefix = prefix;
    }

    /** Into the host's database, whose user must be allowed to create tables. Their names begin with {@code ledger_}. */
    public static SqlProjection into(DataSource source) {
        return new SqlProjection(source, "ledger_", List.of());
    }

    /**
     * Into an H2 database in the subdirectory {@code lists} of a directory. That is made now if it is missing, and closed to
     * other users of the machine. The host reads the database through {@link #dataSource()}.
     *
     * @throws LedgerException when the subdirectory cannot be made
     */
    public static SqlProjection embedded(Path directory) {
        return into(EmbeddedDatabase.in(directory));
    }

    /**
     * The same with another beginning of all table names, for several ledgers in one database.
     *
     * @param value a-z, then at most 15 of a-z, 0-9 and _
     */
    public SqlProjection prefix(String value) {
        if (!value.matches("[a-z][a-z0-9_]{0,15}")) {
            throw new IllegalArgumentException("a prefix is a-z, then at most 15 of a-z, 0-9 and _, not " + value);
        }
        return new SqlProjection(source, value, derived);
    }

    /**
     * The same, which also deletes the rows of one of the host's tables when their attachment is erased: with the order, at each
     * start, and about once a minute for rows that came late.
     *
     * @param column has the commitment in hexadecimal
     */
    public SqlProjection erasing(String table, String column) {
        if (!(table + " " + column).matches("[\\w.]+ \\w+")) {
            throw new IllegalArgumentException("names have letters, digits and _, not " + table + " and " + column);
        }
        return new SqlProjection(
                source,
                prefix,
                Stream.concat(derived.stream(), Stream.of(Map.entry(table, column)))
                        .toList());
    }

    /** The database. */
    public DataSource dataSource() {
        return source;
    }

    @Override
    public synchronized void start(Ledger node) {
        if (ledger != null) {
            throw new IllegalStateException("a projection serves one node once; make another");
        }
        runtime = new SystemRuntime(
                "tallystick-" + node.nodeId().shortHex(),
                (thread, thrown) -> {},
                SystemRuntime.CLOCK,
                Duration.ofSeconds(CLOSE_SECONDS));
        inStepAt = runtime.nanoTime();
        ledger = node;
        runtime.serial("projection").execute(this::run);
    }

    private void run() {
        do {
            try (Connection connection = source.getConnection()) {
                writing = connection;
                connection.setAutoCommit(false);
                connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MS);
                try (AutoCloseable undo = connection::rollback) { // a pool might commit what is open
                    follow(new SqlWriter(ledger, connection, prefix, derived, () -> cancelled));
                } finally {
                    writing = null;
                }
            } catch (Exception | OutOfMemoryError | LinkageError e) {
                Optional<String> now = Optional.of(describe(e));
                if (!now.equals(problem) && !cancelled) {
                    LOG.warn("the projection waits for its database", e);
                }
                problem = now;
                if (e instanceof SQLException sql && SqlWriter.MISMATCH.equals(sql.getSQLState())) {
                    tables = Map.of();
                }
            }
        } while (!await(closing, PAUSES_WHEN_IDLE * PAUSE_MS));
        ended.countDown();
    }

    private void follow(SqlWriter writer) throws SQLException {
        boolean last = false;
        for (long round = 0; !cancelled; round++) {
            long began = runtime.nanoTime();
            long head = ledger.head().height();
            SqlWriter.Mark before = mark;
            if (head > before.events()
                    || round % PAUSES_WHEN_IDLE == 0) { // also when idle, to notice a restored database
                SqlWriter.Mark after = writer.step();
                tables = writer.tables();
                mark = after;
                problem = Optional.empty();
            }
            inStepAt = mark.events() >= head ? began : inStepAt;
            if (mark.events() >= head || mark.equals(before)) {
                if (last) {
                    return;
                }
                last = await(closing, PAUSE_MS); // one more step spares the next start a reading of the whole state
            }
        }
    }

    /** Health is public, and a driver's message can quote rows and addresses; it stands in the log. */
    private static String describe(Throwable fault) {
        if (!(fault instanceof SQLException sql)) {
            return fault.getCause() instanceof SQLException cause
                    ? describe(cause)
                    : fault.getClass().getSimpleName() + "; see the log";
        }
        String state = Objects.requireNonNullElse(sql.getSQLState(), "unknown");
        if (state.equals(SqlWriter.MISMATCH)) {
            return sql.getMessage();
        }
        String what = state.matches("08.*|57P.*")
                ? "no connection"
                : state.startsWith("53")
                        ? "disk, memory or connections used up"
                        : state.matches("28.*|42501") ? "access denied" : "a statement failed";
        return what + " (SQL state " + state + "); see the log";
    }

    private static boolean await(CountDownLatch latch, long millis) {
        try {
            return latch.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    @Override
    public Lag lag() {
        if (ledger == null) {
            throw new IllegalStateException("the projection has not been started; pass it to LedgerBuilder.service");
        }
        long blocks = Math.max(0, ledger.head().height() - mark.events());
        long nanos = blocks == 0 && problem.isEmpty() ? 0 : runtime.nanoTime() - inStepAt;
        return new Lag(blocks, Duration.ofNanos(nanos), problem, mark.skipped());
    }

    @Override
    public RowPage list(Selection selection) {

        SqlTable table = tables.get(selection.contract().name() + "/" + selection.name());
        if (tables.isEmpty() || cancelled) {
            throw new LedgerBusyException("its database has not been filled yet, or is closed");
        } else if (table == null) {
            throw new IllegalArgumentException(selection.contract() + " has no table or event " + selection.name());
        }
        try (Connection connection = source.getConnection()) {
            connection.setAutoCommit(false); // else PostgreSQL sends all rows at once
            connection.setNetworkTimeout(Runnable::run, 10_000);
            long height = height(connection, table);
            Hash block = ledger.blockHash(height).join().orElse(Hash.ZERO);
            RowPage page = table.select(connection, selection, height, block);
            connection.rollback();
            return page;
        } catch (SQLException e) {
            LOG.info("a list cannot be read: {}", e.toString());
            throw new LedgerBusyException("its database reports " + describe(e));
        }
    }

    private long height(Connection connection, SqlTable table) throws SQLException {
        try (PreparedStatement select =
                        connection.prepareStatement("select block_height, events_height from " + prefix + "position");
                ResultSet row = select.executeQuery()) {
            if (!row.next() || row.getLong(1) < 0) {
                throw new LedgerBusyException("its database has not been filled yet");
            }
            return row.getLong(table.log() ? 2 : 1);
        }
    }

    /** Writes what is left for up to three seconds, then breaks off. Does not close the host's data source. */
    @Override
    public synchronized void close() {
        if (runtime == null || cancelled) {
            return;
        }
        closing.countDown();
        await(ended, CLOSE_SECONDS * 1_000);
        cancelled = true;
        Connection stuck = writing;
        try {
            if (stuck != null) {
                stuck.abort(Runnable::run);
            }
        } catch (SQLException e) {
            LOG.debug("the connection cannot be aborted", e);
        }
        runtime.close();
    }

    /** A class of its own, so that a host with another database can leave H2 out. */
    private static final class EmbeddedDatabase {
        static DataSource in(Path directory) {
            Path own = directory.toAbsolutePath().resolve("lists");
            String file = own.resolve("lists").toString();
            if (file.contains(";")) {
                throw new IllegalArgumentException("H2 cannot use a path with ';': " + directory);
            }
            try {
                OwnerOnlyFile.directory(own); // H2 makes its files by the umask
            } catch (IOException e) {
                throw new LedgerException("the directory " + own + " cannot be made: " + e, e);
            }
            JdbcDataSource h2 = new JdbcDataSource();
            h2.setURL("jdbc:h2:retry:" + file + ";DB_CLOSE_ON_EXIT=FALSE"); // survives interrupts; no shutdown hook
            return h2;
        }
    }
}
