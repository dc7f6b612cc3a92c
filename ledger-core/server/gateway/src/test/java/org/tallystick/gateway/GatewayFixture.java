package org.tallystick.gateway;

import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.bootstrap.LedgerBuilder;
import org.tallystick.contract.Contract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.crypto.Signer;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.AccountId;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A node with a gateway, and clients for it. */
@Timeout(120)
abstract class GatewayFixture {
    static final JsonMapper JSON = new JsonMapper();
    static final GatewayLimits GENEROUS = new GatewayLimits(1_000, 100_000, Duration.ofSeconds(20));

    @TempDir
    Path directory;

    HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    HttpGateway gateway = HttpGateway.listen("127.0.0.1", 0).limits(GENEROUS);
    Ledger ledger;
    String token;

    void open(Contract<?>... more) {
        open(Town.node(directory, more));
    }

    void open(LedgerBuilder node) {
        ledger = node.service(gateway).open();
        ledger.ready().join();
        signIn(MUNICIPALITY);
    }

    @AfterEach
    void close() {
        if (ledger != null) {
            ledger.close();
        }
    }

    void signIn(PrivateKey key) {
        token = statement(gateway.audience(), Town.id(key), 300, key);
    }

    String statement(URI audience, AccountId account, long seconds, Signer... keys) {
        return AccessToken.sign(
                        ledger.chainId(), audience, account, Instant.now().plusSeconds(seconds), keys)
                .token();
    }

    HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(gateway.uri().resolve(path));
        return token == null ? request : request.header("authorization", "Bearer " + token);
    }

    HttpResponse<String> send(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .join();
    }

    HttpResponse<String> get(String path) {
        return send(request(path));
    }

    HttpResponse<String> post(String path, Object body) {
        String text = body instanceof String given ? given : JSON.writeValueAsString(body);
        return send(request(path)
                .header("content-type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(text)));
    }

    static JsonNode json(HttpResponse<String> response) {
        return JSON.readTree(response.body());
    }

    /** The status, and the reason of a problem. */
    static String outcome(HttpResponse<String> response) {
        boolean problem = response.headers().allValues("content-type").contains("application/problem+json");
        return response.statusCode()
                + (problem ? " " + json(response).get("reason").asString() : "");
    }

    Stream<String> lines(HttpRequest.Builder request) {
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofLines())
                .join()
                .body();
    }

    /** Connects and sends a text, replacing HOST with the gateway's host. */
    Socket raw(String text) throws IOException {
        Socket socket = new Socket();
        socket.setReceiveBufferSize(4_096);
        socket.setSoTimeout(30_000);
        socket.connect(new InetSocketAddress("127.0.0.1", gateway.uri().getPort()));
        socket.getOutputStream()
                .write(text.replace("HOST", gateway.uri().getAuthority())
                        .replace("\n", "\r\n")
                        .getBytes(StandardCharsets.UTF_8));
        return socket;
    }

    static String status(Socket socket) throws IOException {
        try (socket) {
            return new String(socket.getInputStream().readNBytes(12), StandardCharsets.UTF_8).replace("HTTP/1.1 ", "");
        }
    }
}
