package org.tallystick.examples.towns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.examples.towns.TwoTowns.euros;
import static org.tallystick.examples.towns.TwoTowns.idOf;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.bridge.BridgeContract;
import org.tallystick.model.AccountId;
import org.tallystick.model.Amount;
import org.tallystick.model.Bytes;
import org.tallystick.model.Hash;
import org.tallystick.node.Setting;

/** Two hosts with three ledgers, over real sockets and on a real disk. */
class TwoTownsIT {
    private final HttpClient http = HttpClient.newHttpClient();

    @TempDir
    private Path directory;

    @Test
    @Timeout(600)
    void aPassOfDelftIsHonouredInGouda() throws Exception {
        Map<Setting, String> withHttp = Map.of(Setting.GATEWAY_LISTEN, "127.0.0.1:0", Setting.GATEWAY_PUBLIC, "all");
        try (TownPair towns = new TownPair(directory, withHttp)) {
            towns.createLedgers();
            List<String> outputLines = new ArrayList<>();
            TwoTowns scenario = new TwoTowns(towns, outputLines::add);

            scenario.runScenario();

            assertThat(String.join("\n", outputLines))
                    .containsSubsequence(
                            "80 euros in Delft reverts with AmountBelowZero",
                            "19 more in Gouda reverts with AmountBelowZero",
                            "ticket in Delft reverts with AmountBelowZero",
                            "again reverts with AlreadyAccepted",
                            "3,000 euros reverts with ProofRejected: The proof was rejected: a signature or hash",
                            "follows it to epoch 1",
                            "it does not begin with the trusted validators",
                            "Delft owes nothing");
            assertThat(towns.gouda.settlement().operations().metrics().series())
                    .extracting(Metrics.Series::family)
                    .contains("tallystick_bridge_delivered_total");
            carryByHandAndThenResume(towns, scenario);
            assertNeverSeen(idOf(scenario.anna), towns.delft.own(), towns.gouda.settlement(), towns.gouda.own());
            assertNeverSeen(scenario.museum, towns.gouda.own(), towns.delft.settlement());
            await("idle relays have no thread")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> Thread.getAllStackTraces().keySet().stream()
                            .noneMatch(thread -> thread.getName().startsWith("tallystick-bridge")));
        }
    }

    /** While Delft's relay is off, one event travels as JSON. The relay then skips that one, and carries the other. */
    private void carryByHandAndThenResume(TownPair towns, TwoTowns scenario) throws Exception {
        Map<String, String> settings = towns.delft.host.configuration(TownHost.SETTLEMENT);
        Map<String, String> withoutRelay = new HashMap<>(settings);
        withoutRelay.remove("bridges");
        towns.delft.host.configure(TownHost.SETTLEMENT, withoutRelay);
        towns.delft.settlement().ready().get();
        scenario.reserve(euros(1));
        Hash transaction = towns.delft
                .own()
                .account(scenario.anna)
                .callForOutcome(new CityPass.Reserve(idOf(scenario.ticket), euros(2)))
                .get()
                .receiptOrThrow()
                .transactionId();

        submitOverHttp(towns, scenario, transaction, euros(2));
        TwoTowns.await(towns.gouda.own(), new CityPass.TicketOf(idOf(scenario.ticket)), euros(25));
        towns.delft.host.configure(TownHost.SETTLEMENT, settings);

        TwoTowns.await(towns.gouda.own(), new CityPass.TicketOf(idOf(scenario.ticket)), euros(26));
    }

    private void submitOverHttp(TownPair towns, TwoTowns scenario, Hash transaction, Amount amount) throws Exception {
        URI source = towns.delft.host.uri().orElseThrow().resolve("/ledgers/delft/v1/");
        URI target = towns.gouda.host.uri().orElseThrow().resolve("/ledgers/settlement/v1/");
        long known = towns.delft
                .settlement()
                .query(new BridgeContract.ClientOf("delft"))
                .get()
                .orElseThrow()
                .height();
        Bytes proof = send(
                HttpRequest.newBuilder(source.resolve("proofs/receipts/" + transaction + "?since=1&link=" + known)));
        String call = """
                {"sender": "%s", "call": {"reservation": {"ledger": "delft", "index": 0, "proof": "%s",
                 "event": {"destination": "%s", "ticket": "%1$s", "amount": "%d"}}}}""".formatted(
                idOf(scenario.ticket), proof.toHex(), towns.gouda.settlement().chainId(), amount.units());

        String draft = post(target.resolve("contracts/settlement/calls/Guarantee"), call);
        Bytes signature =
                scenario.ticket.sign(Bytes.fromHex(member(draft, "message")).toArray());
        post(
                target.resolve("transactions"),
                "{\"body\": \"%s\", \"signatures\": [\"%s:%s\"]}"
                        .formatted(member(draft, "body"), scenario.ticket.publicKey(), signature.toHex()));
    }

    private String post(URI address, String json) throws Exception {
        return send(HttpRequest.newBuilder(address)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json)))
                .toUtf8();
    }

    private Bytes send(HttpRequest.Builder request) throws Exception {
        HttpResponse<byte[]> response = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        Bytes body = Bytes.wrap(response.body());
        assertThat(response.statusCode()).as(body::toUtf8).isEqualTo(200);
        return body;
    }

    private static String member(String json, String name) {
        Matcher value = Pattern.compile('"' + name + "\":\\s*\"(\\w+)\"").matcher(json);
        assertThat(value.find()).as("%s in %s", name, json).isTrue();
        return value.group(1);
    }

    /** An account appears in the calls of one ledger, and in none of the others. */
    private static void assertNeverSeen(AccountId account, Ledger home, Ledger... others) throws Exception {
        assertThat(allCallsOf(home)).contains(account.hash().toHex());
        for (Ledger other : others) {
            assertThat(allCallsOf(other)).doesNotContain(account.hash().toHex());
        }
    }

    private static String allCallsOf(Ledger ledger) throws Exception {
        StringBuilder calls = new StringBuilder();
        for (long height = 1; height <= ledger.head().height(); height++) {
            ledger.chain()
                    .block(height)
                    .get()
                    .orElseThrow()
                    .block()
                    .transactions()
                    .forEach(
                            signed -> calls.append(signed.body().call().toHex()).append('\n'));
        }
        return calls.toString();
    }
}
