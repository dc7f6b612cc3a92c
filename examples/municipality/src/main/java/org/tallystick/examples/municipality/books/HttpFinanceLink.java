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
import org.tallystick.examples.municipality.books.LinkFault.Kind;
import org.tallystick.node.SettingException;
import tools.jackson.databind.JsonNode;

/**
 * A financial system behind an HTTP address. The node makes all requests, so it needs no port for this.
 *
 * <p>It asks for a key before it sends the parcel, so a lost answer causes no second copy. Only an answer that repeats the key counts:
 * a proxy's sign-in page has status 200 too.
 */
final class HttpFinanceLink implements FinanceLink {
    private static final int MAX_SECRET_BYTES = 4_096;
    private static final int REFUSED = 422;

    /** The receiver does not have the key, or cannot be asked. */
    private static final List<Integer> UNKNOWN = List.of(404, 405, 501);

    private final URI base;
    private final Optional<Supplier<String>> secretSource;
    private final Duration timeout;
    private final HttpClient client;

    /** The body of a delivery. The files are written in Base64. */
    private record Posted(Record entry, Map<String, byte[]> files) {}

    /**
     * @param base ends with a slash
     * @param secretSource is asked for each request, so the secret can change while the node runs; throws {@link SettingException}
     * @param timeout for a whole request, with the body of its answer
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
    public Optional<String> deliver(Parcel parcel) throws LinkFault {
        HttpResponse<byte[]> known = send(request("entries/" + parcel.key()));
        if (!UNKNOWN.contains(known.statusCode())) {
            requireKey(success(known), parcel);
            return Optional.empty();
        }
        Map<String, byte[]> files = new TreeMap<>();
        parcel.files().forEach((name, content) -> files.put(name, content.toArray()));
        HttpResponse<byte[]> answer =
                send(post("entries", new Posted(parcel.entry(), files)).header("Idempotency-Key", parcel.key()));
        if (answer.statusCode() != REFUSED) {
            requireKey(success(answer), parcel);
            return Optional.empty();
        }
        JsonNode refusal = LinkJson.read(answer.body());
        requireKey(refusal, parcel);
        String reason = LinkJson.text(refusal, "reason");
        boolean isFit = reason.matches("[^\\p{C}]{1,200}")
                && secret().filter(reason::contains).isEmpty();
        return Optional.of(isFit ? reason : "");
    }

    @Override
    public List<FinanceReport> reports() throws LinkFault {
        JsonNode listed = success(send(request("reports"))).path("reports");
        List<FinanceReport> reports = new ArrayList<>();
        for (int i = 0; listed.isArray() && i < Math.min(listed.size(), MAX_REPORTS); i++) {
            String id = LinkJson.text(listed.get(i), "id");
            if (!id.isEmpty()) { // a report without an id cannot be answered
                reports.add(FinanceReport.read(id, listed.get(i)));
            }
        }
        if (!listed.isArray() || (reports.isEmpty() && !listed.isEmpty())) {
            throw new LinkFault(Kind.BAD_ANSWER);
        }
        return reports;
    }

    @Override
    public void answer(List<Answer> answers) throws LinkFault {
        success(send(post("answers", Map.of("answers", answers))));
    }

    private HttpRequest.Builder post(String path, Object body) throws LinkFault {
        return request(path)
                .header("Content-Type", "application/json")
                .POST(BodyPublishers.ofByteArray(LinkJson.write(body)));
    }

    private HttpRequest.Builder request(String path) throws LinkFault {
        HttpRequest.Builder request = HttpRequest.newBuilder(base.resolve(path))
                .header("Accept", "application/json")
                .header("Cache-Control", "no-cache");
        secret().ifPresent(secret -> request.header("Authorization", "Bearer " + secret));
        return request;
    }

    /** It is checked here, since the client's own complaint about a header quotes it. */
    private Optional<String> secret() throws LinkFault {
        if (secretSource.isEmpty()) {
            return Optional.empty();
        }
        try {
            String secret = secretSource.get().get();
            if (!secret.matches("[!-~]{16," + MAX_SECRET_BYTES + "}")) {
                throw new LinkFault(Kind.NO_SECRET);
            }
            return Optional.of(secret);
        } catch (SettingException e) {
            throw new LinkFault(Kind.NO_SECRET);
        }
    }

    /** The client's own timeout ends with the headers, so a body that trickles would hold the thread for good. */
    private HttpResponse<byte[]> send(HttpRequest.Builder request) throws LinkFault {
        CompletableFuture<HttpResponse<byte[]>> answer = client.sendAsync(request.build(), head -> new BoundedBody());
        try {
            return answer.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            throw new LinkFault(Kind.TOO_SLOW);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new LinkFault(Kind.UNREACHABLE);
        } catch (ExecutionException e) {
            boolean isTls = Stream.<Throwable>iterate(e, cause -> cause != null, Throwable::getCause)
                    .anyMatch(SSLException.class::isInstance);
            throw new LinkFault(isTls ? Kind.UNTRUSTED : Kind.UNREACHABLE);
        } finally {
            answer.cancel(true);
        }
    }

    /** Status 202 promises nothing, so it is no success. */
    private static JsonNode success(HttpResponse<byte[]> answer) throws LinkFault {
        int status = answer.statusCode();
        return switch (status) {
            case 200, 201, 204 -> LinkJson.read(answer.body());
            case 401, 403 -> throw new LinkFault(Kind.UNAUTHORISED, status);
            case 301, 302, 303, 307, 308 -> throw new LinkFault(Kind.REDIRECTED, status);
            default -> throw new LinkFault(Kind.ERROR_STATUS, status);
        };
    }

    private static void requireKey(JsonNode answer, Parcel parcel) throws LinkFault {
        if (!LinkJson.text(answer, "key").equals(parcel.key())) {
            throw new LinkFault(Kind.BAD_ANSWER);
        }
    }
}
