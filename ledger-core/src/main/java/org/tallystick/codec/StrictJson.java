package org.tallystick.codec;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A strict parser for a subset of JSON (RFC 8259): no duplicate keys, only 64-bit integers, no unpaired surrogates, no deep
 * nesting, no trailing content. Every error includes the line, column and path.
 */
final class StrictJson {
    /** The maximum nesting of objects and lists. */
    static final int MAX_DEPTH = 16;

    /** Sentinel for JSON null, which is otherwise unused here. */
    static final Object NULL = new Object() {
        @Override
        public String toString() {
            return "null";
        }
    };

    private static final Pattern NUMBER = Pattern.compile("0|-?[1-9][0-9]{0,18}");

    private final String source;
    private final int maxValues;
    private int position;
    private int values;

    private StrictJson(String source, int maxValues) {
        this.source = source;
        this.maxValues = maxValues;
    }

    /** Parses UTF-8 bytes. */
    static JsonNode parse(byte[] utf8) throws MalformedException {
        return parse(utf8, JsonText.MAX_BYTES);
    }

    static JsonNode parse(byte[] utf8, int maxValues) throws MalformedException {
        requireSize(utf8.length);
        CharsetDecoder decoder = StandardCharsets.UTF_8
                .newDecoder()
                .onMalformedInput(CodingErrorAction.REPORT)
                .onUnmappableCharacter(CodingErrorAction.REPORT);
        ByteBuffer in = ByteBuffer.wrap(utf8);
        CharBuffer out = CharBuffer.allocate(utf8.length);
        CoderResult result = decoder.decode(in, out, true);
        String text = out.flip().toString();
        if (result.isError()) {
            throw new MalformedException(JsonNode.where(text, text.length(), JsonPath.ROOT) + "byte " + in.position()
                    + " begins no UTF-8 character; the file must be UTF-8");
        }
        return new StrictJson(text, maxValues).document();
    }

    static JsonNode parse(String text) throws MalformedException {
        return parse(text, JsonText.MAX_BYTES);
    }

    static JsonNode parse(String text, int maxValues) throws MalformedException {
        requireSize(text.getBytes(StandardCharsets.UTF_8).length);
        return new StrictJson(text, maxValues).document();
    }

    private static void requireSize(int size) throws MalformedException {
        if (size > JsonText.MAX_BYTES) {
            throw new MalformedException("the JSON has more than " + JsonText.MAX_BYTES + " bytes");
        }
    }

    private JsonNode document() throws MalformedException {
        if (source.startsWith("\uFEFF")) {
            throw error(JsonPath.ROOT, "a byte order mark; save the file as UTF-8 without one");
        }
        JsonNode node = value(JsonPath.ROOT, 0);
        skipSpace();
        if (position < source.length()) {
            throw error(JsonPath.ROOT, "expected the end of the text after the value, but found " + found());
        }
        return node;
    }

    private JsonNode value(JsonPath path, int depth) throws MalformedException {
        skipSpace();
        int start = position;
        char next = peek();
        if ((next == '{' || next == '[') && depth >= MAX_DEPTH) {
            throw error(path, "more than " + MAX_DEPTH + " nested objects and lists");
        }
        if (++values > maxValues) {
            throw error(path, "more than " + maxValues + " values");
        }
        Object value = switch (next) {
            case '{' -> object(path, depth);
            case '[' -> list(path, depth);
            case '"' -> string(path);
            default -> next == '-' || isDigit(next) ? number(path) : literal(path);
        };
        return new JsonNode(source, start, path, value);
    }

    private Map<String, JsonNode> object(JsonPath path, int depth) throws MalformedException {
        Map<String, JsonNode> members = new LinkedHashMap<>();
        position++;
        skipSpace();
        if (peek() == '}') {
            position++;
            return members;
        }
        while (true) {
            skipSpace();
            int start = position;
            if (peek() != '"') {
                throw error(path, "expected a name \"…\", but found " + found());
            }
            String name = string(path);
            JsonPath memberPath = path.member(name);
            if (members.containsKey(name)) {
                position = start;
                throw error(memberPath, "the name " + JsonNode.quote(name) + " is in this object twice");
            }
            skipSpace();
            take(':', memberPath, "':' after the name");
            members.put(name, value(memberPath, depth + 1));
            skipSpace();
            if (peek() == '}') {
                position++;
                return members;
            }
            take(',', path, "',' or '}'");
        }
    }

