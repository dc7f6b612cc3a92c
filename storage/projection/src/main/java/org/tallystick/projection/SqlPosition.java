package org.tallystick.projection;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.tallystick.api.ChainCursor;
import org.tallystick.api.Ledger;
import org.tallystick.model.Hash;
import org.tallystick.model.ValidatorSet;

/**
 * The projection's stored position, and fork detection against this node's chain. The database also stores the hash of each
 * block whose events it has, so the fork point can be found and older events retained.
 */
final class SqlPosition {
    static final String TABLE = "position";
    static final String COLUMNS = "id integer primary key, chain_id varchar(64) not null, block_height bigint not null,"
            + " block_hash varchar(64) not null, events_height bigint not null, skipped_blocks bigint not null,"
            + " sole_validator boolean not null, crashes bigint default 0 not null,"
            + " events_before_crash bigint default 0 not null";
    static final String BLOCKS = "blocks";
    static final String BLOCKS_COLUMNS = "block_height bigint primary key, block_hash varchar(64) not null";

    private final SqlSession sql;
    private final Ledger ledger;

    /**
     * The write progress of the state tables and event logs.
     *
     * @param height the last block applied to the tables, or -1 if they need a full load
     * @param hash the hash of that block
     * @param events the height of the last block in the event logs, on the same chain
     * @param skipped the number of blocks missing from the logs
     * @param soleValidator whether the writing node was the ledger's only validator
     */
    record Mark(long height, Hash hash, long events, long skipped, boolean soleValidator) {
        static final Mark NONE = new Mark(-1, Hash.ZERO, -1, 0, false);

        /** False while the tables need a full state load. */
        boolean hasState() {
            return height >= 0;
        }

        /** Returns the highest block in the tables or logs. The logs are ahead only while the tables need a full load. */
        long furthest() {
            return Math.max(height, events);
        }

        /** Returns the cursor of the state tables. */
        ChainCursor cursor() {
            return hasState() ? ChainCursor.after(height, hash) : ChainCursor.startAt(0);
        }

        Mark withState(long newHeight, Hash newHash) {
            return new Mark(newHeight, newHash, events, skipped, soleValidator);
        }

        Mark withEvents(long newEvents, long newSkipped) {
            return new Mark(height, hash, newEvents, newSkipped, soleValidator);
        }
    }

    /** An inclusive range of blocks whose events the database lacks. */
    record Gap(long first, long last) {}

    SqlPosition(SqlSession sql, Ledger ledger) {
        this.sql = sql;
        this.ledger = ledger;
    }

    /** Forces the next writer to reload the tables and, optionally, the event logs. */
    static void invalidate(SqlSession sql, boolean events) throws SQLException {
        sql.execute("update " + sql.prefixed(TABLE) + " set block_height = -1"
                + (events ? ", events_height = 0, skipped_blocks = 0, events_before_crash = 0" : ""));
    }

    /** Reads the position; empty in a new database. */
    Optional<Mark> read() throws SQLException {
        return select("");
    }

    /** Reads the position and locks out other writers until the transaction ends. */
    Mark lock() throws SQLException {
        Optional<Mark> stored = select(" for update");
        if (stored.isPresent()) {
            return stored.get();
        }
        sql.execute(
                "insert into " + sql.prefixed(TABLE)
                        + " (id, chain_id, block_height, block_hash, events_height, skipped_blocks, sole_validator)"
                        + " values (1, ?, -1, ?, 0, 0, false)",
                ledger.chainId().toHex(),
                Hash.ZERO.toHex());
        return Mark.NONE.withEvents(0, 0);
    }

    private Optional<Mark> select(String locking) throws SQLException {
        String columns = "chain_id, block_height, block_hash, events_height, skipped_blocks, sole_validator";
        return sql.queryFirst("select " + columns + " from " + sql.prefixed(TABLE) + locking, this::markOf);
    }

    private Mark markOf(ResultSet row) throws SQLException {
        Mark mark = new Mark(
                row.getLong("block_height"),
                Hash.fromHex(row.getString("block_hash")),
                row.getLong("events_height"),
                row.getLong("skipped_blocks"),
                row.getBoolean("sole_validator"));
        if (!Hash.fromHex(row.getString("chain_id")).equals(ledger.chainId())) {
            throw new SQLException(
                    sql.prefixed(TABLE) + " belongs to another ledger; use another database or prefix",
                    SqlSession.MISMATCH);
        }
        return mark;
    }

    void save(Mark mark) throws SQLException {
        sql.execute(
                "update " + sql.prefixed(TABLE) + " set block_height = ?, block_hash = ?, events_height = ?,"
                        + " skipped_blocks = ?, sole_validator = ?",
                mark.height(),
                mark.hash().toHex(),
                mark.events(),
                mark.skipped(),
                isSoleValidator());
    }

    /** Stores {@link SqlProjection#crashes()} and returns whether the rows were written under a different crash count. */
    boolean recordCrashes(long crashes) throws SQLException {
        boolean isNew = sql.finds("select 1 from " + sql.prefixed(TABLE) + " where crashes <> ?", crashes);
        if (isNew) {
            sql.execute(
                    "update " + sql.prefixed(TABLE)
                            + " set crashes = ?, events_before_crash = greatest(events_before_crash, events_height)",
                    crashes);
        }
        return isNew;
    }

    /** Counts the blocks in a height range whose events were written before a crash rewound the logs. */
    long writtenBeforeCrash(long from, long to) throws SQLException {
        String query = "select count(*) from " + sql.prefixed(BLOCKS) + " where block_height between ? and ?"
                + " and block_height <= (select events_before_crash from " + sql.prefixed(TABLE) + ")";
        return sql.queryFirst(query, row -> row.getLong(1), from, to).orElseThrow();
    }

