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
import org.tallystick.gateway.AccessToken;
import org.tallystick.model.Hash;

/** An HTTP client for one host. Thread-safe. */
final class TenantReader {
    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final URI port;

    /** A response without its date and the ledger name that the client supplied. */
    record ObservedResponse(int status, Map<String, String> headers, String body) {}

    TenantReader(URI port) {
        this.port = port;
    }

    /** Creates an access token for a chain's gateway, valid for five minutes. */
    Optional<String> token(Hash chain, PrivateKey key) {
        Instant until = Instant.now().plus(Duration.ofMinutes(5));
        return Optional.of(
                AccessToken.sign(chain, AccessToken.fetchAudience(port), TenantWorkload.idOf(key), until, key)
                        .token());
    }

    /** Sends a {@link #request} and waits for the response. */
    ObservedResponse get(int ledger, String path, Optional<String> token) throws IOException, InterruptedException {
        try {
            return request(ledger, path, token).get();
        } catch (ExecutionException e) {
            throw new IOException("no response for " + path, e.getCause());
        }
    }

    CompletableFuture<ObservedResponse> request(int ledger, String path, Optional<String> token) {
        String name = TenantWorkload.ledgerName(ledger);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(port.resolve("/ledgers/" + name + path)).timeout(Duration.ofSeconds(30));
        token.ifPresent(value -> request.header("Authorization", "Bearer " + value));
        return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> normalise(response, name));
    }

    private static ObservedResponse normalise(HttpResponse<String> response, String name) {
        Map<String, String> headers = new TreeMap<>();
        response.headers()
                .map()
                .forEach((key, values) -> headers.put(key, values.toString().replace(name, "")));
        headers.remove("date");
        return new ObservedResponse(
                response.statusCode(), headers, response.body().replace(name, ""));
    }
}
