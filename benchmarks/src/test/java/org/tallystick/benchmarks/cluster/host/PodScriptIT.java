package org.tallystick.benchmarks.cluster.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.benchmarks.Checkout;
import org.tallystick.benchmarks.cluster.delay.Namespaces;
import org.tallystick.fixtures.Programs;
import org.tallystick.testkit.LongRun;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Plays the pods of the Kubernetes job, and so runs a cluster over real {@code ssh} and {@code sshd}. Each pod has its own
 * network, processes and scratch volume, and runs as the image's user. {@code BenchJobIT} gives the job to an API server.
 */
@LongRun
class PodScriptIT {
    private static final int VALIDATORS = 2;

    /** As the image and the kubelet would prepare a pod. Its arguments are the command. */
    private static final String KUBELET = """
            mount --bind "$FILES/hosts" /etc/hosts && mount --bind "$FILES/passwd" /etc/passwd &&
            mount -t tmpfs tmpfs "$HOME" && exec unshare --map-user=10001 --map-group=10001 "$@"
            """;

    private static final String ISOLATION = "unshare --mount-proc --pid --fork --kill-child";

    @TempDir
    private Path directory;

    private final List<Process> pods = new ArrayList<>();

    @AfterEach
    void deletePods() {
        pods.forEach(pod -> pod.destroyForcibly().onExit().join());
    }

    @Test
    @Timeout(600)
    void theLoadFindsItsHostsAndMeasuresThemWithoutSharingFilesOrProcesses() throws Exception {
        assumeThat(Namespaces.unavailableReason(directory)).isEmpty();
        Files.writeString(directory.resolve("passwd"), "bench:*:10001:10001::" + scratch() + ":/bin/sh\n");
        try (Namespaces network = Namespaces.open("lan", VALIDATORS + 1, directory)) {
            StringBuilder names = new StringBuilder("127.0.0.1 localhost\n");
            for (int index = 0; index <= VALIDATORS; index++) {
                names.append(network.hosts().get(index).address().getHostString() + " job-" + index + ".job\n");
            }
            Files.writeString(directory.resolve("hosts"), names);
            String check =
                    "ssh-keygen -q -t ed25519 -N '' -f $KEY_FILE && PATH=$PATH:/usr/sbin sshd -t -f /dev/null -h $KEY_FILE";
            assumeThat(Programs.exitCode(pod(network.hosts().get(0), 0, "sh -c " + HostShell.quote(check))))
                    .as("this user can make a pod, with ssh and sshd: %s", Files.readString(directory.resolve("log")))
                    .isZero();
            String script = "sh " + HostShell.quote(Checkout.root() + "/benchmarks/kubernetes/pod.sh")
                    + " --network=lan --load=clients=4,pause=0ms,node=own --warmup=0s --for=1s";
            for (int index = 0; index <= VALIDATORS; index++) {
                pods.add(pod(network.hosts().get(index), index, script).start());
            }
            assertThat(pods.get(0).waitFor())
                    .as(Files.readString(directory.resolve("log")))
                    .isZero();
        }
        JsonNode result = JsonMapper.shared().readTree(Files.readString(directory.resolve("output-0")));
        assertThat(result.get("manifest").asString()).contains("validators=2 network=lan");
        assertThat(result.get("good").asBoolean()).isTrue();
        assertThat(result.at("/placement/hosts/1").asString()).isEqualTo("job-2.job:30303");
        assertThat(result.at("/placement/link_round_trip_ms/1").asDouble()).isPositive();
        assertThat(result.get("bytes_on_disk_per_tx").asDouble()).isPositive();
        assertThat(result.at("/rss_mb_per_node/1").asLong())
                .as("the memory of a JVM, not that of ssh")
                .isGreaterThan(40);
    }

    private Path scratch() throws IOException {
        return Files.createDirectories(directory.resolve("scratch"));
    }

    private ProcessBuilder pod(Host host, int index, String command) throws IOException {
        List<String> variables = List.of(
                "-u",
                "TALLYSTICK_SCRATCH",
                "FILES=" + directory,
                "HOME=" + scratch(),
                "CLASSPATH=" + System.getProperty("java.class.path"),
                "JAVA_OPTS=-XX:+UseParallelGC -XX:TieredStopAtLevel=1 -Dtallystick.node.flags=-XX:TieredStopAtLevel=1",
                "KEY_FILE=" + directory.resolve("key"),
                "JOB_NAME=job",
                "JOB_COMPLETION_INDEX=" + index,
                "VALIDATORS=" + VALIDATORS);
        String line = String.join(
                " ",
                "exec",
                host.command(),
                "env",
                HostShell.quote(variables),
                ISOLATION,
                "sh -c",
                HostShell.quote(KUBELET),
                "kubelet",
                command);
        return new ProcessBuilder("sh", "-c", line)
                .redirectOutput(directory.resolve("output-" + index).toFile())
                .redirectError(Redirect.appendTo(directory.resolve("log").toFile()));
    }
}
