package org.tallystick.projection;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.tallystick.api.Ledger;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.model.SafeText;
import org.tallystick.projection.SqlPosition.Mark;
import org.tallystick.support.ThrottledLogger;

/**
 * Runs the writer and tracks the verified position on which the node bases erasure confirmations. A block counts only once the
 * node has a block with the same hash and all rows derived from attachments erased up to it are deleted. Not thread-safe; bound
 * to one connection.
 */
final class ProjectionTracker {
    private static final ThrottledLogger LOG = ThrottledLogger.of(ProjectionTracker.class);

    /** How far ahead a faster node that shares the database may be before it is reported. */
    private static final long AHEAD_GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final Ledger ledger;
    private final SqlSession sql;
    private final SqlPosition position;
    private final SqlWriter writer;
    private final DerivedRows derived;
    private final LongSupplier nanoTime;
    private Mark verified = Mark.NONE;
    private Optional<Mark> awaited = Optional.empty(); // a database position that the node has not reached yet
    private long awaitedSince;
    private Optional<String> erasureProblem = Optional.empty();

    /**
     * The outcome of a step.
     *
     * @param verified the last position that the node may rely on
     * @param locations the host's tables in which derived rows have been deleted up to that position
     * @param moved whether the database has moved, so that another step may follow at once
     * @param rejected the number of rejected rows by table
     */
    record Status(
            Mark verified,
            Set<String> locations,
            boolean moved,
            Optional<String> problem,
            Map<String, SqlTable> tables,
            Map<String, Long> rejected) {
        static final Status UNKNOWN = new Status(Mark.NONE, Set.of(), false, Optional.empty(), Map.of(), Map.of());

        /** Returns a copy that records a failed step. */
        Status failing(String description) {
            return new Status(verified, locations, false, Optional.of(description), tables, rejected);
        }
    }

    ProjectionTracker(
            Ledger ledger,
            SqlSession sql,
            long crashes,
            List<DerivedRows.Reference> references,
            EagerTables eager,
            BooleanSupplier cancelled,
            LongSupplier nanoTime,
            LongConsumer pauseMillis) {
        this.ledger = ledger;
        this.sql = sql;
        this.position = new SqlPosition(sql, ledger);
        this.writer = new SqlWriter(ledger, sql, position, crashes, eager, cancelled);
        this.derived = new DerivedRows(sql, position, references, pauseMillis);
        this.nanoTime = nanoTime;
    }

    /** Makes the next step look for missing tables and columns. */
    void checkTables() {
        writer.checkTables();
    }

    /** Runs one writer transaction, then applies the erasures ordered in its blocks. */
    Status step() throws SQLException {
        SqlWriter.Step step = writer.step();
        Mark stored = step.mark();
        long head = StoredHead.of(ledger).height();
        Optional<String> problem = Optional.empty();
        if (stored.furthest() > head) {
            problem = whileAhead(step, head);
        } else if (position.isOnChain(stored)) {
            awaited = Optional.empty();
            verify(stored, step);
        } else if (stored.hasState()) {
            verified = Mark.NONE;
            problem = Optional.of("the database has another block " + stored.height()
                    + " than this node; it is rebuilt as soon as the node is in sync with the validators");
        }
        return new Status(
                verified,
                derived.locations(),
                step.moved(),
                problem.or(() -> erasureProblem),
                writer.tables(),
                step.rejected());
    }

    /**
     * Returns the problem, if any. A node that always lags slightly never reaches the database's current position, so this
     * records one position and verifies it once the node gets there.
     */
    private Optional<String> whileAhead(SqlWriter.Step step, long head) throws SQLException {
        if (awaited.isPresent() && awaited.get().furthest() <= head) {
            if (position.isOnChain(awaited.get())) {
                verify(awaited.get(), step);
            }
            awaited = Optional.empty();
        }
        if (awaited.isEmpty()) {
            awaited = Optional.of(step.mark());
            awaitedSince = nanoTime.getAsLong();
        }
        if (!position.isOnChain(verified)) {
            verified = Mark.NONE;
        } else if (nanoTime.getAsLong() - awaitedSince < AHEAD_GRACE_NANOS) {
            return Optional.empty();
        }
        return Optional.of("the database has block " + step.mark().furthest() + ", but this node only block " + head
                + "; if the ledger has lost blocks, the database is rebuilt with the next block");
    }

    /** Records a mark as verified, unless the derived rows for its erasures cannot be deleted. */
    private void verify(Mark mark, SqlWriter.Step step) throws SQLException {
        try {
            derived.eraseUpTo(mark, writer.tables(), step.rejected(), new NodeParties(ledger));
            verified = mark;
            erasureProblem = Optional.empty();
        } catch (SQLException e) {
            sql.rollback();
            if (erasureProblem.isEmpty()) {
                LOG.warn("rows derived from erased attachments cannot be deleted", SafeText.thrown(e));
            }
            erasureProblem = Optional.of(
                    "derived rows cannot be deleted, so this node confirms no erasure: " + SqlErrors.describe(e));
        }
    }
}
