package org.tallystick.benchmarks.tenants;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.model.Hash;

/** A client of one host's port for HTTP. Safe for use by several threads. */
final class TenantReader {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI port;

    /** All that a client sees of an answer, but for the date and the ledger's name, which it has given itself. */
    record Seen(int status, Map<String, String> headers, String body) {}

    TenantReader(URI port) {
        this.port = port;
    }

    /** The token with which a key signs in at the gateway of a chain, for five minutes. */
    Optional<String> token(Hash chain, PrivateKey key) {
        Instant until = Instant.now().plus(Duration.ofMinutes(5));
        return Optional.of(
                ReaderStatement.sign(chain, port, Books.idOf(key), until, key).token());
    }

    /** Waits for the answer to a {@link #request}. */
    Seen get(int ledger, String path, Optional<String> token) throws IOException, InterruptedException {
        try {
            return request(ledger, path, token).get();
        } catch (ExecutionException e) {
            throw new IOException("there is no answer for " + path, e.getCause());
        }
    }

    CompletableFuture<Seen> request(int ledger, String path, Optional<String> token) {
        String name = Books.ledgerName(ledger);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(port.resolve("/ledgers/" + name + path)).timeout(Duration.ofSeconds(30));
        token.ifPresent(value -> request.header("Authorization", "Bearer " + value));
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> seen(response, name));
    }

    private static Seen seen(HttpResponse<String> response, String name) {
        Map<String, String> headers = new TreeMap<>();
        response.headers()
                .map()
                .forEach((key, values) -> headers.put(key, values.toString().replace(name, "")));
        headers.remove("date");
        return new Seen(response.statusCode(), headers, response.body().replace(name, ""));
    }
}
