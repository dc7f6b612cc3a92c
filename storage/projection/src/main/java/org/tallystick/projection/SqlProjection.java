package org.tallystick.projection;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.tallystick.api.BlockRef;
import org.tallystick.api.Ledger;
import org.tallystick.api.LedgerBuilder;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.api.Projection;
import org.tallystick.api.Projection.RowPage;
import org.tallystick.api.Projection.Selection;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.contract.Contract;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.approvals.ApprovalsContract;
import org.tallystick.contract.attachments.AttachmentsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.registry.RegistryContract;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.internal.runtime.FaultLog;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.projection.ProjectionTracker.Status;
import org.tallystick.projection.SqlPosition.Mark;
import org.tallystick.schema.SchemaDecoder;

/**
 * Writes every table and event of the contracts into PostgreSQL or H2. Pass it to {@link LedgerBuilder#service}.
 *
 * <p>It works on a thread of its own with one connection, and takes another for each {@link #list}. A database that is slow,
 * full or absent delays no block: {@link #lag()} and the node's health report it, and it is tried again each second. A
 * database with blocks that the ledger has lost is rebuilt.
 * {@code ledger-core/docs/start/sql.md} has the names and types of the columns.
 */
public final class SqlProjection implements Projection {
    private static final String DEFAULT_PREFIX = "ledger_";
    private static final int LIST_TIMEOUT_MS = 10_000;
    private static final long AHEAD_POLL_MS = 20;
    private static final int MAX_AHEAD_POLLS = 100;
    private static final int MAX_ATTEMPTS_AT_LOCKS = 50;

    private final DataSource source;
    private final Crashes crashes;
    private final String prefix;
    private volatile List<DerivedRows.Reference> derived; // fixed from the start on
    private final List<Callable<?>> creations = new CopyOnWriteArrayList<>(); // of tables with derived rows
    private final SharedTurns turns; // shared by the tenants that are made from one projection
    private final FaultLog faults = FaultLog.of(SqlProjection.class);
    private volatile Ledger ledger;
    private volatile Follower follower;

    /** The connections of all tenants together stay well below the 100 that PostgreSQL allows by default. */
    private static final class SharedTurns {
        private static final int MAX_LISTS = 32;

        final WriterTurns writers = new WriterTurns();
        final Semaphore lists = new Semaphore(MAX_LISTS, /* fair= */ true);
    }

    private SqlProjection(
            DataSource source, Crashes crashes, String prefix, List<DerivedRows.Reference> derived, SharedTurns turns) {
        this.crashes = crashes;
        this.turns = turns;
        this.derived = derived;
        this.source = Objects.requireNonNull(source, "source");
        this.prefix = prefix;
    }

    /** A projection into the host's database, whose user must be allowed to create tables. Their names begin with {@code ledger_}. */
    public static SqlProjection into(DataSource source) {
        return new SqlProjection(source, Crashes.NONE, DEFAULT_PREFIX, List.of(), new SharedTurns());
    }

    /**
     * A projection into an H2 database in the subdirectory {@code lists} of a directory. That is made now if it is missing, and closed to
     * other users of the machine. The host reads the database through {@link #dataSource()}.
     *
     * <p>After a crash that may have torn the database this copies it, which blocks for a time that grows with its size.
     * See {@link #crashes()}.
     *
     * @throws LedgerException when the optional dependency {@code com.h2database:h2} is missing, or the subdirectory cannot be
     *     made
     */
    public static SqlProjection embedded(Path directory) {
        requireH2();
        EmbeddedDatabase database = EmbeddedDatabase.in(directory);
        return new SqlProjection(database, database, DEFAULT_PREFIX, List.of(), new SharedTurns());
    }

