package org.tallystick.internal.limiter.text;

import java.util.Objects;
import java.util.logging.Level;

/** Takes the place of {@link java.util.logging.Logger}. Every level is enabled. Immutable. */
public final class JulLogger {
    private final String name;

    private JulLogger(String name) {
        this.name = name;
    }

    public static JulLogger getLogger(String name) {
        return new JulLogger(name);
    }

    public boolean isLoggable(Level level) {
        return true;
    }

    public void finest(String message) {
        log(Level.FINEST, message);
    }

    public void finer(String message) {
        log(Level.FINER, message);
    }

    public void fine(String message) {
        log(Level.FINE, message);
    }

    public void config(String message) {
        log(Level.CONFIG, message);
    }

    public void info(String message) {
        log(Level.INFO, message);
    }

    public void warning(String message) {
        log(Level.WARNING, message);
    }

    public void severe(String message) {
        log(Level.SEVERE, message);
    }

    public void log(Level level, String format) {
        log(level, format, new Object[] {});
    }

    public void log(Level level, String format, Object argument) {
        log(level, format, new Object[] {argument});
    }

    public void log(Level level, String format, Throwable thrown) {
        log(level, format, new Object[] {thrown});
    }

    public void log(Level level, String format, Object[] arguments) {
        System.Logger.Level mapped = switch (level == null ? "INFO" : level.getName()) {
            case "SEVERE" -> System.Logger.Level.ERROR;
            case "WARNING" -> System.Logger.Level.WARNING;
            case "INFO" -> System.Logger.Level.INFO;
            case "CONFIG", "FINE" -> System.Logger.Level.DEBUG;
            default -> System.Logger.Level.TRACE;
        };
        LogMessage.log(mapped, LogMessage.NUMBERED, name, format, arguments);
    }

    @Override
    public boolean equals(Object other) {
        Metering.steps(String.valueOf(name).length());
        return other instanceof JulLogger logger && Objects.equals(name, logger.name);
    }

    @Override
    public int hashCode() {
        return 0;
    }
}
