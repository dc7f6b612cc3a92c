package org.tallystick.certificates;

import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.SafeText;

/**
 * A JSON Web Signature in compact form (RFC 7515), with ES256 as its only algorithm.
 *
 * @param header an object
 * @param payload an object
 * @param signed the first two parts, as they were received
 * @param signature not verified yet
 */
record Jws(JsonNode header, JsonNode payload, Bytes signed, Bytes signature) {
    /** Signs a payload. The header starts with {@code alg} and {@code typ}. */
    static String sign(P256Key key, String type, Map<String, Object> moreHeader, Map<String, Object> payload) {
        Map<String, Object> header = JsonText.object("alg", "ES256", "typ", type);
        header.putAll(moreHeader);
        String signed = encode(header) + "." + encode(payload);
        return signed + "." + base64(key.sign(Bytes.utf8(signed)));
    }

    static Jws read(String text) throws MalformedException {
        String[] parts = text.split("\\.", -1);
        if (parts.length != 3) {
            throw new MalformedException("a JWT has three parts, not " + parts.length);
        }
        Jws jws = new Jws(
                decode(parts[0]), decode(parts[1]), Bytes.utf8(parts[0] + "." + parts[1]), fromBase64(parts[2]));
        jws.payload.members(); // throws unless it is an object
        require(jws.header, "alg", "ES256");
        if (jws.header.members().containsKey("crit")) {
            throw new MalformedException("no extension of JWS is known here, so a header cannot have \"crit\"");
        }
        return jws;
    }

    boolean isSignedBy(Bytes publicKey) {
        return Es256.verify(publicKey, signed, signature);
    }

    /** Reads a timestamp claim, which must not be before 1970. */
    Instant time(String name) throws MalformedException {
        return Instant.ofEpochSecond(member(payload, name).number(0, PaperCode.MAX_SECOND));
    }

    static JsonNode member(JsonNode object, String name) throws MalformedException {
        JsonNode member = object.members().get(name);
        if (member == null) {
            throw object.error("\"" + name + "\" is missing");
        }
        return member;
    }

    static void require(JsonNode object, String name, String value) throws MalformedException {
        JsonNode member = member(object, name);
        if (!member.text().equals(value)) {
            throw member.expected(SafeText.quote(value));
        }
    }

    static String encode(Object json) {
        return base64(Bytes.utf8(JsonText.compact(json)));
    }

    static JsonNode decode(String base64) throws MalformedException {
        return JsonText.parse(fromBase64(base64).toArray());
    }

    static String base64(Bytes bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.toArray());
    }

    /** Accepts only the canonical output of {@link #base64}. The JDK's decoder also accepts padding and stray trailing bits. */
    static Bytes fromBase64(String text) throws MalformedException {
        try {
            Bytes bytes = Bytes.wrap(Base64.getUrlDecoder().decode(text));
            if (!base64(bytes).equals(text)) {
                throw new MalformedException("Base64url has neither padding nor spare bits here");
            }
            return bytes;
        } catch (IllegalArgumentException e) {
            throw new MalformedException("a part is not valid Base64url", e);
        }
    }
}
