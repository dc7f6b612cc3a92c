package org.tallystick.application.internal;

import java.io.IOException;
import java.io.InputStream;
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
import org.tallystick.codec.MalformedException;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.internal.http.TimedExchange;
import org.tallystick.internal.runtime.SystemRuntime;
import org.tallystick.model.Bytes;
import org.tallystick.model.LedgerException;
import org.tallystick.model.SafeText;

/** Posts operations to a gateway with a reader's token, again and again until there is an answer. Safe for use by several threads. */
public final class OperationSender {
    private static final Duration FIRST_PAUSE = Duration.ofMillis(10);
    private static final Duration LONGEST_PAUSE = Duration.ofMillis(250);
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration BEHIND_PATIENCE = Duration.ofSeconds(10);
    private static final Duration LONGEST_ATTEMPT = Duration.ofSeconds(70);
    private static final int MAX_ANSWER_BYTES = 4 << 20;
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(5);
    private static final Duration TOKEN_MARGIN = Duration.ofMinutes(1);
    private static final int UNPROCESSABLE_CONTENT = 422;
    private static final String UNREACHED = "the gateway could not be reached";

    /** Pending, behind, over budget, a proxy without its server, busy, and timed out. */
    private static final Set<Integer> WORTH_REPEATING = Set.of(202, 409, 429, 502, 503, 504);

    private record ProblemDocument(String reason, String detail, Optional<Map<String, Object>> values) {}

    /** A success, or an answer that is worth repeating. */
    private record Answer(int status, String text) {}

    private final URI gateway;
    private final Clock clock;
    private final Function<Instant, ReaderStatement> signIn;
    private final Duration patience;
    private ReaderStatement statement; // guarded by this

    /** With a function that signs a reader's statement until a time. */
    public OperationSender(URI gateway, Clock clock, Function<Instant, ReaderStatement> signIn) {
        this(gateway, clock, signIn, PATIENCE);
    }

    /** With the time after which a request is not repeated. */
    OperationSender(URI gateway, Clock clock, Function<Instant, ReaderStatement> signIn, Duration patience) {
        this.gateway = gateway;
        this.clock = clock;
        this.signIn = signIn;
        this.patience = patience;
    }

    /** Asks until there is a value, with pauses that grow. No attempt begins after three minutes. */
    public static <T> T until(String what, Supplier<Optional<T>> attempt) {
        return until(() -> what, PATIENCE, attempt);
    }

    private static <T> T until(Supplier<String> what, Duration patience, Supplier<Optional<T>> attempt) {
        long pause = FIRST_PAUSE.toNanos();
        long began = SystemRuntime.CLOCK.millis();
        while (SystemRuntime.CLOCK.millis() - began < patience.toMillis()
                && !Thread.currentThread().isInterrupted()) {
            Optional<T> value = attempt.get();
            if (value.isPresent()) {
                return value.get();
            }
            LockSupport.parkNanos(pause);
            pause = Math.min(2 * pause, LONGEST_PAUSE.toNanos());
        }
        throw new LedgerBusyException("waited in vain for " + what.get());
    }

    /** The JSON of the answer. */
    public String post(String operation, String json) {
        return postTo("/app/" + operation, json);
    }

    String postTo(String path, String json) {
        return request(path, Optional.of(Bytes.utf8(json)), http -> {});
    }

    /** @param onRepeat runs before each attempt but the first */
    String submit(String transaction, Runnable onRepeat) {
        Bytes json = Bytes.utf8(transaction);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        return request("/v1/transactions", Optional.of(json), http -> {
            http.setFixedLengthStreamingMode(json.size()); // or the JDK repeats it unnoticed when a connection breaks
            if (!isFirst.getAndSet(false)) {
                onRepeat.run();
            }
        });
    }

    String get(String path) {
        return request(path, Optional.empty(), http -> {});
    }

    /** Asks a node that has reached a block. After ten seconds any node will do, as a restore may have lost that block. */
    String get(String path, long minHeight) {
        long endMillis = SystemRuntime.CLOCK.millis() + BEHIND_PATIENCE.toMillis();
        return request(path, Optional.empty(), http -> {
            if (SystemRuntime.CLOCK.millis() < endMillis) {
                http.setRequestProperty("ledger-min-height", Long.toString(minHeight));
            }
        });
    }

