package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.command.RunningHost;
import org.tallystick.node.NodeHost;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.support.AtomicFiles;

/** What cron and a job that rotates secrets do to a running host. */
@Tag("slow")
class HostEnvironmentErrorsTest extends Terminal {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final String FIRST_TOKEN = "the-token-that-has-leaked";
    private static final String NEXT_TOKEN = "the-token-that-replaces-it";
    private static final int COMMANDS_OF_A_LEDGER = 16;

    private final ExecutorService threads = Executors.newCachedThreadPool();
    private Path tokenFile;
    private NodeSettings settings;
    private NodeHost host;

    @BeforeEach
    void open() throws IOException {
        tokenFile = Files.writeString(directory.resolve("token"), FIRST_TOKEN);
        AtomicFiles.restrictToOwner(tokenFile);
        settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY, directory.resolve("h").toString(),
                        Setting.LISTEN, "127.0.0.1:0",
                        Setting.PROJECTION, "false",
                        Setting.GATEWAY_LISTEN, "127.0.0.1:0",
                        Setting.GATEWAY_TOKEN_FILE, tokenFile.toString()));
        settings.createKeys();
        host = NodeHost.builder(settings).open();
    }

    @AfterEach
    void close() {
        threads.shutdownNow();
        host.close();
        settings.close();
    }

    private int statusWith(String token) throws IOException {
        HttpURLConnection metrics = (HttpURLConnection)
                host.uri().orElseThrow().resolve("/metrics").toURL().openConnection();
        try {
            metrics.setRequestProperty("authorization", "Bearer " + token);
            return metrics.getResponseCode();
        } finally {
            metrics.disconnect();
        }
    }

    @Test
    void aTokenEndsWhenItsFileIsReplacedOrRemoved() throws IOException {
        assertThat(statusWith(FIRST_TOKEN)).isEqualTo(HttpURLConnection.HTTP_OK);

        Files.writeString(tokenFile, NEXT_TOKEN + "\n");
        await().atMost(TIMEOUT).until(() -> statusWith(NEXT_TOKEN) == HttpURLConnection.HTTP_OK);
        assertThat(statusWith(FIRST_TOKEN)).isEqualTo(HttpURLConnection.HTTP_UNAUTHORIZED);

        Files.delete(tokenFile);
        await().atMost(TIMEOUT).until(() -> statusWith(NEXT_TOKEN) == HttpURLConnection.HTTP_UNAUTHORIZED);
    }

    private static long waitingCommands() {
        return Thread.getAllStackTraces().values().stream()
                .filter(stack -> Arrays.stream(stack)
                        .anyMatch(frame -> frame.getClassName().equals(RunningHost.class.getName())
                                && frame.getMethodName().equals("await")))
                .count();
    }

    @Test
    void commandsThatWaitForOneTenantLeaveCapacityForTheOperator() throws IOException {
        host.add(
                "stuck",
                NodeSettings.singleNodeGenesis(
                        settings.identity(), settings.account().publicKey(), List.of()),
                Map.of());
        host.suspend("stuck");
        try (ServerSocketChannel control = ControlSocket.listen(settings)) {
            threads.submit(() -> {
                ControlSocket.serve(control, new RunningHost(host, settings), TallystickCli::executeAt);
                return null;
            });
            List<Future<Typed>> piledUp = Stream.generate(
                            () -> threads.submit(() -> type("h", "-t stuck status --wait --timeout 300")))
                    .limit(COMMANDS_OF_A_LEDGER)
                    .toList();
            await().atMost(TIMEOUT).until(() -> waitingCommands() == COMMANDS_OF_A_LEDGER);

            ok("h", "tenant resume stuck");

            for (Future<Typed> command : piledUp) {
                assertThat(command).succeedsWithin(TIMEOUT);
            }
        }
    }
}
