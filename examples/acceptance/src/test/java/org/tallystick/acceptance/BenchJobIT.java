package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives the job of the benchmarks to a real API server and its controller of jobs. No kubelet runs the pods: {@code PodScriptIT}
 * in the benchmarks runs their script.
 */
class BenchJobIT {
    private static final Path FILES = Path.of("../../benchmarks/kubernetes").toAbsolutePath();

    @TempDir
    private Path directory;

    @Test
    @Timeout(600)
    void thePodsHaveTheNamesThatTheLoadDialsAndItsEndEndsTheJob() throws Exception {
        assumeThat(ControlPlane.isInstalled())
                .as("Kubernetes and etcd are on the path")
                .isTrue();
        try (ControlPlane cluster = new ControlPlane(directory, "127.0.0.1")) {
            cluster.start();
            cluster.shell(FILES, "kubectl apply -f job.yaml");
            JsonNode container = cluster.get("jobs").at("/0/spec/template/spec/containers/0");
            Map<String, String> variables = new HashMap<>();
            container
                    .get("env")
                    .forEach(each -> variables.put(
                            each.get("name").asText(), each.get("value").asText()));
            assertThat(Files.readString(FILES.resolve("pod.sh")))
                    .contains(variables.keySet().stream().map("$"::concat).toList());

            String job = variables.get("JOB_NAME");
            String[] names = IntStream.rangeClosed(0, Integer.parseInt(variables.get("VALIDATORS")))
                    .mapToObj(index -> job + "-" + index + "." + job)
                    .toArray(String[]::new);
            eventually(() -> assertThat(cluster.get("pods").findValues("spec"))
                    .map(pod -> pod.path("hostname").asText() + "."
                            + pod.path("subdomain").asText())
                    .containsExactlyInAnyOrder(names));
            assertThat(cluster.get("services").at("/0/metadata/name").asText()).isEqualTo(job);

            cluster.shell(
                    FILES,
                    "kubectl patch $(kubectl get pods -o name -l batch.kubernetes.io/job-completion-index=0)"
                            + " --subresource=status -p '{\"status\":{\"phase\":\"Succeeded\"}}'");
            eventually(() -> assertThat(cluster.get("jobs").at("/0/status").findValuesAsText("type"))
                    .contains("Complete"));
        }
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(KubernetesIT.TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(assertion);
    }
}
