package org.tallystick.acceptance;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.UUID;
import java.util.stream.Stream;
import org.tallystick.fixtures.Programs;

/** etcd, the API server and the controllers of StatefulSets and jobs, on one loopback address. There is no scheduler and no kubelet. */
final class ControlPlane implements AutoCloseable {
    static final String NAMESPACE = "towns";

    private final Path directory;
    private final String ip;
    private final Deque<Process> processes = new ArrayDeque<>();

    ControlPlane(Path directory, String ip) throws IOException {
        this.directory = Files.createDirectories(directory);
        this.ip = ip;
    }

    static boolean isInstalled() {
        return Stream.of("etcd", "kube-apiserver", "kube-controller-manager", "kubectl")
                .allMatch(Programs::isInstalled);
    }

    /** Returns when the namespace exists, in which only pods of the standard {@code restricted} are admitted. */
    void start() throws Exception {
        String token = UUID.randomUUID().toString();
        Files.writeString(directory.resolve("tokens"), token + ",admin,admin,system:masters\n");
        Programs.run(
                new ProcessBuilder("openssl", "genrsa", "-out", "accounts.key", "2048").directory(directory.toFile()));
        String etcd;
        String etcdPeers;
        int port;
        try (ServerSocket first = free();
                ServerSocket second = free();
                ServerSocket third = free()) {
            etcd = "http://" + ip + ":" + first.getLocalPort();
            etcdPeers = "http://" + ip + ":" + second.getLocalPort();
            port = third.getLocalPort();
        }
        Files.writeString(directory.resolve("config"), """
            apiVersion: v1
            kind: Config
            current-context: test
            clusters: [{name: test, cluster: {server: "https://%s:%d", insecure-skip-tls-verify: true}}]
            users: [{name: admin, user: {token: %s}}]
            contexts: [{name: test, context: {cluster: test, user: admin, namespace: %s}}]
            """.formatted(ip, port, token, NAMESPACE));
        launch("etcd --data-dir=etcd --unsafe-no-fsync --listen-client-urls=" + etcd + " --advertise-client-urls="
                + etcd + " --listen-peer-urls=" + etcdPeers);
        launch("kube-apiserver --etcd-servers=" + etcd + " --bind-address=" + ip + " --secure-port=" + port
                + " --advertise-address=192.0.2.1 --endpoint-reconciler-type=none --cert-dir=certificates"
                + " --token-auth-file=tokens --service-cluster-ip-range=10.96.0.0/24"
                + " --service-account-issuer=https://kubernetes.example --service-account-key-file=accounts.key"
                + " --service-account-signing-key-file=accounts.key --disable-admission-plugins=ServiceAccount");
        await().atMost(Duration.ofMinutes(4))
                .pollInterval(Duration.ofSeconds(2))
                .untilAsserted(() -> shell(directory, "kubectl get --raw /readyz"));
        launch(
                "kube-controller-manager --kubeconfig=config --controllers=statefulset,job --leader-elect=false --secure-port=0");
        shell(directory, "kubectl create namespace " + NAMESPACE);
        shell(directory, "kubectl label namespace " + NAMESPACE + " pod-security.kubernetes.io/enforce=restricted");
    }

    Path kubeconfig() {
        return directory.resolve("config");
    }

    private ServerSocket free() throws IOException {
        return new ServerSocket(0, 1, InetAddress.getAllByName(ip)[0]);
    }

    private void launch(String commandLine) throws IOException {
        String[] words = commandLine.split(" ");
        processes.push(new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(new File("target/" + words[0] + ".log"))
                .start());
    }

    /** The output of a line of the shell, in which kubectl and helm reach this API server. It must succeed. */
    String shell(Path workingDirectory, String line) throws Exception {
        ProcessBuilder command = new ProcessBuilder("sh", "-ec", line).directory(workingDirectory.toFile());
        command.environment().put("KUBECONFIG", kubeconfig().toString());
        command.environment().put("HOME", directory.toString()); // for its cache
        command.environment().put("NO_PROXY", "*");
        command.environment().put("CHART", DeployGuide.CHART.toString());
        return Programs.standardOutput(command);
    }

    /** The objects of some kinds in the namespace. */
    JsonNode get(String kinds) throws Exception {
        return new ObjectMapper()
                .readTree(shell(directory, "kubectl get -o json " + kinds))
                .get("items");
    }

    @Override
    public void close() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }
}
