package org.tallystick.internal.limiter.text;

import java.lang.System.Logger.Level;
import java.util.Objects;

/** Takes the place of SLF4J's {@code Logger}. Every level is enabled, whatever the host's settings. Immutable. */
public final class Slf4jLogger {
    private final String name;

    Slf4jLogger(String name) {
        this.name = name;
    }

    public String getName() {
        return name;
    }

    public boolean isTraceEnabled() {
        return true;
    }

    public void trace(String format) {
        log(Level.TRACE, format);
    }

    public void trace(String format, Object argument) {
        log(Level.TRACE, format, argument);
    }

    public void trace(String format, Object first, Object second) {
        log(Level.TRACE, format, first, second);
    }

    public void trace(String format, Object[] arguments) {
        log(Level.TRACE, format, arguments);
    }

    public void trace(String format, Throwable thrown) {
        log(Level.TRACE, format, thrown);
    }

    public boolean isDebugEnabled() {
        return true;
    }

    public void debug(String format) {
        log(Level.DEBUG, format);
    }

    public void debug(String format, Object argument) {
        log(Level.DEBUG, format, argument);
    }

    public void debug(String format, Object first, Object second) {
        log(Level.DEBUG, format, first, second);
    }

    public void debug(String format, Object[] arguments) {
        log(Level.DEBUG, format, arguments);
    }

    public void debug(String format, Throwable thrown) {
        log(Level.DEBUG, format, thrown);
    }

    public boolean isInfoEnabled() {
        return true;
    }

    public void info(String format) {
        log(Level.INFO, format);
    }

    public void info(String format, Object argument) {
        log(Level.INFO, format, argument);
    }

    public void info(String format, Object first, Object second) {
        log(Level.INFO, format, first, second);
    }

    public void info(String format, Object[] arguments) {
        log(Level.INFO, format, arguments);
    }

    public void info(String format, Throwable thrown) {
        log(Level.INFO, format, thrown);
    }

    public boolean isWarnEnabled() {
        return true;
    }

    public void warn(String format) {
        log(Level.WARNING, format);
    }

    public void warn(String format, Object argument) {
        log(Level.WARNING, format, argument);
    }

    public void warn(String format, Object first, Object second) {
        log(Level.WARNING, format, first, second);
    }

    public void warn(String format, Object[] arguments) {
        log(Level.WARNING, format, arguments);
    }

    public void warn(String format, Throwable thrown) {
        log(Level.WARNING, format, thrown);
    }

    public boolean isErrorEnabled() {
        return true;
    }

    public void error(String format) {
        log(Level.ERROR, format);
    }

    public void error(String format, Object argument) {
        log(Level.ERROR, format, argument);
    }

    public void error(String format, Object first, Object second) {
        log(Level.ERROR, format, first, second);
    }

    public void error(String format, Object[] arguments) {
        log(Level.ERROR, format, arguments);
    }

    public void error(String format, Throwable thrown) {
        log(Level.ERROR, format, thrown);
    }

    private void log(Level level, String format, Object... arguments) {
        LogMessage.log(level, LogMessage.BRACES, name, format, arguments);
    }

    @Override
    public boolean equals(Object other) {
        Metering.steps(String.valueOf(name).length());
        return other instanceof Slf4jLogger logger && Objects.equals(name, logger.name);
    }

    @Override
    public int hashCode() {
        return 0;
    }
}
