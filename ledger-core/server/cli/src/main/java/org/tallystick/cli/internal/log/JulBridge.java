package org.tallystick.cli.internal.log;

import java.util.ArrayList;
import java.util.List;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.slf4j.ILoggerFactory;

/** Passes the records of {@code java.util.logging} and {@code System.Logger} to SLF4J. The PostgreSQL driver and the JDK use them. */
final class JulBridge extends Handler {
    private final ILoggerFactory loggers;
    private final Formatter formatter = new SimpleFormatter();
    private final List<Logger> configured = new ArrayList<>(); // the JDK forgets the level of an unreferenced logger

    JulBridge(ILoggerFactory loggers) {
        this.loggers = loggers;
    }

    /** Replaces the JDK's own handlers. */
    void install(LogLevels levels) {
        Logger root = Logger.getLogger("");
        List.of(root.getHandlers()).forEach(root::removeHandler);
        root.addHandler(this);
        levels.thresholds().forEach((name, threshold) -> {
            Logger logger = Logger.getLogger(name);
            boolean isDetailed = threshold < org.slf4j.event.Level.INFO.toInt();
            // The JDK's debug records can hold secrets, so they need the logger's name.
            logger.setLevel(isDetailed && !name.isEmpty() ? Level.ALL : Level.INFO);
            configured.add(logger);
        });
    }

    @Override
    public void publish(LogRecord entry) {
        String name = entry.getLoggerName() == null ? "java.util.logging" : entry.getLoggerName();
        loggers.getLogger(name)
                .atLevel(levelOf(entry.getLevel().intValue()))
                .setCause(entry.getThrown())
                .log(() -> formatter.formatMessage(entry));
    }

    private static org.slf4j.event.Level levelOf(int value) {
        if (value >= Level.SEVERE.intValue()) {
            return org.slf4j.event.Level.ERROR;
        } else if (value >= Level.WARNING.intValue()) {
            return org.slf4j.event.Level.WARN;
        } else if (value >= Level.INFO.intValue()) {
            return org.slf4j.event.Level.INFO;
        }
        return value >= Level.FINE.intValue() ? org.slf4j.event.Level.DEBUG : org.slf4j.event.Level.TRACE;
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