    private List<JsonNode> list(JsonPath path, int depth) throws MalformedException {
        List<JsonNode> items = new ArrayList<>();
        position++;
        skipSpace();
        if (peek() == ']') {
            position++;
            return items;
        }
        while (true) {
            items.add(value(path.item(items.size()), depth + 1));
            skipSpace();
            if (peek() == ']') {
                position++;
                return items;
            }
            take(',', path, "',' or ']'");
        }
    }

    private String string(JsonPath path) throws MalformedException {
        int start = position;
        StringBuilder out = new StringBuilder();
        position++;
        while (peek() != '"') {
            if (position >= source.length()) {
                position = start;
                throw error(path, "the text that starts here has no closing '\"'");
            }
            char c = peek();
            if (c < 0x20) {
                throw error(path, "a control character inside a text; write it as an escape");
            }
            position++;
            out.append(c == '\\' ? escape(path) : c);
        }
        position++;
        requirePairs(out, start, path);
        return out.toString();
    }

    private char escape(JsonPath path) throws MalformedException {
        char c = peek();
        position++;
        return switch (c) {
            case '"', '\\', '/' -> c;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            case 'u' -> unicode(path);
            default -> {
                position -= 2;
                throw error(
                        path,
                        "an unknown escape; known are \\\" \\\\ \\/ \\b \\f \\n \\r \\t and \\u with four digits");
            }
        };
    }

    private char unicode(JsonPath path) throws MalformedException {
        int value = 0;
        for (int i = 0; i < 4; i++) {
            char c = peek();
            int digit = c < 0x80 ? Character.digit(c, 16) : -1;
            if (digit < 0) {
                throw error(path, "expected four hexadecimal digits after \\u, but found " + found());
            }
            value = value << 4 | digit;
            position++;
        }
        return (char) value;
    }

    private void requirePairs(CharSequence text, int start, JsonPath path) throws MalformedException {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isHighSurrogate(c) && i + 1 < text.length() && Character.isLowSurrogate(text.charAt(i + 1))) {
                i++;
            } else if (Character.isSurrogate(c)) {
                position = start;
                throw error(path, "the text that starts here has an unpaired surrogate");
            }
        }
    }

    private Long number(JsonPath path) throws MalformedException {
        int start = position;
        position++;
        while (isDigit(peek()) || "+-.eE".indexOf(peek()) >= 0) {
            position++;
        }
        String text = source.substring(start, position);
        if (!NUMBER.matcher(text).matches()) {
            position = start;
            throw error(
                    path,
                    "expected a whole number, without leading zeros, point or exponent, but found "
                            + JsonNode.shorten(text) + "; a decimal must be quoted");
        }
        try {
            return Long.valueOf(text);
        } catch (NumberFormatException e) {
            position = start;
            throw error(path, "the number " + text + " is beyond 64 bits");
        }
    }

    private Object literal(JsonPath path) throws MalformedException {
        for (Object value : List.of(true, false, NULL)) {
            if (source.startsWith(value.toString(), position)) {
                position += value.toString().length();
                return value;
            }
        }
        throw error(path, "expected a value, but found " + found());
    }

    private void take(char wanted, JsonPath path, String expected) throws MalformedException {
        if (peek() != wanted) {
            throw error(path, "expected " + expected + ", but found " + found());
        }
        position++;
    }

    private void skipSpace() {
        while (position < source.length() && " \t\r\n".indexOf(source.charAt(position)) >= 0) {
            position++;
        }
    }

    /** The next character, or NUL at the end, which no rule accepts. */
    private char peek() {
        return position < source.length() ? source.charAt(position) : '\0';
    }

    private String found() {
        return position < source.length()
                ? "'" + JsonNode.shorten(Character.toString(source.codePointAt(position))) + "'"
                : "the end of the text";
    }

    private MalformedException error(JsonPath path, String message) {
        return new MalformedException(JsonNode.where(source, position, path) + message);
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }
}
