package org.tallystick.anchor.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.testkit.PublishedVectors;

@PublishedVectors.Required
class MlDsaVectorsTest {
    @Test
    void everyCaseOfWycheproofGetsItsVerdict() throws Exception {
        Path file = PublishedVectors.files("ml-dsa/mldsa_44_verify_test.json").get(0);
        Map<String, JsonNode> vectors = JsonText.parse(Files.readAllBytes(file)).members();
        int checked = 0;
        for (JsonNode group : vectors.get("testGroups").list(1000)) {
            for (JsonNode test : group.members().get("tests").list(1000)) {
                boolean valid = MlDsaCosignature.verifyPlain(
                        bytes(group, "publicKey"), bytes(test, "msg"), bytes(test, "ctx"), bytes(test, "sig"));

                assertThat(valid ? "valid" : "invalid")
                        .as("case %s", test.members().get("tcId").value())
                        .isEqualTo(test.members().get("result").text());
                checked++;
            }
        }
        assertThat(checked).isEqualTo(vectors.get("numberOfTests").natural());
    }

    private static byte[] bytes(JsonNode object, String name) throws MalformedException {
        JsonNode member = object.members().get(name);
        return member == null ? new byte[0] : HexFormat.of().parseHex(member.text());
    }
}
