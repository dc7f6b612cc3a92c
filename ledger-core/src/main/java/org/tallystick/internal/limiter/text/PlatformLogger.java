package org.tallystick.internal.limiter.text;

import java.lang.System.Logger.Level;
import java.util.Objects;

/** Takes the place of {@link System.Logger}. Every level is enabled. Immutable. */
public final class PlatformLogger {
    private final String name;

    private PlatformLogger(String name) {
        this.name = name;
    }

    public static PlatformLogger getLogger(String name) {
        return new PlatformLogger(name);
    }

    public boolean isLoggable(Level level) {
        return true;
    }

    public void log(Level level, String message) {
        log(level, message, new Object[0]);
    }

    public void log(Level level, String message, Throwable thrown) {
        log(level, message, new Object[] {thrown});
    }

    public void log(Level level, String format, Object[] arguments) {
        LogMessage.log(Objects.requireNonNullElse(level, Level.INFO), LogMessage.NUMBERED, name, format, arguments);
    }
}
