package org.tallystick.cli;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.tallystick.fixtures.Programs;
import org.tallystick.support.AtomicFiles;

/** A real Vault with TLS, a transit engine, and the policy of the guide. */
final class VaultServer {
    private static final String POLICY = "path \\\"transit/keys/*\\\" { capabilities = [\\\"read\\\"] }\\n"
            + "path \\\"transit/sign/*\\\" { capabilities = [\\\"update\\\"] }";

    private final Path home;
    private final String listen = Terminal.freeAddress();
    private final Process process;

    VaultServer(Path home) throws IOException {
        assumeTrue(Programs.isInstalled("vault"), "needs vault");
        this.home = home;
        process = new ProcessBuilder(
                        "vault",
                        "server",
                        "-dev-tls",
                        "-dev-tls-cert-dir=" + home,
                        "-dev-no-store-token",
                        "-dev-root-token-id=test",
                        "-dev-listen-address=" + listen)
                .redirectErrorStream(true)
                .redirectOutput(home.resolve("vault.log").toFile())
                .start();
    }

    /** Waits for the start, and makes engine and policy, and the token file {@code token}. */
    void setUp() throws IOException, InterruptedException {
        await().atMost(Duration.ofMinutes(2)).until(() -> log().contains("Root Token"));
        post("sys/mounts/transit", "{'type':'transit'}");
        post("sys/policies/acl/signer", "{'policy':'" + POLICY + "'}");
        newToken("token", "1h");
    }

    private String log() throws IOException {
        return Files.readString(home.resolve("vault.log"));
    }

    /** Sends JSON with single quotes, as root. */
    String post(String path, String json) throws IOException, InterruptedException {
        return Programs.run(new ProcessBuilder(
                "curl",
                "-sS",
                "--fail-with-body",
                "--noproxy",
                "*",
                "--cacert",
                home.resolve("vault-ca.pem").toString(),
                "-H",
                "X-Vault-Token: test",
                "-d",
                json.replace('\'', '"'),
                "https://" + listen + "/v1/" + path));
    }

    /** Writes a periodic token into a file, and returns it. */
    String newToken(String file, String period) throws IOException, InterruptedException {
        return newToken(file, "auth/token/create", "{'policies':['signer'],'period':'" + period + "'}");
    }

    /** Writes the token that a request creates into a file, and returns it. */
    String newToken(String file, String path, String json) throws IOException, InterruptedException {
        String token = find("\"client_token\":\"([^\"]+)", post(path, json));
        AtomicFiles.restrictToOwner(Files.writeString(home.resolve(file), token + "\n"));
        return token;
    }

    /** Makes a key, and returns its address. */
    String newKey(String name, String tokenFile) throws IOException, InterruptedException {
        post("transit/keys/" + name, "{'type':'ed25519'}");
        return "vault:https://" + listen + "/transit/keys/" + name + "?token-file=" + home.resolve(tokenFile)
                + "&ca-file=" + home.resolve("vault-ca.pem");
    }

    void unseal() throws IOException, InterruptedException {
        post("sys/unseal", "{'key':'" + find("Unseal Key: (\\S+)", log()) + "'}");
    }

    void signal(String name) throws IOException, InterruptedException {
        Programs.run(new ProcessBuilder("sh", "-c", "kill -" + name + " " + process.pid()));
    }

    static String find(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("no " + pattern + " in " + text))
                .group(1);
    }

    void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
