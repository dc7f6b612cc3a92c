package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.tallystick.fixtures.Programs;

/**
 * Fake kubelet and DNS: runs each node pod of the Helm chart as a process, by its specification in the API
 * server. A pod has a loopback address of its own. A volume is a directory, and paths below a mount point are rewritten to it.
 */
final class FakeKubelet implements AutoCloseable {
    private static final int FIRST_POD = 10;

    private final ControlPlane cluster;
    private final Path directory;
    private final String network;
    private final Map<String, JsonNode> specifications = new TreeMap<>();
    private final Map<String, Map<String, byte[]>> data = new HashMap<>(); // by "ConfigMap/NAME" or "Secret/NAME"
    private final Map<String, Process> running = new HashMap<>();
    private final Map<String, String> runningUids = new HashMap<>();
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, String> redirections = new HashMap<>();
    private int replacements;

    /** Takes the first three numbers of the pods' addresses, with a dot after each. */
    FakeKubelet(ControlPlane cluster, Path directory, String network) throws IOException {
        this.cluster = cluster;
        this.directory = Files.createDirectories(directory);
        this.network = network;
    }

    String ipOf(String pod) {
        addresses.putIfAbsent(pod, network + (FIRST_POD + addresses.size()));
        return addresses.get(pod);
    }

    /** Replaces a text in the pods' variables, for a server that the test runs elsewhere. */
    void redirect(String from, String to) {
        redirections.put(from, to);
    }

    /** How often a process was restarted because the controller had replaced its pod. */
    int replacements() {
        return replacements;
    }

    private String uidOf(String pod) {
        return specifications.get(pod).at("/metadata/uid").asText();
    }

    List<String> names() {
        return List.copyOf(specifications.keySet());
    }

