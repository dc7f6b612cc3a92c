package org.tallystick.examples.defaults;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.tallystick.Tallystick;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.crypto.Signer;
import org.tallystick.gateway.AccessToken;
import org.tallystick.model.Bytes;

/** Uses a gateway's JSON API as the HTTP guide does, signed in with one key. */
final class JsonClient {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    private final URI gateway;
    private final Signer key;
    private final String token;

    /** A response of the gateway. */
    record Response(int status, Map<?, ?> body) {
        /** Returns the body of a response that must have the status 200. */
        Map<?, ?> ok() {
            assertThat(status).as("%s", body).isEqualTo(200);
            return body;
        }

        /** Returns the JSON of a final transaction that must have this status. */
        String finalWith(String outcome) {
            assertThat(ok().get("status")).as("%s", body).isEqualTo(outcome);
            return body.toString();
        }

        void succeeded() {
            finalWith("SUCCEEDED");
        }

        String reverted() {
            return finalWith("REVERTED");
        }

        String reason() {
            return String.valueOf(body.get("reason"));
        }
    }

    JsonClient(Tallystick node, Signer key) {
        this.gateway = node.gatewayUri().orElseThrow();
        this.key = key;
        this.token = AccessToken.sign(
                        node.chainId(),
                        AccessToken.fetchAudience(gateway),
                        MemberNode.idOf(key),
                        node.now().plus(AccessToken.MAX_VALIDITY.dividedBy(2)),
                        key)
                .token();
    }

    Response get(String path) {
        return send(request(path));
    }

    Response query(String contract, String name, Map<String, ?> fields) {
        return post("contracts/" + contract + "/queries/" + name, fields);
    }

    Response call(String contract, String name, Map<String, ?> fields) {
        return transact(key, contract, name, Map.of("call", fields));
    }

    /** Has the gateway encode a draft of a sender, and signs and submits it. Returns the outcome, or the problem with the draft. */
    Response transact(Signer sender, String contract, String name, Map<String, ?> draft) {
        Map<String, Object> withSender = new HashMap<>(draft);
        withSender.put("sender", MemberNode.idOf(sender).toString());
        Response encoded = post("contracts/" + contract + "/calls/" + name, withSender);
        if (encoded.status() != 200) {
            return encoded;
        }
        Bytes message = Bytes.fromHex((String) encoded.body().get("message"));
        String signature =
                sender.publicKey() + ":" + sender.sign(message.toArray()).toHex();
        return post("transactions", Map.of("body", encoded.body().get("body"), "signatures", List.of(signature)));
    }

    private Response post(String path, Object json) {
        return send(request(path)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(JsonText.compact(json))));
    }

    private HttpRequest.Builder request(String path) {
        return HttpRequest.newBuilder(gateway.resolve("/v1/" + path)).header("Authorization", "Bearer " + token);
    }

    private static Response send(HttpRequest.Builder request) {
        HttpResponse<String> response = HTTP.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString())
                .orTimeout(MemberNode.PATIENCE.toSeconds(), TimeUnit.SECONDS)
                .join();
        try {
            Object json = JsonText.valueOf(JsonText.parse(response.body()));
            return new Response(response.statusCode(), json instanceof Map<?, ?> object ? object : Map.of());
        } catch (MalformedException e) {
            throw new AssertionError(response + ": " + response.body(), e);
        }
    }
}
