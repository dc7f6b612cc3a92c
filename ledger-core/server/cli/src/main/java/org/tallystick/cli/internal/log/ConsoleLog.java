package org.tallystick.cli.internal.log;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.ILoggerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.tallystick.support.LogScope;
import org.tallystick.support.ThrottledLogger;

/**
 * The log of a CLI process. It writes each entry to standard error in one piece. All levels are off at first.
 * Thread-safe.
 */
public final class ConsoleLog implements ILoggerFactory {
    private static final String PROVIDER_PROPERTY = "slf4j.provider";

    private final Map<String, ConsoleLogger> loggers = new ConcurrentHashMap<>();
    private final MDCAdapter mdc = new BasicMDCAdapter();
    private final LogScope processScope = new LogScope(System::nanoTime);
    private final PrintStream output;
    private volatile LogLevels levels = LogLevels.parse("off");
    private volatile LogFormat format = LogFormat.TEXT;

    ConsoleLog() {
        this(System.err);
    }

    ConsoleLog(PrintStream output) {
        this.output = output;
    }

    /**
     * Makes SLF4J use this backend. Call it before the first logger is created.
     *
     * @return empty if the system property {@code slf4j.provider} selects another backend
     */
    public static Optional<ConsoleLog> install() {
        if (System.getProperty(PROVIDER_PROPERTY) != null) {
            return Optional.empty();
        }
        System.setProperty(PROVIDER_PROPERTY, ConsoleLogProvider.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN"); // SLF4J would announce the provider
        return LoggerFactory.getILoggerFactory() instanceof ConsoleLog log ? Optional.of(log) : Optional.empty();
    }

    /** Sets the levels, also of existing loggers. */
    public synchronized void setLevels(LogLevels value) {
        levels = value;
        loggers.forEach((name, logger) -> logger.setThreshold(value.thresholdFor(name)));
    }

    /** Sets the format of later entries. */
    public void setFormat(LogFormat value) {
        format = value;
    }

    /** Whether entries are JSON, so that nothing else may be printed. */
    public boolean isJson() {
        return format == LogFormat.JSON;
    }

    /**
     * Takes over the process's other sources of output: {@code java.util.logging}, uncaught exceptions and, if the format is JSON,
     * {@code System.out} and {@code System.err}.
     */
    public void captureProcessOutput() {
        new JulBridge(this).install(levels);
        Thread.setDefaultUncaughtExceptionHandler((thread, thrown) ->
                throttled(Thread.class.getName()).error("uncaught exception on thread {}", thread.getName(), thrown));
        if (isJson()) {
            System.setOut(streamTo("stdout"));
            System.setErr(streamTo("stderr"));
        }
    }

    PrintStream streamTo(String logger) {
        return new PrintStream(
                new LineSplitter(line -> write(Level.INFO, logger, line, null)), true, StandardCharsets.UTF_8);
    }

    /** Returns the scope that counts repeated messages on threads that have no other. */
    public LogScope processScope() {
        return processScope;
    }

    @Override
    public Logger getLogger(String name) {
        ConsoleLogger known = loggers.get(name);
        return known != null ? known : newLogger(name);
    }

    private synchronized Logger newLogger(String name) {
        return loggers.computeIfAbsent(name, absent -> new ConsoleLogger(name, this, levels.thresholdFor(name)));
    }

    MDCAdapter mdc() {
        return mdc;
    }

    ThrottledLogger throttled(String name) {
        return ThrottledLogger.of(name).in(LogScope.current().orElse(processScope));
    }

    /**
     * Writes an entry, whatever the levels are.
     *
     * @param thrown null if there is none
     */
    public void write(Level level, String logger, String message, Throwable thrown) {
        byte[] entry = format(level, logger, message, thrown).getBytes(StandardCharsets.UTF_8);
        output.write(entry, 0, entry.length);
    }

    /** Returns an entry as {@link #write} would write it. */
    public String format(Level level, String logger, String message, Throwable thrown) {
        Map<String, String> labels = new HashMap<>();
        LogScope.current().map(LogScope::labels).ifPresent(labels::putAll);
        Optional.ofNullable(mdc.getCopyOfContextMap()).ifPresent(labels::putAll);
        String thread = Thread.currentThread().getName();
        return format.format(
                new LogEvent(Instant.now(), level, logger, thread, message, labels, Optional.ofNullable(thrown)));
    }
}