    /** Waits until the controller has made some pods, then makes processes, names and volumes follow the API server. */
    void follow(int count) throws Exception {
        await().atMost(KubernetesIT.TIMEOUT)
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> isRolledOut() && read() == count);
        StringBuilder names = new StringBuilder("127.0.0.1 localhost\n");
        for (String pod : names()) {
            String shortName = specifications.get(pod).at("/spec/subdomain").asText();
            String service = shortName + "." + ControlPlane.NAMESPACE + ".svc";
            names.append(ipOf(pod) + " " + shortName + "\n");
            names.append(ipOf(pod) + " " + pod + "." + shortName + "\n" + ipOf(pod) + " " + service + "\n");
        }
        replace(directory.resolve("dns"), names.toString());
        for (String pod : List.copyOf(running.keySet())) {
            if (!specifications.containsKey(pod) || !uidOf(pod).equals(runningUids.get(pod))) {
                replacements += specifications.containsKey(pod) ? 1 : 0;
                running.get(pod).destroy();
                assertThat(running.remove(pod).waitFor())
                        .as("exit code after SIGTERM")
                        .isZero();
            }
        }
        for (String pod : names()) {
            mounts(pod);
            if (!running.containsKey(pod)) {
                start(pod);
            }
        }
    }

    /** Whether all pods have their set's latest revision. */
    private boolean isRolledOut() throws Exception {
        for (JsonNode set : cluster.get("statefulsets")) {
            JsonNode status = set.get("status");
            if (status.path("observedGeneration").asInt()
                            != set.at("/metadata/generation").asInt()
                    || status.path("updatedReplicas").asInt()
                            != set.at("/spec/replicas").asInt()) {
                return false;
            }
        }
        return true;
    }

    private int read() throws Exception {
        specifications.clear();
        for (JsonNode item : cluster.get("pods,configmaps,secrets")) {
            String name = item.at("/metadata/name").asText();
            String kind = item.get("kind").asText();
            if (kind.equals("Pod")
                    && item.at("/metadata/labels/app.kubernetes.io~1name")
                            .asText()
                            .equals("tallystick")) {
                specifications.put(name, item);
            }
            Map<String, byte[]> values = new HashMap<>();
            for (String field : List.of("data", "binaryData")) {
                boolean isText = kind.equals("ConfigMap") && field.equals("data");
                for (Map.Entry<String, JsonNode> entry : item.path(field).properties()) {
                    String text = entry.getValue().asText();
                    values.put(
                            entry.getKey(),
                            isText
                                    ? text.getBytes(StandardCharsets.UTF_8)
                                    : Base64.getDecoder().decode(text));
                }
            }
            data.put(kind + "/" + name, values);
        }
        return specifications.size();
    }

    private JsonNode container(String pod) {
        return specifications.get(pod).at("/spec/containers/0");
    }

    /** Fills the volumes of a pod, and returns their directories by their mount points. */
    private Map<String, Path> mounts(String pod) throws IOException {
        Map<String, Path> volumes = new HashMap<>();
        for (JsonNode volume : specifications.get(pod).at("/spec/volumes")) {
            String name = volume.get("name").asText();
            String place = volume.at("/persistentVolumeClaim/claimName").asText(pod + "-" + name);
            Path files = Files.createDirectories(directory.resolve(place));
            for (var file : dataOf("ConfigMap", volume.at("/configMap/name")).entrySet()) {
                replace(files.resolve(file.getKey()), file.getValue());
            }
            for (var file : dataOf("Secret", volume.at("/secret/secretName")).entrySet()) {
                replace(files.resolve(file.getKey()), file.getValue());
            }
            volumes.put(name, files);
        }
        Map<String, Path> mounts = new HashMap<>();
        for (JsonNode mount : container(pod).get("volumeMounts")) {
            Path volume = volumes.get(mount.get("name").asText());
            Path mountPath = Path.of(mount.get("mountPath").asText());
            if (mount.has("subPath")) { // a single file, inside an earlier volume
                replace(
                        mounts.get(mountPath.getParent().toString()).resolve(mountPath.getFileName()),
                        Files.readAllBytes(volume.resolve(mount.get("subPath").asText())));
            } else {
                mounts.put(mountPath.toString(), volume);
            }
        }
        return mounts;
    }

    private Map<String, byte[]> dataOf(String kind, JsonNode name) {
        return name.isMissingNode() ? Map.of() : data.get(kind + "/" + name.asText());
    }

    private static void replace(Path file, String text) throws IOException {
        replace(file, text.getBytes(StandardCharsets.UTF_8));
    }

    /** In one step, as kubelet does; only the owner can read it. */
    private static void replace(Path file, byte[] content) throws IOException {
        Path draft = Files.write(Files.createTempFile(file.getParent(), ".", ""), content);
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    }

    /** A word as a process of a pod means it: a path below a mount point leads to that volume. */
    String inPod(String pod, String word) throws IOException {
        if (!word.startsWith("/")) {
            return word;
        }
        Path path = Path.of(word);
        return mounts(pod).get("/" + path.getName(0))
                + word.substring(1 + path.getName(0).toString().length());
    }

    /** The directory of a pod's claim. */
    Path volumeOf(String pod) {
        return directory.resolve("data-" + pod);
    }

    private Map<String, String> environment(String pod) throws IOException {
        Map<String, String> variables = new LinkedHashMap<>();
        for (JsonNode source : container(pod).get("envFrom")) {
            dataOf("ConfigMap", source.at("/configMapRef/name"))
                    .forEach((name, value) -> variables.put(name, new String(value, StandardCharsets.UTF_8)));
        }
        for (JsonNode variable : container(pod).get("env")) {
            String field = variable.at("/valueFrom/fieldRef/fieldPath").asText();
            String value = field.equals("status.podIP")
                    ? ipOf(pod)
                    : variable.path("value").asText();
            for (Map.Entry<String, String> earlier : variables.entrySet()) {
                value = value.replace("$(" + earlier.getKey() + ")", earlier.getValue());
            }
            variables.put(variable.get("name").asText(), value);
        }
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            variable.setValue(inPod(pod, variable.getValue()).replace("0.0.0.0:", ipOf(pod) + ":"));
            redirections.forEach(
                    (from, to) -> variable.setValue(variable.getValue().replace(from, to)));
        }
        return variables;
    }

    private void start(String pod) throws IOException {
        List<String> arguments = new ArrayList<>();
        container(pod).get("args").forEach(word -> arguments.add(word.asText()));
        runningUids.put(pod, uidOf(pod));
        running.put(pod, launch(pod, environment(pod), arguments));
    }

    /** Starts the CLI as the image's entry point does, with the cluster's names. The caller must stop it. */
    Process launch(String log, Map<String, String> environment, List<String> arguments) throws IOException {
        ProcessBuilder command = new ProcessBuilder("sh", "-c", ". \"$0\"", "../../ledger-core/server/cli/launch.sh");
        command.command().addAll(arguments);
        command.environment().putAll(environment);
        command.environment().put("java", System.getProperty("java.home") + "/bin/java");
        command.environment().put("classpath", System.getProperty("java.class.path"));
        command.environment()
                .put(
                        "JAVA_OPTS",
                        "-Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Dsun.net.inetaddr.ttl=1"
                                + " -Dsun.net.inetaddr.negative.ttl=1 -Djdk.net.hosts.file="
                                + directory.resolve("dns"));
        return command.redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("target/" + log + ".log")))
                .start();
    }

    /** Ends a pod's process with SIGKILL, and starts it again on its volume. */
    void killAndRestart(String pod) throws Exception {
        running.get(pod).destroyForcibly().waitFor();
        start(pod);
    }

    /** Waits until every probe of every pod succeeds. Like kubelet, it checks no certificate. */
    void awaitProbes() {
        for (String pod : names()) {
            for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
                JsonNode get = container(pod).get(probe).get("httpGet");
                String url = get.get("scheme").asText() + "://" + ipOf(pod) + ":" + portOf(pod, get.get("port"))
                        + get.get("path").asText();
                await().atMost(KubernetesIT.TIMEOUT)
                        .pollDelay(Duration.ZERO)
                        .pollInterval(Duration.ofSeconds(1))
                        .untilAsserted(() -> Programs.run(new ProcessBuilder("curl", "-fsSk", "--noproxy", "*", url)));
            }
        }
    }

    private int portOf(String pod, JsonNode name) {
        for (JsonNode port : container(pod).get("ports")) {
            if (port.get("name").equals(name)) {
                return port.get("containerPort").asInt();
            }
        }
        throw new AssertionError("the pod has no port " + name);
    }

    @Override
    public void close() {
        running.values().forEach(process -> process.destroyForcibly().onExit().join());
    }
}
