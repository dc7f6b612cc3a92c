package org.tallystick.gateway.internal.request;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import org.tallystick.gateway.internal.response.HttpProblem;

/** The parameters of a request by name: those of its query string and, once its route is known, of its path. Immutable. */
public final class RequestParameters {
    /** Netty's decoder silently drops excess parameters, and a list that lost its last filter would return too much. */
    private static final int MAX_PARAMETERS = 64;

    private final Map<String, List<String>> values;
    private final Map<String, String> ofPath;

    private RequestParameters(Map<String, List<String>> values, Map<String, String> ofPath) {
        this.ofPath = ofPath;
        this.values = values;
    }

    /**
     * Reads the query string of a request target.
     *
     * @param target has one character for each byte that the client sent
     * @throws HttpProblem when it has too many parameters, or one that is not UTF-8
     */
    static RequestParameters parse(String target) {
        Map<String, List<String>> raw = new QueryStringDecoder(
                        target,
                        StandardCharsets.ISO_8859_1,
                        /* hasPath= */ true,
                        MAX_PARAMETERS + 1,
                        /* semicolonIsNormalChar= */ true)
                .parameters();
        int count = raw.values().stream().mapToInt(List::size).sum();
        if (count > MAX_PARAMETERS) {
            throw HttpProblem.malformed("a URL must have at most " + MAX_PARAMETERS + " parameters");
        }
        Map<String, List<String>> decoded = new HashMap<>();
        raw.forEach((name, texts) -> decoded.put(
                name, texts.stream().map(RequestParameters::decodeUtf8).toList()));
        return new RequestParameters(decoded, Map.of());
    }

    /** Decodes UTF-8 from a string with one character per byte. Netty would silently replace malformed sequences. */
    private static String decodeUtf8(String bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(StandardCharsets.ISO_8859_1.encode(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw HttpProblem.malformed("URL parameters must be valid UTF-8");
        }
    }

    /** Returns a copy with the path parameters added; they override parameters of the same name. */
    RequestParameters with(Map<String, String> ofPath) {
        Map<String, List<String>> all = new HashMap<>(values);
        ofPath.forEach((name, value) -> all.put(name, List.of(value)));
        return new RequestParameters(all, ofPath);
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(values.keySet());
    }

    /** Returns a path parameter, which is always present. */
    public String get(String name) {
        return find(name).orElseThrow();
    }

    /**
     * Returns a path parameter, percent-decoded. Unlike in a query string, a plus sign stands for itself.
     *
     * @throws NoSuchElementException if the route has no such parameter
     * @throws HttpProblem if the value is not percent-encoded UTF-8
     */
    public String decodedPathParameter(String name) {
        String raw = ofPath.get(name);
        if (raw == null) {
            throw new NoSuchElementException("the route has no path parameter " + name + ", only " + ofPath.keySet());
        }
        try {
            return decodeUtf8(QueryStringDecoder.decodeComponent(raw.replace("+", "%2B"), StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException e) {
            throw HttpProblem.malformed("the path parameter " + name + " has an invalid percent-encoding");
        }
    }

    /** The first value of an optional parameter. */
    public Optional<String> find(String name) {
        return all(name).stream().findFirst();
    }

    /** Returns the values of a repeatable parameter, in order. */
    public List<String> all(String name) {
        return values.getOrDefault(name, List.of());
    }

    /**
     * Returns a parameter as an integer; empty if it is absent.
     *
     * @throws IllegalArgumentException if it is not a number from {@code min} to {@code max}
     */
    public Optional<Long> number(String name, long min, long max) {
        Optional<Long> number = find(name).map(Long::parseLong);
        if (number.isPresent() && (number.get() < min || number.get() > max)) {
            throw new IllegalArgumentException(name + " must be from " + min + " to " + max + ", not " + number.get());
        }
        return number;
    }
}
