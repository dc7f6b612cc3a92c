package org.tallystick.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import javax.sql.DataSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.api.Ledger;
import org.tallystick.api.Subscription;
import org.tallystick.internal.runtime.NodeResumingException;
import org.tallystick.model.SafeText;
import org.tallystick.projection.ProjectionTracker.Status;
import org.tallystick.spi.runtime.NodeRuntime;

/**
 * Keeps a database in step with a node, in turns that each have one thread and one connection.
 *
 * <p>A turn ends with a failure, or when others have waited for one; a {@link TurnWatch} breaks off a step that keeps them waiting.
 * The turn of a tenant also ends when there is nothing to write. It then rests, without a thread, a timer or a connection, until a
 * block or a reader wakes it. Safe for use by several threads.
 */
final class Follower {
    private static final Logger LOG = LoggerFactory.getLogger(SqlProjection.class);
    private static final long PAUSE_MS = 200;
    private static final int PAUSES_WHEN_IDLE = 5;
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Duration RETRY_OF_TENANT = Duration.ofSeconds(5);
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
    private static final String BROKEN_OFF =
            "its writer was blocked or slow, and had to make way for other tenants; look for a lock in its schema";

    /**
     * What a follower writes to.
     *
     * @param creations run at the start of the first turn, and after each failure
     */
    record Target(
            DataSource source,
            Crashes crashes,
            String prefix,
            List<DerivedRows.Reference> derived,
            List<Callable<?>> creations,
            WriterTurns turns) {
        boolean isTenant() {
            return source instanceof TenantSchema;
        }
    }

    /** Why a turn has ended. */
    private enum TurnEnd {
        IDLE,
        YIELDED,
        FAILED,
        CLOSED
    }

    private final Ledger ledger;
    private final Target target;
    private final NodeRuntime runtime;
    private final Runnable writer;
    private final Executor braking;
    private final SchemaSize size;
    private final CountDownLatch closing = new CountDownLatch(1); // asks the writer to finish
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicBoolean resting = new AtomicBoolean(true);
    private boolean created; // only within turns
    private volatile boolean inTurn;
    private volatile Subscription alarm; // the next block, for a follower that rests
    private volatile Connection writing; // the writer's, so that close can abort it
    private volatile boolean cancelled; // the time to finish is over
    private volatile boolean tablesMissing; // a list has noticed it, and the writer has not yet looked
    private volatile Status status = Status.UNKNOWN;
    private volatile long caughtUpAt; // nanoseconds; the database has all blocks that were final then

    /** Rests until the first {@link #wake}. */
    Follower(Ledger ledger, Target target) {
        this.ledger = ledger;
        this.target = target;
        this.runtime =
                ledger.operations().newRuntime("tallystick-" + ledger.nodeId().shortHex(), CLOSE_TIMEOUT);
        Executor thread = runtime.serial("projection");
        this.writer = () -> thread.execute(this::takeTurn);
        this.braking = runtime.serial("projection-brake");
        this.size = new SchemaSize(runtime::nanoTime);
    }

    Status status() {
        return status;
    }

    boolean isClosed() {
        return cancelled;
    }

    /** How long ago the database last had all final blocks. Only for one that lacks some; ends a rest. */
    Duration behindFor() {
        wake();
        return Duration.ofNanos(runtime.nanoTime() - caughtUpAt);
    }

    /** The bytes of the schema as last measured. Has the writer measure again if that is long ago. */
    long schemaBytes() {
        if (size.requestIfOld()) {
            wake();
        }
        return size.bytes();
    }

    /** Makes the writer look for missing tables and columns. */
    void checkTables() {
        tablesMissing = true;
        wake();
    }

    /** Ends a rest. Does not block. */
    void wake() {
        if (!isClosing() && resting.get()) {
            caughtUpAt = runtime.nanoTime();
            if (resting.compareAndSet(true, false)) {
                requestTurn(false);
            }
        }
    }

    /** Under the lock, so that no request follows the one that {@link #close} withdraws. */
    private synchronized void requestTurn(boolean hasFailed) {
        if (!isClosing()) {
            target.turns().request(writer, hasFailed);
        }
    }

    private void takeTurn() {
        inTurn = true;
        TurnEnd end = TurnEnd.FAILED;
        TurnWatch watch = newWatch();
        try (watch) {
            cancelAlarm();
            if (target.isTenant()) { // any other shares its turns with none
                watch.start();
            }
            end = isClosing() ? TurnEnd.CLOSED : connectAndFollow(watch);
            if (end == TurnEnd.IDLE) {
                alarm = ledger.chain().subscribe(status.verified().events() + 1, block -> wake());
            }
        } catch (Exception | OutOfMemoryError | LinkageError e) {
            end = TurnEnd.FAILED;
            created = false;
            report(e, watch.isBrokenOff());
        } finally {
            target.turns().leave(writer);
            inTurn = false;
        }
        prepareNextTurn(isClosing() ? TurnEnd.CLOSED : end);
    }

    /** For a turn on the calling thread. */
    private TurnWatch newWatch() {
        Thread thread = Thread.currentThread();
        TurnWatch.Brakes brakes = new TurnWatch.Brakes(() -> cancelStatementOf(thread), this::abortConnection);
        return new TurnWatch(runtime, braking, () -> target.turns().mustMakeWay(writer), brakes);
    }

