package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.tallystick.api.AccountClient;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.testkit.TokenCalls;

/** Prunes a node with a projection through its socket, and its store after it has stopped. */
@Tag("slow")
class PruneCommandTest extends Terminal {
    @Test
    void aRunningAndAStoppedNodeArePruned() throws Exception {
        NodeSettings settings = new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY, directory.resolve("a").toString(),
                        Setting.DEVELOPMENT, "true",
                        Setting.LISTEN, "127.0.0.1:0"));
        long head;
        try (Ledger ledger = RunCommand.open(settings, new StartProgress(line -> {}), health -> {});
                ServerSocketChannel control = ControlSocket.listen(settings)) {
            new Thread(new FutureTask<>(() -> {
                        ControlSocket.serve(control, new RunningNode(ledger, settings));
                        return null;
                    }))
                    .start();
            ledger.ready().join();
            AccountClient account = settings.client(ledger);
            for (int i = 0; ledger.head().height() < 300; i++) {
                account.call(TokenContract.ID, TokenCalls.issue("T" + i, account.id(), 1))
                        .join()
                        .resultOrThrow();
            }
            Projection projection = ledger.service(Projection.class).orElseThrow();
            await().atMost(Duration.ofMinutes(1)).until(() -> projection.lag().blocks() == 0);
            head = ledger.head().height();

            assertThat(ok("a", "prune")).contains("from block 0 on", "tallystick prune --keep-blocks N");
            assertThat(ok("a", "prune --keep-blocks 290"))
                    .containsPattern("The store took \\d+ bytes .*, and now takes \\d+ bytes")
                    .contains("from block " + (head - 289) + " on", "set keep-blocks=290");
            assertThat(ledger.health().isRunning()).isTrue();
        }
        environment.put("TALLYSTICK_KEEP_BLOCKS", "280");
        assertThat(member("firstRetained", "a", "prune")).isEqualTo(Long.toString(head - 279));
        assertThat(member("firstRetained", "a", "prune --keep-blocks 256")).isEqualTo(Long.toString(head - 255));
        assertThat(ok("a", "verify")).contains("Corrupt records: 0");
    }

    @Test
    void tooFewBlocksAndAMissingStoreAreRejected() {
        ok("a", "init a");
        assertThat(type("a", "prune --keep-blocks 10").exit()).isEqualTo(Exit.USAGE);
        assertThat(type("a", "prune --keep-blocks 0").err()).contains("at least 256 blocks");
        assertThat(type("a", "prune").err()).contains("there is no store");
        assertThat(directory.resolve("a/store")).doesNotExist();
    }
}
