package org.tallystick.examples.municipality.insider;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.Signer;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.gateway.AccessToken;
import org.tallystick.model.AccountId;
import org.tallystick.model.Bytes;

/** Sends raw requests to one gateway with one key's access token, which is valid for nine minutes. Thread-safe. */
final class GatewayProbe {
    private static final int TIMEOUT_MILLIS = 60_000;

    private final URI gateway;
    private final AccountId account;
    private final String token;

    /** A response. */
    record ProbeResponse(int status, Bytes body) {
        boolean isDenied() {
            return status == 401 || (status == 403 && has("MissingRole"));
        }

        /** Whether a successful response has the account, as text or in its binary encoding. */
        boolean reveals(AccountId other) {
            String hex = other.hash().toHex();
            return status == 200 && (body.toHex().contains(hex) || has(hex));
        }

        boolean has(String text) {
            return body.toHex().contains(Bytes.utf8(text).toHex());
        }
    }

    GatewayProbe(DemoTown town, String organisation, Signer key) {
        this.gateway = town.uri(organisation);
        this.account = AccountCodec.idOf(key.publicKey());
        this.token = AccessToken.sign(
                        town.ledger().chainId(),
                        AccessToken.fetchAudience(gateway),
                        account,
                        town.now().plus(Duration.ofMinutes(9)),
                        key)
                .token();
    }

    AccountId account() {
        return account;
    }

    ProbeResponse get(String path) {
        return send("GET", path, Bytes.EMPTY);
    }

    /** Retries while the gateway's rate limit is exceeded. */
    ProbeResponse send(String method, String path, Bytes body) {
        AtomicReference<ProbeResponse> response = new AtomicReference<>(sendOnce(method, path, body));
        if (response.get().status() == 429) {
            DemoWait.await(
                    path,
                    () -> response.updateAndGet(old -> sendOnce(method, path, body))
                                    .status()
                            != 429);
        }
        return response.get();
    }

    private ProbeResponse sendOnce(String method, String path, Bytes body) {
        try {
            HttpURLConnection http =
                    (HttpURLConnection) gateway.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
            http.setReadTimeout(TIMEOUT_MILLIS);
            http.setRequestProperty("authorization", "Bearer " + token);
            if (method.equals("POST")) {
                http.setRequestProperty("content-type", "application/json");
                http.setDoOutput(true);
                try (OutputStream out = http.getOutputStream()) {
                    out.write(body.toArray());
                }
            }
            int status = http.getResponseCode();
            try (InputStream in = status < 400 ? http.getInputStream() : http.getErrorStream()) {
                return new ProbeResponse(status, in == null ? Bytes.EMPTY : Bytes.wrap(in.readAllBytes()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + path, e);
        }
    }
}
