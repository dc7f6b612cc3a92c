package org.tallystick.ballot.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.ballot.Relay;
import org.tallystick.ballot.Relay.Verdict;
import org.tallystick.ballot.contract.Poll;
import org.tallystick.ballot.contract.PollRecords;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.internal.routes.Route;
import org.tallystick.gateway.internal.routes.RouteGroup;
import org.tallystick.gateway.internal.routes.RouteWorker;
import org.tallystick.gateway.spi.RouteException;
import org.tallystick.model.Amount;
import org.tallystick.testkit.MockSigner;
import org.tallystick.testkit.node.SoloLedger;
import tools.jackson.databind.json.JsonMapper;

/** The routes of a relay whose ledger has no poll yet, or not even the contract. {@code GatewayRelayIT} has them with polls. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RelayRoutesTest {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final RelayingNode withContract = RelayingNode.of(new SoloLedger().contract(new Poll()));
    private final RelayingNode without = RelayingNode.of(new SoloLedger());

    private record RelayingNode(Ledger ledger, Relay relay, HttpGateway gateway) {
        static RelayingNode of(SoloLedger solo) {
            Ledger ledger = solo.open();
            ledger.ready().join();
            AccountClient account = ledger.account(MockSigner.numbered(1));
            account.call(new TokenContract.Issue("EUR", account.id(), Amount.of(1)))
                    .join(); // proofs need a block
            Relay relay = new Relay(node -> null, List.of(URI.create("https://Other.example:443/ledger/")));
            relay.start(ledger);
            HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).routes(new RelayRoutes(relay));
            gateway.start(ledger);
            return new RelayingNode(ledger, relay, gateway);
        }

        /** Returns the response body, or the status and reason of the error. */
        String send(String method, String target) {
            HttpRequest request = HttpRequest.newBuilder(gateway.uri().resolve("/relay" + target))
                    .method(method, BodyPublishers.noBody())
                    .build();
            HttpResponse<String> response =
                    HTTP.sendAsync(request, BodyHandlers.ofString()).join();
            return response.statusCode() == 200
                    ? response.body()
                    : response.statusCode() + " "
                            + JsonMapper.shared()
                                    .readTree(response.body())
                                    .get("reason")
                                    .asString();
        }

        void close() {
            gateway.close();
            relay.close();
            ledger.close();
        }
    }

    @AfterAll
    void close() {
        withContract.close();
        without.close();
    }

    @Test
    void noRouteNeedsASignInOrABudgetAndNoneReadsTheStateOnAConnectionsThread() {
        List<Route> routes = group().routes();

        assertThat(routes)
                .allMatch(route -> route.servesAll() && route.path().toString().startsWith("/relay/"));
        assertThat(routes)
                .filteredOn(route -> route.isPublic() || route.worker() == RouteWorker.INLINE)
                .extracting(Route::id)
                .containsExactly("listOtherRelays", "getRelayLiveness", "getRelayReadiness");
        assertThat(routes)
                .filteredOn(route -> route.worker() == RouteWorker.PROVIDER)
                .extracting(Route::id)
                .containsExactly("castBallot");
    }

    @Test
    void anySiteMaySendABodyOfAtMostTheLargestBallotEvenToAHiddenLedger() {
        RouteGroup group = group();

        assertThat(group.maxBodyBytes()).isEqualTo(PollRecords.MAX_BALLOT);
        assertThat(group.allowsAnyOrigin()).isTrue();
        assertThat(group.makesLedgerVisible()).isTrue();
        assertThat(group.connectSources()).containsExactly("https://other.example/ledger/relay");
    }

    private RouteGroup group() {
        return RouteGroup.allOf(List.of(new RelayRoutes(withContract.relay())), withContract.ledger(), List.of())
                .get(0);
    }

    /** Any other failure is logged, so an attacker could use it to fill the disk. */
    @ParameterizedTest
    @CsvSource({
        "POST, /polls/Referendum2345/ballots, 404 UNKNOWN_POLL",
        "POST, /polls/LONG/ballots, 404 UNKNOWN_POLL",
        "GET, /polls/Referendum2345/record.bel, 404 UNKNOWN_POLL",
        "GET, /polls/%22%0D%0A/record.bel, 404 UNKNOWN_POLL",
        "GET, /polls/Referendum2345/record.proof, 404 UNKNOWN_POLL",
        "GET, /polls/Referendum2345/voters/00, 404 UNKNOWN_POLL",
        "GET, /polls/Referendum2345/voters/0, 400 MALFORMED",
        "GET, /v1/proofs/state/poll/LONG, 400 MALFORMED",
        "GET, /v1/proofs/state/poll/00?since=-1, 400 MALFORMED",
        "GET, /v1/proofs/schemas/poll?height=1, 400 MALFORMED",
        "GET, /v1/proofs/state/token/00, 404 NOT_FOUND",
        "GET, /v1/proofs/state/poll/..%2Ftoken%2F00, 400 MALFORMED",
        "GET, /v1/proofs/schemas/token, 404 NOT_FOUND"
    })
    void aWrongRequestIsTheClientsFault(String method, String target, String problem) {
        for (RelayingNode node : List.of(withContract, without)) {
            assertThat(node.send(method, target.replace("LONG", "ab".repeat(300))))
                    .isEqualTo(problem);
        }
    }

    @Test
    void noParameterMakesTheNodeFail() {
        List<String> targets = List.of(
                "/polls?after=" + "a".repeat(33),
                "/polls?after=%00%ED%A0%80",
                "/v1/proofs/state/poll/00?since=2147483647",
                "/v1/proofs/state/poll/00",
                "/v1/proofs/epochs",
                "/v1/proofs/schemas/poll");
        for (RelayingNode node : List.of(withContract, without)) {
            assertThat(targets).noneMatch(target -> node.send("GET", target).startsWith("500"));
        }
    }

    @Test
    void itListsPollsOtherRelaysAndNoOtherContract() {
        assertThat(withContract.send("GET", "/v1/contracts"))
                .contains("Propose")
                .doesNotContain("token");
        assertThat(without.send("GET", "/v1/contracts")).isEqualToIgnoringWhitespace("{\"contracts\":[]}");
        assertThat(without.send("GET", "/polls")).isEqualToIgnoringWhitespace("{\"polls\":[]}");
        assertThat(without.send("GET", "/others"))
                .contains("\"https://other.example/ledger/relay\"")
                .contains(without.ledger().governance().checkpoint().toBytes().toHex());
    }

    @ParameterizedTest
    @EnumSource(Verdict.class)
    void onlyARecordedBallotIsASuccessAndOnlyAPassingRejectionAsksToSendAgain(Verdict verdict) {
        String expected = switch (verdict) {
            case RECORDED -> "ok";
            case UNKNOWN_POLL -> "404 UNKNOWN_POLL";
            case BUSY, STOPPED -> "503 " + verdict;
            default -> "422 " + verdict;
        };

        assertThat(outcomeOf(verdict)).isEqualTo(expected);
    }

    private static String outcomeOf(Verdict verdict) {
        try {
            RelayRoutes.toResponse(verdict);
            return "ok";
        } catch (RouteException error) {
            return error.status() + " " + error.reason();
        }
    }
}
