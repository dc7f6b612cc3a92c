package org.tallystick.internal.runtime;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.model.SafeText;
import org.tallystick.support.RateLimit;
import org.tallystick.support.RateLimiter;

/**
 * Rate-limited log for request errors. A client can repeat an error, such as a failing query or an unavailable database, a
 * hundred times per second. Each kind of error is therefore logged once per minute, so a flood of one kind hides no other.
 * Repeats are logged at DEBUG. Thread-safe.
 */
public final class ThrottledErrorLog {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /** Error kinds beyond this limit are grouped together. */
    static final int MAX_KINDS = 256;

    private static final String OTHER_KINDS = "";

    /** Maximum depth of the cause chain, which can be cyclic. */
    private static final int MAX_CAUSES = 8;

    /** Number of top stack frames that identify a kind. The first ones are often in the JDK. */
    private static final int FRAMES = 4;

    private final LongSupplier nanoTime;
    private final BiConsumer<String, Throwable> warn;
    private final BiConsumer<String, Throwable> debug;
    private final Map<String, KindState> byKind = new HashMap<>(); // guarded by this

    private static final class KindState {
        final RateLimiter rateLimiter = new RateLimiter(RateLimit.of(1, INTERVAL));
        long suppressedCount;
    }

    ThrottledErrorLog(LongSupplier nanoTime, BiConsumer<String, Throwable> warn, BiConsumer<String, Throwable> debug) {
        this.nanoTime = nanoTime;
        this.warn = warn;
        this.debug = debug;
    }

    /** Creates a log for a class's logger, using the system clock. */
    public static ThrottledErrorLog of(Class<?> owner) {
        return of(owner, SystemRuntime::now);
    }

    /** Creates a log that writes to the given class's logger. */
    public static ThrottledErrorLog of(Class<?> owner, LongSupplier nanoTime) {
        Logger log = LoggerFactory.getLogger(owner);
        return new ThrottledErrorLog(nanoTime, log::warn, log::debug);
    }

    /** Logs a stack trace. The kind is determined by the event, which must not be client-controlled, and by the error's origin. */
    public void add(String event, Throwable error) {
        Throwable shown = SafeText.thrown(error);
        lineIfDue(event + kindOf(shown), event)
                .ifPresentOrElse(line -> warn.accept(line, shown), () -> debug.accept(event, shown));
    }

    /** Logs one line. The kind is determined by the event, which must not be client-controlled; the detail may be any text. */
    public void add(String event, String detail) {
        String ending = ": " + SafeText.line(detail);
        lineIfDue(event, event)
                .ifPresentOrElse(line -> warn.accept(line + ending, null), () -> debug.accept(event + ending, null));
    }

    /** Returns where the root cause was thrown. Its message is ignored, since a client may control it. */
    private static String kindOf(Throwable error) {
        Throwable first = error;
        for (int depth = 0; depth < MAX_CAUSES && first.getCause() != null; depth++) {
            first = first.getCause();
        }
        return first.getClass().getName()
                + Stream.of(first.getStackTrace()).limit(FRAMES).toList();
    }

    private synchronized Optional<String> lineIfDue(String kind, String event) {
        long now = nanoTime.getAsLong();
        String counted = byKind.size() < MAX_KINDS || byKind.containsKey(kind) ? kind : OTHER_KINDS;
        KindState state = byKind.computeIfAbsent(counted, absent -> new KindState());
        if (!state.rateLimiter.tryAcquire(1, now)) {
            state.suppressedCount++;
            return Optional.empty();
        }
        long suppressed = state.suppressedCount;
        state.suppressedCount = 0;
        return Optional.of(
                suppressed == 0 ? event : event + " (and " + suppressed + " times since the last such entry)");
    }
}
