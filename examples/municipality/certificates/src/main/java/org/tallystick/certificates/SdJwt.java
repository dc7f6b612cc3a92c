package org.tallystick.certificates;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;

/**
 * A selective disclosure JWT (RFC 9901), independent of the meaning of its claims.
 *
 * @param token the issuer's JWT, as received
 * @param jws the parsed token
 * @param disclosures the disclosures as received, since their digests cover the exact text
 * @param keyBinding the holder's JWT, if any
 */
record SdJwt(String token, Jws jws, List<String> disclosures, Optional<Jws> keyBinding) {
    /** The maximum skew between the phone's and the verifier's clock. Freshness comes from the nonce. */
    private static final Duration MAX_CLOCK_SKEW = Duration.ofMinutes(15);

    private static final String KEY_BINDING = "kb+jwt";

    static SdJwt read(String text) throws MalformedException {
        List<String> parts = List.of(text.split("~", -1));
        if (parts.size() < 2) {
            throw new MalformedException("an SD-JWT has a ~ after its JWT and after each disclosure");
        }
        String last = parts.get(parts.size() - 1); // without a trailing ~, this is a disclosure rather than a JWT
        Optional<Jws> keyBinding = last.isEmpty() ? Optional.empty() : Optional.of(Jws.read(last));
        return new SdJwt(parts.get(0), Jws.read(parts.get(0)), parts.subList(1, parts.size() - 1), keyBinding);
    }

    static String digest(String text) {
        return Jws.base64(Sha256.hash(Bytes.utf8(text)).toBytes());
    }

    static String join(String token, List<String> disclosures) {
        return token + "~"
                + disclosures.stream().map(disclosure -> disclosure + "~").collect(Collectors.joining());
    }

    /** Serialises the token without key binding. */
    String presentation() {
        return join(token, disclosures);
    }

    /** Returns the payload with the disclosed claims substituted. */
    Map<String, Object> claims() throws MalformedException {
        return DisclosedClaims.of(jws.payload(), disclosures);
    }

    /** Returns the holder key from the issuer-signed plaintext claims. A disclosure cannot supply it. */
    Optional<Bytes> holder() throws MalformedException {
        JsonNode confirmation = jws.payload().members().get("cnf");
        return confirmation == null ? Optional.empty() : Optional.of(Es256.fromJwk(Jws.member(confirmation, "jwk")));
    }

    /** Serialises the token with key binding. */
    String withKeyBinding(P256Key key, Challenge challenge, Instant now) {
        Map<String, Object> payload = JsonText.object(
                "iat", now.getEpochSecond(),
                "aud", challenge.audience(),
                "nonce", challenge.nonce(),
                "sd_hash", digest(presentation()));
        return presentation() + Jws.sign(key, KEY_BINDING, Map.of(), payload);
    }

    /** RFC 9901, section 7.3. */
    boolean hasValidKeyBinding(Challenge challenge, Instant now) {
        try {
            Optional<Bytes> holder = holder();
            if (holder.isEmpty() || keyBinding.isEmpty()) {
                return false;
            }
            Jws binding = keyBinding.get();
            Jws.require(binding.header(), "typ", KEY_BINDING);
            Jws.require(binding.payload(), "aud", challenge.audience());
            Jws.require(binding.payload(), "nonce", challenge.nonce());
            Jws.require(binding.payload(), "sd_hash", digest(presentation()));
            Duration difference = Duration.between(binding.time("iat"), now).abs();
            return difference.compareTo(MAX_CLOCK_SKEW) <= 0 && binding.isSignedBy(holder.get());
        } catch (MalformedException e) {
            return false;
        }
    }
}
