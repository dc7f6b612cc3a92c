package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;
import static org.tallystick.acceptance.DeployGuide.tallystick;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.fixtures.Programs;

/** Types the Helm commands of {@code deploy.md} for a node and a test network at a real API server, and runs the pods as processes. */
class HelmChartIT {
    @TempDir
    private Path directory;

    /** A loopback network of its own, so that the ports of the chart are free. */
    private final String network = "127." + new Random().nextInt(1, 255) + "." + new Random().nextInt(255) + ".";

    private ControlPlane cluster;
    private FakeKubelet pods;

    @Test
    @Timeout(1_200)
    void aNodeIsInstalledAndUpgradedAndATestNetworkFinalisesCalls() throws Exception {
        assumeThat(ControlPlane.isInstalled() && Programs.isInstalled("helm"))
                .as("Kubernetes, etcd and helm are on the path")
                .isTrue();
        try (ControlPlane started = new ControlPlane(directory.resolve("control"), network + 1);
                FakeKubelet played = new FakeKubelet(started, directory.resolve("pods"), network)) {
            cluster = started;
            pods = played;
            cluster.start();
            Path home = createLedger();
            installAndUpgradeNode(home);
            maintainAndUninstallNode(home);
            installTestNetwork();
        }
    }

    private Path createLedger() throws Exception {
        Path home = directory.resolve("assen");
        tallystick("-d " + home + " init assen");
        Path genesis = directory.resolve("genesis.json");
        JsonNode created = new ObjectMapper()
                .readTree(tallystick("-d " + home + " create towns " + home + "/card.json --json --out " + genesis));
        tallystick("-d " + home + " join " + genesis + " " + created.get("id").asText());
        cluster.shell(home, DeployGuide.newCertificate("DNS:ledger.assen.example"));
        return home;
    }

    private void installAndUpgradeNode(Path home) throws Exception {
        DeployGuide guide = DeployGuide.section("Kubernetes");
        Files.writeString(home.resolve("values.yaml"), guide.values());
        long height = 0;
        for (String line : guide.commands("openssl", "kubectl", "helm")) {
            if (line.startsWith("kubectl exec ")) {
                exec(1, line);
                tallystick("-d " + pods.volumeOf("tallystick-0") + " propose call members AdmitOrganisation name=b");
                height = heightOf("tallystick-0");
            } else {
                cluster.shell(home, line);
            }
        }
        assertThat(cluster.shell(home, "helm get notes tallystick")).contains("exec tallystick-0 -- tallystick status");
        exec(1, "kubectl exec tallystick-0 -- tallystick status --wait");
        assertThat(pods.replacements()).as("a changed setting restarts the pod").isOne();
        assertThat(pods.volumeOf("tallystick-0").resolve("tallystick.properties"))
                .hasContent("keep-blocks=100000");
        assertThat(heightOf("tallystick-0")).isPositive().isGreaterThanOrEqualTo(height);
        assertThat(directory.resolve("pods/watermarks-tallystick-0")).isNotEmptyDirectory();
        assertThat(cluster.shell(home, "helm get all tallystick"))
                .doesNotContain(Files.readString(home.resolve("passphrase")).strip());
    }

    private void maintainAndUninstallNode(Path home) throws Exception {
        assertThatThrownBy(
                        () -> cluster.shell(home, "helm upgrade tallystick $CHART --reuse-values --set mode=tenants"))
                .hasMessageContaining("keep mode=node");
        cluster.shell(home, "helm upgrade tallystick $CHART --reuse-values --set maintenance=true");
        await().atMost(KubernetesIT.TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(
                                cluster.get("pods").at("/0/spec/containers/0").toString())
                        .contains("sleep")
                        .doesNotContain("Probe"));
        cluster.shell(home, "helm uninstall tallystick");
        cluster.shell(home, "kubectl delete pod tallystick-0 --ignore-not-found"); // no garbage collector runs
        pods.follow(0);
        assertThat(cluster.get("persistentvolumeclaims").findValuesAsText("name"))
                .contains("data-tallystick-0", "watermarks-tallystick-0");
    }

    private void installTestNetwork() throws Exception {
        for (String line : DeployGuide.section("With Helm").commands("tallystick", "kubectl", "helm")) {
            if (line.startsWith("tallystick ")) {
                tallystick(line.replace("tallystick testnet net", "testnet " + directory.resolve("net"))
                        + " --validators 2 --observers 1");
            } else if (line.startsWith("kubectl exec ")) {
                exec(3, line);
            } else {
                cluster.shell(directory, line);
            }
        }
        cluster.shell(directory, "helm lint --strict $CHART -f net/values.yaml");
        String observer = "testnet-observer1-0";
        tallystick("-d " + pods.volumeOf(observer) + " call token Issue symbol=EUR amount=1 --new-account to="
                + "1".repeat(64));
        for (String host : List.of("testnet-observer1", "localhost")) {
            assertThat(cluster.shell(
                            directory,
                            "curl -fsS --cacert net/ca.pem --connect-to ::" + pods.ipOf(observer)
                                    + ": --noproxy '*' https://" + host + ":8443/v1/status"))
                    .contains("node1", "node2");
        }
    }

    /** Runs the pods until they are ready, then a command in one of them. */
    private void exec(int podCount, String line) throws Exception {
        pods.follow(podCount);
        pods.awaitProbes();
        tallystick("-d " + pods.volumeOf(line.split(" ", -1)[2]) + line.replaceAll(".* -- tallystick", ""));
    }

    private long heightOf(String pod) throws Exception {
        return new ObjectMapper()
                .readTree(tallystick("-d " + pods.volumeOf(pod) + " status --wait --json"))
                .get("height")
                .asLong();
    }
}
