package org.tallystick.gateway.internal.http;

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
 * Logs the unexpected faults of requests. A client that has found one, such as a query that throws, can repeat it a hundred times a
 * second. So each kind of fault is logged once a minute, and a flood of one kind hides no other. Thread-safe.
 */
final class FaultLog {
    static final Duration INTERVAL = Duration.ofMinutes(1);

    /** Further kinds count as one. */
    static final int MAX_KINDS = 256;

    private static final Logger LOG = LoggerFactory.getLogger(FaultLog.class);
    private static final String OTHER_KINDS = "";

    /** The depth to which causes are followed; they can form a ring. */
    private static final int MAX_CAUSES = 8;

    /** The top frames that tell kinds apart. The first ones are often those of the JDK. */
    private static final int FRAMES = 4;

    private final LongSupplier nanoTime;
    private final BiConsumer<String, Throwable> warn;
    private final Map<String, LastEntry> byKind = new HashMap<>(); // guarded by this

    private static final class LastEntry {
        final long atNanos;
        long leftOutSince;

        LastEntry(long atNanos) {
            this.atNanos = atNanos;
        }
    }

    FaultLog(LongSupplier nanoTime) {
        this(nanoTime, LOG::warn);
    }

    FaultLog(LongSupplier nanoTime, BiConsumer<String, Throwable> warn) {
        this.nanoTime = nanoTime;
        this.warn = warn;
    }

    void add(Throwable fault) {
        Throwable shown = SafeText.thrown(fault);
        lineIfDue(kindOf(shown))
                .ifPresentOrElse(line -> warn.accept(line, shown), () -> LOG.debug("a request failed", shown));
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

    private synchronized Optional<String> lineIfDue(String kind) {
        long now = nanoTime.getAsLong();
        String counted = byKind.size() < MAX_KINDS || byKind.containsKey(kind) ? kind : OTHER_KINDS;
        LastEntry last = byKind.get(counted);
        if (last != null && now - last.atNanos < INTERVAL.toNanos()) {
            last.leftOutSince++;
            return Optional.empty();
        }
        byKind.put(counted, new LastEntry(now));
        long leftOut = last == null ? 0 : last.leftOutSince;
        return Optional.of(
                leftOut == 0
                        ? "a request failed"
                        : "a request failed, as did " + leftOut + " since the last such entry");
    }
}
