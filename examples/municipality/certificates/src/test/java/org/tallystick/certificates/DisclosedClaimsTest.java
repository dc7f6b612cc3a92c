package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

class DisclosedClaimsTest {
    private static final String STREET = Jws.encode(List.of("salt", "street", "Markt"));
    private static final String ADDRESS = Jws.encode(List.of("salt", "address", digestOf(STREET)));
    private static final String ELEMENT = Jws.encode(List.of("salt", "NL"));

    @Test
    void disclosuresCanBeNestedAndInLists() throws Exception {
        List<Object> countries = List.of(Map.of("...", "a decoy"), Map.of("...", SdJwt.digest(ELEMENT)), "BE");
        Map<String, Object> payload =
                Map.of("_sd", List.of(SdJwt.digest(ADDRESS)), "countries", countries, "_sd_alg", "sha-256");

        assertThat(claims(payload, STREET, ELEMENT, ADDRESS))
                .isEqualTo(Map.of("address", Map.of("street", "Markt"), "countries", List.of("NL", "BE")));
    }

    @Test
    void aDigestIsOverTheTextAsItWasReceived() throws Exception {
        String spaced = Jws.base64(Bytes.utf8("[ \"salt\", \"street\", \"M\\u0061rkt\" ]"));

        assertThat(claims(digestOf(spaced), spaced)).isEqualTo(Map.of("street", "Markt"));
        assertRejected("has not signed", digestOf(spaced), STREET);
    }

    @Test
    void aDisclosureCountsOnlyBelowItsParentAndInItsKindOfPlace() {
        assertRejected("has not signed", digestOf(ADDRESS), STREET);
        assertRejected("3 parts", digestOf(ELEMENT), ELEMENT);
        assertRejected("2 parts", Map.of("list", List.of(Map.of("...", SdJwt.digest(STREET)))), STREET);
    }

    @Test
    void duplicatesAreRejected() {
        String other = Jws.encode(List.of("pepper", "street", "Dam"));

        assertRejected("digest appears twice", Map.of("a", digestOf(STREET), "b", digestOf(STREET)));
        assertRejected("given twice", digestOf(STREET), STREET, STREET);
        assertRejected("replaces", Map.of("_sd", List.of(SdJwt.digest(STREET), SdJwt.digest(other))), STREET, other);
    }

    @Test
    void aChainOfDisclosuresHasAnEnd() {
        List<String> chain = new ArrayList<>(List.of(STREET));
        for (int i = 0; i < 100; i++) {
            chain.add(Jws.encode(List.of("salt", "inner", digestOf(chain.get(i)))));
        }

        assertRejected("nested", digestOf(chain.get(100)), chain.toArray(String[]::new));
    }

    private static Map<String, Object> digestOf(String disclosure) {
        return Map.of("_sd", List.of(SdJwt.digest(disclosure)));
    }

    private static Map<String, Object> claims(Map<String, Object> payload, String... disclosures)
            throws MalformedException {
        return DisclosedClaims.of(JsonText.parse(JsonText.compact(payload)), List.of(disclosures));
    }

    private static void assertRejected(String why, Map<String, Object> payload, String... disclosures) {
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> claims(payload, disclosures))
                .withMessageContaining(why);
    }
}
