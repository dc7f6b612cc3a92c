package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.cli.TallystickCli;
import org.tallystick.codec.RecoveryCertificate;
import org.tallystick.codec.RecoveryStatement;
import org.tallystick.contract.Call;
import org.tallystick.contract.RecordContract;
import org.tallystick.contract.governance.Change;
import org.tallystick.fixtures.AdjustableClock;
import org.tallystick.fixtures.Programs;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.GatewayLimits;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.LedgerConfig;
import org.tallystick.node.cluster.ChildJvm;
import org.tallystick.projection.SqlProjection;

/** Programs that users point at a gateway: Node, Prometheus, a shell. */
class ClientsIT {
    private static final Pattern ADDRESS = Pattern.compile("http://127\\.0\\.0\\.1:\\d+");

    private final HttpGateway gateway =
            HttpGateway.listen("127.0.0.1", 0).limits(new GatewayLimits(100, 10_000, Duration.ofSeconds(20)));

    @TempDir
    private Path directory;

    private Ledger open() {
        return Town.node(directory)
                .contract(new Later())
                .service(SqlProjection.embedded(directory))
                .service(gateway)
                .open();
    }

    private File fetch(String path, String name) throws IOException {
        try (InputStream in = gateway.uri().resolve(path).toURL().openStream()) {
            return Files.write(directory.resolve(name), in.readAllBytes()).toFile();
        }
    }

    private String run(URI address, String... words) throws Exception {
        ProcessBuilder command = new ProcessBuilder(words).directory(directory.toFile());
        command.environment()
                .putAll(Map.of(
                        "GATEWAY",
                        address.toString(),
                        "NODE_OPTIONS",
                        "--experimental-global-webcrypto",
                        "VECTORS",
                        Path.of("../../ledger-core/src/test/resources")
                                .toAbsolutePath()
                                .toString()));
        return Programs.run(command);
    }

    public static final class Later extends RecordContract {
        public record Echo(int number) implements Call<Integer> {}

        Later() {
            super("later", 1);
            call(Echo.class, (echo, context) -> echo.number());
        }
    }

    @Test
    void theJavaScriptClientPassesItsTestsAfterAReleaseANewEpochAndARecovery() throws Exception {
        try (Ledger ledger = open()) {
            Town.release(ledger, new Later());
            await().until(() -> ledger.state().schemas().containsKey("later"));
            Town.decide(
                    ledger,
                    new Change.SetParameters(ledger.config().parameters().toBuilder()
                            .maxLanes(512)
                            .build()));
            await().until(() -> ledger.config().epoch() == 1);
            Town.call(ledger, Town.grant(0, 1, ""));
            LedgerConfig next =
                    ledger.config().next(ledger.config().validators().validators());
            RecoveryStatement statement = new RecoveryStatement(
                    ledger.head().height(),
                    ledger.head().hash(),
                    ledger.head().timestamp().toEpochMilli() + 1,
                    next);
            ledger.governance()
                    .recover(RecoveryCertificate.of(
                            statement,
                            Stream.of(12, 13)
                                    .map(seed -> RecoveryCertificate.sign(statement, ledger.chainId(), Town.key(seed)))
                                    .toList()))
                    .join()
                    .resultOrThrow();
            Town.call(ledger, Town.grant(0, 1, ""));
            Files.writeString(
                    directory.resolve("recovery"),
                    statement.id(ledger.chainId()).toHex());
            Files.write(
                    directory.resolve("checkpoint"),
                    ledger.governance().checkpoint().toBytes().toArray());
            ClientFiles.install(gateway.uri(), directory, "client.test.mjs", "support.mjs");
            assertThat(run(gateway.uri(), "node", "client.test.mjs")).contains("fail 0");
        }
    }