    private String request(String path, Optional<Bytes> json, Consumer<HttpURLConnection> beforeAttempt) {
        AtomicReference<String> lastAnswer = new AtomicReference<>();
        AtomicReference<String> lastFailure = new AtomicReference<>(UNREACHED);
        Supplier<String> awaited = () ->
                "an answer from " + path + " (" + Objects.requireNonNullElse(lastAnswer.get(), lastFailure.get()) + ")";
        return until(awaited, patience, () -> {
            try {
                Answer answer = once(path, json, beforeAttempt);
                if (answer.status() == HttpURLConnection.HTTP_OK) {
                    return Optional.of(answer.text());
                }
                lastAnswer.set(describe(answer));
                return Optional.empty();
            } catch (HttpRetryException refused) {
                throw reasonOf(refused);
            } catch (IOException away) { // also a certificate that has expired or is not trusted
                lastFailure.set(UNREACHED + ": " + away);
                return Optional.empty();
            }
        });
    }

    private static String describe(Answer answer) {
        String status = "the last had the status " + answer.status();
        try {
            return status + ": "
                    + SafeText.line(TypedJson.readStored(ProblemDocument.class, answer.text())
                            .detail());
        } catch (MalformedException e) {
            return status;
        }
    }

    /** Shows the token again, in a request that the JDK can repeat and that has no effect. */
    private LedgerException reasonOf(HttpRetryException refused) {
        try {
            once("/v1/checks", Optional.of(Bytes.utf8("{}")), http -> {});
        } catch (LedgerException withReason) {
            return withReason;
        } catch (IOException | IllegalArgumentException | OperationRejectedException noReason) {
            refused.addSuppressed(noReason);
        }
        return new LedgerException("status " + refused.responseCode() + ": the token is refused", refused);
    }

    private Answer once(String path, Optional<Bytes> json, Consumer<HttpURLConnection> beforeAttempt)
            throws IOException {
        URI target = URI.create(gateway.toString().replaceAll("/+$", "") + path);
        HttpURLConnection http = (HttpURLConnection) target.toURL().openConnection(Proxy.NO_PROXY);
        int limitMillis = (int) Math.min(LONGEST_ATTEMPT.toMillis(), patience.toMillis());
        http.setConnectTimeout(limitMillis);
        http.setReadTimeout(limitMillis);
        http.setInstanceFollowRedirects(false);
        http.setRequestProperty("authorization", "Bearer " + token());
        beforeAttempt.accept(http);
        TimedExchange timed = new TimedExchange(http);
        return timed.run("tallystick-operation", Duration.ofMillis(limitMillis), () -> exchange(http, timed, json));
    }

    private static Answer exchange(HttpURLConnection http, TimedExchange timed, Optional<Bytes> json)
            throws IOException {
        if (json.isPresent()) {
            http.setRequestProperty("content-type", "application/json");
            http.setDoOutput(true);
            http.getOutputStream().write(json.get().toArray());
        }
        int status = timed.status();
        try (InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream()) {
            if (in == null && status == HttpURLConnection.HTTP_UNAUTHORIZED) {
                throw new HttpRetryException(
                        "the JDK keeps no body of a 401 for a request that it cannot repeat", status);
            }
            String text = in == null ? "" : new String(timed.read(in, MAX_ANSWER_BYTES), StandardCharsets.UTF_8);
            if (status != HttpURLConnection.HTTP_OK && !WORTH_REPEATING.contains(status)) {
                throw faultOf(status, text);
            }
            return new Answer(status, text);
        }
    }

    private static RuntimeException faultOf(int status, String text) {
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

    private synchronized String token() {
        Instant now = clock.instant();
        if (statement == null || statement.until().isBefore(now.plus(TOKEN_MARGIN))) {
            statement = signIn.apply(now.plus(TOKEN_LIFETIME));
        }
        return statement.token();
    }
}
