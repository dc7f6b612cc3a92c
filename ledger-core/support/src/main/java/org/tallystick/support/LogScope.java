package org.tallystick.support;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.MDC;
import org.slf4j.event.Level;

/**
 * Counts the repeated messages of one ledger, or of one component that ledgers share, and labels its messages. Scopes share
 * nothing, so one ledger's errors never hide another's. A node's threads, and those of its services, run in its scope.
 *
 * <ul>
 *   <li>A message is a repetition if it comes from the same statement of a {@link ThrottledLogger}, its exception was thrown at
 *       the same place, and its text differs only in numbers, hashes and IP addresses.
 *   <li>The count is logged with the latest text after 10 seconds, then every minute while it is not zero. A message that has
 *       not occurred for 10 minutes is new again.
 *   <li>A peer or client may control part of a text. So each statement has at most 10 texts at a time, and further ones share
 *       one count.
 *   <li>At most 512 texts of 500 characters are kept. Beyond that, the least recent one is reported and forgotten.
 * </ul>
 *
 * <p>Thread-safe. The backend is never called with a lock held.
 */
@Experimental
public final class LogScope {
    /** The label with the chain ID, in hexadecimal. */
    public static final String LEDGER = "tallystick.ledger";

    /** The label with the name of a tenant of a multi-tenant host. */
    public static final String TENANT = "tallystick.tenant";

    /** Set only while a thread is in {@link #run} or {@link #call}; the counts belong to the scopes. */
    private static final ThreadLocal<LogScope> CURRENT = new ThreadLocal<>();

    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

    private final Map<String, String> labels;
    private final LongSupplier nanoTime;
    private final RepetitionCounter counter = new RepetitionCounter(); // guarded by this, as are the fields below
    private Optional<Scheduler> scheduler = Optional.empty();
    private boolean isTimerSet;

    /** Creates a scope without labels. */
    public LogScope(LongSupplier nanoTime) {
        this(Map.of(), nanoTime);
    }

    /**
     * Creates a scope. Until it has a {@linkplain #attach scheduler}, counts are logged only by {@link #reportDue} and with a
     * later repetition.
     *
     * @param labels are in SLF4J's MDC while a message is logged
     * @param nanoTime a monotonic clock
     */
    public LogScope(Map<String, String> labels, LongSupplier nanoTime) {
        this.labels = Map.copyOf(labels);
        this.nanoTime = Objects.requireNonNull(nanoTime, "nanoTime");
    }

    /** Returns the scope in which the calling thread runs. */
    public static Optional<LogScope> current() {
        LogScope scope = CURRENT.get();
        if (scope == null) {
            CURRENT.remove(); // reading has left an entry in a thread of the host
        }
        return Optional.ofNullable(scope);
    }

    /** Returns a task that runs in the calling thread's scope, if it has one. Use it for the body of a new thread. */
    public static Runnable propagate(Runnable task) {
        return current().<Runnable>map(scope -> () -> scope.run(task)).orElse(task);
    }

    /** Returns the labels, by their keys in the MDC. */
    public Map<String, String> labels() {
        return labels;
    }

    /** Runs a task in this scope, on the calling thread. */
    public void run(Runnable task) {
        call(() -> {
            task.run();
            return null;
        });
    }

    /** Like {@link #run}, for work with a result. */
    public <T> T call(Supplier<T> work) {
        LogScope outer = CURRENT.get();
        CURRENT.set(this);
        try {
            return work.get();
        } finally {
            if (outer == null) {
                CURRENT.remove();
            } else {
                CURRENT.set(outer);
            }
        }
    }

    /** Uses a scheduler to log counts on time, unless the scope has one. It gets tasks only while there is a count to log. */
    public synchronized void attach(Scheduler value) {
        if (scheduler.isEmpty()) {
            scheduler = Optional.of(value);
        }
    }

    /** If this is the scope's scheduler, stops using it and logs all counts, due or not. Call it when the scheduler closes. */
    public void detach(Scheduler value) {
        List<LogMessage> reports;
        synchronized (this) {
            if (!scheduler.equals(Optional.of(value))) {
                return;
            }
            scheduler = Optional.empty();
            isTimerSet = false;
            reports = counter.takeReports(nanoTime.getAsLong(), /* includesEarly= */ true);
        }
        reports.forEach(report -> write(report, report.level()));
    }

    /** Logs the counts that are due. */
    public void reportDue() {
        List<LogMessage> reports;
        synchronized (this) {
            reports = counter.takeReports(nanoTime.getAsLong(), /* includesEarly= */ false);
        }
        reports.forEach(report -> write(report, report.level()));
    }

    void log(LogMessage message) {
        if (message.level().toInt() < Level.INFO.toInt()) {
            write(message, message.level());
            return;
        }
        String site = message.site();
        String variant = message.variant();
        LogMessage abridged = message.abridged();
        List<LogMessage> evicted = new ArrayList<>();
        boolean isNew;
        synchronized (this) {
            isNew = counter.add(abridged, site, variant, nanoTime.getAsLong(), evicted);
        }
        evicted.forEach(report -> write(report, report.level()));
        if (isNew) {
            write(message, message.level());
            return;
        } else if (message.logger().isDebugEnabled()) {
            write(message, Level.DEBUG);
        }
        reportAndSetTimer();
    }

    private void reportAndSetTimer() {
        synchronized (this) {
            if (isTimerSet) {
                return;
            }
        }
        reportDue();
        Optional<Scheduler> timer;
        synchronized (this) {
            timer = scheduler.filter(present -> !isTimerSet && counter.hasCounts());
            isTimerSet |= timer.isPresent();
        }
        try {
            timer.ifPresent(present -> present.schedule(CHECK_INTERVAL, this::onTimer));
        } catch (RuntimeException | OutOfMemoryError e) { // the next repetition tries again
            clearTimer();
        }
    }

    private void onTimer() {
        clearTimer();
        reportAndSetTimer();
    }

    private synchronized void clearTimer() {
        isTimerSet = false;
    }

    private void write(LogMessage message, Level level) {
        Map<String, String> outer = new HashMap<>();
        labels.keySet().forEach(key -> outer.put(key, MDC.get(key)));
        try {
            labels.forEach(MDC::put);
            message.writeAt(level);
        } finally {
            outer.forEach(LogScope::restore);
        }
    }

    private static void restore(String key, String value) {
        if (value == null) {
            MDC.remove(key);
        } else {
            MDC.put(key, value);
        }
    }
}
