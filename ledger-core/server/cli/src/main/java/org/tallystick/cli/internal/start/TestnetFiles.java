package org.tallystick.cli.internal.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.tallystick.cli.internal.console.AtomicFileWriter;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Shell;
import org.tallystick.cli.internal.start.TestnetLayout.TestnetNode;
import org.tallystick.internal.common.crypto.RandomPassphrases;
import org.tallystick.internal.common.files.InputFiles;
import org.tallystick.node.Setting;
import org.tallystick.node.internal.setup.TestNetworkWriter;
import org.tallystick.support.GitIgnore;
import org.tallystick.support.internal.FileModes;

/**
 * Writes what runs and monitors a test network, next to its nodes' directories. The templates are in the resource folder
 * {@code testnet}.
 */
final class TestnetFiles {
    private static final Pattern IMAGE =
            Pattern.compile("(?<repository>([a-z0-9.-]+:[0-9]+/)?[a-z0-9][a-z0-9._/-]*)(:(?<tag>\\w[\\w.-]*))?");
    private static final Pattern VARIABLE = Pattern.compile("\\{\\{(\\w+)}}");
    private static final String AUTHORITY_FILE = "ca.pem";
    private static final int MAX_CONFIG_MAP_BYTES = 1 << 20;

    private final Path directory;
    private final TestnetLayout layout;
    private final Map<String, String> variables = new HashMap<>();

    /** Checks the image's name, and writes nothing yet. */
    TestnetFiles(Path directory, TestnetLayout layout, String image) {
        Matcher imageParts = IMAGE.matcher(image);
        if (!imageParts.matches()) {
            throw Exit.USAGE.because("give --image as REPOSITORY[:TAG], such as registry.example/tallystick:0.11.0");
        }
        this.directory = directory;
        this.layout = layout;
        variables.put("name", layout.name());
        variables.put("directory", Shell.LOCAL.quote(directory.toString()));
        variables.put("changeDirectory", Shell.LOCAL.changeTo(directory));
        variables.put("runCommands", eachNode("\n", node -> "  tallystick -d " + node.name() + " run"));
        variables.put("repository", imageParts.group("repository"));
        variables.put("tag", Objects.requireNonNullElse(imageParts.group("tag"), "latest"));
        variables.put("nodes", eachNode(" ", TestnetNode::name));
        variables.put("prometheusPort", Integer.toString(layout.prometheusPort()));
        variables.put("grafanaPort", Integer.toString(layout.grafanaPort()));
        variables.put("gateways", eachNode("\n", node -> row(node.name(), layout.gatewayOf(node))));
        variables.put("machines", eachNode("\n", node -> row(node.name(), node.host())));
    }

    private static String row(String label, String value) {
        return String.format(Locale.ROOT, "  %-11s %s", label, value);
    }

    /** Writes the files. The nodes' directories must exist. */
    void write() throws IOException, GeneralSecurityException {
        if (layout.hasTls()) {
            writeCertificates();
        }
        switch (layout.platform()) {
            case PROCESSES -> writeScript();
            case COMPOSE -> writeComposeFile();
            case HELM -> writeHelmValues();
        }
        writePrivate("README.txt", instructions());
    }

    /** Returns how to start and use the network. */
    String instructions() throws IOException {
        boolean lacksShell = layout.platform() == TestnetLayout.Platform.PROCESSES && Shell.LOCAL == Shell.WINDOWS;
        String platform = lacksShell ? "windows" : layout.platform().name().toLowerCase(Locale.ROOT);
        return render("instructions/" + (layout.hosts().isEmpty() ? platform : "hosts") + ".txt", Map.of());
    }

    private void writeCertificates() throws IOException, GeneralSecurityException {
        TestnetAuthority authority =
                new TestnetAuthority(layout.name(), InstantSource.system().instant());
        writePublic(AUTHORITY_FILE, authority.pem());
        for (TestnetNode node : layout.nodes()) {
            Path home = directory.resolve(node.name());
            String password = InputFiles.readText(home.resolve(Setting.GATEWAY_PASSWORD_FILE.preset()));
            AtomicFileWriter.write(
                    home.resolve(TestnetLayout.KEY_STORE),
                    authority.issue(node.name(), node.host(), password.strip().toCharArray()));
        }
    }

    private void writeScript() throws IOException {
        writeMonitoring("127.0.0.1");
        String hasHosts = Boolean.toString(!layout.hosts().isEmpty());
        writePrivate("testnet.sh", render("testnet.sh", Map.of("hasHosts", hasHosts)));
        FileModes.set(directory.resolve("testnet.sh"), "rwx------");
    }

