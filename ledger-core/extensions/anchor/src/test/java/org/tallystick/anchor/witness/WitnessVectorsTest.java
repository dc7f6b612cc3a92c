package org.tallystick.anchor.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.tsp.TimeStampResp;
import org.bouncycastle.tsp.TSPAlgorithms;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.anchor.witness.WitnessTrust.Confirmed;
import org.tallystick.anchor.witness.WitnessTrust.Finding;
import org.tallystick.anchor.witness.WitnessTrust.Refuted;
import org.tallystick.anchor.witness.WitnessTrust.Unchecked;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Sha256;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.testkit.PublishedVectors;

/** Stamps of Sigstore's authority, and the vectors of the Ethereum project. */
@PublishedVectors.Required
class WitnessVectorsTest {
    private static final Hash HELLO = Sha256.hash(Bytes.utf8("hello"));

    @ParameterizedTest
    @CsvSource({
        "sha256, SHA-256, 2025-05-09T11:58:56Z",
        "sha384, SHA-384, 2025-05-09T11:58:56Z",
        "sha512, SHA-512, 2025-05-09T11:58:57Z",
        "no-embedded-cert, SHA-256, 2025-06-18T08:13:03Z"
    })
    void aRealStampIsConfirmedAtItsTimePlusItsAccuracy(String name, String hash, Instant time) throws Exception {
        Map<String, ASN1ObjectIdentifier> algorithms = Map.of(
                "SHA-256", TSPAlgorithms.SHA256, "SHA-384", TSPAlgorithms.SHA384, "SHA-512", TSPAlgorithms.SHA512);
        byte[] digest = MessageDigest.getInstance(hash).digest("hello".getBytes(StandardCharsets.UTF_8));

        Finding finding = verifier(chain("sigstage")).check(token("sigstage", name), algorithms.get(hash), digest);

        assertThat(finding)
                .isEqualTo(new Confirmed("sigstore-tsa", time, Optional.of(Instant.parse("2035-03-26T08:14:06Z"))));
    }

    @Test
    void theRootAloneIsEnoughWhenTheStampHasItsCertificate() throws IOException {
        String chain = chain("sigstage");
        StampVerifier root = verifier(chain.substring(chain.lastIndexOf("-----BEGIN")));
        Bytes bare = token("sigstage", "no-embedded-cert");

        assertThat(root.check(token("sigstage", "sha256"), HELLO)).isInstanceOf(Confirmed.class);
        assertThat(root.check(bare, HELLO)).isInstanceOf(Unchecked.class);
        assertThat(root.check(verifier(chain).withChain(bare), HELLO)).isInstanceOf(Confirmed.class);
    }

    @Test
    void aSpoiledSignatureIsRefutedAndAnotherRootConfirmsNothing() throws IOException {
        assertThat(verifier(chain("sigstage")).check(token("sigstage", "invalid-signature"), HELLO))
                .isInstanceOf(Refuted.class);
        assertThat(verifier(chain("sigstore.mock")).check(token("sigstage", "sha256"), HELLO))
                .isInstanceOf(Unchecked.class);
    }

    @Test
    void aStampOfAnExpiredAuthorityIsValidAsOfItsOwnTime() throws IOException {
        Hash payload = Sha256.hash(Files.readAllBytes(file("rfc3161/sigstore.mock", "payload")));

        assertThat(verifier(chain("sigstore.mock")).check(token("sigstore.mock", "expired"), payload))
                .isEqualTo(new Confirmed(
                        "tsa signing", Instant.parse("2023-02-01T00:00:01Z"), Optional.of(TestAuthority.year(2024))));
    }

    @Test
    void writesEveryRlpVector() throws Exception {
        Map<String, JsonNode> cases = json("rlptest.json").members();
        assertThat(cases).isNotEmpty();
        for (JsonNode vector : cases.values()) {
            assertThat(EthereumNode.hex(Bytes.wrap(rlp(vector.members().get("in")))))
                    .isEqualTo(vector.members().get("out").text());
        }
    }

    @Test
    void derivesEveryAddress() throws Exception {
        List<JsonNode> cases = json("keyaddrtest.json").list(100);
        assertThat(cases).isNotEmpty();
        for (JsonNode vector : cases) {
            Hash secret = EthereumKey.keccak(vector.members().get("seed").text().getBytes(StandardCharsets.UTF_8));

            assertThat(new EthereumKey(new BigInteger(1, secret.toArray()))
                            .address()
                            .toHex())
                    .isEqualTo(vector.members().get("addr").text());
        }
    }

    private static byte[] rlp(JsonNode value) throws MalformedException {
        if (value.value() instanceof Long number) {
            return Rlp.number(number);
        }
        if (value.value() instanceof String text) {
            return text.startsWith("#")
                    ? Rlp.number(new BigInteger(text.substring(1)))
                    : Rlp.string(text.getBytes(StandardCharsets.UTF_8));
        }
        List<byte[]> items = new ArrayList<>();
        for (JsonNode item : value.list(100)) {
            items.add(rlp(item));
        }
        return Rlp.list(items);
    }

    private static JsonNode json(String name) throws IOException, MalformedException {
        return JsonText.parse(Files.readAllBytes(file("ethereum", name)));
    }

    private static StampVerifier verifier(String pem) {
        return new StampVerifier(AuthorityCertificates.NONE.with(pem));
    }

    private static String chain(String authority) throws IOException {
        return Files.readString(file("rfc3161/" + authority, "ts_chain.pem"));
    }

    private static Bytes token(String authority, String name) throws IOException {
        byte[] response = Files.readAllBytes(file("rfc3161/" + authority, "response-" + name + ".tsr"));
        return Bytes.wrap(
                TimeStampResp.getInstance(response).getTimeStampToken().getEncoded());
    }

    private static Path file(String folder, String name) throws IOException {
        return PublishedVectors.files(folder + "/" + name).get(0);
    }
}
