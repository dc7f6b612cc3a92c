package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.certificates.CertificateHolder.Challenge;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;
import org.tallystick.testkit.PublishedVectors;

/** What others have published for Base45, ES256, SD-JWT and status lists. */
@PublishedVectors.Required
class CertificateVectorsTest {
    @Test
    void base45BothWays() throws Exception {
        List<JsonNode> pairs = json("base45/pairs.json").list(1_000);
        for (JsonNode pair : pairs) {
            Bytes bytes = Bytes.fromHex(Jws.member(pair, "hex").text());
            String text = Jws.member(pair, "base45").text();

            assertThat(Base45.encode(bytes)).isEqualTo(text);
            assertThat(Base45.decode(text)).isEqualTo(bytes);
        }
        assertThat(pairs).isNotEmpty();
    }

    @Test
    void everySignatureOfWycheproofGetsItsVerdict() throws Exception {
        JsonNode file = json("es256/ecdsa_secp256r1_sha256_p1363_test.json");
        int count = 0;
        for (JsonNode group : Jws.member(file, "testGroups").list(1_000)) {
            Bytes key = Bytes.wrap(Es256.point(hex(Jws.member(group, "publicKey"), "uncompressed"))
                    .orElseThrow()
                    .getEncoded(true));
            for (JsonNode test : Jws.member(group, "tests").list(1_000)) {
                assertThat(Es256.verify(key, hex(test, "msg"), hex(test, "sig")))
                        .as("case %s", Jws.member(test, "tcId").value())
                        .isEqualTo(Jws.member(test, "result").text().equals("valid"));
                count++;
            }
        }
        assertThat(count).isEqualTo(Jws.member(file, "numberOfTests").natural());
    }

    @Test
    void theExamplesOfSdJwtAreAcceptedAndNotWithADisclosureMore() throws Exception {
        Bytes issuer = Es256.fromJwk(json("sd-jwt/issuer-public.jwk"));
        for (String name : List.of("simple_structured", "sd_jwt_vc", "with_kb")) {
            SdJwt sdJwt = SdJwt.read(text("sd-jwt/" + name + ".jwt"));
            SdJwt spoiled = SdJwt.read(sdJwt.presentation() + Jws.encode(List.of("salt", "admin", true)) + "~");

            assertThat(sdJwt.jws().isSignedBy(issuer)).as(name).isTrue();
            assertThat(JsonText.compact(sdJwt.claims()))
                    .as(name)
                    .contains("\"address\":{")
                    .doesNotContain("_sd");
            assertThatExceptionOfType(MalformedException.class).isThrownBy(spoiled::claims);
        }
    }

    @Test
    void theExampleOfKeyBindingAnswersItsOwnChallenge() throws Exception {
        SdJwt sdJwt = SdJwt.read(text("sd-jwt/with_kb.jwt"));
        Instant then = sdJwt.keyBinding().orElseThrow().time("iat");

        assertThat(sdJwt.hasValidKeyBinding(new Challenge("https://verifier.example.org", "1234567890"), then))
                .isTrue();
        assertThat(sdJwt.hasValidKeyBinding(new Challenge("https://verifier.example.org", "1234567891"), then))
                .isFalse();
    }

    @Test
    void theStatusListsHaveTheirStatusesAndNoOthers() throws Exception {
        for (String name : List.of("1-bit", "4-bit")) {
            JsonNode file = json("status-list/" + name + ".json");
            TokenStatusList list = TokenStatusList.fromJson(Jws.member(file, "status_list"));
            int entries = Jws.member(file, "entries").natural();
            Map<String, Object> found = new HashMap<>();
            for (int index = 0; index < entries; index++) {
                if (list.statusAt(index) != 0) {
                    found.put(Integer.toString(index), (long) list.statusAt(index));
                }
            }

            assertThat(found).isEqualTo(JsonText.valueOf(Jws.member(file, "statuses")));
            assertThatExceptionOfType(MalformedException.class).isThrownBy(() -> list.statusAt(entries));
            assertThat(TokenStatusList.fromJson(JsonText.parse(JsonText.compact(list.toJson()))))
                    .isEqualTo(list);
        }
    }

    private static String text(String name) throws IOException {
        return Files.readString(Path.of(System.getProperty("tallystick.vectors"), name))
                .strip();
    }

    private static JsonNode json(String name) throws Exception {
        return JsonText.parse(text(name));
    }

    private static Bytes hex(JsonNode object, String name) throws MalformedException {
        return Bytes.fromHex(Jws.member(object, name).text());
    }
}
