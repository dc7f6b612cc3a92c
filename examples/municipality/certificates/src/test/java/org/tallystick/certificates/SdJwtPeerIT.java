package org.tallystick.certificates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.tallystick.certificates.CertificateIssuer.Request;
import org.tallystick.certificates.CertificateVerdict.Status;
import org.tallystick.certificates.CertificateVerdict.Subject;
import org.tallystick.certificates.contract.CertificateRecords.IssuerKey;
import org.tallystick.certificates.contract.CertificateRecords.KeyTerms;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/** The npm package {@code @sd-jwt/sd-jwt-vc} checks our certificates and revocations, and we check its. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SdJwtPeerIT {
    private static final Instant NOW = Delft.day(2);
    private static final String LIST = Delft.ADDRESS + "/status/1";
    private static final String TYPE = Delft.ADDRESS + "/kinds/1";

    private final IssuerKey key = Delft.key(1);
    private final CertificateIssuer issuer = Delft.issuer(key);
    private final IssuedCertificate certificate = issuer.issue(0, Delft.request());
    private final String nothingRevoked = issuer.statusListToken(Delft.lists(key, issuer.indexOf(1)), NOW);
    private Process process;
    private BufferedReader responses;
    private Writer tasks;

    @BeforeAll
    void start() throws IOException {
        process = new ProcessBuilder("node", "src/test/js/sd-jwt-peer.mjs")
                .redirectError(Path.of("target/sd-jwt-peer.log").toFile())
                .start();
        responses = process.inputReader(StandardCharsets.UTF_8);
        tasks = process.outputWriter(StandardCharsets.UTF_8);
    }

    @AfterAll
    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    @Test
    void itAcceptsOursWithChainLabelsAndKeyBindingAndSeesOnlyWhatIsShown() throws Exception {
        String answered = answered(certificate.sdJwt(), Delft.PHONE);

        JsonNode result = Jws.member(verify(answered, nothingRevoked, Delft.CHALLENGE.nonce()), "result");

        assertThat(Jws.member(result, "title").text()).isEqualTo("Uittreksel");
        JsonNode claims = Jws.member(result, "claims");
        assertThat(claims.members()).containsOnlyKeys("iss", "vct", "iat", "exp", "status", "cnf", "name", "adult");
        assertThat(Jws.member(claims, "name").text()).isEqualTo(Delft.VALUES.get("name"));
        assertThat(Jws.member(claims, "adult").booleanValue()).isTrue();
    }

    @Test
    void itRejectsOursWhenRevokedOrOfAStolenKey() throws Exception {
        String revoked = issuer.statusListToken(Delft.lists(key, certificate.index()), NOW);
        String stolen = Delft.issuer(Delft.key(2)).statusListToken(Delft.lists(Delft.stolen(key)), NOW);

        assertThat(verify(certificate.sdJwt(), nothingRevoked, null).members()).containsKey("result");
        assertThat(rejection(certificate.sdJwt(), revoked, null)).contains("Status is not valid");
        assertThat(rejection(certificate.sdJwt(), stolen, null)).contains("Status is not valid");
    }

    @Test
    void itRejectsOursWhenTampered() throws Exception {
        String nonce = Delft.CHALLENGE.nonce();
        SdJwt sdJwt = SdJwt.read(certificate.sdJwt());
        String forged = sdJwt.jws().signed().toUtf8() + "."
                + Jws.base64(Delft.PHONE.sign(sdJwt.jws().signed())) + "~";
        String changed = SdJwt.join(sdJwt.token(), List.of(Jws.encode(List.of("salt", "name", "Mallory"))));
        String ended = issuer.issue(2, Delft.request(Delft.VALUES, Delft.START, Delft.ISSUED))
                .sdJwt();

        assertThat(rejection(forged, nothingRevoked, null)).containsIgnoringCase("signature");
        assertThat(rejection(changed, nothingRevoked, null)).containsIgnoringCase("disclosure");
        assertThat(rejection(ended, nothingRevoked, null)).containsIgnoringCase("expired");
        assertThat(rejection(answered(certificate.sdJwt(), Delft.PHONE), nothingRevoked, "another nonce"))
                .containsIgnoringCase("nonce");
        assertThat(rejection(answered(certificate.sdJwt(), Delft.secret("other")), nothingRevoked, nonce))
                .containsIgnoringCase("signature");
    }

    @Test
    void weAcceptOursAsItsHolderPresentsIt() throws Exception {
        Bytes itsHolder = Es256.fromJwk(Jws.member(result("task", "keys"), "holder"));
        Request request = new Request(
                Delft.EXTRACT, Delft.VALUES, Optional.of(itsHolder), Delft.ISSUED.atZone(ZoneOffset.UTC), Delft.ENDS);

        String presented = present(issuer.issue(3, request).sdJwt());

        assertProven(Delft.knowledge(Delft.lists(key)).check(presented, NOW, Delft.CHALLENGE));
    }

    @Test
    void weAcceptItsCertificateUnlessRevokedOrSpoiled() throws Exception {
        Map<String, Object> claims = JsonText.object(
                "iss",
                Delft.ADDRESS,
                "vct",
                TYPE,
                "iat",
                Delft.ISSUED.getEpochSecond(),
                "exp",
                Delft.ENDS.getEpochSecond(),
                "status",
                Map.of("status_list", Map.of("idx", 77, "uri", LIST)),
                "cnf",
                Map.of("jwk", JsonText.valueOf(Jws.member(result("task", "keys"), "holder"))),
                "name",
                "Eva",
                "adult",
                true);
        String issued = result("task", "issue", "claims", claims, "fields", List.of("name", "adult"), "kid", "1")
                .text();
        CertificateRegistrySnapshot knowledge = Delft.knowledge(Delft.lists(itsKey()));

        assertProven(knowledge.check(present(issued), NOW, Delft.CHALLENGE));
        assertThat(Delft.knowledge(Delft.lists(itsKey(), 77)).check(issued, NOW).status())
                .isEqualTo(Status.REVOKED);
        assertThat(knowledge
                        .check(issued + Jws.encode(List.of("salt", "residents", 9)) + "~", NOW)
                        .status())
                .isEqualTo(Status.FORGED);
        assertThat(Delft.knowledge(Delft.lists(key)).check(issued, NOW).status())
                .isEqualTo(Status.FORGED);
    }

    @Test
    void weReadItsStatusList() throws Exception {
        Map<String, Object> claims = Map.of("sub", LIST, "iat", NOW.getEpochSecond());
        String token = result("task", "statusList", "size", 1_000, "revoked", 77, "claims", claims, "kid", "1")
                .text();
        CertificateRegistrySnapshot knowledge = Delft.knowledge(Delft.lists(itsKey()));

        assertThat(knowledge.isRevokedForWallets(token, 1, 77, NOW)).isTrue();
        assertThat(knowledge.isRevokedForWallets(token, 1, 78, NOW)).isFalse();
        assertThatExceptionOfType(MalformedException.class)
                .isThrownBy(() -> knowledge.isRevokedForWallets(token, 1, 1_000, NOW));
    }

    private static void assertProven(CertificateVerdict verdict) {
        assertThat(verdict.status()).isEqualTo(Status.VALID);
        assertThat(verdict.shown().orElseThrow().subject()).isEqualTo(Subject.PROVEN);
        assertThat(verdict.shown().orElseThrow().values()).isEqualTo(Map.of("adult", "true"));
    }

    private IssuerKey itsKey() throws Exception {
        Bytes point = Es256.fromJwk(Jws.member(result("task", "keys"), "issuer"));
        return Delft.admitted(
                1, new KeyTerms("delft", point, Delft.START, Delft.day(365), Delft.day(545), Delft.ADDRESS, List.of()));
    }

    private static String answered(String sdJwt, P256Key phone) throws MalformedException {
        return CertificateHolder.answer(
                CertificateHolder.show(sdJwt, Delft.EXTRACT, Set.of("name", "adult")), phone, Delft.CHALLENGE, NOW);
    }

    private String present(String sdJwt) throws Exception {
        Map<String, Object> binding = Map.of(
                "iat", NOW.getEpochSecond(), "aud", Delft.CHALLENGE.audience(), "nonce", Delft.CHALLENGE.nonce());
        return result("task", "present", "text", sdJwt, "frame", Map.of("adult", true), "binding", binding)
                .text();
    }

    private String rejection(String text, String statusList, String nonce) throws Exception {
        return Jws.member(verify(text, statusList, nonce), "error").text();
    }

    /** Without a nonce the package does not ask for key binding. */
    private JsonNode verify(String text, String statusList, String nonce) throws Exception {
        Bytes root = Delft.secret("authority").rootCertificate(Delft.AUTHORITY, Delft.START, Delft.day(3_650));
        return ask(
                "task",
                "verify",
                "text",
                text,
                "root",
                Base64.getEncoder().encodeToString(root.toArray()),
                "documents",
                Map.of(LIST, statusList, TYPE, CertificateIssuer.typeMetadata(Delft.ADDRESS, Delft.EXTRACT)),
                "now",
                NOW.getEpochSecond(),
                "nonce",
                nonce);
    }

    private JsonNode result(Object... task) throws Exception {
        JsonNode response = ask(task);
        assertThat(response.members())
                .as(JsonText.compact(JsonText.valueOf(response)))
                .containsKey("result");
        return Jws.member(response, "result");
    }

    private JsonNode ask(Object... task) throws Exception {
        tasks.write(JsonText.compact(JsonText.object(task)) + "\n");
        tasks.flush();
        String line = responses.readLine();
        assertThat(line)
                .as("an answer; see target/sd-jwt-peer.log, and run .ci/javascript install")
                .isNotNull();
        return JsonText.parse(line);
    }
}