    private void writeComposeFile() throws IOException {
        writeMonitoring("prometheus");
        StringBuilder services = new StringBuilder();
        for (TestnetNode node : layout.nodes()) {
            Map<String, String> service = Map.of(
                    "node", node.name(),
                    "port", Integer.toString(node.gatewayPort()),
                    "peerPort", Integer.toString(node.peerPort()));
            services.append(render("compose-node.yaml.txt", service));
        }
        // A bare name is a local image. Pulling it would run whatever a public registry has under that name.
        String pullPolicy = variables.get("repository").contains("/") ? "missing" : "never";
        Map<String, String> parts = Map.of(
                "pullPolicy", pullPolicy,
                "services", services.toString().stripTrailing(),
                "mounts", eachNode("\n", node -> "      - " + node.name() + ":/nodes/" + node.name()),
                "volumes", eachNode("\n", node -> "  " + node.name() + ": {}"));
        writePrivate("compose.yaml", render("compose.yaml.txt", parts));
    }

    private void writeMonitoring(String prometheusHost) throws IOException {
        String scheme = "http";
        if (layout.hasTls()) {
            scheme = "https\n    tls_config: {ca_file: " + AUTHORITY_FILE + "}";
            writePublic("prometheus/" + AUTHORITY_FILE, InputFiles.readText(directory.resolve(AUTHORITY_FILE)));
        }
        String targets = eachNode(
                "\n",
                node -> "      - {targets: [\"" + node.gatewayAddress() + "\"], labels: {instance: " + node.name()
                        + "}}");
        writePublic(
                "prometheus/prometheus.yaml",
                render("prometheus.yaml.txt", Map.of("scheme", scheme, "targets", targets)));
        writePublic("prometheus/alerts.yaml", resource("monitoring/alerts.yaml"));
        writePublic("grafana/dashboards/tallystick.json", resource("monitoring/dashboard.json"));
        writePublic("grafana/provisioning/dashboards/tallystick.yaml", render("grafana-dashboards.yaml.txt", Map.of()));
        writePublic(
                "grafana/provisioning/datasources/prometheus.yaml",
                render("grafana-datasources.yaml.txt", Map.of("host", prometheusHost)));
        writePrivate("grafana.env", render("grafana.env.txt", Map.of("password", RandomPassphrases.generate())));
    }

    private void writeHelmValues() throws IOException {
        List<String> shared = List.of(TestNetworkWriter.GENESIS_FILE, AUTHORITY_FILE);
        long bytes = Files.size(directory.resolve(shared.get(0))) + Files.size(directory.resolve(shared.get(1)));
        if (bytes > MAX_CONFIG_MAP_BYTES) {
            throw Exit.USAGE.because("the genesis exceeds the 1 MiB of a ConfigMap; leave out --jar, and release the"
                    + " contracts once the network runs");
        }
        StringBuilder objects =
                new StringBuilder(kubernetesObject("ConfigMap", layout.name() + "-genesis", directory, shared));
        List<String> keys = List.of(
                Setting.KEYS.preset(),
                Setting.ACCOUNT.preset(),
                Setting.PASSPHRASE_FILE.preset(),
                TestnetLayout.KEY_STORE);
        for (TestnetNode node : layout.nodes()) {
            objects.append(kubernetesObject("Secret", node.host(), directory.resolve(node.name()), keys));
        }
        GitIgnore.entry(directory, "secrets.yaml");
        writePrivate("secrets.yaml", objects.toString());
        writePublic("values.yaml", render("values.yaml.txt", Map.of("sets", eachNode(", ", TestnetNode::host))));
    }

    private String kubernetesObject(String kind, String name, Path folder, List<String> files) throws IOException {
        StringBuilder text = new StringBuilder("---\napiVersion: v1\nkind: " + kind + "\nmetadata: {name: " + name
                + "}\n" + (kind.equals("Secret") ? "data" : "binaryData") + ":\n");
        for (String file : files) {
            String content = Base64.getEncoder().encodeToString(InputFiles.read(folder.resolve(file)));
            text.append("  " + file + ": \"" + content + "\"\n");
        }
        return text.toString();
    }

    private String eachNode(String separator, Function<TestnetNode, String> text) {
        return layout.nodes().stream().map(text).collect(Collectors.joining(separator));
    }

    private String render(String template, Map<String, String> further) throws IOException {
        return VARIABLE.matcher(resource("testnet/" + template))
                .replaceAll(found ->
                        Matcher.quoteReplacement(further.getOrDefault(found.group(1), variables.get(found.group(1)))));
    }

    private static String resource(String name) throws IOException {
        try (InputStream in = TestnetFiles.class.getResourceAsStream("/org/tallystick/cli/" + name)) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    private void writePrivate(String name, String text) throws IOException {
        AtomicFileWriter.write(directory.resolve(name), text.getBytes(UTF_8));
    }

    /** Writes a file without secrets. Prometheus and Grafana read these as users of their own in their containers. */
    private void writePublic(String name, String text) throws IOException {
        Path file = directory.resolve(name);
        Files.createDirectories(file.getParent());
        writePrivate(name, text);
        FileModes.set(file, "rw-r--r--");
        for (Path folder = Path.of(name).getParent(); folder != null; folder = folder.getParent()) {
            FileModes.set(directory.resolve(folder), "rwxr-xr-x");
        }
    }
}
