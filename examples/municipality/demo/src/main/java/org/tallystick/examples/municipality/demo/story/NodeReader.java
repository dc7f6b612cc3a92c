package org.tallystick.examples.municipality.demo.story;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.tallystick.api.BlockRef;
import org.tallystick.codec.AccountCodec;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.examples.municipality.demo.DemoTown;
import org.tallystick.examples.municipality.demo.DemoWait;
import org.tallystick.gateway.AccessToken;

/** Reads an organisation's own node over HTTP, as a governor. */
record NodeReader(DemoTown town, String organisation) {
    private static final Duration SIGN_IN = Duration.ofMinutes(5);
    private static final int TIMEOUT_MILLIS = 60_000;

    /** Whether each node of a town has the same state after the last block. */
    static boolean rootsEqual(DemoTown town) {
        BlockRef head = town.ledger().head();
        return town.topology().ids().stream()
                .map(name -> new NodeReader(town, name).get("/v1/blocks/" + head.height()))
                .allMatch(block -> block.contains(head.stateRoot().toHex()));
    }

    /** Waits until the node has the foundation's current head block. */
    void catchUp() {
        get("/v1/blocks/" + town.ledger().head().height());
    }

    /** Fetches a path, waiting until the node can serve it. */
    String get(String path) {
        AtomicReference<String> text = new AtomicReference<>();
        DemoWait.await(path + " at the node of " + organisation, () -> {
            try {
                text.set(getOnce(path));
                return true;
            } catch (IOException | UncheckedIOException notYet) {
                return false;
            }
        });
        return text.get();
    }

    private String getOnce(String path) throws IOException {
        URI gateway = town.uri(organisation);
        PrivateKey key = town.governorKey(DemoTown.FOUNDATION);
        AccessToken reader = AccessToken.sign(
                town.ledger().chainId(),
                AccessToken.fetchAudience(gateway),
                AccountCodec.idOf(key.publicKey()),
                town.now().plus(SIGN_IN),
                key);
        URLConnection http = gateway.resolve(path).toURL().openConnection(Proxy.NO_PROXY);
        http.setReadTimeout(TIMEOUT_MILLIS);
        http.setRequestProperty("authorization", "Bearer " + reader.token());
        try (InputStream body = http.getInputStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
