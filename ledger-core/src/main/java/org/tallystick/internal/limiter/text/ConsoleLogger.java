package org.tallystick.internal.limiter.text;

import java.lang.System.Logger.Level;

/** Takes the place of {@link System#out} and {@link System#err}. Each call logs one line. Immutable. */
public final class ConsoleLogger {
    public static final ConsoleLogger out = new ConsoleLogger("System.out", Level.INFO);
    public static final ConsoleLogger err = new ConsoleLogger("System.err", Level.WARNING);

    private final String name;
    private final Level level;

    private ConsoleLogger(String name, Level level) {
        this.name = name;
        this.level = level;
    }

    public ConsoleLogger printf(String format, Object[] arguments) {
        boolean endsLine = format != null && format.endsWith("%n") && format.length() < LogMessage.MAX_LENGTH;
        String line = endsLine ? format.substring(0, format.length() - 2) : format;
        LogMessage.log(level, LogMessage.SPECIFIERS, name, line, arguments);
        return this;
    }

    public void println() {
        println("");
    }

    public void println(Object value) {
        LogMessage.log(level, LogMessage.BRACES, name, "{}", value);
    }

    public void println(String value) {
        println((Object) value);
    }

    public void println(boolean value) {
        println((Object) value);
    }

    public void println(char value) {
        println((Object) value);
    }

    public void println(int value) {
        println((Object) value);
    }

    public void println(long value) {
        println((Object) value);
    }

    public void print(Object value) {
        println(value);
    }

    public void print(String value) {
        println((Object) value);
    }

    public void print(boolean value) {
        println((Object) value);
    }

    public void print(char value) {
        println((Object) value);
    }

    public void print(int value) {
        println((Object) value);
    }

    public void print(long value) {
        println((Object) value);
    }
}
