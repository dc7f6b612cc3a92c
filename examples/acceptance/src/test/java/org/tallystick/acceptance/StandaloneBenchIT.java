package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.benchmarks.CommandRunner;
import org.tallystick.benchmarks.cluster.ClusterCommand;

/** Runs {@code bench.sh cluster --standalone} against the CLI's launcher. */
class StandaloneBenchIT {
    @Test
    @Timeout(600)
    void standaloneNodesAreMeasuredThroughTheRemoteClient(@TempDir Path directory) throws Exception {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Path json = directory.resolve("result.json");

        int status = CommandRunner.execute(
                CommandRunner.treeOf(ClusterCommand.class),
                new PrintWriter(out, true),
                new PrintWriter(err, true),
                "cluster",
                "--standalone",
                "--cli=" + TestnetIT.installCli(directory),
                "--base-port=" + TestnetIT.freeBasePort(),
                "--json=" + json,
                "--nodes=2",
                "--clients=3",
                "--warmup=0s",
                "--duration=5s");

        assertThat(status).as("%s%s", out, err).isZero();
        assertThat(out.toString().lines())
                .allMatch(line -> line.length() <= 80)
                .last()
                .asString()
                .startsWith("PASSED");
        assertThat(Files.readString(json)).contains("throughput_tps", "rss_mb_per_node", "signatures_verified");
    }
}