    private void cancelStatementOf(Thread thread) {
        try {
            if (target.source() instanceof TenantSchema schema) {
                schema.cancelStatementOf(thread);
            }
        } catch (SQLException e) {
            LOG.debug("the statement cannot be cancelled", SafeText.thrown(e));
        }
    }

    private void abortConnection() {
        Connection stuck = writing;
        try {
            if (stuck != null) {
                stuck.abort(Runnable::run);
            }
        } catch (SQLException e) {
            LOG.debug("the connection cannot be aborted", SafeText.thrown(e));
        }
    }

    private void prepareNextTurn(TurnEnd end) {
        switch (end) {
            case CLOSED -> ended.countDown();
            case YIELDED -> requestTurn(false);
            case FAILED -> runtime.schedule(target.isTenant() ? RETRY_OF_TENANT : RETRY, () -> requestTurn(true));
            case IDLE -> {
                resting.set(true);
                alarm.ended().whenComplete((done, failure) -> wake()); // such as after a snapshot
                if (tablesMissing || ledger.head().height() > status.verified().events()) {
                    wake(); // the alarm came before the rest
                }
            }
        }
    }

    private void cancelAlarm() {
        Subscription set = alarm;
        if (set != null) {
            set.close();
        }
    }

    private TurnEnd connectAndFollow(TurnWatch watch) throws Exception {
        if (!created) {
            for (Callable<?> creation : target.creations()) {
                creation.call();
            }
            created = true;
        }
        try (Connection connection = target.source().getConnection()) {
            writing = connection;
            try (SqlSession sql = new SqlSession(connection, target.prefix(), SqlSession.WRITER_TIMEOUT_MS)) {
                BooleanSupplier mustStop = () -> cancelled || watch.isBrokenOff();
                return follow(
                        new ProjectionTracker(
                                ledger,
                                sql,
                                target.crashes().count(), // after connecting, which may count one
                                target.derived(),
                                mustStop,
                                runtime::nanoTime,
                                this::pause),
                        sql,
                        watch);
            } finally {
                writing = null;
            }
        }
    }

    /** Takes steps until the turn ends, without a pause as long as the database is behind and moves. */
    private TurnEnd follow(ProjectionTracker tracker, SqlSession sql, TurnWatch watch) throws SQLException {
        long turnBegan = runtime.nanoTime();
        boolean isLastRound = false;
        int idleRounds = 0;
        for (long round = 0; !cancelled; round++) {
            watch.beginStep();
            size.renewIfWanted(
                    () -> SchemaSize.measure(sql)); // first, as a step can fail while the ledger is at its quota
            long began = runtime.nanoTime();
            long head = ledger.head().height();
            if (tablesMissing) {
                tablesMissing = false;
                tracker.checkTables();
            }
            boolean isBehind = head > status.verified().events();
            if (isBehind || round % PAUSES_WHEN_IDLE == 0) { // also when idle, to notice a restored database
                status = tracker.step();
            }
            if (watch.isBrokenOff()) { // a step goes on after the failure of an erasure
                return TurnEnd.FAILED;
            }
            target.crashes().checkpoint(); // also when idle, since the host writes too
            boolean caughtUp = status.verified().events() >= head;
            boolean isSound = caughtUp && status.problem().isEmpty();
            if (isSound) {
                caughtUpAt = began;
            }
            idleRounds = isBehind ? 0 : idleRounds + 1;
            boolean othersWait = target.turns().isWanted(writer);
            boolean mayRest = target.isTenant() && isSound && status.rejected().isEmpty() && !isClosing();
            if (mayRest && (othersWait || idleRounds > PAUSES_WHEN_IDLE)) {
                return TurnEnd.IDLE;
            } else if (othersWait && began - turnBegan > TURN_NANOS) {
                return TurnEnd.YIELDED;
            } else if (caughtUp || !status.moved()) {
                if (isLastRound) {
                    break;
                }
                // After the call of close, one more round spares the next start a reading of the whole state.
                isLastRound = pause(PAUSE_MS);
            }
        }
        return TurnEnd.CLOSED;
    }

    /** Puts a failure into the status, and into the log unless it is the same as the last. */
    private void report(Throwable failure, boolean wasBrokenOff) {
        if (NodeResumingException.isBehind(failure)) {
            return;
        }
        Status next = status.failing(wasBrokenOff ? BROKEN_OFF : SqlFaults.describe(failure));
        if (!next.problem().equals(status.problem()) && !cancelled) {
            LOG.warn("the projection waits for its database", SafeText.thrown(failure));
        }
        status = next;
    }

    /** Waits, but not beyond the call of {@link #close}. Returns whether that has come, or an interrupt. */
    boolean pause(long millis) {
        return await(closing, millis);
    }

    private boolean isClosing() {
        return closing.getCount() == 0;
    }

    private static boolean await(CountDownLatch latch, long millis) {
        try {
            return latch.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Lets a turn write what is left for up to three seconds, then breaks off. */
    void close() {
        closing.countDown();
        if (inTurn) {
            await(ended, CLOSE_TIMEOUT.toMillis());
        }
        cancelled = true;
        abortConnection();
        runtime.close();
        cancelAlarm();
        synchronized (this) {
            target.turns().leave(writer);
        }
    }
}
