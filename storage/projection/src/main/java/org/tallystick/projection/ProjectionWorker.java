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
import org.tallystick.api.Ledger;
import org.tallystick.api.Subscription;
import org.tallystick.internal.client.StoredHead;
import org.tallystick.internal.common.runtime.NodeResumingException;
import org.tallystick.model.SafeText;
import org.tallystick.projection.ProjectionTracker.Status;
import org.tallystick.spi.runtime.NodeRuntime;
import org.tallystick.support.ThrottledLogger;

/**
 * Synchronises a database with a node, in time slices that each use one thread and one connection.
 *
 * <p>A slice ends on failure or when other workers are waiting; a {@link WriterWatchdog} preempts a step that blocks them. A
 * tenant's slice also ends when there is nothing to write. The worker is then parked, without a thread, timer or connection,
 * until a block or a reader wakes it. Thread-safe.
 */
final class ProjectionWorker {
    private static final ThrottledLogger LOG = ThrottledLogger.of(SqlProjection.class);
    private static final long POLL_MS = 200;
    private static final int POLLS_PER_IDLE_STEP = 5;
    private static final Duration RETRY_DELAY = Duration.ofSeconds(1);
    private static final Duration TENANT_RETRY_DELAY = Duration.ofSeconds(5);
    private static final long TIME_SLICE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);
    private static final String PREEMPTED_MESSAGE =
            "its writer was blocked or slow, and was preempted for other tenants; look for a lock in its schema";

    /**
     * The database that a worker writes to.
     *
     * @param creations run at the start of the first time slice, and after each failure
     */
    record Target(
            DataSource source,
            CrashTracker crashes,
            String prefix,
            List<DerivedRows.Reference> derived,
            EagerTables eager,
            List<Callable<?>> creations,
            WriterScheduler scheduler) {
        boolean isTenant() {
            return SchemaView.isOfTenant(source);
        }
    }

    /** The reason that a time slice ended. */
    private enum SliceEnd {
        IDLE,
        YIELDED,
        FAILED,
        CLOSED
    }

    private final Ledger ledger;
    private final Target target;
    private final NodeRuntime runtime;
    private final Runnable writer;
    private final Executor preemptionExecutor;
    private final SchemaSize size;
    private final WriterPacer pacer = new WriterPacer();
    private final CountDownLatch closing = new CountDownLatch(1); // signals the writer to stop
    private final CountDownLatch ended = new CountDownLatch(1);
    private final AtomicBoolean parked = new AtomicBoolean(true);
    private boolean created; // accessed only within a time slice
    private volatile boolean inSlice;
    private volatile Subscription wakeup; // wakes a parked worker at the next block
    private volatile Connection writing; // the writer's connection, so that close can abort it
    private volatile boolean cancelled; // the close timeout has expired
    private volatile boolean tablesMissing; // detected by a query, not yet checked by the writer
    private volatile Status status = Status.UNKNOWN;
    private volatile long caughtUpAt; // nanoseconds; the database has all blocks finalised by then

    /** Creates a worker that is parked until the first {@link #wake}. */
    ProjectionWorker(Ledger ledger, Target target) {
        this.ledger = ledger;
        this.target = target;
        this.runtime =
                ledger.operations().newRuntime("tallystick-" + ledger.nodeId().shortHex(), CLOSE_TIMEOUT);
        Executor thread = runtime.serial("projection");
        this.writer = () -> thread.execute(this::runSlice);
        this.preemptionExecutor = runtime.serial("projection-preemption");
        this.size = new SchemaSize(runtime::nanoTime);
    }

    Status status() {
        return status;
    }

    boolean isClosed() {
        return cancelled;
    }

    /** Returns the time since the database last had all final blocks. Only for a lagging database; wakes the worker. */
    Duration behindFor() {
        wake();
        return Duration.ofNanos(runtime.nanoTime() - caughtUpAt);
    }

    /** Returns the last measured schema size in bytes, and requests a new measurement if it is stale. */
    long schemaBytes() {
        if (size.requestIfOld()) {
            wake();
        }
        return size.bytes();
    }

    /** Makes the writer stop batching blocks, until its next transaction. */
    void onReader() {
        pacer.onReader();
    }

    /** Makes the writer look for missing tables and columns. */
    void checkTables() {
        tablesMissing = true;
        wake();
    }

    /** Wakes a parked worker. Does not block. */
    void wake() {
        if (!isClosing() && parked.get()) {
            caughtUpAt = runtime.nanoTime();
            if (parked.compareAndSet(true, false)) {
                requestSlice(false);
            }
        }
    }

    /** Synchronized so that no request is made after {@link #close} cancels the pending one. */
    private synchronized void requestSlice(boolean hasFailed) {
        if (!isClosing()) {
            target.scheduler().request(writer, hasFailed);
        }
    }

    private void runSlice() {
        inSlice = true;
        SliceEnd end = SliceEnd.FAILED;
        WriterWatchdog watchdog = newWatchdog();
        try (watchdog) {
            cancelWakeup();
            if (target.isTenant()) { // only tenants share a scheduler
                watchdog.start();
            }
            end = isClosing() ? SliceEnd.CLOSED : connectAndFollow(watchdog);
            if (end == SliceEnd.IDLE) {
                wakeup = ledger.chain().subscribe(status.verified().events() + 1, block -> wake());
            }
        } catch (Exception | Error e) {
            end = SliceEnd.FAILED;
            created = false;
            report(e, watchdog.isPreempted());
        } finally {
            target.scheduler().release(writer);
            inSlice = false;
        }
        prepareNextSlice(isClosing() ? SliceEnd.CLOSED : end);
    }

    /** Creates the watchdog for a time slice on the calling thread. */
    private WriterWatchdog newWatchdog() {
        Thread thread = Thread.currentThread();
        WriterWatchdog.PreemptionActions actions =
                new WriterWatchdog.PreemptionActions(() -> cancelStatementOf(thread), this::abortConnection);
        return new WriterWatchdog(
                runtime, preemptionExecutor, () -> target.scheduler().mustYield(writer), actions);
    }

    private void cancelStatementOf(Thread thread) {
        try {
            if (target.source() instanceof SchemaView schema) {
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

    private void prepareNextSlice(SliceEnd end) {
        switch (end) {
            case CLOSED -> ended.countDown();
            case YIELDED -> requestSlice(false);
            case FAILED ->
                runtime.schedule(target.isTenant() ? TENANT_RETRY_DELAY : RETRY_DELAY, () -> requestSlice(true));
            case IDLE -> {
                parked.set(true);
                wakeup.ended().whenComplete((done, failure) -> wake()); // such as after a snapshot
                if (tablesMissing
                        || StoredHead.of(ledger).height() > status.verified().events()) {
                    wake(); // the wake-up arrived before parking
                }
            }
        }
    }

    private void cancelWakeup() {
        Subscription set = wakeup;
        if (set != null) {
            set.close();
        }
    }

    private SliceEnd connectAndFollow(WriterWatchdog watchdog) throws Exception {
        if (!created) {
            for (Callable<?> creation : target.creations()) {
                creation.call();
            }
            created = true;
        }
        try (Connection connection = target.source().getConnection()) {
            writing = connection;
            try (SqlSession sql = new SqlSession(connection, target.prefix(), SqlSession.WRITER_TIMEOUT_MS)) {
                BooleanSupplier mustStop = () -> cancelled || watchdog.isPreempted();
                return follow(
                        new ProjectionTracker(
                                ledger,
                                sql,
                                target.crashes().count(), // after connecting, which may detect a crash
                                target.derived(),
                                target.eager(),
                                mustStop,
                                runtime::nanoTime,
                                this::pause),
                        sql,
                        watchdog);
            } finally {
                writing = null;
            }
        }
    }

    /** Runs steps until the time slice ends, without pausing while the database is behind and making progress. */
    private SliceEnd follow(ProjectionTracker tracker, SqlSession sql, WriterWatchdog watchdog) throws SQLException {
        long sliceStartNanos = runtime.nanoTime();
        boolean isLastRound = false;
        int idleRounds = 0;
        for (long round = 0; !cancelled; round++) {
            watchdog.startStep();
            size.refreshIfRequested(
                    () -> SchemaSize.measure(sql)); // first, as a step can fail while the ledger is at its quota
            long startNanos = runtime.nanoTime();
            long head = StoredHead.of(ledger).height();
            if (tablesMissing) {
                tablesMissing = false;
                tracker.checkTables();
            }
            boolean isBehind = head > status.verified().events();
            if (isBehind || round % POLLS_PER_IDLE_STEP == 0) { // even when idle, to detect a restored database
                status = tracker.step();
            }
            if (watchdog.isPreempted()) { // a step continues after a failed erasure
                return SliceEnd.FAILED;
            }
            target.crashes().checkpoint(); // even when idle, since the application also writes
            boolean caughtUp = status.verified().events() >= head;
            boolean isSound = caughtUp && status.problem().isEmpty();
            if (isSound) {
                caughtUpAt = startNanos;
            }
            idleRounds = isBehind ? 0 : idleRounds + 1;
            boolean othersWait = target.scheduler().isContended(writer);
            boolean mayRest = target.isTenant() && isSound && status.rejected().isEmpty() && !isClosing();
            if (mayRest && (othersWait || idleRounds > POLLS_PER_IDLE_STEP)) {
                return SliceEnd.IDLE;
            } else if (othersWait && startNanos - sliceStartNanos > TIME_SLICE_NANOS) {
                return SliceEnd.YIELDED;
            } else if (caughtUp || !status.moved()) {
                if (isLastRound) {
                    break;
                }
                // After close, one more round saves the next start from reading the entire state.
                isLastRound = (isBehind && isSound && mayBatch(sql)) ? awaitBatch() : pause(POLL_MS);
            }
        }
        return SliceEnd.CLOSED;
    }

    /** A tenant would keep its slot from others, and the sweeps for derived rows are scheduled in steps. */
    private boolean mayBatch(SqlSession sql) {
        return !sql.isPostgres() && !target.isTenant() && target.derived().isEmpty();
    }

    private boolean awaitBatch() {
        return pacer.awaitBatch(
                () -> pause(POLL_MS),
                () -> ledger.state().changes(status.verified().height() + 1, Integer.MAX_VALUE));
    }

    /** Records a failure in the status, and logs it unless it repeats the previous one. */
    private void report(Throwable failure, boolean wasPreempted) {
        if (NodeResumingException.isCauseOf(failure)) {
            return;
        }
        Status next = status.failing(wasPreempted ? PREEMPTED_MESSAGE : SqlErrors.describe(failure));
        if (!next.problem().equals(status.problem()) && !cancelled) {
            LOG.warn("the projection waits for its database", SafeText.thrown(failure));
        }
        status = next;
    }

    /** Sleeps, waking early on {@link #close}. Returns true if closed or interrupted. */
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

    /** Allows up to three seconds for remaining writes, then aborts. */
    void close() {
        closing.countDown();
        if (inSlice) {
            await(ended, CLOSE_TIMEOUT.toMillis());
        }
        cancelled = true;
        abortConnection();
        runtime.close();
        cancelWakeup();
        synchronized (this) {
            target.scheduler().release(writer);
        }
    }
}
