package org.tallystick.benchmarks.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.tallystick.benchmarks.cli.Bench;
import org.tallystick.node.cluster.ChildJvm;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs real clusters: four processes each, over TLS, on disk. */
class ClusterCommandIT {
    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @Test
    @Timeout(300)
    void aClusterUnderLoadLosesNothingAndCanBeResumed() throws Exception {
        JsonNode first =
                run("--clients", "8", "--accounts", "20", "--loads", "0.5,3", "--warmup", "500ms", "--duration", "1s");
        assertThat(first.get("nodes").asInt()).isEqualTo(4);
        assertThat(first.get("engine").asString()).isEqualTo("bft");
        assertThat(first.get("acknowledged").asLong())
                .isPositive()
                .isEqualTo(first.get("submitted").asLong());
        assertThat(first.get("throughput_tps").asDouble()).isPositive();
        assertThat(first.get("finality_ms").get("p50").asDouble()).isPositive();
        assertThat(first.get("first_final_ms").asLong()).isPositive();
        assertThat(first.get("rss_mb_per_node").size()).isEqualTo(4);
        assertThat(first.get("bytes_on_disk_per_tx").asDouble()).isPositive();
        assertThat(first.get("bound").get("bare_provider_tps").asDouble()).isPositive();
        assertThat(first.get("rate").asDouble()).isZero();
        assertThat(first.get("steps").size()).isEqualTo(2);
        first.get("steps")
                .forEach(step -> assertStep(step, first.get("throughput_tps").asDouble()));
        assertThat(first.get("limits").get("sync_together_us_p50").asDouble()).isPositive();
        assertGood(first);

        JsonNode second = run(
                "--crypto",
                "portable",
                "--idle",
                "200ms",
                "--rate",
                "50",
                "--accounts",
                "30",
                "--warmup",
                "200ms",
                "--duration",
                "1s");
        assertThat(second.get("height").asLong())
                .isGreaterThan(first.get("height").asLong());
        assertThat(second.has("steps")).isFalse();
        assertThat(second.get("idle_core_percent").asDouble()).isNotNegative();
        JsonNode completed = second.get("completed_by_second");
        assertThat(completed.get(0).asLong()).isZero();
        assertThat(completed.get(completed.size() - 1).asLong())
                .isGreaterThanOrEqualTo(second.get("acknowledged").asLong());
        assertGood(second);
    }

    @Test
    @Timeout(300)
    void theCostOfABlockIsCountedWhileANodeLogsToItsStandardOutput() throws Exception {
        JsonNode result = run(
                "--nodes=2",
                "--clients=1",
                "--accounts=2",
                "--warmup=0s",
                "--duration=2s",
                "--jvm-flag=node2:-Xlog:class+load");

        assertThat(outputFiles())
                .singleElement(InstanceOfAssertFactories.PATH)
                .content()
                .contains("java.lang.Object");
        assertThat(result.get("blocks").asLong()).isPositive();
        assertThat(result.get("per_block_by_node").size()).isEqualTo(2);
        JsonNode perBlock = result.get("per_block");
        for (String counter : List.of(
                "transactions",
                "journal_syncs",
                "messages_sent",
                "bytes_sent",
                "signatures_made",
                "signatures_verified",
                "allocated_bytes",
                "cpu_ms")) {
            assertThat(perBlock.get(counter).asDouble()).as(counter).isPositive();
        }
        assertThat(perBlock.has("voluntary_switches")).isEqualTo(Files.exists(Path.of("/proc/self/schedstat")));
        assertThat(result.get("per_block_by_thread").has("control-read")).isTrue();
        assertGood(result);
    }

    @Test
    @Timeout(300)
    void theNodesExitWhenTheLoadGeneratorIsKilled() throws Exception {
        Path log = directory.resolve("launcher.log");
        List<ProcessHandle> nodes;
        try (ChildJvm launcher = ChildJvm.command(Bench.class)
                .jvmOptions("-XX:TieredStopAtLevel=1", "-Dtallystick.node.flags=-XX:TieredStopAtLevel=1")
                .arguments(
                        "cluster",
                        "--nodes=1",
                        "--rate=1",
                        "--accounts=2",
                        "--warmup=1h",
                        "--data=" + directory.resolve("cluster"))
                .errorsTo(log)
                .start()) {
            await().atMost(Duration.ofMinutes(3))
                    .until(() -> Files.readString(log).contains("warming up"));
            nodes = launcher.process().children().toList();
        }

        assertThat(nodes).hasSize(1);
        // An orphan that nobody reaps still counts as alive, but has no command.
        await().atMost(Duration.ofMinutes(1))
                .until(() -> nodes.get(0).info().command().isEmpty());
    }

