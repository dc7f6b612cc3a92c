package org.tallystick.internal.execution;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.tallystick.contract.ContractRevert;
import org.tallystick.internal.common.text.RevertTracer;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.LogBuffer;
import org.tallystick.model.ContractId;
import org.tallystick.model.LedgerException;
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
    private static final int MAX_MESSAGE = 500;

    private final Executor executor;
    private final boolean logsStackTraces;
    private final LongSupplier nanoTime;
    private final Function<String, Logger> loggers;
    private final RateLimiter rateLimiter = new RateLimiter(RATE_LIMIT); // used by one task at a time
    private final Queue<Line> queue = new ArrayDeque<>(); // guarded by this, like the following fields
    private boolean isDraining;
    private long dropped;

    /** @param thrown null for a line that the contract has logged */
    private record Line(ContractId contract, String origin, LogBuffer.Entry entry, Throwable thrown) {}

    /**
     * @param executor its tasks may block indefinitely
     * @param logsStackTraces whether to log reverts and exceptions too, with the lines of contract code
     */
    public AsyncContractLog(Executor executor, LongSupplier nanoTime, boolean logsStackTraces) {
        this(executor, nanoTime, logsStackTraces, LoggerFactory::getLogger);
    }

    AsyncContractLog(
            Executor executor, LongSupplier nanoTime, boolean logsStackTraces, Function<String, Logger> loggers) {
        this.executor = executor;
        this.logsStackTraces = logsStackTraces;
        this.nanoTime = nanoTime;
        this.loggers = loggers;
    }

    @Override
    public void write(ContractId contract, String origin, List<LogBuffer.Entry> entries) {
        enqueue(entries.stream()
                .map(entry -> new Line(contract, origin, entry, null))
                .toList());
    }

    @Override
    public <T> T watch(ContractId contract, Supplier<String> origin, ExecutionLimiter.Work<T, ContractRevert> work)
            throws ContractRevert {
        if (!logsStackTraces) {
            return work.run();
        }
        try {
            return new RevertTracer().run(work::run);
        } catch (Throwable thrown) {
            writeThrown(contract, origin.get(), thrown);
            throw thrown;
        }
    }

    /** Queues a copy, which is bounded and escaped, and retains no class of the contract. */
    private void writeThrown(ContractId contract, String origin, Throwable thrown) {
        List<StackTraceElement> frames = ContractFrames.of(thrown);
        if (frames.isEmpty() && (thrown instanceof ContractRevert || thrown instanceof Error)) {
            return; // a revert of a built-in contract, or a call that this node has postponed or stopped
        }
        LogBuffer.Entry entry;
        Throwable copy;
        if (thrown instanceof ContractRevert revert) {
            entry = new LogBuffer.Entry(
                    System.Logger.Level.INFO, "reverted with " + SafeText.line(revert.code(), MAX_MESSAGE));
            copy = ContractRevert.withLocalMessage(revert.code(), SafeText.line(revert.getMessage(), MAX_MESSAGE));
        } else {
            entry = new LogBuffer.Entry(System.Logger.Level.WARNING, "failed");
            copy = new LedgerException(ContractSet.describe(thrown));
        }
        copy.setStackTrace(frames.toArray(StackTraceElement[]::new));
        enqueue(List.of(new Line(contract, origin, entry, copy)));
    }

    private void enqueue(List<Line> lines) {
        synchronized (this) {
            for (Line line : lines) {
                if (queue.size() < CAPACITY) {
                    queue.add(line);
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
        Object[] arguments = line.thrown() == null ? new Object[] {text} : new Object[] {text, line.thrown()};
        switch (level) {
            case ERROR -> logger.error("{}", arguments);
            case WARNING -> logger.warn("{}", arguments);
            case INFO -> logger.info("{}", arguments);
            case DEBUG -> logger.debug("{}", arguments);
            default -> logger.trace("{}", arguments);
        }
    }
}
