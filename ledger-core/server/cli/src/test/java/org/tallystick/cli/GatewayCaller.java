package org.tallystick.cli;

import static org.tallystick.codec.JsonText.object;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.tallystick.api.Ledger;
import org.tallystick.codec.AccountCodec;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.contract.batch.BatchContract;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Bytes;

/** Uses a node's public gateway as a script does: with JSON only, and a key of its own. */
final class GatewayCaller {
    private final PrivateKey key = PrivateKey.generate(new SecureRandom());
    private final URI gateway;

    GatewayCaller(Ledger ledger) {
        this.gateway = ledger.service(HttpGateway.class).orElseThrow().uri();
        // A first write at the node admits the key, which a gateway never does.
        ledger.account(key)
                .withIdempotencyKey("first")
                .call(new BatchContract.CloseKey())
                .join();
    }

    static Map<?, ?> parse(String json) throws MalformedException {
        return (Map<?, ?>) JsonText.valueOf(JsonText.parse(json));
    }

    /** Has the gateway encode a draft, and signs and submits it. Returns the transaction, or the problem with the draft. */
    Map<?, ?> transact(String path, String member, Object value) throws IOException, MalformedException {
        Map<String, Object> draft = new HashMap<>(Map.of(member, value));
        draft.put("sender", AccountCodec.idOf(key.publicKey()).toString());
        Map<?, ?> prepared = post(path, draft);
        if (!(prepared.get("message") instanceof String message)) {
            return prepared;
        }
        String signature = key.publicKey() + ":"
                + key.sign(Bytes.fromHex(message).toArray()).toHex();
        return post("transactions", object("body", prepared.get("body"), "signatures", List.of(signature)));
    }

    Map<?, ?> post(String path, Object json) throws IOException, MalformedException {
        HttpURLConnection connection = connect(path);
        connection.setDoOutput(true);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.getOutputStream().write(Bytes.utf8(JsonText.compact(json)).toArray());
        return parse(bodyOf(connection).toUtf8());
    }

    Bytes get(String path) throws IOException {
        return bodyOf(connect(path));
    }

    private HttpURLConnection connect(String path) throws IOException {
        return (HttpURLConnection) gateway.resolve("/v1/" + path).toURL().openConnection();
    }

    private static Bytes bodyOf(HttpURLConnection connection) throws IOException {
        boolean isProblem = connection.getResponseCode() >= HttpURLConnection.HTTP_BAD_REQUEST;
        try (InputStream body = isProblem ? connection.getErrorStream() : connection.getInputStream()) {
            return Bytes.wrap(body.readAllBytes());
        }
    }
}
