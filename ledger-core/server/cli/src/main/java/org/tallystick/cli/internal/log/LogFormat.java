package org.tallystick.cli.internal.log;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.tallystick.api.BuildInfo;
import org.tallystick.codec.JsonText;
import org.tallystick.support.LogScope;

/** How the entries of the log are written. */
public enum LogFormat {
    /** A line for people, followed by any stack trace. */
    TEXT,
    /** One object on one line, with the field names of the Elastic Common Schema (ECS). */
    JSON;

    /** Longer messages and stack traces are truncated, so that an entry fits the output queue even if all of it is escaped. */
    static final int MAX_FIELD_LENGTH = 32_000;

    private static final String ECS_VERSION = "8.11";
    private static final DateTimeFormatter LOCAL_TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssXXX", Locale.ROOT).withZone(ZoneId.systemDefault());
    private static final DateTimeFormatter UTC_TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    /**
     * Parses {@code text} or {@code json}.
     *
     * @throws IllegalArgumentException for anything else
     */
    public static LogFormat parse(String text) {
        return switch (text.strip().toLowerCase(Locale.ROOT)) {
            case "text" -> TEXT;
            case "json" -> JSON;
            default -> throw new IllegalArgumentException("the format is text or json, not '" + text + "'");
        };
    }

    /** Returns an entry, ending with a line feed. */
    String format(LogEvent event) {
        return this == JSON ? json(event) : text(event);
    }

    private static String text(LogEvent event) {
        String tenant = event.labels().get(LogScope.TENANT);
        String line = LOCAL_TIME.format(event.time()) + " [" + event.thread() + "] " + event.level() + " "
                + event.logger().substring(event.logger().lastIndexOf('.') + 1) + " - "
                + (tenant == null ? "" : "[" + tenant + "] ") + truncate(event.message()) + "\n";
        return line + event.thrown().map(LogFormat::stackTrace).orElse("");
    }

    private static String json(LogEvent event) {
        Map<String, Object> members = JsonText.object(
                "@timestamp", UTC_TIME.format(event.time()),
                "log.level", event.level().name(),
                "message", truncate(event.message()),
                "log.logger", event.logger(),
                "process.thread.name", event.thread(),
                "service.name", "tallystick",
                "service.version", BuildInfo.current().version(),
                "ecs.version", ECS_VERSION);
        event.thrown().ifPresent(thrown -> {
            members.put("error.type", thrown.getClass().getName());
            messageOf(thrown).ifPresent(message -> members.put("error.message", truncate(message)));
            members.put("error.stack_trace", stackTrace(thrown));
        });
        new TreeMap<>(event.labels()).forEach((key, value) -> members.put(fieldOf(key), truncate(value)));
        return JsonText.compact(members) + "\n";
    }

    /** An application's MDC keys cannot replace a standard field. */
    private static String fieldOf(String key) {
        return key.equals(LogScope.LEDGER) || key.equals(LogScope.TENANT) ? key : "labels." + key;
    }

    private static Optional<String> messageOf(Throwable thrown) {
        try {
            return Optional.ofNullable(thrown.getMessage());
        } catch (RuntimeException | StackOverflowError e) { // an exception's methods are arbitrary code
            return Optional.empty();
        }
    }

    private static String stackTrace(Throwable thrown) {
        StringWriter text = new StringWriter();
        try {
            thrown.printStackTrace(new PrintWriter(text));
        } catch (RuntimeException | StackOverflowError e) {
            text.append(thrown.getClass().getName()).append(", which cannot be printed\n");
        }
        String whole = text.toString();
        return whole.length() <= MAX_FIELD_LENGTH ? whole : truncate(whole) + "\n";
    }

    private static String truncate(String text) {
        String whole = String.valueOf(text);
        if (whole.length() <= MAX_FIELD_LENGTH) {
            return whole;
        }
        boolean splitsPair = Character.isHighSurrogate(whole.charAt(MAX_FIELD_LENGTH - 1));
        return whole.substring(0, MAX_FIELD_LENGTH - (splitsPair ? 1 : 0)) + "...";
    }
}
