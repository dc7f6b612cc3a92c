package org.tallystick.ballot.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.TrustFile;
import org.tallystick.ballot.PollExport;
import org.tallystick.ballot.PollVerifier;
import org.tallystick.ballot.Registrar;
import org.tallystick.ballot.Relay;
import org.tallystick.ballot.RelayVoter;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.ballot.contract.PollRecords.Overview;
import org.tallystick.ballot.contract.PollRecords.OverviewOf;
import org.tallystick.ballot.contract.PollRecords.Vote;
import org.tallystick.ballot.contract.PollRecords.Voter;
import org.tallystick.ballot.server.PollingNode.Held;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.AccessToken;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.model.LedgerException;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.VerificationResult;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Registrar, relay, voter and export over real sockets. The tests share one open poll; each takes codes of its own. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GatewayRelayIT {
    private static final List<List<Integer>> YES = List.of(List.of(0));
    private static final List<List<Integer>> NO = List.of(List.of(1));

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<HttpServer> liars = new ArrayList<>();

    private PollingNode node;
    private Held shared;
    private Overview proven;
    private int usedCodes;

    @BeforeAll
    void openAPoll(@TempDir Path directory) throws Exception {
        node = new PollingNode(directory);
        shared = node.open(node.propose(PollRecords.BATCH_SIZE + 1));
        proven = voter(node.gateway.uri()).prove(shared.id());
    }

    @AfterAll
    void close() {
        liars.forEach(liar -> liar.stop(0));
        node.close();
    }

    @Test
    @Order(Integer.MAX_VALUE) // it closes the shared poll too
    void aWholePollGivesARecordThatTheLedgerProves(@TempDir Path directory) throws Exception {
        Held held = node.open(node.propose(4));
        Ledger ledger = node.ledger;
        List<URI> gateways = List.of(node.gateway.uri());
        Path trustFile = directory.resolve(TrustFile.NAME);
        ledger.trust().save(trustFile);
        String poll = held.id();
        String code = held.codes().get(0);

        LightClient client = TrustFile.load(trustFile).lightClient(new BftEngine()::finalityVerifier);
        RelayVoter voter = new RelayVoter(gateways, client);
        Vote vote = voter.vote(poll, code, List.of(List.of(0)));

        Bytes second = RelayVoter.seal(voter.prove(poll), held.codes().get(1), List.of(List.of()));
        assertThat(outcome(post(poll, second))).isEqualTo("200");
        PollExport early = PollExport.of(ledger, poll).orElseThrow();
        voter.vote(poll, held.codes().get(2), YES);
        node.count(held);

        PollExport export = PollExport.of(ledger, poll).orElseThrow();
        Path file = directory.resolve(poll + ".bel");
        try (InputStream record = export.open()) {
            Files.copy(record, file);
        }
        PollVerifier.Verdict verdict = PollVerifier.verify(file);

        PollVerifier.Valid valid = (PollVerifier.Valid) verdict;
        assertThat(valid.result()).contains(List.of(List.of(1L, 2L, 0L)));
        String path = "relay/polls/" + poll + "/record";
        VerificationResult.Verified proof = (VerificationResult.Verified) client.verify(bytes(path + ".proof"));
        assertThat(valid.differenceFrom(proof.answer(new Poll(), new OverviewOf(poll))))
                .isEmpty();
        assertThat(bytes(path + ".bel").toArray()).isEqualTo(Files.readAllBytes(file));
        assertThat(bytes(path + ".bel?ballots=2").toArray())
                .as("an export ends at its own block")
                .isEqualTo(early.open().readAllBytes());
        assertThat(outcome(get(path + ".bel?ballots=4"))).isEqualTo("400 MALFORMED");

        assertThat(voter.find(poll, code)).contains(new Voter(Optional.of(vote), Optional.empty()));
        assertThat(outcome(post(poll, second))).as("sent again after the close").isEqualTo("200");
        assertThatThrownBy(() -> voter.vote(poll, held.codes().get(3), NO)).hasMessage(Relay.Verdict.CLOSED.meaning());
    }

    @Test
    void theFirstBallotIsFinalAndSendingItAgainIsHarmless() throws Exception {
        RelayVoter voter = voter(node.gateway.uri());
        String code = nextCode();
        Bytes ballot = RelayVoter.seal(proven, code, YES);
        assertThat(voter.find(shared.id(), code)).contains(new Voter(Optional.empty(), Optional.empty()));

        Vote vote = voter.cast(proven, ballot);

        assertThat(voter.cast(proven, ballot)).isEqualTo(vote);
        assertThat(outcome(post(shared.id(), RelayVoter.seal(proven, code, NO))))
                .isEqualTo("422 ALREADY_USED");
        assertThatThrownBy(() -> voter.vote(shared.id(), code, NO)).hasMessage(Relay.Verdict.ALREADY_USED.meaning());
        assertThatThrownBy(() -> voter.vote(shared.id(), Registrar.newCodes(1).get(0), NO))
                .hasMessage(Relay.Verdict.NOT_LISTED.meaning());
    }

    @Test
    void whatIsNoBallotOrNoPollGetsItsReason() {
        Held proposed = node.propose(2);
        assertThat(outcome(post(shared.id(), Bytes.EMPTY))).isEqualTo("422 MALFORMED");
        assertThat(outcome(post(proposed.id(), Bytes.EMPTY))).isEqualTo("422 NOT_OPEN_YET");
        assertThat(outcome(get("relay/polls/" + proposed.id() + "/record.bel"))).isEqualTo("422 NOT_OPEN_YET");
        for (String unknown : List.of("x", "x".repeat(33), "%0A")) {
            assertThat(outcome(post(unknown, Bytes.EMPTY))).isEqualTo("404 UNKNOWN_POLL");
            assertThat(outcome(get("relay/polls/" + unknown + "/record.proof"))).isEqualTo("404 UNKNOWN_POLL");
        }
        for (String credential : List.of("zz", "00".repeat(33))) {
            assertThat(outcome(get("relay/polls/" + shared.id() + "/voters/" + credential)))
                    .isEqualTo("400 MALFORMED");
        }
        assertThat(get("relay/polls").body()).contains(shared.id(), proposed.id());
    }

    @Test
    void anySiteMayAskAboutPollsAndAboutNothingElse() {
        HttpResponse<String> schemas = send(request("relay/v1/contracts").header("origin", "https://other.example"));
        assertThat(schemas.headers().map())
                .containsEntry("access-control-allow-origin", List.of("*"))
                .doesNotContainKeys("set-cookie", "access-control-allow-credentials");
        assertThat(json(schemas).get("contracts")).hasSize(1);
        assertThat(json(get("relay/health/ready")).get("chainId").asString())
                .isEqualTo(node.ledger.chainId().toHex());
        LightClient client = lightClient();
        assertThat(client.verify(bytes("relay/v1/proofs/schemas/poll")))
                .isInstanceOf(VerificationResult.Verified.class);
        assertThat(client.verify(bytes("relay/v1/proofs/state/poll/01")))
                .isInstanceOf(VerificationResult.Verified.class);

        for (String other : List.of("v1/proofs/state/token/00", "v1/proofs/schemas/token", "v1/blocks", "v1/status")) {
            assertThat(outcome(get("relay/" + other))).isEqualTo("404 NOT_FOUND");
            assertThat(outcome(get(other))).isEqualTo("401 NO_STATEMENT");
        }
    }

    @Test
    void theOpenApiDocumentDescribesABallotAsBytesThatNeedNoSignIn() {
        Ledger ledger = node.ledger;
        String token = AccessToken.sign(
                        ledger.chainId(),
                        node.gateway.audience(),
                        Town.id(Town.FAMILY),
                        ledger.now().plusSeconds(300),
                        Town.FAMILY)
                .token();

        JsonNode cast = json(send(request("v1/openapi.json").header("authorization", "Bearer " + token)))
                .get("paths")
                .get("/relay/polls/{poll}/ballots")
                .get("post");

        assertThat(cast.get("security")).isEmpty();
        assertThat(cast.get("requestBody").get("content").propertyNames()).containsExactly("application/octet-stream");
    }

    @Test
    void pagesMayCallTheOtherRelaysAndNoOtherSite() {
        String other = PollingNode.OTHER_RELAY + "/relay";
        assertThat(json(get("relay/others")).get("relays").get(0).asString()).isEqualTo(other);
        assertThat(get("").headers().firstValue("content-security-policy").orElseThrow())
                .contains("connect-src 'self' " + other + "/;");
    }

    @Test
    void aVoterGetsThroughAFloodFromTheSameAddress() throws Exception {
        String code = nextCode();
        byte[] forged = RelayVoter.seal(proven, code, NO).toArray();
        forged[40] ^= 1;
        HttpRequest flood = HttpRequest.newBuilder(node.frugal.uri().resolve(ballotsOf(shared.id())))
                .POST(BodyPublishers.ofByteArray(forged))
                .build();
        List<CompletableFuture<HttpResponse<String>>> responses = Stream.generate(
                        () -> http.sendAsync(flood, BodyHandlers.ofString()))
                .limit(120)
                .toList();
        await().pollInterval(Duration.ofMillis(20))
                .atMost(Duration.ofMinutes(1))
                .until(() -> answered("false_signature") >= responses.size());
        int before = node.head(shared).turnout();

        assertThat(voter(node.frugal.uri()).vote(shared.id(), code, YES).number())
                .isEqualTo(before + 1);

        assertThat(responses.stream().map(answer -> outcome(answer.join()))).containsOnly("422 FALSE_SIGNATURE");
    }

    @Test
    void aRelayThatDropsABallotGetsNoBeliefAndTheNextOneIsTried() throws Exception {
        URI dropping = maliciousRelay(path -> path);
        Bytes ballot = RelayVoter.seal(proven, nextCode(), YES);
        int before = node.head(shared).turnout();

        assertThatThrownBy(() -> voter(dropping).cast(proven, ballot))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("no relay proves");

        assertThat(voter(dropping, node.gateway.uri()).cast(proven, ballot).number())
                .isEqualTo(before + 1);
    }

    @Test
    void aTrueProofOfAnotherVoterPollOrLedgerDoesNotPass() throws Exception {
        String code = nextCode();
        voter(node.gateway.uri()).vote(shared.id(), code, YES);
        String credential =
                Registrar.of(shared.id(), List.of(code)).credentials().get(0).toHex();
        String otherPoll = node.propose(2).id();
        RelayVoter deceived = voter(maliciousRelay(path -> path.replaceFirst("/voters/\\w+", "/voters/" + credential)
                .replace(shared.id() + "/record", otherPoll + "/record")));

        assertThatThrownBy(() -> deceived.cast(proven, RelayVoter.seal(proven, nextCode(), YES)))
                .hasMessageContaining("a proof for different rows");
        assertThatThrownBy(() -> deceived.prove(shared.id())).hasMessageContaining("a proof for different rows");
        assertThatThrownBy(() -> voter(maliciousRelay(path -> "/relay/others")).prove(shared.id()))
                .hasMessageContaining("an invalid proof");
        assertThatThrownBy(() -> RelayVoter.genesis(List.of(node.gateway.uri()), Hash.ZERO))
                .hasMessageContaining("another ledger");
    }

    @Test
    void anUploadContinuesWhereItWasAndSendsNoOtherList() throws Exception {
        Held proposed = node.propose(PollRecords.BATCH_SIZE + 1);
        Town.call(node.ledger, proposed.registrar().calls().get(0));
        Registrar other = Registrar.of(proposed.id(), Registrar.newCodes(2));
        assertThatThrownBy(() -> other.upload(node.ledger, node.ledger.account(Town.FAMILY)))
                .isInstanceOf(LedgerException.class)
                .hasMessageContaining("another list");

        proposed.registrar().upload(node.ledger, node.ledger.account(Town.FAMILY));
        proposed.registrar().upload(node.ledger, node.ledger.account(Town.FAMILY));

        assertThat(node.head(proposed).listed()).isEqualTo(PollRecords.BATCH_SIZE + 1);
    }

    /**
     * A malicious relay that acknowledges and drops every ballot, and serves other requests with the real relay's response for
     * another path.
     */
    private URI maliciousRelay(UnaryOperator<String> insteadOf) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            exchange.getRequestBody().readAllBytes();
            byte[] answer = exchange.getRequestMethod().equals("POST")
                    ? "{\"outcome\":\"RECORDED\"}".getBytes(StandardCharsets.UTF_8)
                    : bytes(insteadOf.apply(exchange.getRequestURI().toString()))
                            .toArray();
            exchange.sendResponseHeaders(200, answer.length);
            exchange.getResponseBody().write(answer);
            exchange.close();
        });
        server.start();
        liars.add(server);
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private double answered(String verdict) {
        return node.ledger.service(Relay.class).orElseThrow().metrics().stream()
                .filter(series -> series.labels().containsValue(verdict))
                .findFirst()
                .orElseThrow()
                .value();
    }

    private static JsonNode json(HttpResponse<String> response) {
        return JsonMapper.shared().readTree(response.body());
    }

    /** The status, and the reason of an error. */
    private static String outcome(HttpResponse<String> response) {
        boolean isProblem = response.headers().allValues("content-type").contains("application/problem+json");
        return response.statusCode()
                + (isProblem ? " " + json(response).get("reason").asString() : "");
    }

    private String nextCode() {
        return shared.codes().get(usedCodes++);
    }

    private LightClient lightClient() {
        return LightClient.of(node.ledger.genesis(), new BftEngine()::finalityVerifier)
                .acceptingOneSigner();
    }

    private RelayVoter voter(URI... gateways) {
        return new RelayVoter(List.of(gateways), lightClient());
    }

    private static String ballotsOf(String poll) {
        return "relay/polls/" + poll + "/ballots";
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(node.gateway.uri().resolve(path));
    }

    private HttpResponse<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), BodyHandlers.ofString()).join();
    }

    private HttpResponse<String> get(String path) {
        return send(request(path));
    }

    private HttpResponse<String> post(String poll, Bytes ballot) {
        return send(request(ballotsOf(poll)).POST(BodyPublishers.ofByteArray(ballot.toArray())));
    }

    private Bytes bytes(String path) {
        return Bytes.wrap(http.sendAsync(request(path).build(), BodyHandlers.ofByteArray())
                .join()
                .body());
    }
}
