package org.tallystick.anchor.witness;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.tallystick.codec.JsonNode;
import org.tallystick.codec.JsonText;
import org.tallystick.codec.MalformedException;
import org.tallystick.model.Bytes;

/** Foundry's local Ethereum node. It makes blocks only on request, and finalizes all but the last two. */
public final class Anvil implements AutoCloseable {
    public static final long CHAIN_ID = 31337;

    private static final Pattern LISTENING = Pattern.compile("Listening on (127\\.0\\.0\\.1:\\d+)\\R");

    public final URI address;
    private final Process process;
    private final HttpEndpoint endpoint;

    public Anvil(Path directory) throws IOException {
        Path log = directory.resolve("anvil.log");
        process = new ProcessBuilder(
                        "anvil",
                        "--port",
                        "0",
                        "--accounts",
                        "1",
                        "--no-mining",
                        "--slots-in-an-epoch",
                        "1",
                        "--cache-path",
                        directory.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            Matcher line = await().atMost(Duration.ofMinutes(1))
                    .until(() -> LISTENING.matcher(Files.readString(log)), Matcher::find);
            address = URI.create("http://" + line.group(1));
        } catch (RuntimeException e) {
            close();
            throw new IOException("anvil has not started: " + Files.readString(log), e);
        }
        endpoint = new HttpEndpoint(address, "application/json", 1 << 20, Duration.ofMinutes(1));
    }

    EthereumNode node() {
        return new EthereumNode(endpoint);
    }

    Endpoint endpoint() {
        return endpoint;
    }

    public void mine(int blocks) throws IOException {
        call("anvil_mine", EthereumNode.hex(blocks));
    }

    public void fund(Bytes account) throws IOException {
        call("anvil_setBalance", EthereumNode.hex(account), EthereumNode.hex(1_000_000_000_000_000_000L));
    }

    /** The result of a method, which must not fail. */
    JsonNode call(String method, Object... parameters) throws IOException {
        String request =
                JsonText.compact(Map.of("jsonrpc", "2.0", "id", 1L, "method", method, "params", List.of(parameters)));
        Bytes response = Bytes.wrap(endpoint.post(Bytes.utf8(request).toArray()));
        try {
            Map<String, JsonNode> members = JsonText.parse(response.toArray()).members();
            if (!members.containsKey("result")) {
                throw new IOException(method + ": " + response.toUtf8());
            }
            return members.get("result");
        } catch (MalformedException e) {
            throw new IOException(method + ": " + response.toUtf8(), e);
        }
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
