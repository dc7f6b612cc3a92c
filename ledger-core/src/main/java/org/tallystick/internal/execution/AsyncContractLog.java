package org.tallystick.internal.execution;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.internal.limiter.LogBuffer;
import org.tallystick.model.ContractId;
import org.tallystick.model.SafeText;
import org.tallystick.support.internal.RateLimit;
import org.tallystick.support.internal.RateLimiter;

/**
 * Passes the lines of contracts to SLF4J on another thread, so that a slow or failing backend cannot affect the ledger. Lines are
 * escaped, and go to a logger that is named after the contract's id. Lines beyond the queue's capacity or the rate limit are dropped
 * and counted. Thread-safe.
 */
public final class AsyncContractLog implements ContractLog {
    static final String LOGGER_PREFIX = "tallystick.contract.";
    static final int CAPACITY = 2_000;
    static final RateLimit RATE_LIMIT = new RateLimit(100, Duration.ofSeconds(1), 1_000, 0);

    private final Executor executor;
    private final LongSupplier nanoTime;
    private final Function<String, Logger> loggers;
    private final RateLimiter rateLimiter = new RateLimiter(RATE_LIMIT); // used by one task at a time
    private final Queue<Line> queue = new ArrayDeque<>(); // guarded by this, like the following fields
    private boolean isDraining;
    private long dropped;

    private record Line(ContractId contract, String origin, LogBuffer.Entry entry) {}

    /** @param executor its tasks may block indefinitely */
    public AsyncContractLog(Executor executor, LongSupplier nanoTime) {
        this(executor, nanoTime, LoggerFactory::getLogger);
    }

    AsyncContractLog(Executor executor, LongSupplier nanoTime, Function<String, Logger> loggers) {
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.loggers = loggers;
    }

    @Override
    public void write(ContractId contract, String origin, List<LogBuffer.Entry> entries) {
        synchronized (this) {
            for (LogBuffer.Entry entry : entries) {
                if (queue.size() < CAPACITY) {
                    queue.add(new Line(contract, origin, entry));
                } else {
                    dropped++;
                }
            }
            if (isDraining) {
                return;
            }
            isDraining = true;
        }
        executor.execute(this::drain);
    }

    private void drain() {
        for (Line line = poll(); line != null; line = poll()) {
            try {
                print(line);
            } catch (RuntimeException | Error e) { // the backend has failed, so there is nowhere to report it
                addDropped(1);
            }
        }
    }

    private synchronized Line poll() {
        isDraining = !queue.isEmpty();
        return queue.poll();
    }

    private synchronized long addDropped(long count) {
        dropped += count;
        return dropped;
    }

    private void print(Line line) {
        Logger logger = loggers.apply(LOGGER_PREFIX + line.contract());
        System.Logger.Level level = line.entry().level();
        boolean isEnabled = switch (level) {
            case ERROR -> logger.isErrorEnabled();
            case WARNING -> logger.isWarnEnabled();
            case INFO -> logger.isInfoEnabled();
            case DEBUG -> logger.isDebugEnabled();
            default -> logger.isTraceEnabled();
        };
        if (!isEnabled) {
            return;
        } else if (!rateLimiter.tryAcquire(1, nanoTime.getAsLong())) {
            addDropped(1);
            return;
        }
        long missing = addDropped(0);
        addDropped(-missing);
        String note = missing == 0 ? "" : ", after " + missing + " dropped lines";
        String text =
                "(" + line.origin() + note + ") " + SafeText.line(line.entry().message());
        switch (level) {
            case ERROR -> logger.error("{}", text);
            case WARNING -> logger.warn("{}", text);
            case INFO -> logger.info("{}", text);
            case DEBUG -> logger.debug("{}", text);
            default -> logger.trace("{}", text);
        }
    }
}
