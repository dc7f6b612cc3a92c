package org.tallystick.anchor.witness;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;

/** Serves an endpoint on a free port of 127.0.0.1, for fake witnesses. Handles one request at a time. */
final class LoopbackServer implements AutoCloseable {
    private static final int MAX_REQUEST_BYTES = 8192;

    private final HttpServer server;

    private LoopbackServer(HttpServer server) {
        this.server = server;
    }

    /** Starts the server. Endpoint failures are returned as HTTP 503. */
    static LoopbackServer start(String contentType, Endpoint endpoint) throws IOException {
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
        server.createContext("/", exchange -> respond(exchange, contentType, endpoint));
        server.start();
        return new LoopbackServer(server);
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private static void respond(HttpExchange exchange, String contentType, Endpoint endpoint) throws IOException {
        try (exchange) {
            byte[] response;
            try {
                response = endpoint.post(exchange.getRequestBody().readNBytes(MAX_REQUEST_BYTES));
            } catch (IOException e) {
                exchange.sendResponseHeaders(HttpURLConnection.HTTP_UNAVAILABLE, -1);
                return;
            }
            exchange.getResponseHeaders().set("Content-Type", contentType);
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, response.length);
            exchange.getResponseBody().write(response);
        }
    }
}
