package org.tallystick.benchmarks.gateway;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.tallystick.api.Ledger;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.AccessToken;

/** Attacks a gateway from one loopback address, without valid credentials. */
final class GatewayAttacks {
    private static final int FLOODING_CLIENTS = 24;
    private static final int JSON_DEPTH = 100_000;
    private static final int UNREAD_STREAMS = 100;
    private static final int IDLE_CONNECTIONS = 5_000;
    private static final Duration PAUSE_BETWEEN_BYTES = Duration.ofMillis(20);
    private static final Duration RECONNECT_DELAY = Duration.ofMillis(1);
    private static final Duration TOKEN_VALIDITY = Duration.ofSeconds(500);
    private static final String HARMLESS_HEADER = "X: x";

    /** The attacks, in the order in which they are measured. */
    enum Kind {
        FOREIGN_HEADERS("foreign origin, host, token"),
        NESTED_JSON("nested JSON"),
        ENDLESS_QUERIES("endless queries"),
        SLOW_REQUESTS("requests byte by byte"),
        STREAMS_NEVER_READ("100 streams that are never read"),
        IDLE("5,000 idle connections");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        String label() {
            return label;
        }
    }

    /** One step of an attack on an open connection. */
    private interface AttackStep {
        void apply(RawHttp connection, int client) throws IOException, InterruptedException;
    }

    private final URI gateway;
    private final Ledger ledger;
    private final int address;

    /** Attacks come from {@code 127.0.0.address}. The ledger is the one that the gateway serves. */
    GatewayAttacks(URI gateway, Ledger ledger, int address) {
        this.gateway = gateway;
        this.ledger = ledger;
        this.address = address;
    }

    /** Starts an attack that runs until the returned handle is closed. */
    AutoCloseable start(Kind kind) throws IOException, InterruptedException {
        return switch (kind) {
            case FOREIGN_HEADERS -> flood(foreignHeaders());
            case NESTED_JSON -> flood(post("/v1/transactions", "[".repeat(JSON_DEPTH)));
            case ENDLESS_QUERIES -> flood(post("/v1/contracts/grants/queries/Endless", "{}"));
            case SLOW_REQUESTS -> flood((connection, client) -> sendOneByte(connection));
            case STREAMS_NEVER_READ -> hold(UNREAD_STREAMS, (connection, client) -> openStream(connection));
            case IDLE -> hold(IDLE_CONNECTIONS, (connection, client) -> {});
        };
    }

    private AttackStep foreignHeaders() {
        AccessToken forAnotherGateway = AccessToken.sign(
                ledger.chainId(),
                URI.create("https://other.example"),
                Town.id(Town.FAMILY),
                ledger.hostTime().plus(TOKEN_VALIDITY),
                Town.FAMILY);
        List<String> headers = List.of(
                "Origin: https://evil.example",
                "Host: evil.example",
                "Authorization: Bearer " + forAnotherGateway.token());
        return (connection, client) -> connection.exchange("GET /v1/status", headers.get(client % headers.size()), "");
    }

    private static AttackStep post(String path, String json) {
        return (connection, client) -> connection.exchange("POST " + path, HARMLESS_HEADER, json);
    }

    private static void sendOneByte(RawHttp connection) throws IOException, InterruptedException {
        connection.write("G");
        TimeUnit.MILLISECONDS.sleep(PAUSE_BETWEEN_BYTES.toMillis());
    }

    private static void openStream(RawHttp connection) throws IOException {
        connection.send("GET /v1/streams/events?from=1", HARMLESS_HEADER, "");
    }

    /** Repeats an attack step from many clients, which reconnect when the gateway disconnects them. */
    private AutoCloseable flood(AttackStep step) {
        return RawHttp.clients(FLOODING_CLIENTS, (client, running) -> {
            while (running.getAsBoolean()) {
                repeatOnOneConnection(step, client, running);
            }
        });
    }

    private void repeatOnOneConnection(AttackStep step, int client, BooleanSupplier running)
            throws InterruptedException {
        try (RawHttp connection = new RawHttp(gateway, address)) {
            while (running.getAsBoolean()) {
                step.apply(connection, client);
            }
        } catch (IOException closedByGateway) {
            TimeUnit.MILLISECONDS.sleep(RECONNECT_DELAY.toMillis());
        }
    }

    /** Opens connections, applies the step once to each, and keeps them open. */
    private AutoCloseable hold(int count, AttackStep step) throws IOException, InterruptedException {
        List<RawHttp> connections = new ArrayList<>();
        for (int client = 0; client < count; client++) {
            RawHttp connection = new RawHttp(gateway, address);
            connections.add(connection);
            step.apply(connection, client);
        }
        return () -> {
            for (RawHttp connection : connections) {
                connection.close();
            }
        };
    }
}
