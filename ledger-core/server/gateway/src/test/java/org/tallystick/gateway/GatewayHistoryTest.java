package org.tallystick.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.internal.response.ChainPosition;
import org.tallystick.projection.SqlProjection;
import tools.jackson.databind.JsonNode;

/** Two nodes with the same genesis and different blocks alternate behind a gateway, as before and after a restore. */
@Tag("slow")
class GatewayHistoryTest extends GatewayFixture {
    private static final String LIST = "/v1/contracts/grants/rows/Given?limit=1";

    private final AtomicReference<Ledger> served = new AtomicReference<>();
    private final AtomicReference<Ledger> listed = new AtomicReference<>();
    private Ledger restored;

    @BeforeEach
    void openBoth() {
        ledger = node("lost");
        restored = node("restored");
        serve(ledger);
        gateway.publicScope("").start((Ledger) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Ledger.class}, (proxy, method, arguments) -> {
                    Ledger target = method.getName().equals("service") ? listed.get() : served.get();
                    return method.invoke(target, arguments);
                }));
        give(ledger, "lost", 3);
    }

    @AfterEach
    void closeBoth() {
        gateway.close();
        restored.close();
    }

    private Ledger node(String name) {
        return Town.node(directory.resolve(name))
                .service(SqlProjection.embedded(directory.resolve(name)))
                .open();
    }

    private void serve(Ledger node) {
        served.set(node);
        listed.set(node);
    }

    private static void give(Ledger node, String note, int count) {
        for (int i = 0; i < count; i++) {
            Town.call(node, Town.grant(node.head().height(), 1, note));
        }
        Projection lists = node.service(Projection.class).orElseThrow();
        await().atMost(Duration.ofSeconds(60)).until(() -> lists.lag().blocks() == 0);
    }

    private String poll(String kind, String from) {
        return "/v1/streams/" + kind + "?wait=false&from=" + from;
    }

    private static List<String> fields(String name, String events) {
        return events.lines()
                .filter(line -> line.startsWith(name + ": "))
                .map(line -> line.substring(name.length() + 2))
                .toList();
    }

    private String after(JsonNode page) {
        return LIST + "&after=" + URLEncoder.encode(page.get("next").asString(), StandardCharsets.UTF_8);
    }

    @Test
    void noPositionOfALostHistoryIsResumedFrom() {
        List<String> resumptions = new ArrayList<>();
        for (String kind : List.of("blocks", "events", "rows")) {
            fields("id", get(poll(kind, "1")).body()).forEach(id -> resumptions.add(poll(kind, id)));
        }
        assertThat(resumptions).hasSizeGreaterThan(9).allMatch(path -> get(path).statusCode() == 200);

        serve(restored);
        assertThat(resumptions.stream().map(path -> outcome(get(path)))).containsOnly("503 BEHIND");
        give(restored, "new", 3);
        assertThat(resumptions.stream().map(path -> outcome(get(path)))).containsOnly("409 LOST_HISTORY");
        give(restored, "new", 1);
        assertThat(resumptions.stream().map(path -> outcome(get(path.replace("wait=false", "wait=true")))))
                .containsOnly("409 LOST_HISTORY");
        assertThat(get(poll("events", "1")).body()).contains("new").doesNotContain("lost");
        assertThat(outcome(get(poll("events", "2.0"))))
                .as("an index without a hash")
                .isEqualTo("400 MALFORMED");
    }

    @Test
    void anOpenStreamEndsWhenItsHistoryIsReplaced() {
        give(restored, "new", 5);
        try (Stream<String> stream = lines(request("/v1/streams/events?from=1"))) {
            Iterator<String> lines = stream.iterator();
            String last = "id: " + ChainPosition.after(ledger.head());
            while (!lines.next().equals(last)) {
                assertThat(lines).hasNext();
            }
            serve(restored);
            List<String> rest = new ArrayList<>();
            lines.forEachRemaining(rest::add);
            assertThat(fields("data", String.join("\n", rest)))
                    .singleElement()
                    .asString()
                    .contains("LOST_HISTORY");
        }
    }

    @Test
    void aListDoesNotContinueInAnotherHistory() {
        JsonNode first = json(get(LIST));
        assertThat(json(get(after(first))).at("/rows/0/height").asString()).isEqualTo("2");
        give(ledger, "later", 1);
        assertThat(fields(
                        "data",
                        get(poll("events", first.get("position").asString())).body()))
                .singleElement()
                .asString()
                .contains("later");

        serve(restored);
        assertThat(outcome(get(after(first)))).isEqualTo("503 BEHIND");
        give(restored, "new", 4);
        assertThat(outcome(get(after(first)))).isEqualTo("409 LOST_HISTORY");
    }

    @Test
    void aListDoesNotContinueAtADatabaseThatIsBehindItsLastPage() {
        JsonNode first = json(get(LIST));
        give(restored, "new", 1);
        listed.set(restored);
        assertThat(outcome(get(after(first)))).isEqualTo("503 BEHIND");
    }

    @Test
    void aNodeThatLacksTheBlockThatAClientHasSeenSaysSo() {
        long height = ledger.head().height();
        assertThat(Stream.of(height, height + 1)
                        .map(wanted -> request("/v1/status").header("ledger-min-height", wanted.toString()))
                        .map(request -> outcome(send(request))))
                .containsExactly("200", "503 BEHIND");
    }

    @Test
    void aNodeThatIsBehindClosesTheConnectionSoThatABalancerCanChooseAnother() {
        assertThat(send(request("/v1/status").header("ledger-min-height", "1000"))
                        .headers()
                        .firstValue("connection"))
                .contains("close");
        assertThat(get("/v1/absent").headers().firstValue("connection")).isNotEqualTo(Optional.of("close"));
    }

    @Test
    void pollingDeliversEachMessageOnceAndSaysWhenToAskAgain() {
        give(ledger, "x".repeat(3_000), 14);
        List<String> messages = new ArrayList<>();
        List<String> retries = new ArrayList<>();
        String from = "1";
        while (!retries.contains("1000")) {
            String piece = get(poll("events", from)).body();
            messages.addAll(fields("data", piece));
            retries.addAll(fields("retry", piece));
            from = fields("id", piece).stream()
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
        }
        assertThat(messages).hasSize(17).doesNotHaveDuplicates();
        assertThat(retries).containsExactly("0", "1000");
        assertThat(ChainPosition.parse(from).seen())
                .isEqualTo(Optional.of(ledger.head().hash()));
    }
}