    /** Without this check the host would get a {@code NoClassDefFoundError} that names no dependency. */
    private static void requireH2() {
        try {
            Class.forName("org.h2.jdbcx.JdbcDataSource", false, SqlProjection.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new LedgerException(
                    "SqlProjection.embedded needs H2: add the dependency com.h2database:h2, and on the module path"
                            + " \"requires com.h2database\"",
                    e);
        }
    }

    /**
     * Returns a projection whose table names have another prefix, for several ledgers in one database.
     *
     * @param value a-z, then at most 15 of a-z, 0-9 and _
     */
    public SqlProjection prefix(String value) {
        if (!value.matches("[a-z][a-z0-9_]{0,15}")) {
            throw new IllegalArgumentException("a prefix is a-z, then at most 15 of a-z, 0-9 and _, not " + value);
        }
        return new SqlProjection(source, crashes, value, derived, turns);
    }

    /**
     * Returns the projection for one ledger of a host. Its tables stand in a schema of their own, which it creates if that is
     * missing. The schema's name is the prefix followed by the tenant's name, with _ for -.
     *
     * <p>The tenants that are made from one projection take turns to write, over at most eight connections. One that is
     * blocked makes way for the others. One whose ledger is idle has neither a thread nor a connection, and notices a restored
     * database only at its next block or {@link #list}.
     *
     * @param name 1 to 47 of a-z, 0-9 and -
     */
    public SqlProjection tenant(String name) {
        if (!name.matches("[a-z0-9-]{1,47}")) {
            throw new IllegalArgumentException("a tenant's name has 1 to 47 of a-z, 0-9 and -, not " + name);
        }
        return new SqlProjection(
                new TenantSchema(source, prefix + name.replace('-', '_')), crashes, prefix, derived, turns);
    }

    /**
     * Drops the schema of a {@link #tenant} with all that is in it, for good. Blocks while the database works; may be repeated.
     *
     * @param chainId of the tenant's ledger. A schema that has the lists of another ledger of the same name is left alone
     * @throws IllegalStateException when this is not a tenant's projection, or while it runs
     * @throws LedgerException when the database fails
     */
    public void dropSchema(Hash chainId) {
        if (!(source instanceof TenantSchema schema) || (follower != null && !follower.isClosed())) {
            throw new IllegalStateException("only the schema of a tenant that does not run can be dropped");
        }
        try {
            schema.drop(prefix, chainId);
        } catch (SQLException e) {
            throw new LedgerException("the schema of the tenant cannot be dropped: " + SqlFaults.describe(e), e);
        }
    }

    /**
     * Returns a projection that also deletes the rows of one of the host's tables when their attachment is erased. A trigger that it adds
     * to the table rejects later ones, as a check constraint would. The node confirms an erasure only when the rows are gone, and the
     * transactions that had written into the table have ended. It remembers the table, and confirms no erasure without it.
     *
     * @param column has the commitment as hexadecimal text, all in lower or all in upper case
     */
    public SqlProjection erasing(String table, String column) {
        if (!(table + " " + column).matches("[\\w.]+ \\w+")) {
            throw new IllegalArgumentException("names have letters, digits and _, not " + table + " and " + column);
        }
        return new SqlProjection(
                source,
                crashes,
                prefix,
                Stream.concat(derived.stream(), Stream.of(new DerivedRows.Reference(table, column)))
                        .toList(),
                turns);
    }

    /**
     * As {@link #erasing}, but changes this projection, for a service that is handed it by its host.
     *
     * @param creation makes the table if it is missing. The projection runs it on its own thread whenever it connects, before it
     *     looks for the table. A failure counts as one of the database.
     * @throws IllegalStateException once it has started
     */
    public synchronized void alsoErase(String table, String column, Callable<?> creation) {
        if (ledger != null) {
            throw new IllegalStateException("name the tables with derived rows before the projection starts");
        }
        derived = erasing(table, column).derived;
        creations.add(creation);
    }

    /** The beginning of the names of its tables. */
    public String prefix() {
        return prefix;
    }

    /**
     * Creates the tables of contracts now, without a node, so that a migration can add indexes, views and foreign keys to them.
     * Otherwise the projection creates them once it runs. Also adds the triggers of {@link #erasing} to the tables that exist.
     * Blocks while the database works; may be repeated.
     *
     * @param contracts the host's own, each version, in any order; the built-in ones are included, except
     *     {@code bridge}, {@code fees} and {@code staking}, which few ledgers have: add those that the genesis lists
     * @throws LedgerException when the database fails
     */
    public void createTables(Collection<? extends Contract<?>> contracts) {
        Stream<Contract<?>> builtIn = Stream.of(
                new AccessContract(),
                new AccountsContract(),
                new ApprovalsContract(),
                new AttachmentsContract(),
                new BridgeContract(),
                new GovernanceContract(),
                new MembersContract(),
                new RegistryContract(),
                new TokenContract());
        List<SchemaDecoder> schemas = Stream.<Contract<?>>concat(builtIn, contracts.stream())
                .flatMap(contract -> contract.asRecords().stream())
                .sorted(Comparator.comparingInt(RecordContract::version))
                .map(contract -> new SchemaDecoder(contract.codec().schema()))
                .toList();
        try {
            createSchema();
            try (Connection connection = source.getConnection();
                    SqlSession sql = new SqlSession(connection, prefix, SqlSession.WRITER_TIMEOUT_MS)) {
                prepareDespiteLocks(sql, schemas);
            }
        } catch (SQLException e) {
            throw new LedgerException("the tables of the projection cannot be created: " + SqlFaults.describe(e), e);
        }
    }

    /** Each attempt waits only briefly for a lock, so that the host's queries get through in between. */
    private void prepareDespiteLocks(SqlSession sql, List<SchemaDecoder> schemas) throws SQLException {
        for (int attempt = 1; ; attempt++) {
            try {
                SqlCatalog.prepare(sql, schemas);
                DerivedRows.prepare(sql, derived);
                return;
            } catch (SQLException e) {
                if (attempt == MAX_ATTEMPTS_AT_LOCKS || !SqlFaults.isLockConflict(e)) {
                    throw e;
                }
            }
        }
    }

    private Void createSchema() throws SQLException {
        if (source instanceof TenantSchema schema) {
            schema.create();
        }
        return null;
    }

    /** Returns a projection with the same settings for another data source, such as that of the user who runs migrations. */
    public SqlProjection dataSource(DataSource other) {
        return new SqlProjection(
                source instanceof TenantSchema schema ? schema.in(other) : other, crashes, prefix, derived, turns);
    }

    /** The database, through which the host can read the tables; of a tenant, with its schema selected. */
    public DataSource dataSource() {
        return source;
    }

    /**
     * How many crashes may have torn the {@linkplain #embedded embedded} database; 0 for any other. H2 can keep a part of a transaction
     * that ran while it saved. So the projection writes its tables again when this number has changed, and so should a service that keeps
     * derived tables of its own there. It also changes while the node runs, when H2 has closed itself after a failed write.
     */
    public long crashes() {
        return crashes.count();
    }

    @Override
    public synchronized void start(Ledger node) {
        if (ledger != null) {
            throw new IllegalStateException("a projection serves one node once; make another");
        }
        creations.add(0, this::createSchema);
        // Only tenants share turns: any other projection keeps its own for as long as it runs.
        WriterTurns shared = source instanceof TenantSchema ? turns.writers : new WriterTurns();
        follower = new Follower(node, new Follower.Target(source, crashes, prefix, derived, creations, shared));
        ledger = node;
        follower.wake();
    }

    /**
     * The bytes that the schema of a {@link #tenant} takes in PostgreSQL, with its indexes, as last measured. A call has it measured
     * again in the background, at most every five seconds. It is 0 before the first measurement, in H2, and for a projection that is no
     * tenant's. Does not block.
     */
    public long schemaBytes() {
        return follower != null && source instanceof TenantSchema ? follower.schemaBytes() : 0;
    }

    private Status status() {
        return follower == null ? Status.UNKNOWN : follower.status();
    }

    @Override
    public Lag lag() {
        if (ledger == null) {
            throw new IllegalStateException("the projection has not been started; pass it to LedgerBuilder.service");
        }
        Status now = status();
        Mark mark = now.verified();
        BlockRef head = ledger.head();
        // A node that replaces its damaged store goes back, and need not return to the same blocks.
        boolean wentBack = head.height() < mark.height()
                || (head.height() == mark.height() && !head.hash().equals(mark.hash()));
        long blocks = head.height() - (wentBack ? Mark.NONE : mark).events();
        boolean caughtUp = blocks == 0 && now.problem().isEmpty();
        return new Lag(blocks, caughtUp ? Duration.ZERO : follower.behindFor(), now.problem(), mark.skipped());
    }

    @Override
    public Erased erased() {
        Status now = status();
        Mark mark = now.verified(); // it can outlast its history while the database fails
        Set<String> places = new HashSet<>(now.places());
        derived.forEach(reference -> places.add(reference.describe())); // also if it is never reached
        boolean isOfPresentHistory = ledger != null && SqlPosition.isOnChain(mark, ledger);
        return new Erased((isOfPresentHistory ? mark : Mark.NONE).events(), places);
    }

    @Override
    public List<String> warnings() {
        Map<String, Long> rejected = status().rejected();
        if (rejected.isEmpty()) {
            return List.of();
        }
        return List.of("The database rejects some rows, so these lists are incomplete or out of date: " + rejected
                + ". Change the constraint, index or trigger that the log names; the table " + prefix
                + RejectedRows.TABLE
                + " has the rows, and they are tried again.");
    }

    @Override
    public RowPage list(Selection selection) {
        Map<String, SqlTable> tables = status().tables();
        SqlTable table = tables.get(new SqlTable.Source(selection.contract().name(), selection.name()).id());
        if (tables.isEmpty() || follower.isClosed()) {
            throw new LedgerBusyException("its database has not been filled yet, or is closed");
        } else if (table == null || table.decoder().isEmpty()) {
            throw new IllegalArgumentException(selection.contract() + " has no table or event " + selection.name());
        }
        if (!(source instanceof TenantSchema)) {
            return read(table, selection);
        }
        awaitTurnOfList();
        try {
            return read(table, selection);
        } finally {
            turns.lists.release();
        }
    }

    private void awaitTurnOfList() {
        try {
            if (!turns.lists.tryAcquire(LIST_TIMEOUT_MS, TimeUnit.MILLISECONDS)) {
                throw new LedgerBusyException("too many lists of this host are being read");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LedgerBusyException("the wait for the database was interrupted");
        }
    }

    private RowPage read(SqlTable table, Selection selection) {
        try (Connection connection = source.getConnection();
                SqlSession sql = new SqlSession(connection, prefix, LIST_TIMEOUT_MS)) {
            sql.requireIntactBytes();
            sql.limitLockWaits();
            Mark mark = markOnChain(new SqlPosition(sql, ledger));
            long height = table.log() ? mark.events() : mark.height();
            Hash block = ledger.chain()
                    .blockHash(height)
                    .join()
                    .orElseThrow(() -> new LedgerBusyException("its database is still being filled"));
            if (height < status().verified().height()) {
                follower.wake();
            }
            return new SqlSelect(sql, table, selection).read(height, block);
        } catch (SQLException e) {
            faults.add("a list cannot be read (SQL state " + e.getSQLState() + ")", e.toString());
            if (SqlFaults.isMissingObject(e)) {
                follower.checkTables();
            }
            throw new LedgerBusyException("its database reports " + SqlFaults.describe(e));
        } catch (LedgerBusyException e) {
            follower.wake(); // the database may have been restored during a rest
            throw e;
        } catch (CompletionException e) {
            throw e.getCause() instanceof LedgerException cause ? cause : e;
        }
    }

    /** No list shows rows of blocks that this node lacks. It waits briefly for those that a faster node has written. */
    private Mark markOnChain(SqlPosition position) throws SQLException {
        Mark mark = position.read()
                .filter(Mark::hasState)
                .orElseThrow(() -> new LedgerBusyException("its database has not been filled yet"));
        int maxPolls = status().problem().isEmpty() ? MAX_AHEAD_POLLS : 0; // a known problem will not pass so soon
        for (int poll = 0; poll < maxPolls && ledger.head().height() < mark.height(); poll++) {
            follower.pause(AHEAD_POLL_MS);
        }
        if (!position.isOnChain(mark)) {
            throw new LedgerBusyException("its database has a block " + mark.height() + " that this node lacks");
        }
        return mark;
    }

    /** Writes what is left for up to three seconds, then breaks off. Does not close the host's data source. */
    @Override
    public synchronized void close() {
        if (follower != null && !follower.isClosed()) {
            follower.close();
        }
    }
}
