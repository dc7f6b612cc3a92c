package org.tallystick.gateway;

import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.AccountId;
import org.tallystick.model.Hash;

/** A request that has arrived whole. One thread at a time works on it. */
final class GatewayRequest {
    final String method;
    final String path;
    final HttpHeaders headers;
    final int size;
    /** The gateway's addresses that the client can have used; empty for a probe. */
    final List<URI> addresses;

    final Object address;
    /** Completes with an {@link HttpAnswer} or an {@link EventFeed.Wanted}. */
    final CompletableFuture<Object> answer = new CompletableFuture<>();

    final Map<String, List<String>> parameters;

    /** All zeros without a statement. */
    volatile AccountId reader = new AccountId(Hash.ZERO);
    /** Whose budget it uses: the reader's if that has the role, else that of the address. */
    volatile Object payer;

    volatile String scope = "";
    /** The transaction that it submits, whose outcome is unknown when the time is over. */
    volatile Optional<Hash> transaction = Optional.empty();

    private byte[] body; // until it is parsed

    GatewayRequest(HttpRequest head, byte[] body, List<URI> addresses, Object address) {
        QueryStringDecoder uri = new QueryStringDecoder(head.uri(), StandardCharsets.UTF_8, true, 64, true);
        this.method = head.method().name().replace("HEAD", "GET");
        this.path = uri.rawPath();
        this.parameters = new HashMap<>(uri.parameters());
        this.headers = head.headers();
        this.body = body;
        this.size = body.length;
        this.addresses = addresses;
        this.address = address;
        this.payer = address;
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
        if (!headers.get("content-type", "").startsWith("application/json")) {
            throw new HttpProblem(415, "MALFORMED", "send Content-Type: application/json");
        }
        byte[] once = body;
        body = null;
        return once;
    }
}
