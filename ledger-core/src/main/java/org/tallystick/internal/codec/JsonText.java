package org.tallystick.internal.codec;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.SafeText;

/**
 * Writes JSON, and reads it strictly. Every value is written in one way only: on one line if that has at most 100 characters,
 * or 250 for an object without others in it; otherwise with a line or more for each member and item.
 */
public final class JsonText {
    private static final int WIDTH = 100;
    private static final int WIDTH_OF_FLAT = 250;

    private JsonText() {}

    /**
     * Writes a value, and a line break after it.
     *
     * @param value of maps with names as keys, lists, texts, whole numbers and truth values
     */
    public static String print(Object value) {
        return print(value, "\n") + "\n";
    }

    /** Reads a text; see {@link JsonNode} for the values. */
    public static JsonNode parse(String text) throws MalformedException {
        return StrictJson.parse(text);
    }

    /** The same for bytes, which must be UTF-8. */
    public static JsonNode parse(byte[] utf8) throws MalformedException {
        return StrictJson.parse(utf8);
    }

    /** As {@link #print(Object)}, in one line without spaces; null is allowed. */
    public static String compact(Object value) {
        return compact(value, new StringBuilder(256)).toString();
    }

    private static StringBuilder compact(Object value, StringBuilder out) {
        String comma = "";
        if (value instanceof Map<?, ?> members) {
            out.append('{');
            for (Map.Entry<?, ?> member : members.entrySet()) {
                compact(
                        member.getValue(),
                        out.append(comma)
                                .append(quote(member.getKey().toString()))
                                .append(':'));
                comma = ",";
            }
            return out.append('}');
        } else if (value instanceof List<?> items) {
            out.append('[');
            for (Object item : items) {
                compact(item, out.append(comma));
                comma = ",";
            }
            return out.append(']');
        }
        return out.append(
                value == null || value instanceof Number || value instanceof Boolean ? value : quote(value.toString()));
    }

    private static String print(Object value, String lineBreak) {
        String line = parts(value, "", " ", "");
        int width =
                value instanceof Map<?, ?> members && members.values().stream().noneMatch(JsonText::isNested)
                        ? WIDTH_OF_FLAT
                        : WIDTH;
        if (!isNested(value) || line.length() + lineBreak.length() <= width) {
            return line;
        }
        return parts(value, lineBreak + "  ", lineBreak + "  ", lineBreak);
    }

    /** With something after the opening bracket, between the parts, and before the closing bracket. */
    private static String parts(Object value, String first, String between, String last) {
        boolean inOneLine = first.isEmpty();
        List<String> parts = new ArrayList<>();
        if (value instanceof Map<?, ?> members) {
            members.forEach((name, member) ->
                    parts.add(quote(name.toString()) + ": " + (inOneLine ? line(member) : print(member, between))));
            return "{" + first + String.join("," + between, parts) + last + "}";
        } else if (value instanceof List<?> items) {
            items.forEach(item -> parts.add(inOneLine ? line(item) : print(item, between)));
            return "[" + first + String.join("," + between, parts) + last + "]";
        }
        return value instanceof Number || value instanceof Boolean ? value.toString() : quote(value.toString());
    }

    private static boolean isNested(Object value) {
        return value instanceof Map || value instanceof List;
    }

    private static String line(Object value) {
        return parts(value, "", " ", "");
    }

    /** What {@link #print} takes, of what was read. */
    public static Object valueOf(JsonNode node) {
        if (node.value() instanceof Map<?, ?> members) {
            Map<String, Object> values = new LinkedHashMap<>();
            members.forEach((name, member) -> values.put((String) name, valueOf((JsonNode) member)));
            return values;
        } else if (node.value() instanceof List<?> items) {
            return items.stream().map(item -> valueOf((JsonNode) item)).toList();
        }
        return node.value();
    }

    private static String quote(String text) {
        return '"' + SafeText.line(text.replace("\\", "\\\\").replace("\"", "\\\"")) + '"';
    }

    /** An object of names and values in turns; a name whose value is null is left out. */
    public static Map<String, Object> object(Object... namesAndValues) {
        Map<String, Object> object = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            if (namesAndValues[i + 1] != null) {
                object.put((String) namesAndValues[i], namesAndValues[i + 1]);
            }
        }
        return object;
    }
}
