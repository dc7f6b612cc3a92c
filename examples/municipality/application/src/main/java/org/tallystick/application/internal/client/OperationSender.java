package org.tallystick.application.internal.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpRetryException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.tallystick.api.LedgerBusyException;
import org.tallystick.application.internal.json.TypedJson;
import org.tallystick.application.internal.system.SystemAdapter;
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.AccessToken;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;
import org.tallystick.support.Backoff;
import org.tallystick.support.TimedExchange;

/** Posts operations to a gateway with an access token, retrying with backoff until it gets a response. Thread-safe. */
public final class OperationSender {
    private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(10), Duration.ofMillis(250));
    private static final Duration RETRY_TIMEOUT = Duration.ofMinutes(3);
    private static final Duration BEHIND_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(70);
    private static final int MAX_RESPONSE_BYTES = 4 << 20;
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(5);
    private static final Duration TOKEN_MARGIN = Duration.ofMinutes(1);
    private static final int UNPROCESSABLE_CONTENT = 422;
    private static final String UNREACHABLE = "the gateway could not be reached";

    /** Pending, behind, rate-limited, bad gateway, busy and timed out. */
    private static final Set<Integer> RETRYABLE_STATUSES = Set.of(202, 409, 429, 502, 503, 504);

    private record ProblemDocument(String reason, String detail, Optional<Map<String, Object>> values) {}

    /** A successful or retryable response. */
    private record Response(int status, String text) {}

    private final URI gateway;
    private final Clock clock;
    private final Function<Instant, AccessToken> signIn;
    private final Duration retryTimeout;
    private AccessToken accessToken; // guarded by this
    private String instanceId; // of the local gateway that last responded, or null; guarded by this

    /** Creates a sender with a function that signs an access token for a given expiry. */
    public OperationSender(URI gateway, Clock clock, Function<Instant, AccessToken> signIn) {
        this(gateway, clock, signIn, RETRY_TIMEOUT);
    }

    /** Creates a sender with a custom retry timeout. */
    OperationSender(URI gateway, Clock clock, Function<Instant, AccessToken> signIn, Duration retryTimeout) {
        this.gateway = gateway;
        this.clock = clock;
        this.signIn = signIn;
        this.retryTimeout = retryTimeout;
    }

    /** Polls with increasing backoff until there is a value. No attempt starts after three minutes. */
    public static <T> T until(String what, Supplier<Optional<T>> attempt) {
        return until(() -> what, RETRY_TIMEOUT, attempt);
    }

    private static <T> T until(Supplier<String> what, Duration retryTimeout, Supplier<Optional<T>> attempt) {
        int failures = 0;
        long startedAt = SystemAdapter.CLOCK.millis();
        while (SystemAdapter.CLOCK.millis() - startedAt < retryTimeout.toMillis()
                && !Thread.currentThread().isInterrupted()) {
            Optional<T> value = attempt.get();
            if (value.isPresent()) {
                return value.get();
            }
            LockSupport.parkNanos(BACKOFF.delay(++failures).toNanos());
        }
        throw new LedgerBusyException("timed out waiting for " + what.get());
    }

    /** Posts an operation and returns the response JSON. */
    public String post(String operation, String json) {
        return postTo("/app/" + operation, json);
    }

    String postTo(String path, String json) {
        return request(path, Optional.of(Bytes.utf8(json)), http -> {});
    }

    /** @param onRetry runs before each attempt but the first */
    String submit(String transaction, Runnable onRetry) {
        Bytes json = Bytes.utf8(transaction);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        return request("/v1/transactions", Optional.of(json), http -> {
            // otherwise the JDK retries silently when a connection breaks
            http.setFixedLengthStreamingMode(json.size());
            if (!isFirst.getAndSet(false)) {
                onRetry.run();
            }
        });
    }

    String get(String path) {
        return request(path, Optional.empty(), http -> {});
    }

    /** Queries a node that has reached a height. After ten seconds any node is accepted, as a restore may have lost that block. */
    String get(String path, long minHeight) {
        long endMillis = SystemAdapter.CLOCK.millis() + BEHIND_TIMEOUT.toMillis();
        return request(path, Optional.empty(), http -> {
            if (SystemAdapter.CLOCK.millis() < endMillis) {
                http.setRequestProperty("ledger-min-height", Long.toString(minHeight));
            }
        });
    }

    private String request(String path, Optional<Bytes> json, Consumer<HttpURLConnection> beforeAttempt) {
        AtomicReference<String> lastResponse = new AtomicReference<>();
        AtomicReference<String> lastFailure = new AtomicReference<>(UNREACHABLE);
        Supplier<String> awaited = () -> "a response from " + path + " ("
                + Objects.requireNonNullElse(lastResponse.get(), lastFailure.get()) + ")";
        return until(awaited, retryTimeout, () -> {
            try {
                Response response = sendOnce(path, json, beforeAttempt);
                if (response.status() == HttpURLConnection.HTTP_OK) {
                    return Optional.of(response.text());
                }
                lastResponse.set(describe(response));
                return Optional.empty();
            } catch (HttpRetryException rejection) {
                throw reasonOf(rejection);
            } catch (IOException unreachable) { // includes expired or untrusted certificates
                lastFailure.set(UNREACHABLE + ": " + unreachable);
                return Optional.empty();
            }
        });
    }

    private static String describe(Response response) {
        String status = "last response: status " + response.status();
        try {
            return status + ": "
                    + SafeText.line(TypedJson.readStored(ProblemDocument.class, response.text())
                            .detail());
        } catch (MalformedException e) {
            return status;
        }
    }

    /** Resends the token in a side-effect-free request that the JDK can retry, to read the rejection reason. */
    private LedgerException reasonOf(HttpRetryException rejection) {
        try {
            sendOnce("/v1/checks", Optional.of(Bytes.utf8("{}")), http -> {});
        } catch (LedgerException withReason) {
            return withReason;
        } catch (IOException | IllegalArgumentException | OperationRejectedException noReason) {
            rejection.addSuppressed(noReason);
        }
        return new LedgerException("status " + rejection.responseCode() + ": the token was rejected", rejection);
    }

    private Response sendOnce(String path, Optional<Bytes> json, Consumer<HttpURLConnection> beforeAttempt)
            throws IOException {
        URI target = URI.create(gateway.toString().replaceAll("/+$", "") + path);
        HttpURLConnection http = (HttpURLConnection) target.toURL().openConnection(Proxy.NO_PROXY);
        int limitMillis = (int) Math.min(ATTEMPT_TIMEOUT.toMillis(), retryTimeout.toMillis());
        http.setConnectTimeout(limitMillis);
        http.setReadTimeout(limitMillis);
        http.setInstanceFollowRedirects(false);
        String knownInstance = instanceId();
        http.setRequestProperty("authorization", "Bearer " + token());
        beforeAttempt.accept(http);
        TimedExchange timed = new TimedExchange(http);
        return timed.run(
                "tallystick-operation",
                Duration.ofMillis(limitMillis),
                () -> exchange(http, timed, json, knownInstance));
    }

    private Response exchange(HttpURLConnection http, TimedExchange timed, Optional<Bytes> json, String knownInstance)
            throws IOException {
        if (json.isPresent()) {
            http.setRequestProperty("content-type", "application/json");
            http.setDoOutput(true);
            http.getOutputStream().write(json.get().toArray());
        }
        int status = timed.status();
        String instance = http.getHeaderField(AccessToken.INSTANCE_HEADER);
        if (instance != null && !instance.equals(knownInstance)) {
            onNewInstance(instance, status);
        }
        try (InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream()) {
            if (in == null && status == HttpURLConnection.HTTP_UNAUTHORIZED) {
                throw new HttpRetryException(
                        "the JDK discards the body of a 401 for a request that it cannot retry", status);
            }
            String text = in == null ? "" : new String(timed.read(in, MAX_RESPONSE_BYTES), StandardCharsets.UTF_8);
            if (status != HttpURLConnection.HTTP_OK && !RETRYABLE_STATUSES.contains(status)) {
                throw toException(status, text);
            }
            return new Response(status, text);
        }
    }

    private static RuntimeException toException(int status, String text) {
        try {
            ProblemDocument problem = TypedJson.readStored(ProblemDocument.class, text);
            if (status == UNPROCESSABLE_CONTENT) {
                return new OperationRejectedException(
                        SafeText.line(problem.reason()), problem.values().orElse(Map.of()));
            }
            return status == HttpURLConnection.HTTP_BAD_REQUEST
                    ? new IllegalArgumentException(SafeText.line(problem.detail()))
                    : new LedgerException("status " + status + ", " + problem.reason() + ": " + problem.detail());
        } catch (MalformedException e) {
            return new LedgerException("the status " + status + " does not come from a gateway", e);
        }
    }

    private synchronized String instanceId() {
        return instanceId;
    }

    /** Discards a token that may be for an earlier start of a local gateway, and has a rejected request retried. */
    private synchronized void onNewInstance(String instance, int status) throws IOException {
        boolean isRejected = status == HttpURLConnection.HTTP_UNAUTHORIZED;
        if (instanceId != null || status != HttpURLConnection.HTTP_OK) {
            accessToken = null;
        }
        instanceId = instance;
        if (isRejected) {
            throw new IOException("the gateway may have restarted");
        }
    }

    private synchronized String token() throws IOException {
        Instant now = clock.instant();
        if (accessToken == null
                || accessToken.until().isBefore(now.plus(TOKEN_MARGIN))
                || accessToken.until().isAfter(now.plus(TOKEN_LIFETIME))) {
            try {
                accessToken = signIn.apply(now.plus(TOKEN_LIFETIME));
            } catch (UncheckedIOException e) {
                throw e.getCause();
            }
        }
        return accessToken.token();
    }
}
