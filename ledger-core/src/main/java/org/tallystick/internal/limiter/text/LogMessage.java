package org.tallystick.internal.limiter.text;

import java.lang.System.Logger.Level;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.tallystick.internal.limiter.ExecutionLimitError;
import org.tallystick.internal.limiter.ExecutionLimiter;
import org.tallystick.internal.limiter.ExecutionLimits;
import org.tallystick.internal.limiter.LogBuffer;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.ContractId;
import org.tallystick.model.Decimal;
import org.tallystick.model.Hash;

/**
 * Formats one line that a contract logs, for the {@link LogBuffer}. The price is fixed, and the text is never part of a result.
 * Formatting has a limiter of its own, which admits no contract code, and whose abort only ends the line.
 */
final class LogMessage {
    static final int MAX_LENGTH = 500;
    static final Pattern BRACES = Pattern.compile("(?<!\\\\)\\{}");
    static final Pattern NUMBERED = Pattern.compile("\\{([0-9])}");
    static final Pattern SPECIFIERS = Pattern.compile("%[-#+ 0-9,(.]{0,12}[a-mo-zA-Z]");

    private static final int STEPS_PER_LINE = 500;
    private static final int MAX_NESTING = 4;
    private static final int MAX_DIGITS = 100;
    private static final ExecutionLimits NO_CONTRACT_CODE = new ExecutionLimits(10_000, 64 << 10, 0);

    private final StringBuilder text = new StringBuilder();

    private LogMessage() {}

    /**
     * Logs a line. Any argument but the first two may be null.
     *
     * @param arguments an exception at the end is appended to the line
     */
    static void log(Level level, Pattern placeholders, String logger, String format, Object... arguments) {
        Metering.steps(STEPS_PER_LINE);
        LogBuffer buffer = ExecutionLimiter.current().log();
        if (!buffer.hasSpace(level)) {
            return;
        }
        LogMessage message = new LogMessage();
        try {
            new ExecutionLimiter(NO_CONTRACT_CODE).run(() -> {
                message.append("[").append(logger).append("] ");
                message.appendAll(placeholders, String.valueOf(format), arguments == null ? new Object[0] : arguments);
                return null;
            });
        } catch (ExecutionLimitError | ReflectiveOperationException | RuntimeException e) {
            message.append("...");
        }
        buffer.add(level, message.isFull() ? message.text + "..." : message.text.toString());
    }

    private void appendAll(Pattern placeholders, String format, Object[] arguments)
            throws ReflectiveOperationException {
        int count = arguments.length;
        boolean endsWithException = count > 0 && arguments[count - 1] instanceof Throwable;
        Matcher matcher = placeholders.matcher(format).region(0, Math.min(format.length(), MAX_LENGTH));
        int used = 0;
        int end = 0;
        while (matcher.find()) {
            int index = matcher.groupCount() == 0 ? used : Integer.parseInt(matcher.group(1));
            if (index < count) {
                append(format.substring(end, matcher.start())).appendValue(arguments[index], 0);
                end = matcher.end();
                used = Math.max(used, index + 1);
            }
        }
        append(format.substring(end, matcher.regionEnd()));
        if (endsWithException && used < count) {
            append(": ").appendValue(arguments[count - 1], 0);
        }
    }

    private boolean isFull() {
        return text.length() >= MAX_LENGTH;
    }

    private LogMessage append(CharSequence part) {
        CharSequence shown = part == null ? "null" : part;
        text.append(shown, 0, Math.min(shown.length(), MAX_LENGTH - text.length()));
        return this;
    }

    private void appendValue(Object value, int nesting) throws ReflectiveOperationException {
        if (isFull() || nesting > MAX_NESTING) {
            append("...");
        } else if (value == null || value instanceof CharSequence) {
            append((CharSequence) value);
        } else if (value instanceof Enum<?> constant) {
            append(constant.name());
        } else if (value instanceof Bytes bytes) {
            append(bytes.slice(0, Math.min(bytes.size(), MAX_LENGTH / 2)).toString());
        } else if (isShort(value)) {
            append(value.toString());
        } else if (value instanceof Throwable thrown) {
            append(thrown.getClass().getName()).append(": ").append(thrown.getMessage());
        } else if (value instanceof Optional<?> optional) {
            appendParts(
                    optional.isEmpty() ? "Optional.empty" : "Optional[",
                    optional.stream().toList(),
                    nesting);
            append(optional.isEmpty() ? "" : "]");
        } else if (value instanceof Map.Entry<?, ?> entry) {
            appendValue(entry.getKey(), nesting + 1);
            append("=").appendValue(entry.getValue(), nesting + 1);
        } else {
            appendContainer(value, nesting);
        }
    }

    private static boolean isShort(Object value) {
        if (value instanceof Number) {
            return ExecutionLimiter.current().digits(value) <= MAX_DIGITS;
        }
        return List.of(
                        Boolean.class,
                        Character.class,
                        TemporalAccessor.class,
                        TemporalAmount.class,
                        UUID.class,
                        AccountId.class,
                        Amount.class,
                        ContractId.class,
                        Decimal.class,
                        Hash.class)
                .stream()
                .anyMatch(type -> type.isInstance(value));
    }

    private void appendContainer(Object value, int nesting) throws ReflectiveOperationException {
        Class<?> type = value.getClass();
        if (value instanceof Collection<?> items) {
            appendParts("[", items, nesting).append("]");
        } else if (value instanceof Map<?, ?> map) {
            appendParts("{", map.entrySet(), nesting).append("}");
        } else if (type.isArray()) {
            List<Object> items = IntStream.range(0, Math.min(Array.getLength(value), MAX_LENGTH / 2))
                    .mapToObj(i -> Array.get(value, i))
                    .toList();
            appendParts("[", items, nesting).append("]");
        } else if (type.isRecord()
                && Modifier.isFinal(type.getMethod("toString").getModifiers())) {
            // Only a generated toString is final. One that the author wrote may hide a field.
            List<Field> fields = Arrays.stream(type.getDeclaredFields())
                    .filter(field -> !Modifier.isStatic(field.getModifiers()) && field.trySetAccessible())
                    .toList();
            append(type.getSimpleName()).append("[");
            for (int i = 0; i < fields.size() && !isFull(); i++) {
                append(i == 0 ? "" : ", ").append(fields.get(i).getName()).append("=");
                appendValue(fields.get(i).get(value), nesting + 1);
            }
            append("]");
        } else {
            append("<").append(type.getSimpleName()).append(">");
        }
    }

    private LogMessage appendParts(String prefix, Iterable<?> parts, int nesting) throws ReflectiveOperationException {
        append(prefix);
        String separator = "";
        for (Object part : parts) {
            if (isFull()) {
                break;
            }
            append(separator).appendValue(part, nesting + 1);
            separator = ", ";
        }
        return this;
    }
}
