package org.tallystick.gateway.internal.request;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.tallystick.gateway.internal.response.HttpProblem;
import org.tallystick.gateway.internal.response.MediaTypes;
import org.tallystick.gateway.internal.response.ProblemType;
import org.tallystick.model.Bytes;

/**
 * Parses {@code multipart/form-data} (RFC 7578) in linear time, without copying parts or writing them to disk. File names are
 * ignored. Errors never quote the body, which contains personal data. Not thread-safe.
 */
public final class MultipartForm {
    private static final int MAX_HEAD_BYTES = 1 << 10;
    private static final Bytes LINE_END = Bytes.utf8("\r\n");
    private static final Bytes END_OF_HEAD = Bytes.utf8("\r\n\r\n");
    private static final Bytes END_OF_FORM = Bytes.utf8("--");

    /** A boundary has no carriage return, so a search for its line compares no byte more than twice. */
    private static final Pattern CONTENT_TYPE = Pattern.compile(
            "(?i)multipart/form-data *;(?: *charset=[\\w-]+ *;)? *boundary=(\"?)([\\w'()+,./:=?-]{1,70})\\1 *(?:;.*)?");

    private static final Pattern NAME =
            Pattern.compile("(?im)^content-disposition: *form-data *; *name=(\"?)([^\";\\s]+)\\1");
    private static final Pattern JSON = Pattern.compile("(?im)^content-type: *application/json");
    private static final Pattern FILE = Pattern.compile("(?i); *filename\\*?=");
    private static final Pattern OTHER_CHARSET = Pattern.compile("(?i); *charset=(?!\"?utf-?8)");

    /**
     * A part of a form.
     *
     * @param isJson whether its sender has declared it as JSON
     * @param content a view of the body
     */
    public record FormPart(boolean isJson, Bytes content) {
        /** Omits the content. */
        @Override
        public String toString() {
            return content.size() + " bytes";
        }
    }

    private final Bytes body;
    private final Bytes delimiter;
    private int position;

    private MultipartForm(Bytes body, String boundary) {
        this.body = body;
        this.delimiter = Bytes.utf8("\r\n--" + boundary);
    }

    /**
     * Returns the parts by name.
     *
     * @throws HttpProblem if the body is not a valid multipart form, has a duplicate name, or has too many parts
     */
    static Map<String, FormPart> parse(String contentType, Bytes body, int maxParts) {
        Matcher type = CONTENT_TYPE.matcher(contentType);
        if (!type.matches()) {
            throw new HttpProblem(
                    ProblemType.WRONG_MEDIA_TYPE, "send Content-Type: " + MediaTypes.FORM + " with its boundary");
        }
        return new MultipartForm(body, type.group(2)).parts(maxParts);
    }

    private Map<String, FormPart> parts(int maxParts) {
        skip(LINE_END); // some clients send a leading line break
        require(
                skip(delimiter.view(LINE_END.size(), delimiter.size() - LINE_END.size())),
                "must start with its boundary");
        Map<String, FormPart> parts = new LinkedHashMap<>();
        while (!skip(END_OF_FORM)) {
            require(parts.size() < maxParts, "must have at most " + maxParts + " parts");
            require(skip(LINE_END), "must have a line break after each boundary");
            String head = new String(upTo(END_OF_HEAD, MAX_HEAD_BYTES).toArray(), StandardCharsets.ISO_8859_1);
            Matcher name = NAME.matcher(head);
            require(name.find(), "must name each part in a Content-Disposition header");
            FormPart part = new FormPart(JSON.matcher(head).find(), upTo(delimiter, body.size()));
            require(!mayBeGarbled(head, part.content()), "must encode its text in UTF-8");
            require(parts.putIfAbsent(name.group(2), part) == null, "must have unique part names");
        }
        return parts;
    }

    /** Java clients send text in Latin-1 by default, replacing unmappable characters with question marks. */
    private static boolean mayBeGarbled(String head, Bytes content) {
        return OTHER_CHARSET.matcher(head).find()
                && !FILE.matcher(head).find()
                && IntStream.range(0, content.size()).anyMatch(index -> content.get(index) == '?');
    }

    private boolean isAt(int index, Bytes expected) {
        if (expected.size() > body.size() - index) {
            return false;
        }
        for (int i = 0; i < expected.size(); i++) {
            if (body.get(index + i) != expected.get(i)) {
                return false;
            }
        }
        return true;
    }

    private boolean skip(Bytes expected) {
        boolean isNext = isAt(position, expected);
        if (isNext) {
            position += expected.size();
        }
        return isNext;
    }

    /** The bytes before the next marker, which is skipped. */
    private Bytes upTo(Bytes marker, int maxBytes) {
        int start = position;
        while (!skip(marker)) {
            require(position < body.size(), "must end with its boundary and two hyphens");
            require(
                    position - start < maxBytes,
                    "must have at most " + MAX_HEAD_BYTES + " bytes of headers for a part");
            position++;
        }
        return body.view(start, position - marker.size() - start);
    }

    private static void require(boolean condition, String rule) {
        if (!condition) {
            throw HttpProblem.malformed("a form " + rule);
        }
    }
}