    @Test
    void theJavaScriptClientIsServedWhileLedgerTimeIsAMonthAhead() throws Exception {
        AdjustableClock clock = new AdjustableClock();
        try (Ledger ledger = Town.node(directory).clock(clock).service(gateway).open()) {
            clock.setAhead(Duration.ofDays(30));
            Town.call(ledger, Town.grant(0, 1, ""));
            clock.setAhead(Duration.ZERO);
            ClientFiles.install(gateway.uri(), directory, "ledger-time.test.mjs", "support.mjs");
            assertThat(run(gateway.uri(), "node", "ledger-time.test.mjs")).contains("fail 0");
        }
    }

    @Test
    void promtoolAcceptsTheMetrics() throws Exception {
        gateway.publicScope("metrics");
        try (Ledger ledger = open()) {
            Town.call(ledger, Town.grant(0, 1, ""));
            assertThat(Programs.run(new ProcessBuilder("promtool", "check", "metrics")
                            .redirectInput(fetch("/metrics", "metrics"))))
                    .isEmpty();
        }
    }

    @Test
    void theFirstExamplesOfTheGuidesRunOnADevnet() throws Exception {
        CompletableFuture<URI> printed = new CompletableFuture<>();
        try (ChildJvm devnet = ChildJvm.command(TallystickCli.class)
                .arguments("devnet", "-d", directory, "--nodes", 1)
                .onLine(line ->
                        ADDRESS.matcher(line).results().forEach(url -> printed.complete(URI.create(url.group()))))
                .start()) {
            await().atMost(Duration.ofMinutes(3))
                    .failFast(() -> !devnet.isAlive())
                    .until(printed::isDone);

            followTheJavaScriptGuide(printed.join());
            assertThat(run(printed.join(), "bash", "-ec", String.join("", code("start/http.md", "sh"))))
                    .contains("SUCCEEDED", "\"value\":\"100\"", "\"validators\"")
                    .doesNotContain("\"reason\"");
            appendConcurrently(printed.join());

            devnet.process().destroy(); // so that it stops its node
            devnet.process().onExit().join();
        }
    }

    /** Uses the guide's key and functions, and no lane. */
    private void appendConcurrently(URI address) throws Exception {
        String script = code("start/http.md", "sh").get(0).replaceFirst("openssl genpkey.*", "") + """
                n=0
                for text in same same $(seq 200); do
                  call='{"log":"curl","content":{"text":"'$text'"}}'
                  post contracts/log/calls/Append '{"sender":"'$me'","call":'$call'}' > draft-$n &
                  n=$((n + 1))
                done; wait
                jq -r '.body + " " + .message' draft-* | while read body message; do echo $body $(echo $message | sign); done > signed
                while read body signature; do
                  n=$((n + 1))
                  post transactions '{"body":"'$body'","signatures":["ed25519:'$key:$signature'"]}' > final-$n &
                done < signed; wait
                jq -r '.reason // .status' final-* | sort | uniq -c
                echo "entries $(./tallystick log size curl)"
                for i in 1 2; do ./tallystick log append cli same & done; wait
                echo "commands $(./tallystick log size cli)"
                """;

        assertThat(run(address, "bash", "-ec", script)).contains("202 SUCCEEDED", "entries 202", "commands 2");
    }

    private void followTheJavaScriptGuide(URI address) throws Exception {
        ClientFiles.install(address, directory);
        List<String> programs = code("start/javascript.md", "js");
        Files.writeString(directory.resolve("key.mjs"), programs.get(0));
        Files.writeString(directory.resolve("pay.mjs"), programs.get(1));
        String account = run(address, "node", "key.mjs").strip();
        assertThat(run(address, "bash", "-c", "! node pay.mjs 2>&1"))
                .contains("NOT_ADMITTED", "tallystick admit " + account);

        run(address, "bash", "-ec", code("start/javascript.md", "sh").get(0).replace("ACCOUNT", account));

        assertThat(run(address, "node", "pay.mjs")).contains("node1", "70");
    }

    private static List<String> code(String guide, String language) throws IOException {
        return Pattern.compile("(?s)```" + language + "\n(.*?)```")
                .matcher(Files.readString(Path.of("../../ledger-core/docs", guide)))
                .results()
                .map(found -> found.group(1))
                .toList();
    }
}
