package org.tallystick.examples.municipality.demo;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.TransactionCodec;
import org.tallystick.contract.Call;
import org.tallystick.contract.ContractCodec;
import org.tallystick.contracts.entitlement.Entitlement;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.TownJson;
import org.tallystick.gateway.ReaderStatement;
import org.tallystick.gateway.WebApplication.OperationRejectedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Transaction;
import tools.jackson.databind.JsonNode;

/** Does over HTTP what a page does with one key, and repeats a request until it has an answer. Thread-safe. */
final class TownClient {
    static final ContractCodec RECORDS = new Entitlement().codec();
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(250);
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(70);
    private static final Duration TOKEN_LIFETIME = Duration.ofMinutes(5);
    private static final Duration TOKEN_RENEWAL_MARGIN = Duration.ofMinutes(1);

    /** The HTTP status with which the application rejects an operation. */
    private static final int UNPROCESSABLE_CONTENT = 422;

    /** The HTTP statuses that mean: pending, behind, over budget, busy, and timed out. */
    private static final Set<Integer> WORTH_RETRYING = Set.of(202, 409, 429, 503, 504);

    final AccountId account;
    private final MadeUpTown town;
    private final URI address;
    private final PrivateKey key;
    private final Deque<Integer> freeLanes = new ConcurrentLinkedDeque<>();
    private final AtomicInteger lanes = new AtomicInteger();
    private ReaderStatement statement;

    TownClient(MadeUpTown town, String organisation, PrivateKey key) {
        this.town = town;
        this.address = town.settings(organisation).address();
        this.key = key;
        this.account = AccountCodec.idOf(key.publicKey());
    }

    /** Asks again and again until there is a value, for three minutes. */
    static <T> T until(String what, Supplier<Optional<T>> attempt) {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (deadline - System.nanoTime() > 0) {
            Optional<T> value = attempt.get();
            if (value.isPresent()) {
                return value.get();
            }
            LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
        }
        throw new IllegalStateException("waited in vain for " + what);
    }

    /** An operation of the application, with names and values in turn. Throws its {@link OperationRejectedException}. */
    JsonNode call(String operation, Object... fields) {
        Map<Object, Object> body = new HashMap<>();
        for (int i = 0; i < fields.length; i += 2) {
            body.put(fields[i], fields[i + 1]);
        }
        return TownJson.MAPPER.readTree(request("/app/" + operation, body));
    }

    String get(String path) {
        return request(path, null);
    }

    /** Signs a call of the entitlement contract once, and submits it until it is final. Gives the revert, which is missing on success. */
    JsonNode submit(Call<?> call) {
        int lane = Objects.requireNonNullElseGet(freeLanes.pollFirst(), lanes::getAndIncrement);
        JsonNode next = TownJson.MAPPER.readTree(get("/v1/accounts/" + account + "/lanes/" + lane));
        Transaction body = Transaction.builder(town.ledger().chainId(), account)
                .place(lane, next.get("sequence").asLong())
                .validUntil(town.now().plus(PATIENCE))
                .call(RECORDS.id(), RECORDS.encode(call))
                .resourceLimit(next.get("resourceLimit").asLong())
                .build();
        JsonNode answer = TownJson.MAPPER.readTree(request(
                "/v1/transactions",
                Map.of(
                        "body",
                        TransactionCodec.encodeBody(body).toHex(),
                        "signatures",
                        TransactionCodec.sign(body, List.of(key)).witnesses())));
        freeLanes.addFirst(lane);
        return answer.get("status").asString().equals("SUCCEEDED")
                ? answer.path("revert")
                : answer.requiredAt("/receipt/revert");
    }

    private synchronized String token() {
        if (statement == null || statement.until().isBefore(town.now().plus(TOKEN_RENEWAL_MARGIN))) {
            statement = ReaderStatement.sign(
                    town.ledger().chainId(), address, account, town.now().plus(TOKEN_LIFETIME), key);
        }
        return statement.token();
    }

    private String request(String path, Object json) {
        return until(address + path, () -> {
            try {
                return once(path, json);
            } catch (IOException e) {
                return Optional.empty();
            }
        });
    }

    /** One request: a POST if it has JSON, else a GET. Empty if it should be repeated. */
    private Optional<String> once(String path, Object json) throws IOException {
        HttpURLConnection http =
                (HttpURLConnection) address.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
        http.setReadTimeout((int) READ_TIMEOUT.toMillis());
        http.setRequestProperty("authorization", "Bearer " + token());
        if (json != null) {
            http.setRequestProperty("content-type", "application/json");
            http.setDoOutput(true);
            http.getOutputStream().write(TownJson.MAPPER.writeValueAsBytes(json));
        }
        int status = http.getResponseCode();
        try (InputStream in =
                status < HttpURLConnection.HTTP_BAD_REQUEST ? http.getInputStream() : http.getErrorStream()) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            if (status == HttpURLConnection.HTTP_OK) {
                return Optional.of(text);
            }
            if (status == UNPROCESSABLE_CONTENT) {
                throw new OperationRejectedException(
                        TownJson.MAPPER.readTree(text).get("reason").asString());
            }
            if (!WORTH_RETRYING.contains(status)) {
                throw new IllegalStateException(path + ": " + text);
            }
            return Optional.empty();
        }
    }
}
