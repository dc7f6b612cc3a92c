package org.tallystick.examples.municipality.books;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.tallystick.examples.municipality.books.FinanceLinkException.Kind;
import org.tallystick.examples.municipality.http.BoundedBody;
import org.tallystick.node.SettingException;
import tools.jackson.databind.JsonNode;

/**
 * HTTP link to a financial system. The node is always the client, so it needs no listening port.
 *
 * <p>It queries the idempotency key before sending an entry, so a lost response causes no duplicate. A response must echo the
 * key, because a proxy's sign-in page also has status 200.
 */
final class HttpFinanceLink implements FinanceLink {
    private static final int MAX_SECRET_BYTES = 4_096;
    private static final int STATUS_REJECTED = 422;

    /** The receiver does not have the key, or does not support the query. */
    private static final List<Integer> UNKNOWN = List.of(404, 405, 501);

    private final URI base;
    private final Optional<Supplier<String>> secretSource;
    private final Duration timeout;
    private final HttpClient client;

    /** The request body of a delivery. Files are Base64-encoded. */
    private record Posted(Record entry, Map<String, byte[]> files) {}

    /**
     * @param base ends with a slash
     * @param secretSource is called for each request, so the secret can change while the node runs; throws {@link SettingException}
     * @param timeout for the entire request, including the response body
     */
    HttpFinanceLink(URI base, Optional<Supplier<String>> secretSource, Optional<SSLContext> trust, Duration timeout) {
        this.base = base;
        this.secretSource = secretSource;
        this.timeout = timeout;
        HttpClient.Builder builder =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).followRedirects(HttpClient.Redirect.NEVER);
        trust.ifPresent(builder::sslContext);
        this.client = builder.build();
    }

    @Override
    public Optional<String> deliver(OutgoingEntry parcel) throws FinanceLinkException {
        HttpResponse<byte[]> known = send(request("entries/" + parcel.key()));
        if (!UNKNOWN.contains(known.statusCode())) {
            requireKey(success(known), parcel);
            return Optional.empty();
        }
        Map<String, byte[]> files = new TreeMap<>();
        parcel.files().forEach((name, content) -> files.put(name, content.toArray()));
        HttpResponse<byte[]> response =
                send(post("entries", new Posted(parcel.entry(), files)).header("Idempotency-Key", parcel.key()));
        if (response.statusCode() != STATUS_REJECTED) {
            requireKey(success(response), parcel);
            return Optional.empty();
        }
        JsonNode rejection = LinkJson.read(response.body());
        requireKey(rejection, parcel);
        String reason = LinkJson.text(rejection, "reason");
        boolean isFit = reason.matches("[^\\p{C}]{1,200}")
                && secret().filter(reason::contains).isEmpty();
        return Optional.of(isFit ? reason : "");
    }

    @Override
    public List<FinanceReport> reports() throws FinanceLinkException {
        JsonNode listed = success(send(request("reports"))).path("reports");
        List<FinanceReport> reports = new ArrayList<>();
        for (int i = 0; listed.isArray() && i < Math.min(listed.size(), MAX_REPORTS); i++) {
            String id = LinkJson.text(listed.get(i), "id");
            if (!id.isEmpty()) { // a report without an id cannot be acknowledged
                reports.add(FinanceReport.read(id, listed.get(i)));
            }
        }
        if (!listed.isArray() || (reports.isEmpty() && !listed.isEmpty())) {
            throw new FinanceLinkException(Kind.BAD_ANSWER);
        }
        return reports;
    }

    @Override
    public void acknowledge(List<Answer> answers) throws FinanceLinkException {
        success(send(post("answers", Map.of("answers", answers))));
    }

    private HttpRequest.Builder post(String path, Object body) throws FinanceLinkException {
        return request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(LinkJson.write(body)));
    }

    private HttpRequest.Builder request(String path) throws FinanceLinkException {
        HttpRequest.Builder request = HttpRequest.newBuilder(base.resolve(path))
                .header("Accept", "application/json")
                .header("Cache-Control", "no-cache");
        secret().ifPresent(secret -> request.header("Authorization", "Bearer " + secret));
        return request;
    }

    /** Validated here, because the HTTP client's error for an invalid header would leak the secret. */
    private Optional<String> secret() throws FinanceLinkException {
        if (secretSource.isEmpty()) {
            return Optional.empty();
        }
        try {
            String secret = secretSource.get().get();
            if (!secret.matches("[!-~]{16," + MAX_SECRET_BYTES + "}")) {
                throw new FinanceLinkException(Kind.NO_SECRET);
            }
            return Optional.of(secret);
        } catch (SettingException e) {
            throw new FinanceLinkException(Kind.NO_SECRET);
        }
    }

    /** The client's timeout covers only the headers, so a slow body would block the thread indefinitely. */
    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws FinanceLinkException {
        CompletableFuture<HttpResponse<byte[]>> response = client.sendAsync(request.build(), head -> new BoundedBody());
        try {
            return response.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new FinanceLinkException(Kind.TOO_SLOW);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new FinanceLinkException(Kind.UNREACHABLE);
        } catch (ExecutionException e) {
            boolean isTls = Stream.<Throwable>iterate(e, cause -> cause != null, Throwable::getCause)
                    .anyMatch(SSLException.class::isInstance);
            throw new FinanceLinkException(isTls ? Kind.UNTRUSTED : Kind.UNREACHABLE);
        } finally {
            response.cancel(true);
        }
    }

    /** Status 202 guarantees nothing, so it does not count as success. */
    private static JsonNode success(HttpResponse<byte[]> response) throws FinanceLinkException {
        int status = response.statusCode();
        return switch (status) {
            case 200, 201, 204 -> LinkJson.read(response.body());
            case 401, 403 -> throw new FinanceLinkException(Kind.UNAUTHORISED, status);
            case 301, 302, 303, 307, 308 -> throw new FinanceLinkException(Kind.REDIRECTED, status);
            default -> throw new FinanceLinkException(Kind.ERROR_STATUS, status);
        };
    }

    private static void requireKey(JsonNode response, OutgoingEntry parcel) throws FinanceLinkException {
        if (!LinkJson.text(response, "key").equals(parcel.key())) {
            throw new FinanceLinkException(Kind.BAD_ANSWER);
        }
    }
}
