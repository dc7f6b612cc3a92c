package org.tallystick.ballot.internal.secret;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.tallystick.ballot.contract.internal.Election;
import org.tallystick.ballot.contract.internal.Words;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.group.Group;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.PublishedVectors;

/** From the seeds of a referendum that belenios-tool has run, we find its keys, shares and factors. */
@PublishedVectors.Required
class ReferendumSecretsTest {
    private static final int SIZE = 4;

    @Test
    void seedsGiveTheKeysSharesAndFactorsOfTheReferenceProgram() throws IOException, MalformedException {
        List<Bytes> certificates = new ArrayList<>();
        for (String line : lines("certs.jsons")) {
            JsonNode keys = inner(JsonText.parse(line), "message");
            certificates.add(Bytes.fromHex(text(keys, "verification") + text(keys, "encryption")));
        }
        String record = Files.readString(file("valid-referendum.bel"), StandardCharsets.ISO_8859_1);
        for (int trustee = 1; trustee <= SIZE; trustee++) {
            TrusteeSeed seed =
                    TrusteeSeed.parse(lines("seeds.txt").get(trustee - 1)).orElseThrow();
            TrusteeSecrets secrets = new TrusteeSecrets(seed, SIZE, 3, trustee);
            JsonNode output = JsonText.parse(lines("voutputs.jsons").get(trustee - 1));

            var share = (TrusteeSecrets.KeyShare) secrets.receive(certificates, commitments(), sharesFor(trustee));
            Bytes decryption = share.decrypt(new Election("", Hash.ZERO, Bytes.EMPTY, List.of()), firstOfTally(record));

            assertThat(secrets.certificate().slice(0, 2 * Group.SIZE)).isEqualTo(certificates.get(trustee - 1));
            assertThat(Words.at(share.verificationKey(), 0).toHex())
                    .isEqualTo(text(output.members().get("public_key"), "public_key"));
            assertThat(record.contains("{\"decryption_factors\":[[\""
                            + Words.at(decryption, 0).toHex()))
                    .isEqualTo(trustee != 3); // which was away
        }
    }

    private static Bytes firstOfTally(String record) throws MalformedException {
        int start = record.indexOf("[[{\"alpha\"") + 2;
        JsonNode ciphertext = JsonText.parse(record.substring(start, record.indexOf('}', start) + 1));
        return Bytes.fromHex(text(ciphertext, "alpha") + text(ciphertext, "beta"));
    }

    private static List<Bytes> commitments() throws IOException, MalformedException {
        List<Bytes> commitments = new ArrayList<>();
        for (String line : lines("polynomials.jsons")) {
            JsonNode message = inner(JsonText.parse(line).members().get("coefexps"), "message");
            List<Bytes> points = new ArrayList<>();
            for (JsonNode point : message.members().get("coefexps").list(SIZE)) {
                points.add(Bytes.fromHex(point.text()));
            }
            commitments.add(Words.join(points));
        }
        return commitments;
    }

    private static List<Bytes> sharesFor(int trustee) throws IOException, MalformedException {
        List<Bytes> shares = new ArrayList<>();
        for (String line : lines("polynomials.jsons")) {
            List<JsonNode> all = JsonText.parse(line).members().get("secrets").list(SIZE);
            JsonNode sealed = JsonText.parse(all.get(trustee - 1).text());
            shares.add(Bytes.fromHex(text(sealed, "alpha") + text(sealed, "beta") + text(sealed, "data")));
        }
        return shares;
    }

    private static JsonNode inner(JsonNode object, String name) throws MalformedException {
        return JsonText.parse(text(object, name));
    }

    private static String text(JsonNode object, String name) throws MalformedException {
        return object.members().get(name).text();
    }

    private static List<String> lines(String name) throws IOException {
        return Files.readAllLines(file(name));
    }

    private static Path file(String name) throws IOException {
        return PublishedVectors.files("belenios").stream()
                .filter(file -> file.endsWith(name))
                .findFirst()
                .orElseThrow();
    }
}
