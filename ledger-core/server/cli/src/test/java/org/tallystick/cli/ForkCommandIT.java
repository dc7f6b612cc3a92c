package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.api.DivergenceEvidence;
import org.tallystick.api.FinalBlock;
import org.tallystick.api.Health;
import org.tallystick.api.Ledger;
import org.tallystick.cli.internal.command.RunningNode;
import org.tallystick.cli.internal.console.CallerFiles;
import org.tallystick.codec.GenesisCodec;
import org.tallystick.consensus.registry.EngineRegistry;
import org.tallystick.crypto.PrivateKey;
import org.tallystick.internal.node.chain.DivergenceStore;
import org.tallystick.internal.node.chain.FinalChain;
import org.tallystick.node.NodeSettings;
import org.tallystick.node.Notebook;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.LocalCluster;
import org.tallystick.spi.storage.LedgerStore;
import org.tallystick.storage.rocksdb.RocksDbStorage;
import org.tallystick.support.AtomicFiles;

/** A sole validator loses its store and its signing watermark, and signs a second history. An observer has the first. */
@Timeout(300)
class ForkCommandIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    @TempDir
    private Path directory;

    private String run(Ledger ledger, String commandLine, int exitCode) {
        NodeSettings settings = new NodeSettings("", Map.of(Setting.DIRECTORY, directory.toString()));
        Optional<RunningNode> node = Optional.ofNullable(ledger).map(open -> new RunningNode(open, settings));
        StringWriter output = new StringWriter();
        int code = new TallystickCli(CallerFiles.in(directory), Map.of(), output, output, node)
                .execute(commandLine.split(" "));
        assertThat(code).as("%s", output).isEqualTo(exitCode);
        return output.toString();
    }

    private static void write(LocalCluster cluster, String text, int pages) {
        // A governor is a member from the start, so no block is needed to admit it.
        PrivateKey author =
                cluster.genesis().governance().isPresent() ? cluster.governorKey(0) : cluster.accountKey("author");
        for (int page = 0; page < pages; page++) {
            cluster.node(0)
                    .account(author)
                    .callForOutcome(new Notebook.WritePage(page, text))
                    .join()
                    .receiptOrThrow();
        }
    }

    private Ledger startEmpty(LocalCluster cluster, int node) {
        return cluster.start(node, builder -> builder.storage(RocksDbStorage.at(directory.resolve("empty-" + node))));
    }

    @ParameterizedTest
    @CsvSource({"bft, 2", "bft, 4", "poa, 2"})
    void bothNodesReportTheForkUntilTheRemedyIsFollowed(String engine, int secondHeight) throws IOException {
        try (LocalCluster cluster = LocalCluster.in(directory)
                .validators(1)
                .observers(1)
                .engine(EngineRegistry.load().named(engine))
                .contract(new Notebook())
                .create()
                .startAll()) {
            write(cluster, "first", 2);
            cluster.awaitSameHead(0, 1);
            run(cluster.node(1), "checkpoint first.checkpoint", 0);
            cluster.stopAll();
            AtomicFiles.deleteTree(cluster.directory(0).resolve("watermarks"));
            Ledger validator = startEmpty(cluster, 0);
            write(cluster, "second", secondHeight);

            Ledger observer = cluster.start(1);

            for (Ledger node : List.of(validator, observer)) {
                await().atMost(TIMEOUT).until(() -> node.health().has(Health.Cause.FORKED));
            }
            if (secondHeight > 2) {
                await().atMost(TIMEOUT).until(() -> !observer.health().isLive());
            }
            assertThat(observer.health().describe()).contains("has forked");
            assertThat(run(observer, "fork --save evidence", 0)).contains("height 2", "this node's branch");
            assertThat(AtomicFiles.namesIn(directory.resolve("evidence")))
                    .hasSize(2)
                    .allSatisfy(name ->
                            run(null, "check-proof evidence/" + name + " --trust genesis.json --accept-one-signer", 0));

            cluster.stop(1);
            Ledger replaced = startEmpty(cluster, 1);
            cluster.awaitSameHead(0, 1);
            await().atMost(TIMEOUT).until(() -> replaced.health().has(Health.Cause.FORKED));
            for (Ledger node : List.of(validator, replaced)) {
                run(node, "fork --acknowledge", 0);
                assertThat(node.health().findings(Health.Cause.FORKED)).isEmpty();
            }
            write(cluster, "third", 1);
            assertRejectedFromTheFirstBranch(validator);
        }
    }

    @Test
    void aDivergenceIsSavedAndAcknowledgedAsItsWarningSays() throws IOException {
        try (LocalCluster cluster = LocalCluster.in(directory)
                .validators(1)
                .contract(new Notebook())
                .create()
                .startAll()) {
            write(cluster, "first", 1);
            FinalBlock block = cluster.node(0).chain().block(1).join().orElseThrow();
            cluster.stopAll();
            try (LedgerStore store =
                    cluster.storage(0).open(GenesisCodec.chainId(cluster.genesis()), FinalChain.SCHEMA_VERSION)) {
                new DivergenceStore(store)
                        .record(new DivergenceEvidence(
                                new DivergenceEvidence.Summary(1, "an Error", "a call"),
                                block.block().header(),
                                Optional.empty(),
                                block.receipts()));
            }
            Ledger node = cluster.start(0);
            cluster.awaitRunning(0);
            assertThat(node.health().describe()).contains("tallystick fork --save FOLDER --acknowledge");
            assertThat(run(node, "fork", 0)).contains("could not reproduce block 1: an Error");

            run(node, "fork --save evidence --acknowledge", 0);

            assertThat(directory.resolve("evidence/divergence-1.txt"))
                    .content()
                    .contains("an Error", "own state root: none", "own receipt", "certified receipt");
            assertThat(node.health().findings(Health.Cause.UNREPRODUCED_BLOCK)).isEmpty();
        }
    }

    private void assertRejectedFromTheFirstBranch(Ledger node) {
        String strict = " --genesis genesis.json --checkpoint first.checkpoint --require-continuity";
        run(node, "prove bare.proof notebook ReadPage page=0", 0);
        run(node, "prove linked.proof --link 2 notebook ReadPage page=0", 0);
        assertThat(run(null, "check-proof bare.proof" + strict, 1)).contains("prove --link 2");
        assertThat(run(null, "check-proof linked.proof" + strict, 1)).contains("two blocks are attested at height 2");
    }
}
