package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AppendOnlyLog;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.consensus.bft.BftEngine;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.store.Content;
import org.tallystick.contract.store.KeyValueContract;
import org.tallystick.contract.store.LogContract;
import org.tallystick.contract.store.LogEntry;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Sha256;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.internal.response.ResponseJson;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.proof.LightClient;
import org.tallystick.proof.LogEntryProof;
import org.tallystick.proof.Proof;
import tools.jackson.databind.JsonNode;

/** Bulk writes, entry proofs and the content of a log's events, with JSON only. */
@Tag("slow")
class GatewayLogTest extends GatewayFixture {
    /** A path would lose parts of this name. */
    private static final String LOG = "a/..//b/";

    private static final String APPENDED = "/v1/streams/events?contract=log&name=Appended&wait=false&from=";

    /** Proofs that a node has made, which the JavaScript client verifies too. {@code -Dvectors.update} records them again. */
    private static final Path VECTORS = Path.of("../../src/test/resources/formats/log-entries.txt");

    @BeforeEach
    void openWithStores() {
        open(Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1).contract(KeyValueContract.ID, 1)));
    }

    /** Has the gateway encode a call, and signs and submits it. Returns the receipt. */
    private JsonNode transact(String path, Map<String, Object> call) {
        return submit(json(post(
                        "/v1/contracts/" + path,
                        Map.of("sender", Town.id(MUNICIPALITY).toString(), "call", call))))
                .get("receipt");
    }

    private JsonNode submit(JsonNode draft) {
        Bytes message = Bytes.fromHex(draft.get("message").asString());
        String signature = MUNICIPALITY.publicKey() + ":"
                + MUNICIPALITY.sign(message.toArray()).toHex();
        return json(post("/v1/transactions", Map.of("body", draft.get("body"), "signatures", List.of(signature))));
    }

    private JsonNode appendAll(List<String> texts) {
        List<?> entries = texts.stream()
                .map(text -> Map.of("content", Map.of("text", text)))
                .toList();
        return transact("log/calls/AppendAll", Map.of("log", LOG, "entries", entries, "nonce", "ab".repeat(16)));
    }

    private Bytes download(String path) {
        return Bytes.wrap(http.sendAsync(request(path).build(), HttpResponse.BodyHandlers.ofByteArray())
                .join()
                .body());
    }

    private List<JsonNode> messages(String path) {
        return get(path)
                .body()
                .lines()
                .filter(line -> line.startsWith("data: "))
                .map(line -> JSON.readTree(line.substring("data: ".length())))
                .toList();
    }

    private HttpResponse<String> draftAppend(String key, String text) {
        Map<String, Object> call = Map.of("log", LOG, "content", Map.of("text", text));
        return post(
                "/v1/contracts/log/calls/Append",
                Map.of("sender", Town.id(MUNICIPALITY).toString(), "idempotencyKey", key, "call", call));
    }

    @Test
    void aCallWithAUsedIdempotencyKeyIsRepeatedOrReverted() {
        JsonNode first = submit(json(draftAppend("order-1", "paid")));
        JsonNode repeat = submit(json(draftAppend("order-1", "paid")));
        JsonNode other = submit(json(draftAppend("order-1", "cancelled")));

        assertThat(first.get("status").asString()).isEqualTo("SUCCEEDED");
        assertThat(repeat.get("status").asString()).isEqualTo("REPEATED");
        assertThat(repeat.at("/receipt/repeatOf")).isEqualTo(first.get("id"));
        assertThat(repeat.at("/receipt/result")).isEqualTo(first.at("/receipt/result"));
        assertThat(other.get("status").asString()).isEqualTo("REVERTED");
        assertThat(other.at("/receipt/revert/name").asString()).isEqualTo("idempotency-key-reused");
        assertThat(draftAppend("", "paid")).satisfies(response -> {
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains("idempotencyKey", "1 to 128 printable ASCII");
        });
    }

    @Test
    void anIdempotencyKeyInTheWrongPlaceIsNotIgnored() {
        String path = "/v1/contracts/log/calls/Append";
        String draft = "{\"sender\":\"%s\",\"call\":{\"log\":\"l\",\"content\":{\"text\":\"a\"}}}"
                .formatted(Town.id(MUNICIPALITY));
        HttpResponse<String> inHeader = send(request(path)
                .header("content-type", "application/json")
                .header("Idempotency-Key", "order-1")
                .POST(HttpRequest.BodyPublishers.ofString(draft)));
        HttpResponse<String> mistyped = post(path, Map.of("idempotency_key", "order-1"));

        assertThat(List.of(inHeader, mistyped)).allSatisfy(response -> {
            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains("idempotencyKey");
        });
    }

    @Test
    void aBatchOfWritesHasAResultForEachAndFollowsOnlyThePredecessorThatItNames() {
        List<?> writes = List.of(
                Map.of("key", "a", "content", Map.of("text", "1")),
                Map.of("key", "a", "content", Map.of("text", "2"), "expectedVersion", 0),
                Map.of("key", "b", "content", Map.of("bytes", "00ff")),
                Map.of("key", "b"));
        String nonce = "01".repeat(16);

        JsonNode first = transact("kv/calls/WriteAll", Map.of("store", "s", "writes", writes, "nonce", nonce));
        JsonNode stray = transact(
                "kv/calls/WriteAll",
                Map.of("store", "s", "writes", writes, "nonce", "02".repeat(16), "after", "03".repeat(32)));
        JsonNode next = transact(
                "kv/calls/WriteAll",
                Map.of(
                        "store",
                        "s",
                        "writes",
                        writes,
                        "nonce",
                        "04".repeat(16),
                        "after",
                        Sha256.hash(Bytes.fromHex(nonce)).toHex()));

        assertThat(first.at("/result/results"))
                .extracting(result -> result.get("_type").asString() + " "
                        + result.get("version").asString())
                .containsExactly("Written 1", "OtherVersion 1", "Written 2", "Written 3");
        assertThat(stray.at("/revert/name").asString()).isEqualTo("OutOfOrder");
        assertThat(next.at("/result/results")).hasSize(writes.size());
    }

    @Test
    void theProofOfAnEntryDisclosesNoNeighbour() throws Exception {
        appendAll(List.of("earlier"));
        assertThat(appendAll(List.of("left", "wanted", "right"))
                        .at("/result/first")
                        .asString())
                .isEqualTo("1");

        Bytes file = download("/v1/proofs/entries/2?since=0&link=1&log=" + LOG);

        LightClient verifier = ledger.trust().lightClient(new BftEngine()::finalityVerifier);
        assertThat(LogEntryProof.read(LOG, 2, file).verify(verifier).text()).isEqualTo("wanted");
        assertThat(Proof.read(file).links()).hasSize(1);
        assertThat(file.toUtf8()).doesNotContain("left", "right");
        assertThat(file.toHex()).doesNotContain("ab".repeat(16));
        assertThat(outcome(get("/v1/proofs/entries/4?log=" + LOG))).isEqualTo("404 NOT_FOUND");
        assertThat(outcome(get("/v1/proofs/entries/0?log=other"))).isEqualTo("404 NOT_FOUND");
        assertThat(List.of("0", "0?log=a*b", "-1?log=a", "x?log=a"))
                .allSatisfy(wrong ->
                        assertThat(outcome(get("/v1/proofs/entries/" + wrong))).isEqualTo("400 MALFORMED"));
    }

    @Test
    void theRecordedProofsOfEntriesAreValid() throws Exception {
        if (System.getProperty("vectors.update") != null) {
            recordVectors();
        }
        Properties vectors = new Properties();
        vectors.load(new StringReader(Files.readString(VECTORS)));
        Genesis genesis = GenesisCodec.decode(Bytes.fromHex(vectors.getProperty("genesis")));
        LightClient verifier =
                LightClient.of(genesis, new BftEngine()::finalityVerifier).acceptingOneSigner();

        for (int index : List.of(0, 1, 3)) {
            Bytes file = Bytes.fromHex(vectors.getProperty("proof." + index));
            LogEntry entry = LogEntryProof.read(LOG, index, file).verify(verifier);
            assertThat(JSON.readTree(ResponseJson.text(entry)))
                    .isEqualTo(JSON.readTree(vectors.getProperty("entry." + index)));
        }
    }

    private void recordVectors() throws IOException {
        AppendOnlyLog log = ledger.log(LOG).as(ledger.account(MUNICIPALITY));
        log.append(Bytes.fromHex("00ff")).join();
        appendAll(List.of("one", "two", "drie én", "four", "five"));
        List<String> lines = new ArrayList<>();
        lines.add("# A genesis, and for three entries of one log the result of the query Get and a proof file.");
        lines.add("genesis = " + GenesisCodec.encode(ledger.genesis()).toHex());
        for (int index : List.of(0, 1, 3)) {
            lines.add("entry." + index + " = "
                    + ResponseJson.text(log.get(index).join().orElseThrow()));
            lines.add(
                    "proof." + index + " = " + log.prove(index).join().toBytes().toHex());
        }
        Files.writeString(VECTORS, String.join("\n", lines) + "\n");
    }

    @Test
    void anEventHasTheContentsOfItsOwnSegment() {
        List<String> full = IntStream.range(0, LogContract.MAX_BATCH_SIZE)
                .mapToObj(number -> number + Town.NASTY)
                .toList();
        String largest = "x".repeat(Content.MAX_BYTES);
        ledger.log(LOG)
                .as(ledger.account(MUNICIPALITY))
                .append(Bytes.fromHex("00ff"))
                .join();
        appendAll(full);
        String last = appendAll(List.of(largest)).get("height").asString();

        List<JsonNode> messages = messages(APPENDED + 1);

        assertThat(messages.get(0).get("contents").toString()).isEqualTo("[{\"bytes\":\"00ff\"}]");
        assertThat(messages.get(1).at("/value/index").asString()).isEqualTo("1");
        assertThat(messages.get(1).get("contents"))
                .extracting(content -> content.get("text").asString())
                .isEqualTo(full);
        assertThat(messages(APPENDED + last).get(0).at("/contents/0/text").asString())
                .isEqualTo(largest);
    }

    @Test
    void aProofNeedsTheScopeOfTheWholeContract() {
        appendAll(List.of("first"));
        String proof = "/v1/proofs/entries/0?log=" + LOG;

        signInAsReaderOf("contracts/log/Appended", Town.key(40));
        assertThat(messages(APPENDED + 1).get(0).at("/contents/0/text").asString())
                .isEqualTo("first");
        assertThat(outcome(get(proof))).isEqualTo("403 MissingRole");

        signInAsReaderOf("contracts/kv", Town.key(41));
        assertThat(outcome(get(APPENDED + 1))).isEqualTo("403 MissingRole");
        assertThat(outcome(get(proof))).isEqualTo("403 MissingRole");

        signInAsReaderOf("contracts/log", Town.key(42));
        assertThat(outcome(get(proof))).isEqualTo("200");
    }

    private void signInAsReaderOf(String scope, PrivateKey key) {
        AccessContract.Holder holder = new AccessContract.Holder("reader", Town.id(key), scope);
        Town.decide(ledger, new AccessContract.Grant(holder, AccessContract.Terms.UNLIMITED));
        signIn(key);
    }
}
