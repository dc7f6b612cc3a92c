package org.tallystick.cli.internal.log;

import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LocationAwareLogger;
import org.tallystick.support.ThrottledLogger;

/**
 * A logger of the {@link ConsoleLog}. The warnings and errors of other libraries, such as Netty, pass through a
 * {@link ThrottledLogger}, as Tallystick's own have. Thread-safe.
 */
@SuppressWarnings("serial") // SLF4J serialises a logger by its name
final class ConsoleLogger extends LegacyAbstractLogger implements LocationAwareLogger {
    /** Contracts have a rate limit of their own. */
    private static final String CONTRACT_LOGGERS = "tallystick.contract.";

    private final ConsoleLog log;
    private volatile int threshold;

    ConsoleLogger(String name, ConsoleLog log, int threshold) {
        this.name = name;
        this.log = log;
        this.threshold = threshold;
    }

    void setThreshold(int value) {
        threshold = value;
    }

    @Override
    public boolean isTraceEnabled() {
        return threshold <= TRACE_INT;
    }

    @Override
    public boolean isDebugEnabled() {
        return threshold <= DEBUG_INT;
    }

    @Override
    public boolean isInfoEnabled() {
        return threshold <= INFO_INT;
    }

    @Override
    public boolean isWarnEnabled() {
        return threshold <= WARN_INT;
    }

    @Override
    public boolean isErrorEnabled() {
        return threshold <= ERROR_INT;
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return ConsoleLogger.class.getName();
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level, Marker marker, String format, Object[] arguments, Throwable thrown) {
        log(marker, getFullyQualifiedCallerName(), level.toInt(), format, arguments, thrown);
    }

    @Override
    public void log(Marker marker, String caller, int level, String format, Object[] arguments, Throwable thrown) {
        if (level < threshold) {
            return;
        }
        FormattingTuple formatted = MessageFormatter.arrayFormat(format, arguments, thrown);
        if (level < WARN_INT || ThrottledLogger.class.getName().equals(caller) || name.startsWith(CONTRACT_LOGGERS)) {
            log.write(Level.intToLevel(level), name, formatted.getMessage(), thrown);
            return;
        }
        Object[] text =
                thrown == null ? new Object[] {formatted.getMessage()} : new Object[] {formatted.getMessage(), thrown};
        ThrottledLogger throttled = log.throttled(name);
        if (level == WARN_INT) {
            throttled.warn("{}", text);
        } else {
            throttled.error("{}", text);
        }
    }
}