    /** The height of the last block whose hash is recorded, or 0. */
    long lastLogged() throws SQLException {
        return loggedUpTo(Long.MAX_VALUE).map(ChainCursor::height).orElse(0L);
    }

    /**
     * Returns the cursor from which the event logs continue after a height. It has a hash only at the end of the logs, since
     * {@link #lastHeightBeforeLoss} resolves a conflict only there.
     */
    ChainCursor eventCursor(long height) throws SQLException {
        return loggedUpTo(Long.MAX_VALUE)
                .filter(last -> last.height() == height)
                .orElse(ChainCursor.startAt(height + 1));
    }

    /** Records the hashes of blocks whose events have been written. */
    void log(List<ChainCursor> blocks) throws SQLException {
        sql.upsert(
                sql.prefixed(BLOCKS),
                List.of("block_height", "block_hash"),
                blocks.stream()
                        .map(block -> List.<Object>of(
                                block.height(), block.hash().orElseThrow().toHex()))
                        .toList());
    }

    void unlogAbove(long height) throws SQLException {
        sql.execute("delete from " + sql.prefixed(BLOCKS) + " where block_height > ?", height);
    }

    /** Finds the first gap in a height range. */
    Optional<Gap> firstGap(long from, long to) throws SQLException {
        String blocks = sql.prefixed(BLOCKS);
        String afterLogged = "select b.block_height + 1 from " + blocks + " b where b.block_height >= ?"
                + " and not exists (select 1 from " + blocks + " n where n.block_height = b.block_height + 1)"
                + " order by b.block_height limit 1";
        long first = loggedFrom(from).equals(Optional.of(from))
                ? sql.queryFirst(afterLogged, row -> row.getLong(1), from).orElseThrow()
                : from;
        return first > to
                ? Optional.empty()
                : Optional.of(new Gap(first, Math.min(to, loggedFrom(first).orElse(Long.MAX_VALUE) - 1)));
    }

    /** The height of the first logged block at or above a height. */
    private Optional<Long> loggedFrom(long height) throws SQLException {
        return sql.queryFirst(
                "select block_height from " + sql.prefixed(BLOCKS)
                        + " where block_height >= ? order by block_height limit 1",
                row -> row.getLong(1),
                height);
    }

    /** Whether the mark's block is on this node's chain. */
    boolean isOnChain(Mark mark) {
        return isOnChain(mark, ledger);
    }

    static boolean isOnChain(Mark mark, Ledger ledger) {
        return mark.hasState() && mark.cursor().check(ledger).join().isOnChain();
    }

    /**
     * If the database has blocks that the ledger has lost, returns the height up to which its events can be kept.
     *
     * <p>A database that is merely ahead does not prove a loss: the node may catch up, or may share the database with a faster
     * node. A loss is proven by a different block at the same height, or by the sole validator (which no node can be ahead of)
     * lacking a block that it wrote.
     */
    OptionalLong lastHeightBeforeLoss(Mark mark, long head) throws SQLException {
        Optional<ChainCursor> last = loggedUpTo(head);
        if (last.isPresent() && isLost(last.get())) {
            return OptionalLong.of(lastCommonBelow(last.get().height()));
        }
        if (last.isEmpty() && isInvalidatedAndUnknown(mark)) {
            // No event can be verified by a block hash, so replace all that this node can rewrite.
            return OptionalLong.of(ledger.chain().firstRetained() - 1);
        }
        if (mark.furthest() > head) {
            boolean cannotCatchUp = mark.soleValidator() && isSoleValidator();
            return cannotCatchUp ? OptionalLong.of(head) : OptionalLong.empty();
        }
        return isLost(mark.cursor()) ? OptionalLong.of(head) : OptionalLong.empty();
    }

    /** Whether {@link #invalidate} has left only the hash of a mark, and this node has no such block. */
    private boolean isInvalidatedAndUnknown(Mark mark) throws SQLException {
        return !mark.hasState()
                && !mark.hash().equals(Hash.ZERO)
                && loggedUpTo(Long.MAX_VALUE).isEmpty()
                && ledger.chain().block(mark.hash()).join().isEmpty();
    }

    /** Binary-searches for the last height at which the database and this node agree. */
    private long lastCommonBelow(long lostHeight) throws SQLException {
        long common = 0;
        long lost = lostHeight;
        while (lost - common > 1) {
            long middle = common + (lost - common) / 2;
            Optional<ChainCursor> block = loggedUpTo(middle).filter(this::isLost);
            if (block.isPresent()) {
                lost = block.get().height();
            } else {
                common = middle;
            }
        }
        return lost - 1;
    }

    /** The last logged block at or below a height. */
    private Optional<ChainCursor> loggedUpTo(long height) throws SQLException {
        return sql.queryFirst(
                "select block_height, block_hash from " + sql.prefixed(BLOCKS)
                        + " where block_height <= ? order by block_height desc limit 1",
                row -> ChainCursor.after(row.getLong("block_height"), Hash.fromHex(row.getString("block_hash"))),
                height);
    }

    /** Whether this node has a different block at that height. A missing block is inconclusive. */
    private boolean isLost(ChainCursor block) {
        return block.check(ledger).join() == ChainCursor.Status.DIVERGED;
    }

    private boolean isSoleValidator() {
        ValidatorSet validators = ledger.config().validators();
        return validators.size() == 1 && validators.indexOf(ledger.nodeId()).isPresent();
    }
}
