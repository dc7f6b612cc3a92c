package org.tallystick.support;

import java.util.Objects;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * An SLF4J logger that writes a repeated message once, and then how often it was repeated. Formats and arguments are those of
 * SLF4J: {@code {}} is a placeholder, and a last argument that is a {@link Throwable} is logged with its stack trace.
 *
 * <p>Messages at INFO and above are counted in a {@link LogScope}, which defines what a repetition is. Repetitions are still
 * logged at DEBUG. Without a scope, every message is logged. Immutable and thread-safe; it blocks if the backend does.
 */
@Experimental
public final class ThrottledLogger {
    private static final int MAX_CAUSES = 8;

    private final Logger logger;
    private final Supplier<Optional<LogScope>> scope;
    private final String subject;

    ThrottledLogger(Logger logger, Supplier<Optional<LogScope>> scope, String subject) {
        this.logger = logger;
        this.scope = scope;
        this.subject = subject;
    }

    /** Returns a class's logger, which uses the scope of the thread that logs. It has no state, so it can be a constant. */
    public static ThrottledLogger of(Class<?> owner) {
        return of(owner.getName());
    }

    /** Like {@link #of(Class)}, for the logger with this name. */
    public static ThrottledLogger of(String name) {
        return new ThrottledLogger(LoggerFactory.getLogger(name), LogScope::current, "");
    }

    /**
     * Returns a copy for logging that has only the class names and stack traces of a failure and its first eight causes.
     * Messages may hold personal data or untrusted text.
     */
    public static Throwable withoutMessages(Throwable failure) {
        return withoutMessages(failure, MAX_CAUSES);
    }

    private static Throwable withoutMessages(Throwable failure, int causes) {
        Throwable cause =
                failure.getCause() == null || causes == 0 ? null : withoutMessages(failure.getCause(), causes - 1);
        Throwable copy = new RuntimeException(failure.getClass().getName(), cause);
        copy.setStackTrace(failure.getStackTrace());
        return copy;
    }

    /**
     * Returns a logger for an object that is called on threads without a scope, such as those of the application. On such a thread
     * it uses the scope that is current now, or else one of its own, which reports a count when the message next occurs.
     */
    public ThrottledLogger forAnyThread(LongSupplier nanoTime) {
        Optional<LogScope> fallback = LogScope.current().or(() -> Optional.of(new LogScope(nanoTime)));
        return new ThrottledLogger(logger, () -> LogScope.current().or(() -> fallback), subject);
    }

    /** Returns a logger that uses this scope on every thread, such as a thread that several ledgers share. */
    public ThrottledLogger in(LogScope value) {
        Optional<LogScope> fixed = Optional.of(value);
        return new ThrottledLogger(logger, () -> fixed, subject);
    }

    /**
     * Returns a logger whose messages are counted apart from those about any other subject, such as another validator.
     *
     * @param value compared by its text. It must not be a value of which a peer or client can make up any number
     */
    public ThrottledLogger about(Object value) {
        return new ThrottledLogger(logger, scope, Objects.toString(value));
    }

    /** Whether the backend accepts DEBUG messages of this logger. */
    public boolean isDebugEnabled() {
        return logger.isDebugEnabled();
    }

    /** Logs at TRACE, without counting. */
    public void trace(String format, Object... arguments) {
        if (logger.isTraceEnabled()) {
            log(Level.TRACE, format, arguments);
        }
    }

    /** Logs at DEBUG, without counting. */
    public void debug(String format, Object... arguments) {
        if (logger.isDebugEnabled()) {
            log(Level.DEBUG, format, arguments);
        }
    }

    /** Logs at INFO, unless the message is a repetition. */
    public void info(String format, Object... arguments) {
        if (logger.isInfoEnabled()) {
            log(Level.INFO, format, arguments);
        }
    }

    /** Logs at WARN, unless the message is a repetition. */
    public void warn(String format, Object... arguments) {
        if (logger.isWarnEnabled()) {
            log(Level.WARN, format, arguments);
        }
    }

    /** Logs at ERROR, unless the message is a repetition. */
    public void error(String format, Object... arguments) {
        if (logger.isErrorEnabled()) {
            log(Level.ERROR, format, arguments);
        }
    }

    private void log(Level level, String format, Object[] arguments) {
        LogMessage message = LogMessage.of(logger, level, subject, format, arguments);
        scope.get().ifPresentOrElse(present -> present.log(message), message::write);
    }
}
