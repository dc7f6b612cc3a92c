package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.tallystick.api.AccountClient;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.KeyValueStore;
import org.tallystick.api.Ledger;
import org.tallystick.api.Projection;
import org.tallystick.cli.internal.command.ControlSocket;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.node.StandaloneLedger;
import org.tallystick.contract.token.TokenContract;
import org.tallystick.model.Bytes;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Setting;
import org.tallystick.support.AtomicFiles;
import org.tallystick.testkit.TokenCalls;

/** Prunes a node with a projection through its socket, and its store after it has stopped. */
@Tag("slow")
class PruneCommandTest extends Terminal {
    private NodeSettings developmentSettings() {
        return new NodeSettings(
                "",
                Map.of(
                        Setting.DIRECTORY, directory.resolve("a").toString(),
                        Setting.DEVELOPMENT, "true",
                        Setting.LISTEN, "127.0.0.1:0"));
    }

    private static void serve(ServerSocketChannel control, Ledger ledger, NodeSettings settings) {
        new Thread(new FutureTask<>(() -> {
                    ControlSocket.serve(control, new RunningNode(ledger, settings), TallystickCli::executeAt);
                    return null;
                }))
                .start();
        ledger.ready().join();
    }

    @Test
    void aRunningAndAStoppedNodeArePruned() throws Exception {
        NodeSettings settings = developmentSettings();
        long head;
        try (Ledger ledger = StandaloneLedger.open(settings);
                ServerSocketChannel control = ControlSocket.listen(settings)) {
            serve(control, ledger, settings);
            AccountClient account = settings.client(ledger);
            for (int i = 0; ledger.head().height() < 300; i++) {
                account.callForOutcome(TokenContract.ID, TokenCalls.issue("T" + i, account.id(), 1))
                        .join()
                        .resultOrThrow();
            }
            Projection projection = ledger.service(Projection.class).orElseThrow();
            await().atMost(Duration.ofMinutes(1)).until(() -> projection.lag().blocks() == 0);
            head = ledger.head().height();
            FinalBlock first = ledger.chain().block(1).join().orElseThrow();

            assertThat(ok("a", "store prune")).contains("from block 0 on", "tallystick store prune --keep-blocks N");
            assertThat(type("a", "store prune --keep-blocks 290").err())
                    .contains("permanently deletes", "tallystick store backup FILE", "--confirm");
            assertThat(ledger.chain().firstRetained()).isZero();
            assertThat(ok("a", "store prune --keep-blocks 290 --confirm"))
                    .containsPattern("The store took [\\d.]+ MB, and now takes [\\d.]+ MB")
                    .contains("from block " + (head - 289) + " on", "set keep-blocks=290");
            assertThat(ledger.health().isRunning()).isTrue();
            showSaysWhatIsPruned(first, head - 289);

            ledger.operations().advanceConsumer("export", 1);
            assertThat(ledger.health().describe()).contains("tallystick store prune --release 'export'");
            ok("a", "store prune --release export");
            assertThat(ledger.health().describe()).doesNotContain("export");
            assertThat(type("a", "store prune --release export").exit()).isEqualTo(Exit.USAGE);
        }
        environment.put("TALLYSTICK_KEEP_BLOCKS", "280");
        assertThat(member("firstRetained", "a", "store prune")).isEqualTo(Long.toString(head - 279));
        assertThat(type("a", "store prune --keep-blocks 256").exit()).isEqualTo(Exit.USAGE);
        assertThat(member("firstRetained", "a", "store prune --keep-blocks 280"))
                .isEqualTo(Long.toString(head - 279));
        assertThat(member("firstRetained", "a", "store prune --keep-blocks 256 --confirm"))
                .isEqualTo(Long.toString(head - 255));
        assertThat(ok("a", "store verify")).contains("Corrupt records: 0");
    }

    private void showSaysWhatIsPruned(FinalBlock pruned, long firstRetained) {
        String id = pruned.receipts().get(0).transactionId().toHex();
        for (String what : List.of(
                "block 1", "block " + pruned.hash(), "transaction " + id, "transaction " + id.substring(0, 12))) {
            Typed shown = type("a", "show " + what);
            assertThat(shown.err()).as(what).containsPattern("blocks (from|before) " + firstRetained);
            assertThat(shown.exit()).as(what).isEqualTo(Exit.UNKNOWN);
        }
    }

    /** The projection and the watermark are on the same disk, as on a standalone node by default. */
    @Test
    @EnabledIfSystemProperty(named = "tallystick.small.disk", matches = ".+")
    void theRemedyThatHealthNamesForAFullDiskWorks() throws Exception {
        directory = Files.createTempDirectory(Path.of(System.getProperty("tallystick.small.disk")), "cli");
        NodeSettings settings = developmentSettings();
        try (Ledger ledger = StandaloneLedger.open(settings);
                ServerSocketChannel control = ControlSocket.listen(settings)) {
            serve(control, ledger, settings);
            KeyValueStore store = ledger.keyValueStore("bulk").as(settings.client(ledger));
            Random random = new Random(1);
            byte[] value = new byte[20_000];
            long version = 0;
            for (boolean isFull = false; !isFull; ) {
                random.nextBytes(value);
                Long next = store.put("key", Bytes.wrap(value.clone()))
                        .exceptionally(failure -> null)
                        .join();
                isFull = next == null;
                version = isFull ? version : next;
            }
            await().until(() -> ledger.health().describe().contains("`tallystick store prune --keep-blocks 256`"));

            System.out.println(ok("a", "store prune --keep-blocks 256 --confirm"));

            await().atMost(Duration.ofMinutes(1)).until(() -> ledger.health().isRunning());
            assertThat(store.put("key", "more").join()).isGreaterThan(version);
            Projection projection = ledger.service(Projection.class).orElseThrow();
            await().atMost(Duration.ofMinutes(1)).until(() -> projection.lag().blocks() == 0);
            assertThat(projection.lag().skippedBlocks()).isZero();
        } finally {
            AtomicFiles.deleteTree(directory);
        }
    }

    @Test
    void tooFewBlocksAndAMissingStoreAreRejected() {
        ok("a", "init a");
        assertThat(type("a", "store prune --keep-blocks 10").exit()).isEqualTo(Exit.USAGE);
        assertThat(type("a", "store prune --keep-blocks 0").err()).contains("at least 256 blocks");
        assertThat(type("a", "store prune").err()).contains("there is no store");
        assertThat(directory.resolve("a/store")).doesNotExist();
    }
}
