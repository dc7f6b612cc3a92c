package org.tallystick.support;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.helpers.FormattingTuple;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LocationAwareLogger;

/**
 * A formatted message of a {@link ThrottledLogger}.
 *
 * @param constants the names of the arguments that are enum constants, such as a reason
 * @param thrown null if there is none
 */
record LogMessage(
        Logger logger,
        Level level,
        String subject,
        String format,
        List<String> constants,
        String text,
        Throwable thrown) {
    /** The number of characters that are kept of a text. */
    static final int MAX_LENGTH = 500;

    /** The chain of causes can be cyclic. */
    private static final int MAX_CAUSES = 8;

    /** The number of stack frames that identify where an exception was thrown. The first ones are often in the JDK. */
    private static final int FRAMES = 4;

    private static final String HASH_OR_UUID =
            "(?<!\\p{Alnum})(?:0x\\p{XDigit}++|\\p{XDigit}{8,}+(?:-\\p{XDigit}{4,12}){0,4})(?!\\p{Alnum})";
    private static final String IPV6_ADDRESS =
            "(?<![\\p{Alnum}:])(?:\\p{XDigit}{0,4}:){2,7}\\p{XDigit}{0,4}(?!\\p{Alpha})";

    /** Up to three digits after a letter are part of a name, as in {@code node2} and {@code validator-12}. */
    private static final String NUMBER = "(?<!\\p{Alnum})(?<!\\p{Alpha}[-_])-?\\d++|\\d{4,}+";

    private static final Pattern VARIABLE = Pattern.compile(HASH_OR_UUID + "|" + IPV6_ADDRESS + "|" + NUMBER);

    /** The parts of an address, a decimal fraction or a list. */
    private static final Pattern ADJACENT_VARIABLES = Pattern.compile("\\[?#(?:[.,:%\\] ]{0,2}#){0,16}]?");

    static LogMessage of(Logger logger, Level level, String subject, String format, Object[] arguments) {
        FormattingTuple formatted = MessageFormatter.arrayFormat(format, arguments);
        List<String> constants = Stream.of(arguments)
                .flatMap(argument -> argument instanceof Enum<?> constant ? Stream.of(constant.name()) : Stream.empty())
                .toList();
        String text = String.valueOf(formatted.getMessage());
        return new LogMessage(
                logger, level, subject, String.valueOf(format), constants, text, formatted.getThrowable());
    }

    /** Identifies the log statement, its subject, and where the root cause was thrown. No peer or client can vary it freely. */
    String site() {
        String statement = logger.getName() + " " + level + " " + subject + " " + withoutVariables(format) + constants;
        if (thrown == null) {
            return statement;
        }
        Throwable root = rootCause();
        List<StackTraceElement> origin =
                Stream.of(root.getStackTrace()).limit(FRAMES).toList();
        return statement + root.getClass().getName() + origin;
    }

    /** Tells apart the messages of one site. */
    String variant() {
        return withoutVariables(textWithCause());
    }

    /** Returns the message for a later report of its count: short, and with no reference to the exception. */
    LogMessage abridged() {
        return new LogMessage(logger, level, "", "", List.of(), shorten(textWithCause(), "..."), null);
    }

    LogMessage between(String prefix, String suffix) {
        return new LogMessage(logger, level, subject, format, constants, prefix + text + suffix, thrown);
    }

    private String textWithCause() {
        return thrown == null ? text : text + ": " + describe(rootCause());
    }

    private static String describe(Throwable failure) {
        try {
            return failure.toString().lines().findFirst().orElse("");
        } catch (RuntimeException e) { // the application's exceptions run its code
            return failure.getClass().getName();
        }
    }

    private Throwable rootCause() {
        Throwable root = thrown;
        for (int depth = 0; depth < MAX_CAUSES && root.getCause() != null; depth++) {
            root = root.getCause();
        }
        return root;
    }

    private static String withoutVariables(String text) {
        String masked = ADJACENT_VARIABLES
                .matcher(VARIABLE.matcher(text).replaceAll("#"))
                .replaceAll("#");
        return shorten(masked, Integer.toString(masked.hashCode()));
    }

    private static String shorten(String text, String ending) {
        return text.length() <= MAX_LENGTH ? text : text.substring(0, MAX_LENGTH) + ending;
    }

    void write() {
        writeAt(level);
    }

    void writeAt(Level at) {
        if (logger instanceof LocationAwareLogger aware) { // so that the backend finds the caller's class and line
            aware.log(null, ThrottledLogger.class.getName(), at.toInt(), text, null, thrown);
            return;
        }
        switch (at) {
            case ERROR -> logger.error(text, thrown);
            case WARN -> logger.warn(text, thrown);
            case INFO -> logger.info(text, thrown);
            case DEBUG -> logger.debug(text, thrown);
            case TRACE -> logger.trace(text, thrown);
        }
    }
}
