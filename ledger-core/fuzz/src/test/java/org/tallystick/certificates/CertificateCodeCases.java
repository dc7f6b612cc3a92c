package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.fuzz.FuzzCase;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;

/** The codes that a verifier of certificates scans, and status lists. */
public final class CertificateCodeCases {
    private static final P256Key KEY = P256Key.fromSeed(Hash.ZERO.toBytes());

    /** Stands for the digest of the disclosure whose number follows. */
    private static final String DIGEST = "DIGEST";

    private CertificateCodeCases() {}

    public static List<FuzzCase> all() throws MalformedException {
        CertificateHeader header =
                new CertificateHeader(1, 1, 1, Instant.EPOCH, Instant.ofEpochSecond(9), Optional.of(KEY.publicKey()));
        List<PaperCode.Part> parts = List.of(
                new PaperCode.ShownPart(Bytes.wrap(new byte[PaperCode.SALT_BYTES]), "é"),
                new PaperCode.HiddenPart(Hash.ZERO));
        String paper = PaperCode.sign(KEY, Hash.ZERO, header, parts).text();
        Bytes statusList = Bytes.utf8(JsonText.compact(new TokenStatusList(2, Hash.ZERO.toBytes()).toJson()));
        return List.of(
                FuzzCase.of(
                        "code",
                        List.of(Bytes.utf8(paper), Bytes.utf8(sdJwtOf(walletLines()))),
                        input -> check(input.toUtf8())),
                FuzzCase.of(
                        "content of a paper code",
                        List.of(Base45.decode(paper.substring(PaperCode.PREFIX.length()))),
                        input -> check(PaperCode.PREFIX + Base45.encode(input))),
                FuzzCase.of(
                        "content of a wallet code",
                        List.of(Bytes.utf8(walletLines())),
                        input -> check(sdJwtOf(input.toUtf8()))),
                FuzzCase.of(
                                "status list",
                                List.of(statusList),
                                input -> TokenStatusList.fromJson(JsonText.parse(input.toArray()))
                                        .statusAt(9))
                        .allocating(4));
    }

    /** Returns a header, a payload and two disclosures, each as a line of JSON. */
    private static String walletLines() {
        String issuer = "https://issuer.example";
        Map<String, Object> payload = JsonText.object(
                "iss",
                issuer,
                "vct",
                WalletCode.typeUrl(issuer, 1),
                "iat",
                0,
                "exp",
                9,
                "status",
                Map.of("status_list", JsonText.object("idx", 1, "uri", WalletCode.statusUrl(issuer, 1))),
                "cnf",
                Map.of("jwk", Es256.toJwk(KEY.publicKey())),
                "_sd",
                List.of(DIGEST + 2),
                "list",
                List.of(Map.of("...", DIGEST + 3)),
                "_sd_alg",
                "sha-256");
        return Stream.of(
                        JsonText.object("alg", "ES256", "typ", "dc+sd-jwt"),
                        payload,
                        List.of("salt", "name", "é"),
                        List.of("salt", 1))
                .map(JsonText::compact)
                .collect(Collectors.joining("\n"));
    }

    /** Encodes such lines, and computes the digests of the disclosures. */
    private static String sdJwtOf(String text) throws MalformedException {
        List<String> lines = text.lines().limit(10).toList();
        FuzzCase.rejectUnless(lines.size() >= 2, "no payload");
        String payload = lines.get(1);
        List<String> disclosures = new ArrayList<>();
        for (int line = 2; line < lines.size(); line++) {
            String disclosure = Jws.base64(Bytes.utf8(lines.get(line)));
            payload = payload.replace(DIGEST + line, SdJwt.digest(disclosure));
            disclosures.add(disclosure);
        }
        return SdJwt.join(
                Jws.base64(Bytes.utf8(lines.get(0))) + "." + Jws.base64(Bytes.utf8(payload)) + ".", disclosures);
    }

    private static void check(String text) throws MalformedException {
        CertificateCode code = CertificateCode.read(text);
        if (code instanceof PaperCode paper) {
            assertThat(paper.text()).isEqualTo(text);
            paper.fingerprint(Hash.ZERO);
        } else {
            ((WalletCode) code).sdJwt().claims();
        }
    }
}
