package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.fixtures.Town.FAMILY;
import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.tallystick.api.LedgerAttachments;
import org.tallystick.api.Metrics;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contract.access.AccessContract;
import org.tallystick.contract.accounts.AccountsContract;
import org.tallystick.contract.governance.GovernanceContract;
import org.tallystick.contract.members.MembersContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Grants;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.internal.common.schema.ValueJson;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;
import org.tallystick.model.PublicKey;
import org.tallystick.model.Transaction;

/** No client can starve the others, and all capacity is released. */
@Tag("slow")
@DisabledOnOs(value = OS.MAC, disabledReason = "its only loopback address is 127.0.0.1")
class GatewaySharesTest extends GatewayFixture {
    private static final Duration NEVER = Duration.ofMinutes(10);
    private static final String HOSTILE = "127.6.6.6";
    private static final String STREAM = "GET /v1/streams/blocks HTTP/1.1\nHost: HOST\n\n";
    private static final String GENESIS = "GET /v1/genesis HTTP/1.1\nHost: HOST\n";

    private final List<Socket> sockets = new ArrayList<>();

    @AfterEach
    void hangUp() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        sockets.clear();
    }

    /** Connects from a loopback address, and sends a text as far as the gateway takes it. */
    private Socket from(String address, String text) throws IOException {
        Socket socket = new Socket();
        sockets.add(socket);
        socket.setReceiveBufferSize(4_096);
        socket.setSoTimeout(60_000);
        socket.bind(new InetSocketAddress(InetAddress.getByName(address), 0));
        socket.connect(new InetSocketAddress("127.0.0.1", gateway.uri().getPort()));
        String request = text.replace("HOST", gateway.uri().getAuthority()).replace("\n", "\r\n");
        try {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
        } catch (SocketException cutOff) {
            socket.close();
        }
        return socket;
    }

    private static String statusLeftOpen(Socket socket) throws IOException {
        return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8).substring(9);
    }

    private static String postOf(String path, String headers, int length, String body) {
        return "POST " + path + " HTTP/1.1\nHost: HOST\n" + headers + "Content-Type: application/json\nContent-Length: "
                + length + "\n\n" + body;
    }

    private static String submission(String json) {
        return postOf("/v1/transactions", "", json.length(), json);
    }

    private String signed(AccountId sender, PrivateKey key, int lane, long sequence, Call<?> call) {
        return signed(bodyOf(sender, lane, sequence, call), key);
    }

    private Transaction bodyOf(AccountId sender, int lane, long sequence, Call<?> call) {
        ContractCodec records = ledger.state().codec(call.getClass());
        return Transaction.builder(ledger.chainId(), sender)
                .laneAndSequence(lane, sequence)
                .validUntil(ledger.now().plusSeconds(600))
                .call(records.id(), records.encode(call))
                .build();
    }

    private static String signed(Transaction body, PrivateKey key) {
        Object signature = ValueJson.scalar(
                TransactionCodec.sign(body, List.of(key)).signatures().get(0));
        return JsonText.compact(
                Map.of("body", TransactionCodec.encodeBody(body).toHex(), "signatures", List.of(signature)));
    }

    /** Returns the sum of the gateway's metrics with a name and labels. */
    private long metric(String name, String... labels) {
        return (long) ledger.operations().metrics().series().stream()
                .filter(series -> series.family().equals("tallystick_gateway_" + name))
                .filter(series -> series.labels().values().containsAll(List.of(labels)))
                .mapToDouble(Metrics.Series::value)
                .sum();
    }

    private static void eventually(Callable<Boolean> condition) {
        await().pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(60))
                .until(condition);
    }

    private void assertAllCapacityIsReleased() throws IOException {
        hangUp();
        eventually(() -> metric("places", "anonymous") == 0);
    }

    /** Uses up the budget of the hostile address, which must be small. */
    private void exhaust() throws IOException {
        String junk = "x".repeat(200_000);
        String status = "";
        while (!status.equals("429")) {
            status = status(from(HOSTILE, submission(junk)));
        }
    }

    @Test
    void postsBehindASequenceGapHoldNoPlaceAfterTheClientHasHungUp() throws Exception {
        gateway.limits(new GatewayLimits(20, 100_000, NEVER)).publicScope("client");
        open();
        for (int round = 0; round < 3; round++) {
            for (int i = 0; i < 15; i++) {
                int lane = 15 * round + i;
                from(HOSTILE, submission(signed(Town.id(FAMILY), FAMILY, lane, 1, new Grants.Withdraw(1))));
            }
            int parked = 15 * (round + 1);
            eventually(() -> ledger.operations().metrics().pending() == parked);
            assertAllCapacityIsReleased();
        }
        String next = signed(Town.id(MUNICIPALITY), MUNICIPALITY, 0, 0, Town.grant(1, 1, ""));
        assertThat(status(from(HOSTILE, submission(next)))).isEqualTo("200");
    }

    @Test
    void aClientThatHungUpCanWaitForItsTransactionAgain() throws Exception {
        gateway.publicScope("client");
        open();
        String early = submission(signed(Town.id(FAMILY), FAMILY, 0, 1, new Grants.Withdraw(1)));
        from(HOSTILE, early);
        eventually(() -> ledger.operations().metrics().pending() == 1);
        assertAllCapacityIsReleased();
        Socket again = from(HOSTILE, early);
        post("/v1/transactions", signed(Town.id(FAMILY), FAMILY, 0, 0, new Grants.Withdraw(1)));
        assertThat(status(again)).isEqualTo("200");
    }

    @Test
    void ofManyCopiesOfATransactionWithOtherSignaturesOnlyOneIsFree() throws Exception {
        gateway.limits(new GatewayLimits(100, 1, NEVER)).publicScope("client"); // a budget for ten copies
        open();
        List<PrivateKey> keys = IntStream.range(40, 56).mapToObj(Town::key).toList();
        List<PublicKey> anyOf =
                keys.stream().map(PrivateKey::publicKey).sorted().toList();
        Call<?> change = new AccountsContract.ChangeKeys(new AccountsContract.Keys(anyOf, 1, List.of()));
        ledger.account(FAMILY).call(change).join();
        int lane = 9;
        Transaction parked = bodyOf(Town.id(FAMILY), lane, 1, new Grants.Withdraw(1));
        List<Socket> copies = new ArrayList<>();
        for (PrivateKey key : keys) {
            copies.add(from(HOSTILE, submission(signed(parked, key))));
        }
        eventually(() -> ledger.operations().metrics().pending() == 1);

        post("/v1/transactions", signed(Town.id(FAMILY), keys.get(0), lane, 0, new Grants.Withdraw(1)));
        for (Socket copy : copies) {
            status(copy);
        }

        String cheap = "GET /v1/accounts/" + Town.id(FAMILY) + "/lanes/0 HTTP/1.1\nHost: HOST\n\n";
        String status = "";
        for (int attempt = 0; attempt < 5 && !status.equals("429"); attempt++) { // a little budget may be back
            status = status(from(HOSTILE, cheap));
        }
        assertThat(status).isEqualTo("429");
    }

    @Test
    void aPostWithoutAKeyIsRejectedOnItsHeadAndGetsNoMemory() throws Exception {
        gateway.limits(new GatewayLimits(1_000, 100_000, NEVER));
        open();
        for (int i = 0; i < 200; i++) {
            Socket unfinished = from(HOSTILE, postOf("/v1/transactions", "", 290_000, "x".repeat(200_000)));
            assertThat(statusLeftOpen(unfinished)).isEqualTo("401");
        }
        Socket toAFile = from(HOSTILE, postOf("/tallystick.js", "", 290_000, "x".repeat(200_000)));
        assertThat(statusLeftOpen(toAFile)).isEqualTo("405");
        assertThat(metric("places", "bytes")).isZero();
        assertThat(status(from(HOSTILE, postOf("/v1/transactions", "Expect: 100-continue\n", 290_000, ""))))
                .isEqualTo("401");
        assertThat(status(from(HOSTILE, "GET /tallystick.js HTTP/1.1\nHost: HOST\n\n")))
                .isEqualTo("200");
        assertAllCapacityIsReleased();
    }

    @Test
    void unfinishedPostsInAPublicScopeGiveWayToOthers() throws Exception {
        gateway.limits(new GatewayLimits(1_000, 100_000, NEVER)).publicScope("client");
        open();
        for (int i = 0; i < 170; i++) {
            from("127.6." + i + ".1", postOf("/v1/transactions", "", 290_000, "x".repeat(200_000)));
        }
        eventually(() -> metric("displaced_total", "bytes") + metric("refusals_total", "BUSY") > 0);
        assertThat(status(from(HOSTILE, "GET /tallystick.js HTTP/1.1\nHost: HOST\n\n")))
                .isEqualTo("200");
        assertThat(outcome(post("/v1/transactions", " ".repeat(290_000)))).isEqualTo("400 MALFORMED");
        assertThat(metric("places", "bytes")).isLessThanOrEqualTo(metric("capacity", "bytes"));
        assertThat(ledger.health().describe()).contains("bytes of the gateway were in use");
        assertThat(get("/metrics").body()).contains("tallystick_gateway_places{resource=\"bytes\",tier=\"anonymous\"}");
        assertAllCapacityIsReleased();
    }

    @Test
    void noWayOfEndingAStreamLosesItsPlace() throws Exception {
        gateway.limits(new GatewayLimits(10, 100_000, NEVER)).publicScope("");
        open();
        String head = STREAM.replace("GET", "HEAD");
        for (String request : List.of(head, head + STREAM, head + head, STREAM + STREAM, STREAM + "GET /", STREAM)) {
            assertThat(status(from(HOSTILE, request))).as(request).isEqualTo("200");
            assertAllCapacityIsReleased();
        }
        assertThat(statusLeftOpen(from(HOSTILE, head))).isEqualTo("200");
        assertThat(metric("places", "streams")).isZero();
        from(HOSTILE, STREAM + "x".repeat(2_000_000));
        assertAllCapacityIsReleased();
    }

    @Test
    void whenAllStreamsAreTakenANetworkGivesOneToAGovernorAndOneToAnotherNetwork() throws Exception {
        gateway.limits(new GatewayLimits(20, 100_000, NEVER)).publicScope("");
        open();
        for (int i = 1; i <= 10; i++) {
            assertThat(statusLeftOpen(from("127.6.6." + i, STREAM))).isEqualTo("200");
        }
        assertThat(status(from("127.6.6.11", STREAM))).isEqualTo("503");
        assertThat(statusLeftOpen(from("127.7.0.1", STREAM))).isEqualTo("200");
        assertThat(statusLeftOpen(from(HOSTILE, STREAM.replace("\n\n", "\nAuthorization: Bearer " + token + "\n\n"))))
                .isEqualTo("200");
        assertThat(metric("displaced_total", "streams", "anonymous")).isEqualTo(2);
        assertThat(metric("places", "streams", "reserved")).isEqualTo(1);
    }

    @Test
    void theGuestsOfAnOrganisationUseItsShare() throws Exception {
        gateway.limits(new GatewayLimits(10, 100_000, NEVER));
        open(Town.node(directory, Genesis.Builder::closedNetwork));
        PrivateKey sponsor = Town.key(20);
        PrivateKey auditor = Town.key(30);
        Town.decide(
                ledger,
                new MembersContract.AdmitOrganisation("delft"),
                new MembersContract.AdmitAccount("delft", Town.id(sponsor)),
                new AccessContract.Grant(
                        new AccessContract.Holder(AccessContract.ROOT, Town.id(sponsor), ""),
                        AccessContract.Terms.UNLIMITED),
                invitation(sponsor),
                invitation(auditor));
        for (int guest = 21; guest <= 25; guest++) {
            ledger.account(sponsor).call(invitation(Town.key(guest))).join();
            assertThat(statusLeftOpen(from(HOSTILE, streamOf(Town.key(guest))))).isEqualTo("200");
        }

        assertThat(statusLeftOpen(from(HOSTILE, streamOf(auditor))))
                .as("a guest of the governors")
                .isEqualTo("200");
        assertThat(statusLeftOpen(from(HOSTILE, streamOf(sponsor))))
                .as("no second share")
                .isEqualTo("503");
    }

    private static AccessContract.GrantToGuest invitation(PrivateKey guest) {
        return new AccessContract.GrantToGuest(
                new AccessContract.Holder(HttpGateway.ROLE, Town.id(guest), ""), AccessContract.Terms.UNLIMITED);
    }

    private String streamOf(PrivateKey key) {
        String statement = statement(gateway.audience(), Town.id(key), 300, key);
        return STREAM.replace("\n\n", "\nAuthorization: Bearer " + statement + "\n\n");
    }

    @Test
    void theAccountsOfAnOrganisationHaveOneShareAndItsStopperHasReservedCapacity() throws Exception {
        gateway.limits(new GatewayLimits(10, 100_000, NEVER)).publicScope("");
        open(Town.node(directory, Genesis.Builder::closedNetwork));
        List<Call<?>> calls = new ArrayList<>(List.of(new MembersContract.AdmitOrganisation("delft")));
        for (int account = 20; account <= 26; account++) {
            calls.add(new MembersContract.AdmitAccount("delft", Town.id(Town.key(account))));
        }
        calls.add(new MembersContract.AdmitAccount("Town hall", Town.id(FAMILY)));
        calls.add(new AccessContract.Grant(
                new AccessContract.Holder(AccessContract.STOPPER, Town.id(Town.key(26)), "delft"),
                AccessContract.Terms.UNLIMITED));
        Town.decide(ledger, calls.toArray(Call<?>[]::new));
        for (int account = 20; account < 25; account++) {
            assertThat(statusLeftOpen(from("127." + account + ".0.1", streamOf(Town.key(account)))))
                    .isEqualTo("200");
        }
        assertThat(status(from("127.25.0.1", streamOf(Town.key(25))))).isEqualTo("503");
        assertThat(Stream.of(FAMILY, Town.key(26), Town.key(99)))
                .as("another organisation, the stopper, and an account that is not admitted")
                .allSatisfy(key ->
                        assertThat(statusLeftOpen(from(HOSTILE, streamOf(key)))).isEqualTo("200"));
        assertThat(Stream.of("member", "reserved", "anonymous").map(tier -> metric("places", "streams", tier)))
                .containsExactly(3L, 1L, 1L);
    }

    @Test
    void waitingRequestsOnAllConnectionsLetAGovernorAndAProbeInFromTheSameAddress() throws Exception {
        gateway.limits(new GatewayLimits(10, 100_000, NEVER)).publicScope("client");
        open();
        for (int lane = 0; lane < 10; lane++) {
            from("127.0.0.1", submission(signed(Town.id(FAMILY), FAMILY, lane, 1, new Grants.Withdraw(1))));
        }
        eventually(() -> ledger.operations().metrics().pending() == 10);
        assertThat(outcome(get("/v1/status"))).isEqualTo("200");
        assertThat(status(from("127.0.0.1", "GET /health/ready HTTP/1.1\nHost: HOST\n\n")))
                .isEqualTo("200");
    }

    @Test
    void withoutMembersAStopperGainsNoCapacityFromSubScopes() {
        open();
        AccountId stopper = Town.id(FAMILY);
        AccessContract.Holder role = new AccessContract.Holder(AccessContract.STOPPER, stopper, "delft");
        Town.decide(ledger, new AccessContract.Grant(role, AccessContract.Terms.UNLIMITED));
        ContractCodec access = ledger.state().codec(AccessContract.Resume.class);

        assertThat(List.of("delft", "delft/1", "delft/2"))
                .map(name -> new AccessContract.Resume(new AccessContract.Veto("grants", name)))
                .map(call -> Transaction.builder(ledger.chainId(), stopper)
                        .laneAndSequence(0, 0)
                        .validUntil(ledger.now())
                        .call(access.id(), access.encode(call))
                        .build())
                .map(body -> ledger.state().payerOf(body).isReserved())
                .containsExactly(true, false, false);
    }

    @Test
    void aStopperCannotMakeEveryReaderSignInAgain() {
        open();
        AccessContract.Holder role = new AccessContract.Holder(AccessContract.STOPPER, Town.id(FAMILY), "delft");
        Town.decide(ledger, new AccessContract.Grant(role, AccessContract.Terms.UNLIMITED));
        long granted = ledger.state().permissionsHeight();
        AccessContract.Veto veto = new AccessContract.Veto("grants", "delft");
        AccessContract.Halt halt =
                new AccessContract.Halt("", "leak", ledger.head().timestamp().plusSeconds(3_600));

        ledger.account(FAMILY).call(new AccessContract.Stop(veto, halt)).join();
        ledger.account(FAMILY).call(new AccessContract.Resume(veto)).join();
        assertThat(ledger.state().permissionsHeight()).isPositive().isEqualTo(granted);

        Town.decide(ledger, new AccessContract.Revoke(role));
        assertThat(ledger.state().permissionsHeight()).isGreaterThan(granted);
    }

    @Test
    void anAddressWithoutBudgetStillLetsAGovernorSignInAndUrgentCallsThrough() throws Exception {
        gateway.limits(new GatewayLimits(100, 1, NEVER)).publicScope("client");
        open();
        AccountId stopper = Town.id(FAMILY);
        AccessContract.Holder role = new AccessContract.Holder(AccessContract.STOPPER, stopper, "Town hall");
        Town.decide(ledger, new AccessContract.Grant(role, AccessContract.Terms.UNLIMITED));
        Call<?> stop = new AccessContract.Stop(
                new AccessContract.Veto("grants", "Town hall"),
                new AccessContract.Halt("", "leak", ledger.head().timestamp().plusSeconds(3_600)));
        Call<?> proposal =
                new GovernanceContract.Propose(ledger.governance().proposal(new AccessContract.Revoke(role)));
        exhaust();

        assertThat(status(from(HOSTILE, submission(signed(stopper, FAMILY, 9, 0, stop)))))
                .isEqualTo("200");
        assertThat(status(from(HOSTILE, submission(signed(Town.id(MUNICIPALITY), MUNICIPALITY, 9, 0, proposal)))))
                .isEqualTo("200");
        assertThat(status(from(HOSTILE, GENESIS + "Authorization: Bearer " + token + "\n\n")))
                .isEqualTo("200");
        assertThat(status(from(HOSTILE, "GET /tallystick.js HTTP/1.1\nHost: HOST\n\n")))
                .isEqualTo("200");
    }

    @Test
    void aMemberIsNeverRateLimitedForReadsButAFreshKeyIs() throws Exception {
        gateway.limits(new GatewayLimits(100, 1, NEVER)).publicScope(""); // a budget for fifty requests
        open();
        for (int read = 0; read < 200; read++) {
            assertThat(outcome(get("/v1/blocks/0"))).isEqualTo("200");
        }

        String last = "200";
        for (int key = 100; key < 200 && last.equals("200"); key++) {
            signIn(Town.key(key));
            last = outcome(get("/v1/blocks/0"));
        }
        assertThat(last).isEqualTo("429 TOO_MANY_REQUESTS");
    }

    @Test
    void aMemberPaysForRepeatingATransactionThatAnotherRequestWaitsFor() throws Exception {
        gateway.limits(new GatewayLimits(100, 1, NEVER)).publicScope("client");
        open();
        String parked = signed(Town.id(FAMILY), FAMILY, 0, 1, new Grants.Withdraw(1));
        from(HOSTILE, submission(parked));
        eventually(() -> ledger.operations().metrics().pending() == 1);

        String last = "202";
        for (int repeat = 0; repeat < 200 && last.equals("202"); repeat++) {
            last = outcome(post("/v1/transactions", parked));
        }
        assertThat(last).isEqualTo("429 TOO_MANY_REQUESTS");
    }

    @Test
    void aForgedUrgentCallGainsNothing() throws Exception {
        gateway.limits(new GatewayLimits(100, 1, NEVER)).publicScope("client");
        open();
        Call<?> proposal = new GovernanceContract.Propose(ledger.governance().proposal(Town.grant(1, 1, "")));
        String forged = submission(signed(Town.id(MUNICIPALITY), FAMILY, 0, 0, proposal));
        exhaust();
        eventually(() -> status(from(HOSTILE, forged)).equals("429"));
    }

    @Test
    void clientsOfATrustedProxyHaveTheirOwnSharesAndForgedHeadersGainNothing() throws Exception {
        gateway.limits(new GatewayLimits(10, 100_000, NEVER)).publicScope("").trustedProxy("127.0.0.1");
        open();
        String forwarded = STREAM.replace("\n\n", "\nX-Forwarded-For: %s\n\n"); // each client may have one stream
        assertThat(statusLeftOpen(from("127.0.0.1", forwarded.formatted("192.0.2.1"))))
                .isEqualTo("200");
        assertThat(statusLeftOpen(from("127.0.0.1", forwarded.formatted("192.0.2.2"))))
                .isEqualTo("200");
        assertThat(status(from("127.0.0.1", forwarded.formatted("192.0.2.3, 192.0.2.1"))))
                .isEqualTo("503");
        assertThat(statusLeftOpen(from(HOSTILE, forwarded.formatted("192.0.2.4"))))
                .isEqualTo("200");
        assertThat(status(from(HOSTILE, forwarded.formatted("192.0.2.5")))).isEqualTo("503");
    }

    @Test
    void aCustodianThatStallsOneNetworksRequestDelaysNoOtherReaderOfPersonalData() throws Exception {
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<Void> answered = new CompletableFuture<>();
        InvocationHandler stallsForTheFamily = (proxy, method, arguments) -> {
            if (method.getName().equals("about") && arguments[0].equals(Town.id(FAMILY))) {
                asked.complete(null);
                answered.join();
            } else if (method.isDefault()) {
                return InvocationHandler.invokeDefault(proxy, method, arguments);
            }
            return method.getReturnType() == List.class ? List.of() : null;
        };
        LedgerAttachments attachments = (LedgerAttachments) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {LedgerAttachments.class}, stallsForTheFamily);
        gateway.limits(new GatewayLimits(1_000, 100_000, NEVER)).publicScope("personal");
        open(Town.node(directory).service(attachments));
        try {
            Socket stalled = from(HOSTILE, streamOf(FAMILY).replace("/v1/streams/blocks", "/v1/me"));
            asked.join();

            assertThat(status(from("127.7.0.1", streamOf(Town.key(99)).replace("/v1/streams/blocks", "/v1/me"))))
                    .isEqualTo("200");
            assertThat(status(from("127.6.6.7", streamOf(Town.key(98)).replace("/v1/streams/blocks", "/v1/me"))))
                    .as("in the same network")
                    .isEqualTo("200");
            assertThat(outcome(get("/v1/me"))).isEqualTo("200");
            assertThat(stalled.getInputStream().available()).isZero();
        } finally {
            answered.complete(null);
        }
    }

    @Test
    void slowFileReadersAndPendingApplicationCallsLeaveCapacity() throws Exception {
        URL large = Files.writeString(directory.resolve("large"), "x".repeat(2 << 20))
                .toUri()
                .toURL();
        CompletableFuture<Bytes> finished = new CompletableFuture<>();
        gateway.limits(new GatewayLimits(1_000, 100_000, NEVER))
                .publicScope("client")
                .application(new WebApplication() {
                    @Override
                    public Map<String, URL> files() {
                        return Map.of("large.csv", large);
                    }

                    @Override
                    public CompletableFuture<Bytes> call(String operation, SignedInCaller caller, Bytes json) {
                        return operation.equals("slow") ? finished : CompletableFuture.completedFuture(Bytes.EMPTY);
                    }
                });
        open();
        for (int i = 0; i < 40; i++) {
            assertThat(statusLeftOpen(from(HOSTILE, "GET /app/large.csv HTTP/1.1\nHost: HOST\n\n")))
                    .isEqualTo("200");
        }
        Socket reading = from(HOSTILE, "GET /app/large.csv HTTP/1.1\nHost: HOST\nConnection: close\n\n");
        assertThat(reading.getInputStream().readAllBytes().length).isGreaterThan(2 << 20);

        String nonMember =
                "Authorization: Bearer " + statement(gateway.audience(), Town.id(FAMILY), 300, FAMILY) + "\n";
        String slow = postOf("/app/slow", nonMember, 3 << 20, "1".repeat(3 << 20));
        for (int i = 0; i < 5; i++) {
            from(HOSTILE, slow);
        }
        eventually(() -> metric("refusals_total", "BUSY") == 1);
        assertAllCapacityIsReleased();
        assertThat(status(from(HOSTILE, slow))).as("hanging up frees nothing").isEqualTo("503");
        assertThat(status(from("127.7.0.1", slow.replace("slow", "fast")))).isEqualTo("200");
        finished.complete(Bytes.EMPTY);
        assertThat(status(from(HOSTILE, slow))).isEqualTo("200");
    }
}
