package org.tallystick.gateway.internal.request;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.gateway.internal.request.MultipartForm.FormPart;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.model.Bytes;

/**
 * Reads a JSON object as a form, with a part for each member. Generated clients send that, as they garble real forms.
 *
 * <p>It only finds where each value ends, since the tree of a large body would fill the memory. The caller parses each part that
 * is small enough. Errors never quote the body, which holds personal data.
 */
final class JsonForm {
    private static final Pattern OPENING = Pattern.compile("\\s*+\\{\\s*+");
    private static final Pattern NAME = Pattern.compile("\\s*+\"(\\w{1,64})\"\\s*+:\\s*+");
    private static final Pattern COMMA = Pattern.compile(",");
    private static final Pattern CLOSING = Pattern.compile("}\\s*+\\z");

    /** The escapes that some JSON serializers apply to Base64 characters. */
    private static final Map<String, String> ESCAPES = Map.of("\\/", "/", "\\u002B", "+", "\\u003d", "=");

    /** One character per byte. */
    private final String body;

    private int position;

    private JsonForm(byte[] body) {
        this.body = new String(body, StandardCharsets.ISO_8859_1);
    }

    /**
     * Returns the members by name.
     *
     * @param isFile whether the named member is a Base64-encoded file
     * @throws HttpProblem if the body is not an object, has a duplicate name, or has too many members
     */
    static Map<String, FormPart> parse(byte[] body, int maxParts, Predicate<String> isFile) {
        return new JsonForm(body).parts(maxParts, isFile);
    }

    private Map<String, FormPart> parts(int maxParts, Predicate<String> isFile) {
        Map<String, FormPart> parts = new LinkedHashMap<>();
        take(OPENING);
        while (!body.startsWith("}", position)) {
            if (!parts.isEmpty()) {
                take(COMMA);
            }
            String name = take(NAME).group(1);
            if (parts.size() == maxParts || parts.containsKey(name)) {
                throw HttpProblem.malformed("member names must be unique, and their number at most " + maxParts);
            }
            String value = takeValue();
            parts.put(name, isFile.test(name) ? file(name, value) : json(value));
        }
        take(CLOSING);
        return parts;
    }

    private Matcher take(Pattern expected) {
        Matcher found = expected.matcher(body).region(position, body.length());
        if (!found.lookingAt()) {
            throw noObject();
        }
        position = found.end();
        return found;
    }

    /** The text before the next comma or brace of the outermost object. */
    private String takeValue() {
        int start = position;
        int depth = 0;
        boolean isInText = false;
        for (; position < body.length(); position++) {
            char next = body.charAt(position);
            if (next == '"') {
                isInText = !isInText;
            } else if (isInText) {
                if (next == '\\') {
                    position++;
                }
            } else if (depth == 0 && (next == ',' || next == '}')) {
                return body.substring(start, position).stripTrailing();
            } else if (next == '{' || next == '[') {
                depth++;
            } else if (next == '}' || next == ']') {
                depth--;
            }
        }
        throw noObject();
    }

    private static HttpProblem noObject() {
        return HttpProblem.malformed("expected one JSON object, with a member for each field");
    }

    private static FormPart json(String value) {
        return new FormPart(true, Bytes.wrap(value.getBytes(StandardCharsets.ISO_8859_1)));
    }

    private static FormPart file(String name, String value) {
        String expectation = name + ": expected a Base64 string";
        if (!value.startsWith("\"") || !value.endsWith("\"")) {
            throw HttpProblem.malformed(expectation);
        }
        String digits = value.substring(1, value.length() - 1);
        for (Map.Entry<String, String> escape : ESCAPES.entrySet()) {
            digits = digits.replace(escape.getKey(), escape.getValue());
        }
        try {
            return new FormPart(false, Bytes.wrap(Base64.getDecoder().decode(digits)));
        } catch (IllegalArgumentException e) {
            throw HttpProblem.malformed(expectation);
        }
    }
}
