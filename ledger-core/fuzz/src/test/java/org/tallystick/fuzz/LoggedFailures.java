package org.tallystick.fuzz;

import java.util.Optional;
import org.slf4j.ILoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/**
 * The logging backend of this module. A node survives an unexpected exception by logging it, so this class keeps the first
 * exception that a thread logs as a warning or an error.
 */
public final class LoggedFailures extends NOP_FallbackServiceProvider {
    private static final ThreadLocal<Throwable> FIRST = new ThreadLocal<>();

    /** Returns the first exception that this thread has logged since the last call. */
    static Optional<Throwable> take() {
        Optional<Throwable> first = Optional.ofNullable(FIRST.get());
        FIRST.remove();
        return first;
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return name -> new ExceptionRecorder();
    }

    private static final class ExceptionRecorder extends LegacyAbstractLogger {
        @Override
        protected void handleNormalizedLoggingCall(
                Level level, Marker marker, String pattern, Object[] arguments, Throwable thrown) {
            if (FIRST.get() == null) {
                FIRST.set(thrown);
            }
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return false;
        }

        @Override
        public boolean isWarnEnabled() {
            return true;
        }

        @Override
        public boolean isErrorEnabled() {
            return true;
        }
    }
}
