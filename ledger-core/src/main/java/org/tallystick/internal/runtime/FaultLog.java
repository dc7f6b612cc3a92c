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

/**
 * Logs the faults of requests. A client that has found one, such as a query that throws or a database that is away, can repeat it a
 * hundred times a second. So each kind of fault is logged once a minute, and a flood of one kind hides no other. The repeats have
 * the level DEBUG. Thread-safe.
 */
public final class FaultLog {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /** Further kinds count as one. */
    static final int MAX_KINDS = 256;

    private static final String OTHER_KINDS = "";

    /** The depth to which causes are followed; they can form a ring. */
    private static final int MAX_CAUSES = 8;

    /** The top frames that tell kinds apart. The first ones are often those of the JDK. */
    private static final int FRAMES = 4;

    private final LongSupplier nanoTime;
    private final BiConsumer<String, Throwable> warn;
    private final BiConsumer<String, Throwable> debug;
    private final Map<String, LastEntry> byKind = new HashMap<>(); // guarded by this

    private static final class LastEntry {
        final long atNanos;
        long leftOutSince;

        LastEntry(long atNanos) {
            this.atNanos = atNanos;
        }
    }

    FaultLog(LongSupplier nanoTime, BiConsumer<String, Throwable> warn, BiConsumer<String, Throwable> debug) {
        this.nanoTime = nanoTime;
        this.warn = warn;
        this.debug = debug;
    }

    /** Writes to the logger of a class, by the operating system's time. */
    public static FaultLog of(Class<?> owner) {
        return of(owner, SystemRuntime::now);
    }

    /** Writes to the logger of a class. */
    public static FaultLog of(Class<?> owner, LongSupplier nanoTime) {
        Logger log = LoggerFactory.getLogger(owner);
        return new FaultLog(nanoTime, log::warn, log::debug);
    }

    /** Logs a stack trace. Kinds differ by the event, which no client may choose, and by where the fault began. */
    public void add(String event, Throwable fault) {
        Throwable shown = SafeText.thrown(fault);
        lineIfDue(event + kindOf(shown), event)
                .ifPresentOrElse(line -> warn.accept(line, shown), () -> debug.accept(event, shown));
    }

    /** Logs one line. Kinds differ by the event, which no client may choose; the detail may be any text. */
    public void add(String event, String detail) {
        String ending = ": " + SafeText.line(detail);
        lineIfDue(event, event)
                .ifPresentOrElse(line -> warn.accept(line + ending, null), () -> debug.accept(event + ending, null));
    }

    /** Where the first cause was thrown. Its message does not count, since a client may choose that. */
    private static String kindOf(Throwable fault) {
        Throwable first = fault;
        for (int depth = 0; depth < MAX_CAUSES && first.getCause() != null; depth++) {
            first = first.getCause();
        }
        return first.getClass().getName()
                + Stream.of(first.getStackTrace()).limit(FRAMES).toList();
    }

    private synchronized Optional<String> lineIfDue(String kind, String event) {
        long now = nanoTime.getAsLong();
        String counted = byKind.size() < MAX_KINDS || byKind.containsKey(kind) ? kind : OTHER_KINDS;
        LastEntry last = byKind.get(counted);
        if (last != null && now - last.atNanos < INTERVAL.toNanos()) {
            last.leftOutSince++;
            return Optional.empty();
        }
        byKind.put(counted, new LastEntry(now));
        long leftOut = last == null ? 0 : last.leftOutSince;
        return Optional.of(leftOut == 0 ? event : event + " (and " + leftOut + " times since the last such entry)");
    }
}
