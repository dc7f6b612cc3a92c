package org.tallystick.gateway.internal;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.URI;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.tallystick.codec.MalformedException;
import org.tallystick.internal.codec.JsonNode;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** A request, from its head on. One thread at a time works on it, but the connection's thread can end it at any time. */
final class GatewayRequest {
    /** The decoder drops further ones in silence, and a list without its last filter would show too much. */
    private static final int MAX_PARAMETERS = 64;

    final String method;
    final String path;
    final HttpHeaders headers;
    /** The gateway's addresses that the client can have used; empty for a probe. */
    final List<URI> addresses;

    /** The client's IP address, as a payer. */
    final GatewayPayer address;
    /** Completes with an {@link HttpAnswer} or an {@link EventFeed.Wanted}. */
    final CompletableFuture<Object> answer = new CompletableFuture<>();

    final Map<String, List<String>> parameters;

    /** All zeros without a statement. */
    volatile AccountId reader = new AccountId(Hash.ZERO);
    /** The address, until the reader has shown an account that pays for itself. */
    volatile GatewayPayer payer;
    /** Whether the payer had budget when the request was admitted. */
    volatile boolean hadBudget;
    /** The bytes of the body that have arrived. */
    volatile int size;

    volatile String scope = "";
    /** The transaction that it submits, whose outcome is unknown when the time is over. */
    volatile Optional<Hash> transaction = Optional.empty();
    /** Whether its transaction has become final by this request. */
    volatile boolean madeFinal;

    private volatile byte[] body; // until it is parsed
    private volatile Future<?> queued = CompletableFuture.completedFuture(null);
    private volatile boolean ended;

    GatewayRequest(HttpRequest head, List<URI> addresses, GatewayPayer address) {
        QueryStringDecoder uri =
                new QueryStringDecoder(head.uri(), StandardCharsets.ISO_8859_1, true, MAX_PARAMETERS + 1, true);
        if (uri.parameters().values().stream().mapToInt(List::size).sum() > MAX_PARAMETERS) {
            throw new HttpProblem(400, "MALFORMED", "an address has at most " + MAX_PARAMETERS + " parameters");
        }
        this.method =
                head.method().equals(HttpMethod.HEAD) ? "GET" : head.method().name();
        this.path = uri.rawPath();
        this.parameters = new HashMap<>();
        uri.parameters()
                .forEach((name, values) -> parameters.put(
                        name, values.stream().map(GatewayRequest::utf8).toList()));
        this.headers = head.headers();
        this.addresses = addresses;
        this.address = address;
        this.payer = address;
    }

    /** Decodes bytes, escaped or not, that have come as one character each. Netty would replace malformed ones in silence. */
    private static String utf8(String bytes) {
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(StandardCharsets.ISO_8859_1.encode(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new HttpProblem(400, "MALFORMED", "the parameters of an address are text in UTF-8");
        }
    }

    void setBody(byte[] whole) {
        body = whole;
    }

    /** Queues the next step of this request. It leaves the queue when the request ends. */
    <T> CompletableFuture<T> queue(FairWorker worker, GatewayPayer atCostOf, Supplier<T> step) {
        CompletableFuture<T> result = worker.submit(atCostOf, step);
        queued = result;
        if (ended) {
            result.cancel(false);
        }
        return result;
    }

    /** The request has its answer, so it needs neither its body nor a step that still waits. */
    void dropWork() {
        body = null;
        queued.cancel(false);
    }

    /** The answer has been written, or the connection is gone. */
    void end() {
        ended = true;
        answer.cancel(false);
        dropWork();
    }

    /** A part of the path. */
    String get(String name) {
        return find(name).orElseThrow();
    }

    Optional<String> find(String name) {
        return parameters.getOrDefault(name, List.of()).stream().findFirst();
    }

    long number(String name, long otherwise, long min, long max) {
        long value = find(name).map(Long::parseLong).orElse(otherwise);
        if (value < min || value > max) {
            throw new IllegalArgumentException(name + " is from " + min + " to " + max + ", not " + value);
        }
        return value;
    }

    JsonNode json() throws MalformedException {
        return JsonText.parse(takeBody());
    }

    byte[] takeBody() {
        if (!headers.get("content-type", "").toLowerCase(Locale.ROOT).startsWith("application/json")) {
            throw new HttpProblem(415, "MALFORMED", "send Content-Type: application/json");
        }
        byte[] once = body;
        body = null;
        if (once == null) {
            throw HttpProblem.busy("the client has gone");
        }
        return once;
    }
}
