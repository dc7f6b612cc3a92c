package org.tallystick.gateway;

import static org.tallystick.fixtures.Town.MUNICIPALITY;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.gateway.bootstrap.HttpPort;
import org.tallystick.model.Bytes;
import org.tallystick.model.Genesis;

/** Two ledgers with the same governors, and clients. Each test gives them new gateways on ports of its own. */
@Timeout(120)
abstract class SharedPortFixture {
    static Ledger delft;
    static Ledger assen;

    private final Deque<AutoCloseable> opened = new ArrayDeque<>();

    @BeforeAll
    static void openLedgers(@TempDir Path directory) {
        delft = Town.node(directory.resolve("delft")).open();
        assen = Town.node(directory.resolve("assen"), Genesis.Builder::closedNetwork)
                .open();
        delft.ready().join();
        assen.ready().join();
    }

    @AfterAll
    static void closeLedgers() {
        delft.close();
        assen.close();
    }

    @AfterEach
    void closeAll() throws Exception {
        while (!opened.isEmpty()) {
            opened.pop().close();
        }
    }

    <T extends AutoCloseable> T closedLater(T resource) {
        opened.push(resource);
        return resource;
    }

    static HttpPort.Builder loopback() {
        return HttpPort.listen("127.0.0.1", 0).limits(GatewayFixture.GENEROUS);
    }

    HttpPort open(HttpPort.Builder port) {
        return closedLater(port.open());
    }

    HttpGateway start(HttpGateway gateway, Ledger ledger) {
        gateway.start(ledger);
        return closedLater(gateway);
    }

    static String bearer(Ledger ledger, URI address, PrivateKey key, long seconds) {
        Instant until = Instant.now().plusSeconds(seconds);
        return "Bearer "
                + AccessToken.sign(
                                ledger.chainId(),
                                address.getFragment() == null
                                                && address.getHost().equals("127.0.0.1")
                                        ? AccessToken.fetchAudience(address)
                                        : address,
                                Town.id(key),
                                until,
                                key)
                        .token();
    }

    /** The header line with which a governor signs in. */
    static String governorOf(Ledger ledger, URI address) {
        return "Authorization: " + bearer(ledger, address, MUNICIPALITY, 300);
    }

    /** Sends a request with some header lines, of which one may be the host. The socket stays open. */
    Socket send(HttpPort port, String methodAndTarget, String body, String... headers) {
        List<String> lines = new ArrayList<>(List.of(methodAndTarget + " HTTP/1.1"));
        lines.addAll(List.of(headers));
        if (lines.stream().noneMatch(line -> line.startsWith("Host:"))) {
            lines.add("Host: " + port.uri().getAuthority());
        }
        try {
            Socket socket = closedLater(new Socket());
            socket.setSoTimeout(60_000);
            socket.connect(port.listenAddress());
            String text = String.join("\r\n", lines) + "\r\n\r\n" + body;
            socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
            return socket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the complete response to a request without a body. */
    String sendRaw(HttpPort port, String methodAndTarget, String... headers) {
        return responseOn(send(port, methodAndTarget, "", headers));
    }

    /** Reads a head, and as many bytes as it announces. */
    static String responseOn(Socket socket) {
        String head = readUntil(socket, "\r\n\r\n");
        Matcher length = Pattern.compile("content-length: (\\d+)").matcher(head);
        try {
            int size = length.find() ? Integer.parseInt(length.group(1)) : 0;
            return head + new String(socket.getInputStream().readNBytes(size), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** What arrives up to a text, or up to the end of the connection. */
    static String readUntil(Socket socket, String end) {
        StringBuilder text = new StringBuilder();
        try {
            while (text.indexOf(end, Math.max(0, text.length() - end.length())) < 0) {
                int next = socket.getInputStream().read();
                if (next < 0) {
                    break;
                }
                text.append((char) next);
            }
        } catch (SocketException reset) {
            return text.toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** The status, and the reason of a problem. */
    static String outcome(String response) {
        Matcher reason = Pattern.compile("\"reason\":\"(\\w+)\"").matcher(response);
        String status = response.substring("HTTP/1.1 ".length(), "HTTP/1.1 200".length());
        return status + (!status.startsWith("2") && reason.find() ? " " + reason.group(1) : "");
    }

    /** An application with one page, whose operations return their body. */
    static final class EchoApplication implements WebApplication {
        @Override
        public Map<String, URL> files() {
            return Map.of("index.html", WebApplication.class.getResource("index.html"));
        }

        @Override
        public CompletableFuture<Bytes> call(String operation, SignedInCaller caller, Bytes json) {
            return CompletableFuture.completedFuture(json);
        }
    }

    Socket post(HttpPort port, String target, String json, String... headers) {
        List<String> all = new ArrayList<>(List.of(headers));
        all.add("Content-Type: application/json");
        all.add("Content-Length: " + json.length());
        return send(port, "POST " + target, json, all.toArray(String[]::new));
    }
}
