package org.tallystick.codec;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.tallystick.internal.common.text.TextBounds;
import org.tallystick.support.Experimental;

/**
 * A value that {@link JsonText} has parsed, with its position in the text. The typed accessors throw a
 * {@link MalformedException} with the line, column and path for a value of another type. Thread-safe, as long as no caller
 * modifies a returned map or list.
 */
@Experimental
public final class JsonNode {
    private static final int MAX_QUOTE = 80;

    private final String source;
    private final int offset;
    private final JsonPath path;
    private final Object value;

    JsonNode(String source, int offset, JsonPath path, Object value) {
        this.source = source;
        this.offset = offset;
        this.path = path;
        this.value = value;
    }

    /** Builds an object from values; throws IllegalArgumentException if they are invalid. */
    public interface ValueFactory<T> {
        /** Returns the object. */
        T create() throws MalformedException;
    }

    /** Returns a String, Long, Boolean, List of nodes or Map from names to nodes; a placeholder if it {@link #isNull}. */
    public Object value() {
        return value;
    }

    /** Returns an object's members, which must have exactly the given names. */
    public Map<String, JsonNode> object(Set<String> names) throws MalformedException {
        Map<String, JsonNode> members = members();
        for (Map.Entry<String, JsonNode> member : members.entrySet()) {
            if (!names.contains(member.getKey())) {
                throw member.getValue().error("unknown name " + quote(member.getKey()) + "; known here: " + names);
            }
        }
        for (String name : names) {
            if (!members.containsKey(name)) {
                throw error("\"" + name + "\" is missing; needed here: " + names);
            }
        }
        return members;
    }

    /** Returns an object's members without checking their names. */
    @SuppressWarnings("unchecked")
    public Map<String, JsonNode> members() throws MalformedException {
        return (Map<String, JsonNode>) typed(Map.class, "an object {…}");
    }

    /** Returns the items of a list, which may have at most {@code max} items. */
    @SuppressWarnings("unchecked")
    public List<JsonNode> list(int max) throws MalformedException {
        List<JsonNode> items = (List<JsonNode>) typed(List.class, "a list […]");
        if (items.size() > max) {
            throw error("the list has " + items.size() + " items; at most " + max + " are allowed");
        }
        return items;
    }

    /** Returns a string. */
    public String text() throws MalformedException {
        return (String) typed(String.class, "a text \"…\"");
    }

    /** Returns a boolean. */
    public boolean booleanValue() throws MalformedException {
        return (Boolean) typed(Boolean.class, "true or false");
    }

    /** Returns an integer within the given bounds. */
    public long number(long min, long max) throws MalformedException {
        String expected = min == max ? "the number " + min : "a whole number from " + min + " to " + max;
        long number = (Long) typed(Long.class, expected);
        if (number < min || number > max) {
            throw expected(expected);
        }
        return number;
    }

    /** Returns an integer from 0 to 2³¹ − 1. */
    public int natural() throws MalformedException {
        return (int) number(0, Integer.MAX_VALUE);
    }

    /** Runs a factory, and converts its {@link IllegalArgumentException} into an error with this value's position. */
    public <T> T create(ValueFactory<T> factory) throws MalformedException {
        try {
            return factory.create();
        } catch (IllegalArgumentException e) {
            throw new MalformedException(where() + e.getMessage(), e);
        }
    }

    /** An error at this position that states the expected and the actual value. */
    public MalformedException expected(String what) {
        return error("expected " + what + ", but found " + describe());
    }

    /** Creates, without throwing, an error at this position. */
    public MalformedException error(String message) {
        return new MalformedException(where() + message);
    }

    private String where() {
        return where(source, offset, path);
    }

    /** Formats the location prefix for error messages: 1-based line and column, and path. */
    static String where(String source, int offset, JsonPath path) {
        int line = 1;
        int lineStart = 0;
        for (int i = 0; i < offset; i++) {
            if (source.charAt(i) == '\n') {
                line++;
                lineStart = i + 1;
            }
        }
        return line + ":" + (offset - lineStart + 1) + " at " + path + ": ";
    }

    /** Truncates source text and quotes it as a JSON string. */
    static String quote(String text) {
        return TextBounds.quoted(text, MAX_QUOTE);
    }

    /** Truncates a text for a message, and makes it safe to print on a terminal. */
    static String shorten(String text) {
        StringBuilder out = new StringBuilder();
        text.codePoints().limit(MAX_QUOTE).forEach(c -> {
            if (Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE) {
                out.append(String.format(Locale.ROOT, "\\u%04x", c));
            } else {
                out.appendCodePoint(c);
            }
        });
        return text.codePointCount(0, text.length()) > MAX_QUOTE
                ? out.append('…').toString()
                : out.toString();
    }

    private Object typed(Class<?> type, String expected) throws MalformedException {
        if (!type.isInstance(value)) {
            throw expected(expected);
        }
        return value;
    }

    private String describe() {
        if (value instanceof String text) {
            return quote(text);
        }
        if (value instanceof Map<?, ?>) {
            return "an object";
        }
        return value instanceof List<?> ? "a list" : String.valueOf(value);
    }

    /** Whether this is JSON's {@code null}. */
    public boolean isNull() {
        return value == StrictJson.NULL;
    }
}
