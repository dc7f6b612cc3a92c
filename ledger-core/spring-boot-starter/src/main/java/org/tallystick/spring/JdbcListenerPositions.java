package org.tallystick.spring;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.postgresql.PGConnection;
import org.postgresql.jdbc.AutoSave;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.core.ConnectionCallback;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.SqlParameterValue;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;
import org.tallystick.api.FinalEvent.Position;
import org.tallystick.model.Hash;

/** Keeps listeners' positions in the host's database. A class of its own, as a host need not have Spring JDBC. */
final class JdbcListenerPositions implements ListenerPositions {
    private static final String CREATE = "create table listener_positions (chain_id varchar(64), listener varchar(100),"
            + " block_height bigint not null, event_index integer not null, block_hash varchar(64),"
            + " block_time_ms bigint not null, scanned_height bigint, scanned_hash varchar(64),"
            + " primary key (chain_id, listener))";

    /** PostgreSQL's state for each statement that follows a failed one in a transaction. */
    private static final String ABORTED = "25P02";

    private final DataSource database;
    private final JdbcTemplate sql;
    private final TransactionTemplate transactions;
    private final String chain;

    /** The listeners that have gone on after a failed statement. */
    private final Set<String> needSavepoints = ConcurrentHashMap.newKeySet();

    private boolean hasTable; // guarded by this

    private JdbcListenerPositions(DataSource database, PlatformTransactionManager manager, Hash chain) {
        this.database = database;
        this.sql = new JdbcTemplate(database);
        this.transactions = new TransactionTemplate(manager);
        this.chain = chain.toHex();
    }

    /** In the only or primary data source; empty without one. */
    static Optional<ListenerPositions> of(BeanFactory beans, Hash chain) {
        return Optional.ofNullable(beans.getBeanProvider(DataSource.class).getIfUnique())
                .map(HostBeans::withoutTransactionProxy)
                .map(found -> new JdbcListenerPositions(found, managerOf(found, beans), chain));
    }

    /** A manager of another resource would not roll a position back. One for JPA goes first, as it also serves JDBC. */
    private static PlatformTransactionManager managerOf(DataSource database, BeanFactory beans) {
        return beans.getBeanProvider(PlatformTransactionManager.class).stream()
                .filter(manager -> HostBeans.dataSourceOf(manager).equals(Optional.of(database)))
                .min(Comparator.comparing(manager -> manager instanceof DataSourceTransactionManager))
                .orElseGet(() -> new DataSourceTransactionManager(database));
    }

    @Override
    public Cursor load(String listener, Cursor first) {
        createTable();
        try {
            return transactions.execute(status -> lock(listener).orElseGet(() -> {
                sql.update(
                        "insert into listener_positions (chain_id, listener, block_height, event_index, block_time_ms)"
                                + " values (?, ?, ?, 0, 0)",
                        chain,
                        listener,
                        first.handled().height());
                return first;
            }));
        } catch (BadSqlGrammarException e) {
            synchronized (this) {
                hasTable = false; // a restore may have taken it
            }
            throw e;
        }
    }

    private synchronized void createTable() {
        if (hasTable) {
            return;
        }
        try {
            transactions.executeWithoutResult(status -> sql.execute("select 1 from listener_positions where 1 = 0"));
        } catch (BadSqlGrammarException e) { // only now, as the user may lack the right
            transactions.executeWithoutResult(status -> sql.execute(CREATE));
        }
        hasTable = true;
    }

    @Override
    public boolean advance(String listener, Cursor from, Cursor next, Runnable work) {
        try {
            return attempt(listener, from, next, needSavepoints.contains(listener) ? () -> withSavepoints(work) : work);
        } catch (RuntimeException e) {
            if (!wasAborted(e)) {
                throw e;
            } else if (needSavepoints.add(listener)) {
                return advance(listener, from, next, work);
            }
            throw new ListenerException("it went on after a failed statement, which has ended its transaction");
        }
    }

    private boolean attempt(String listener, Cursor from, Cursor next, Runnable work) {
        return Boolean.TRUE.equals(transactions.execute(status -> {
            if (!lock(listener).map(Cursor::handled).equals(Optional.of(from.handled()))) {
                return false;
            }
            work.run();
            save(
                    listener,
                    next); // last, since it fails in an aborted transaction, which a commit ends without an error
            return true;
        }));
    }

    private static boolean wasAborted(Throwable fault) {
        return fault != null
                && ((fault instanceof SQLException sql && ABORTED.equals(sql.getSQLState()))
                        || wasAborted(fault.getCause()));
    }

    /** Makes a failed statement undo only itself, as in other databases. Savepoints cost, so only listeners that need them get them. */
    private void withSavepoints(Runnable work) {
        sql.execute((ConnectionCallback<Void>) connection -> {
            Autosave.during(work, connection);
            return null;
        });
    }

    @Override
    public Optional<Object> transaction() {
        return Optional.ofNullable(TransactionSynchronizationManager.getResource(database));
    }

    private Optional<Cursor> lock(String listener) {
        if (transaction().isEmpty()) {
            throw new ListenerException(
                    "the transaction manager of its database does not share its connection with JDBC");
        }
        return sql
                .query(
                        "select block_height, event_index, block_hash, block_time_ms, scanned_height, scanned_hash"
                                + " from listener_positions where chain_id = ? and listener = ? for update",
                        (row, number) -> read(row),
                        chain,
                        listener)
                .stream()
                .findFirst();
    }

    private static Cursor read(ResultSet row) throws SQLException {
        Optional<Hash> block = Optional.ofNullable(row.getString(3)).map(Hash::fromHex);
        Position handled =
                block.isEmpty() ? Position.startOf(row.getLong(1)) : new Position(row.getLong(1), row.getInt(2), block);
        long scannedHeight = row.getLong(5);
        return new Cursor(
                handled,
                Instant.ofEpochMilli(row.getLong(4)),
                Optional.ofNullable(row.getString(6)).map(hash -> Position.after(scannedHeight, Hash.fromHex(hash))));
    }

    private void save(String listener, Cursor cursor) {
        sql.update(
                "update listener_positions set block_height = ?, event_index = ?, block_hash = ?, block_time_ms = ?,"
                        + " scanned_height = ?, scanned_hash = ? where chain_id = ? and listener = ?",
                cursor.handled().height(),
                cursor.handled().index(),
                hex(cursor.handled().block()),
                cursor.time().toEpochMilli(),
                new SqlParameterValue(
                        Types.BIGINT, cursor.scanned().map(Position::height).orElse(null)),
                hex(cursor.scanned().flatMap(Position::block)),
                chain,
                listener);
    }

    private static SqlParameterValue hex(Optional<Hash> hash) {
        return new SqlParameterValue(Types.VARCHAR, hash.map(Hash::toHex).orElse(null));
    }

    /** A class of its own, as a host need not have PostgreSQL's driver. */
    private static final class Autosave {
        static void during(Runnable work, Connection connection) throws SQLException {
            PGConnection postgres = connection.unwrap(PGConnection.class);
            AutoSave before = postgres.getAutosave();
            postgres.setAutosave(AutoSave.ALWAYS);
            try {
                work.run();
            } finally {
                postgres.setAutosave(before);
            }
        }
    }
}
