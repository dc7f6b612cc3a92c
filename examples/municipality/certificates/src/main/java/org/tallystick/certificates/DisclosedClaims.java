package org.tallystick.certificates;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.MalformedException;

/** Replaces the digests in an SD-JWT with their disclosures, enforcing RFC 9901, section 7.1. */
final class DisclosedClaims {
    private static final String DIGESTS = "_sd";
    private static final String ALGORITHM = "_sd_alg";
    private static final String ELEMENT = "...";

    /** Disclosures can be nested through digests, so limiting the depth of each JSON text is not sufficient. */
    private static final int MAX_DEPTH = 32;

    private final Map<String, List<JsonNode>> unused = new HashMap<>();
    private final Set<String> seen = new HashSet<>();

    private DisclosedClaims() {}

    /** The claims as plain maps, lists and scalars. */
    static Map<String, Object> of(JsonNode payload, List<String> disclosures) throws MalformedException {
        if (payload.members().containsKey(ALGORITHM)) {
            Jws.require(payload, ALGORITHM, "sha-256");
        }
        DisclosedClaims walk = new DisclosedClaims();
        for (String disclosure : disclosures) {
            if (walk.unused.put(SdJwt.digest(disclosure), Jws.decode(disclosure).list(3)) != null) {
                throw new MalformedException("a disclosure is given twice");
            }
        }
        Map<String, Object> claims = walk.object(payload, 0);
        if (!walk.unused.isEmpty()) {
            throw new MalformedException("the issuer has not signed the digest of a disclosure");
        }
        claims.remove(ALGORITHM);
        return claims;
    }

    private Object value(JsonNode node, int depth) throws MalformedException {
        if (depth > MAX_DEPTH) {
            throw new MalformedException("claims are nested more than " + MAX_DEPTH + " deep");
        }
        if (node.value() instanceof Map) {
            return object(node, depth);
        }
        return node.value() instanceof List ? array(node, depth) : node.value();
    }

    private Map<String, Object> object(JsonNode node, int depth) throws MalformedException {
        Map<String, Object> claims = new LinkedHashMap<>();
        for (Map.Entry<String, JsonNode> member : node.members().entrySet()) {
            if (!member.getKey().equals(DIGESTS)) {
                claims.put(member.getKey(), value(member.getValue(), depth + 1));
            }
        }
        JsonNode digests = node.members().get(DIGESTS);
        for (JsonNode digest : digests == null ? List.<JsonNode>of() : digests.list(Integer.MAX_VALUE)) {
            Optional<List<JsonNode>> disclosure = take(digest, 3);
            if (disclosure.isPresent()) {
                String name = disclosure.get().get(1).text();
                if (name.equals(DIGESTS) || name.equals(ELEMENT) || claims.containsKey(name)) {
                    throw new MalformedException("a disclosure has a reserved name, or replaces a claim");
                }
                claims.put(name, value(disclosure.get().get(2), depth + 1));
            }
        }
        return claims;
    }

    private List<Object> array(JsonNode node, int depth) throws MalformedException {
        List<Object> elements = new ArrayList<>();
        for (JsonNode element : node.list(Integer.MAX_VALUE)) {
            if (element.value() instanceof Map<?, ?> members && members.keySet().equals(Set.of(ELEMENT))) {
                Optional<List<JsonNode>> disclosure = take(Jws.member(element, ELEMENT), 2);
                if (disclosure.isPresent()) {
                    elements.add(value(disclosure.get().get(1), depth + 1));
                }
            } else {
                elements.add(value(element, depth + 1));
            }
        }
        return elements;
    }

    /** Returns the disclosure for a digest, or empty if the holder withheld it or the digest is a decoy. */
    private Optional<List<JsonNode>> take(JsonNode digest, int length) throws MalformedException {
        if (!seen.add(digest.text())) {
            throw new MalformedException("a digest appears twice");
        }
        List<JsonNode> disclosure = unused.remove(digest.text());
        if (disclosure != null
                && (disclosure.size() != length || !(disclosure.get(0).value() instanceof String))) {
            throw new MalformedException(
                    "a disclosure in this place has " + length + " parts, the first of them a salt");
        }
        return Optional.ofNullable(disclosure);
    }
}
