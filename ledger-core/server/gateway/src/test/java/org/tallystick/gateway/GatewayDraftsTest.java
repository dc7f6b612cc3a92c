package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.FOUNDATION;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.contract.members.QuotaRecords;
import org.tallystick.contract.store.LogContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.AdjustableClock;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Bytes;
import org.tallystick.model.Parameters;
import tools.jackson.databind.JsonNode;

/** Concurrent drafts of one sender: each is a transaction of its own, and needs no lane. */
@Tag("slow")
class GatewayDraftsTest extends GatewayFixture {
    private static final String APPEND = "/v1/contracts/log/calls/Append";
    private static final int LANES = 256;

    private final HttpGateway other = HttpGateway.listen("127.0.0.1", 0).limits(GENEROUS);
    private PrivateKey sender = MUNICIPALITY;

    private void openTwoGateways() {
        gateway.publicScope("client");
        Parameters parameters = Parameters.DEFAULT.toBuilder().maxLanes(LANES).build();
        open(Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1).parameters(parameters))
                .service(other.publicScope("client")));
        token = null;
    }

    private CompletableFuture<HttpResponse<String>> postTo(HttpGateway target, String path, Object body) {
        HttpRequest.Builder request = target.equals(gateway)
                ? request(path)
                : HttpRequest.newBuilder(target.uri().resolve(path));
        request.header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)));
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    private Map<String, Object> append(String text) {
        return new HashMap<>(Map.of(
                "sender", Town.id(sender).toString(), "call", Map.of("log", "l", "content", Map.of("text", text))));
    }

    private JsonNode draft(HttpGateway target) {
        return json(postTo(target, APPEND, append("same")).join());
    }

    private CompletableFuture<HttpResponse<String>> submit(HttpGateway target, JsonNode draft) {
        Bytes signature =
                sender.sign(Bytes.fromHex(draft.get("message").asString()).toArray());
        List<String> signatures = List.of(sender.publicKey() + ":" + signature.toHex());
        return postTo(target, "/v1/transactions", Map.of("body", draft.get("body"), "signatures", signatures));
    }

    private static <T> List<T> all(int count, IntFunction<CompletableFuture<T>> start) {
        return IntStream.range(0, count).mapToObj(start).toList().stream()
                .map(CompletableFuture::join)
                .toList();
    }

    private List<JsonNode> drafts(int count, String path, IntFunction<Object> body) {
        return all(count, index -> postTo(gateway, path, body.apply(index)).thenApply(GatewayFixture::json));
    }

    private void assertAllSucceed(List<JsonNode> drafts) {
        assertThat(all(drafts.size(), index -> submit(gateway, drafts.get(index))))
                .allSatisfy(response -> assertThat(response.body()).contains("\"status\":\"SUCCEEDED\""));
    }

    private void appendOneByOne(int count, HttpGateway submitTo) {
        for (int i = 0; i < count; i++) {
            assertThat(submit(submitTo, draft(gateway)).join().body()).contains("SUCCEEDED");
        }
    }

    private long entries() {
        return ledger.log("l").size().join();
    }

    private long lanesUsed() {
        return IntStream.range(0, LANES)
                .filter(lane ->
                        ledger.state().nextSequence(Town.id(sender), lane).join() > 0)
                .count();
    }

    @Test
    void aDraftRunsWhileLedgerTimeIsAheadOfTheClock() {
        AdjustableClock clock = new AdjustableClock();
        gateway.publicScope("client");
        open(Town.node(directory, genesis -> genesis.contract(LogContract.ID, 1))
                .clock(clock));
        token = null;
        clock.setAhead(Duration.ofDays(30));
        appendOneByOne(1, gateway);
        clock.setAhead(Duration.ZERO);

        appendOneByOne(2, gateway);

        assertThat(ledger.now()).isAfter(clock.instant().plus(Duration.ofDays(29)));
        assertThat(entries()).isEqualTo(3);
    }

    @Test
    void equalAndDifferentAppendsEachMakeAnEntry() {
        openTwoGateways();

        assertAllSucceed(drafts(2, APPEND, index -> append("same")));
        assertAllSucceed(drafts(200, APPEND, index -> append("entry " + index)));
        Map<String, Object> part = Map.of(
                "contract", "log", "name", "Append", "value", append("same").get("call"));
        assertAllSucceed(drafts(
                8, "/v1/batches", index -> Map.of("sender", Town.id(sender).toString(), "calls", List.of(part))));

        assertThat(entries()).isEqualTo(210);
        assertThat(lanesUsed()).isEqualTo(200);
    }

    @Test
    void equalDraftsForOneLaneDifferAndOthersAvoidThatLane() {
        openTwoGateways();
        Map<String, Object> inLane = append("same");
        inLane.put("lane", 0);

        List<JsonNode> drafts = drafts(100, APPEND, index -> inLane);

        assertThat(drafts).extracting(draft -> draft.get("id")).doesNotHaveDuplicates();
        assertAllSucceed(List.of(drafts.get(0), draft(gateway)));
        assertThat(outcome(submit(gateway, drafts.get(1)).join())).isEqualTo("422 SEQUENCE_USED");
    }

    @Test
    void clientsThatEncodeForThemselvesGetDifferentValues() {
        openTwoGateways();
        String path = "/v1/accounts/" + Town.id(sender) + "/lanes/0";

        assertThat(IntStream.range(0, 20).mapToObj(i -> json(get(path)).get("resourceLimit")))
                .doesNotHaveDuplicates();
    }

    @Test
    void aCollisionBetweenGatewaysIsARefusalAndANewDraftSucceeds() {
        openTwoGateways();
        JsonNode winner = draft(gateway);
        JsonNode loser = draft(other);

        JsonNode first = json(submit(gateway, winner).join());

        assertThat(outcome(submit(other, loser).join())).isEqualTo("422 SEQUENCE_USED");
        assertThat(json(submit(other, winner).join())).isEqualTo(first);
        assertThat(entries()).isEqualTo(1);
        assertThat(submit(other, draft(other)).join().body()).contains("SUCCEEDED");
        assertThat(entries()).isEqualTo(2);
    }

    /** Follows the guide's table. */
    private CompletableFuture<JsonNode> submitUntilFinal(HttpGateway target, JsonNode draft) {
        return submit(target, draft).thenCompose(response -> switch (outcome(response)) {
            case "200" -> CompletableFuture.completedFuture(json(response));
            case "409 SEQUENCE_TAKEN" -> submitUntilFinal(target, draft);
            case "422 SEQUENCE_USED", "409 DROPPED" -> appendUntilFinal(target);
            default -> throw new AssertionError(response.body());
        });
    }

    private CompletableFuture<JsonNode> appendUntilFinal(HttpGateway target) {
        return postTo(target, APPEND, append("same")).thenCompose(draft -> submitUntilFinal(target, json(draft)));
    }

    @Test
    void equalAppendsThroughTwoGatewaysThatAreRetriedEachMakeOneEntry() {
        openTwoGateways();

        List<JsonNode> results = all(16, index -> appendUntilFinal(index % 2 == 0 ? gateway : other));

        assertThat(results).extracting(result -> result.at("/receipt/result")).doesNotHaveDuplicates();
        assertThat(entries()).isEqualTo(16);
    }

    @Test
    void aSenderThatWaitsUsesOneLaneWhereverItSubmitsAndWhateverFails() {
        openTwoGateways();
        Map<String, Object> invalid = append("same");
        invalid.put("idempotencyKey", "");

        appendOneByOne(3, gateway);
        assertThat(outcome(post(APPEND, invalid))).isEqualTo("400 MALFORMED");
        JsonNode draft = draft(gateway);
        sender = FAMILY;
        assertThat(outcome(submit(gateway, draft).join())).isEqualTo("422 WRONG_SIGNERS");
        sender = MUNICIPALITY;
        appendOneByOne(3, other);

        assertThat(lanesUsed()).isEqualTo(1);
    }

    @Test
    void draftsThatAreNeverSubmittedBlockNobody() {
        openTwoGateways();
        drafts(LANES + 20, APPEND, index -> append("abandoned"));

        appendOneByOne(3, gateway);
        assertThat(lanesUsed()).isEqualTo(1);
        assertAllSucceed(drafts(8, APPEND, index -> append("same")));
    }

    @Test
    void theDraftsOfOthersNeitherDisplaceThoseOfASignedInSenderNorMakeItOpenLanes() {
        openTwoGateways();
        drafts(100, APPEND, index -> append("abandoned"));
        signIn(sender);
        JsonNode early = draft(gateway);
        token = null;
        drafts(LANES, APPEND, index -> append("abandoned"));
        signIn(sender);

        assertAllSucceed(List.of(early, draft(gateway)));

        assertThat(List.of(0, 1))
                .allMatch(lane ->
                        ledger.state().nextSequence(Town.id(sender), lane).join() == 1);
    }

    @Test
    void equalDraftsThatARelayAsksForEachMakeAnEntry() {
        openTwoGateways();
        signIn(FOUNDATION);

        assertAllSucceed(drafts(8, APPEND, index -> append("same")));

        assertThat(entries()).isEqualTo(8);
    }

    @Test
    void anAbandonedDraftDoesNotBlockASenderThatHasNoQuotaForAnotherLane() {
        open(Town.node(directory, genesis -> genesis.closedNetwork().contract(LogContract.ID, 1)));
        Town.decide(
                ledger,
                new MembersContract.AdmitOrganisation("Shop"),
                new MembersContract.AdmitAccount("Shop", Town.id(FAMILY)));
        sender = FAMILY;
        appendOneByOne(1, gateway);
        Town.decide(ledger, new QuotaRecords.SetQuota("Shop", Optional.of(new QuotaRecords.Quota(1 << 20, 1))));

        draft(gateway);

        assertThat(outcome(submit(gateway, draft(gateway)).join())).isEqualTo("200");
    }

    @Test
    void equalDraftsDifferOnALedgerWithFees() {
        open(GatewayFeesTest.nodeWithFees(directory));
        String path = "/v1/contracts/token/calls/Issue";
        String account = Town.id(sender).toString();
        Object call = Map.of("symbol", "EUR", "to", account, "amount", "1");

        List<JsonNode> spread = drafts(4, path, index -> Map.of("sender", account, "call", call));
        List<JsonNode> inLane = drafts(50, path, index -> Map.of("sender", account, "lane", 9, "call", call));

        assertThat(inLane).extracting(draft -> draft.get("id")).doesNotHaveDuplicates();
        assertAllSucceed(spread);
        assertThat(lanesUsed()).isEqualTo(4);
    }
}