    private List<Path> outputFiles() throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.endsWith("node.out")).toList();
        }
    }

    @Test
    @Timeout(300)
    void smallbankRunsFromItsCodeOnTheLedgerWithReadsInBothLoops() throws Exception {
        JsonNode result = run(("--workload smallbank --records 20 --skew 0.99 --reads 0.5 --nodes 2 --clients 16"
                        + " --accounts 32 --loads 1 --warmup 0s --duration 1s --seed 1")
                .split(" ", -1));

        assertThat(result.get("workload").asString()).isEqualTo("smallbank");
        assertThat(result.get("reads_checked").asLong()).isPositive();
        assertThat(result.get("rejected").asLong())
                .isEqualTo(result.get("reverted").asLong());
        for (JsonNode window : List.of(result, result.get("steps").get(0))) {
            JsonNode reads = window.get("reads");
            assertThat(reads.get("answered").asLong())
                    .isEqualTo(reads.get("submitted").asLong());
            assertThat(window.get("acknowledged").asLong()
                            + window.get("reverted").asLong()
                            + window.get("refused").asLong())
                    .isEqualTo(window.get("submitted").asLong());
        }
        assertThat(result.get("good").asBoolean()).isTrue();

        assertThat(execute(
                        "--workload",
                        "kv",
                        "--nodes",
                        "2",
                        "--data",
                        directory.resolve("cluster").toString()))
                .isEqualTo(3);
        assertThat(err.toString()).contains("lacks the contract ycsb");
    }

    /** A part of the peak that was offered to the same nodes afterwards. */
    private static void assertStep(JsonNode step, double peak) {
        assertThat(step.get("rate").asDouble()).isCloseTo(step.get("load").asDouble() * peak, within(1.0));
        assertThat(step.get("acknowledged").asLong()
                        + step.get("refused").asLong()
                        + step.get("indeterminate").asLong())
                .as("each counts once, in its own window")
                .isPositive()
                .isEqualTo(step.get("submitted").asLong());
        assertThat(step.get("finality_ms").get("p50").asDouble()).isPositive();
        assertThat(step.get("bound").get("bare_provider_tps").asDouble()).isPositive();
        assertThat(step.get("bound").has("bare_provider_ratio")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = "pow")
    @Timeout(300)
    void theOtherEnginesLoseNothingEither(String engine) throws Exception {
        JsonNode result =
                run("--engine", engine, "--clients", "8", "--accounts", "20", "--warmup", "0s", "--duration", "3s");
        assertThat(result.get("engine").asString()).isEqualTo(engine);
        // The number of final workload transactions varies in such a short run, but the funding ones are always final.
        assertThat(result.get("transactions").asLong()).isGreaterThanOrEqualTo(20);
        assertGood(result);
    }

    @Test
    @Timeout(300)
    void aKilledNodeComesBackAndNothingIsLost() throws Exception {
        JsonNode result = run(
                "--chaos", "--clients", "4", "--accounts", "10", "--warmup", "0s", "--duration", "3s", "--seed", "1");
        assertThat(err.toString().lines())
                .as("a line for each phase, when there is no terminal")
                .hasSizeLessThan(10);
        assertThat(result.get("kills").asInt()).isPositive();
        assertThat(result.get("restarts").asInt()).isEqualTo(result.get("kills").asInt());
        assertThat(result.get("rejoin_ms_max").asLong()).isPositive();
        assertGood(result);
    }

    @Test
    @Timeout(300)
    void aCrashFaultEngineLosesNothingWhenOneOfThreeNodesIsKilled() throws Exception {
        JsonNode result =
                run("--engine raft --nodes 3 --chaos --clients 4 --accounts 10 --warmup 0s --duration 3s --seed 1"
                        .split(" ", -1));

        assertThat(result.get("engine").asString()).isEqualTo("raft");
        assertThat(result.get("kills").asInt()).isPositive();
        assertGood(result);
    }

    @Test
    @Timeout(400)
    void onAnOpenNetworkANewcomerIsElectedAndTheFeesAreShared() throws Exception {
        JsonNode result = run(
                "--network",
                "open",
                "--nodes",
                "3",
                "--rate",
                "20",
                "--accounts",
                "10",
                "--warmup",
                "0s",
                "--duration",
                "1s");

        assertThat(result.get("powers").toString()).isEqualTo("[5,4,3]");
        assertThat(result.get("rewards").asLong()).isPositive();
        assertGood(result);
    }

    private static void assertGood(JsonNode result) {
        assertThat(result.get("problems").size()).isZero();
        assertThat(result.get("lost").asLong()).isZero();
        assertThat(result.get("duplicated").asLong()).isZero();
        assertThat(result.get("rejected").asLong()).isZero();
        assertThat(result.get("indeterminate").asLong()).isZero();
        assertThat(result.get("roots_equal").asBoolean()).isTrue();
        assertThat(result.get("balance_conserved").asBoolean()).isTrue();
    }

    private JsonNode run(String... words) throws Exception {
        Path json = directory.resolve("result.json");
        List<String> all = new ArrayList<>(List.of(words));
        all.addAll(List.of("--data", directory.resolve("cluster").toString(), "--json", json.toString()));
        int code = execute(all.toArray(String[]::new));
        assertThat(code).as("%s%n%s", out, err).isZero();
        List<String> lines = out.toString().lines().toList();
        assertThat(lines)
                .hasSizeBetween(5, 20)
                .allSatisfy(
                        line -> assertThat(line).hasSizeLessThanOrEqualTo(80).doesNotContain("\u001b"));
        assertThat(lines.get(lines.size() - 1)).startsWith("PASSED: ");
        out.getBuffer().setLength(0);
        return JsonMapper.builder().build().readTree(Files.readString(json));
    }

    private int execute(String... words) {
        String[] arguments =
                Stream.concat(Stream.of("cluster"), Stream.of(words)).toArray(String[]::new);
        return Bench.execute(new PrintWriter(out, true), new PrintWriter(err, true), arguments);
    }
}
