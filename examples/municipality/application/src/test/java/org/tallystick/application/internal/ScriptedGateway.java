package org.tallystick.application.internal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.tallystick.application.internal.client.OperationSender;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.AccessToken;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;
import org.tallystick.testkit.MockSigner;

/** A stub gateway on loopback that returns scripted responses in order. */
public final class ScriptedGateway implements AutoCloseable {
    public static final Signer KEY = MockSigner.numbered(1);

    /** Instead of a status: closes the connection without a response. */
    public static final int HANG_UP = 0;

    public final List<Received> received = new CopyOnWriteArrayList<>();
    private final Queue<Response> responses = new ConcurrentLinkedQueue<>();
    private final HttpServer server;

    public record Received(String path, String authorization, String minHeight, String body) {}

    private record Response(int status, String body) {}

    public ScriptedGateway() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", this::handle);
        server.start();
    }

    /** Adds a response. Apostrophes in its body are replaced by quotation marks. */
    public ScriptedGateway then(int status, String body) {
        responses.add(new Response(status, body.replace('\'', '"')));
        return this;
    }

    public OperationSender sender(Clock clock) {
        URI address = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
        return new OperationSender(address, clock, signInAt(address));
    }

    public static Function<Instant, AccessToken> signInAt(URI address) {
        AccountId account = AccountCodec.idOf(KEY.publicKey());
        return until -> AccessToken.sign(Hash.ZERO, address, account, until, KEY);
    }

    private void handle(HttpExchange exchange) throws IOException {
        try (exchange) {
            received.add(new Received(
                    exchange.getRequestURI().getPath(),
                    exchange.getRequestHeaders().getFirst("authorization"),
                    exchange.getRequestHeaders().getFirst("ledger-min-height"),
                    new String(exchange.getRequestBody().readAllBytes(), UTF_8)));
            Response response = Objects.requireNonNullElse(responses.poll(), new Response(418, "one request too many"));
            if (response.status() == HANG_UP) {
                return;
            }
            byte[] body = response.body().getBytes(UTF_8);
            exchange.getResponseHeaders().set("location", "/elsewhere");
            exchange.getResponseHeaders().set("connection", "close");
            exchange.sendResponseHeaders(response.status(), body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
