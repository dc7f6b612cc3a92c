package org.tallystick.application.internal.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.internal.DrippingServer;
import org.tallystick.application.internal.ScriptedGateway;
import org.tallystick.application.internal.ScriptedGateway.Received;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.SafeText;

class OperationSenderTest {
    private ScriptedGateway gateway;
    private OperationSender sender;

    @BeforeEach
    void start() throws IOException {
        gateway = new ScriptedGateway();
        sender = gateway.sender(Clock.systemUTC());
    }

    @AfterEach
    void stop() {
        gateway.close();
    }

    @Test
    void theSameRequestIsRetriedUntilItGetsAResponse() {
        gateway.then(503, "{}").then(502, "<html>").then(202, "{}").then(200, "7");

        assertThat(sender.post("Pay", "{\"to\":\"Zoë\"}")).isEqualTo("7");
        assertThat(gateway.received).hasSize(4).containsOnly(gateway.received.get(0));
        assertThat(gateway.received.get(0).path()).isEqualTo("/app/Pay");
        assertThat(gateway.received.get(0).body()).isEqualTo("{\"to\":\"Zoë\"}");
    }

    @Test
    void aRejectionKeepsItsReasonAndValuesAndAFaultIsNotRepeated() {
        gateway.then(422, "{'reason':'WrongPin','detail':'','values':{'triesLeft':2}}")
                .then(400, "{'reason':'MALFORMED','detail':'Pay.to is missing'}")
                .then(500, "{'reason':'INTERNAL','detail':'see the log'}");

        assertThatThrownBy(() -> sender.post("Pay", "{}"))
                .hasMessage("WrongPin")
                .isInstanceOfSatisfying(
                        OperationRejectedException.class,
                        rejection -> assertThat(rejection.values()).isEqualTo(Map.of("triesLeft", 2L)));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> sender.post("Pay", "{}"))
                .withMessage("Pay.to is missing");
        assertThatThrownBy(() -> sender.post("Pay", "{}")).hasMessage("status 500, INTERNAL: see the log");
    }

    @Test
    void theTokenFollowsNoRedirect() {
        gateway.then(307, "<html>");

        assertThatThrownBy(() -> sender.get("/v1/me")).hasMessage("the status 307 does not come from a gateway");
        assertThat(gateway.received).extracting(Received::path).containsExactly("/v1/me");
    }

    @ParameterizedTest
    @EnumSource
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anEndlessResponseTimesOut(DrippingServer.Part part) throws IOException {
        try (DrippingServer server = new DrippingServer(part)) {
            OperationSender impatient = new OperationSender(
                    server.address(),
                    Clock.systemUTC(),
                    ScriptedGateway.signInAt(server.address()),
                    Duration.ofMillis(200));

            assertThatThrownBy(() -> impatient.get("/v1/me")).isInstanceOf(LedgerBusyException.class);

            server.awaitNoClient();
        }
    }

    @Test
    void aTimedOutRequestReportsTheLastResponse() {
        String busy = "{'reason': 'Busy', 'detail': 'the lists are behind the ledger'}";
        gateway.then(503, busy).then(503, busy);

        try {
            assertThatThrownBy(() -> sender.submit("{}", Thread.currentThread()::interrupt))
                    .isInstanceOf(LedgerBusyException.class)
                    .hasMessageContaining("status 503: the lists are behind the ledger");
        } finally {
            Thread.interrupted();
        }
    }

    @Test
    void aRequestThatNeverArrivedSaysWhy() {
        URI closedPort = URI.create("https://127.0.0.1:1");
        OperationSender impatient = new OperationSender(
                closedPort, Clock.systemUTC(), ScriptedGateway.signInAt(closedPort), Duration.ofSeconds(1));

        assertThatThrownBy(() -> impatient.get("/v1/me")).hasMessageMatching(".*could not be reached: .*Exception.*");
    }

    @Test
    void theWordsOfAGatewayCannotSteerATerminal() {
        gateway.then(400, "{'reason':'MALFORMED','detail':'a\\nb'}").then(422, "{'reason':'a\\nb','detail':''}");

        for (int answer = 0; answer < 2; answer++) {
            assertThatThrownBy(() -> sender.post("Pay", "{}")).hasMessage(SafeText.line("a\nb"));
        }
    }

    @Test
    void aTokenServesUntilItsLastMinute() {
        AtomicReference<Instant> now = new AtomicReference<>();
        InstantSource time = now::get;
        OperationSender timed = gateway.sender(time.withZone(ZoneOffset.UTC));
        for (int second : new int[] {0, 240, 241}) {
            now.set(Instant.ofEpochSecond(second));
            gateway.then(200, "{}");
            timed.get("/v1/me");
        }

        List<String> tokens =
                gateway.received.stream().map(Received::authorization).toList();
        assertThat(tokens.get(1)).isEqualTo(tokens.get(0)).isNotEqualTo(tokens.get(2));
    }
}
