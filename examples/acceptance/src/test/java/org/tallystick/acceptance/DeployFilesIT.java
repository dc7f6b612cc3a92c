package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.GenesisFile;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.internal.codec.JsonText;
import org.tallystick.model.Genesis;
import org.tallystick.node.ExtensionRegistry;
import org.tallystick.node.ProcessMetrics;
import org.tallystick.projection.SqlProjection;
import org.tallystick.testkit.store.InMemoryAttachments;
import org.yaml.snakeyaml.Yaml;

/** The files of {@code examples/deploy}, as far as they can be checked without an engine or a cluster. */
class DeployFilesIT {
    private static final Path DEPLOY = Path.of("../deploy");
    private static final Path MONITORING =
            Path.of("../../ledger-core/server/cli/src/main/resources/org/tallystick/cli/monitoring");

    /** The model of Kubernetes, without the place in which it keeps unknown fields. */
    private static HasMetadata strictly(String yaml) throws IOException {
        HasMetadata lenient = new KubernetesSerialization().unmarshal(yaml);
        return new YAMLMapper()
                .setAnnotationIntrospector(new JacksonAnnotationIntrospector() {
                    @Override
                    public Boolean hasAnySetter(Annotated member) {
                        return false;
                    }
                })
                .readValue(yaml, lenient.getClass());
    }

    @Test
    void theManifestsHaveOnlyKnownFieldsAndSettings() throws IOException {
        String[] documents = Files.readString(DEPLOY.resolve("kubernetes.yaml")).split("\n---\n");
        for (String document : documents) {
            strictly(document);
        }
        assertThatThrownBy(() -> strictly(documents[1].replace("readOnlyRootFilesystem", "readOnlyRoot")))
                .hasMessageContaining("Unrecognized field");
        ((ConfigMap) strictly(documents[0]))
                .getData()
                .keySet()
                .forEach(name -> assertThat(ExtensionRegistry.discover().settings())
                        .anyMatch(setting -> name.equals(setting.variable())));
    }

    @Test
    void systemdFindsNothingWrongWithTheUnit(@TempDir Path directory) throws Exception {
        String unit = Files.readString(DEPLOY.resolve("tallystick.service"))
                .replace("/usr/local/bin/tallystick", "/bin/true");
        Path file = Files.writeString(directory.resolve("tallystick.service"), unit);
        Process check = new ProcessBuilder("systemd-analyze", "verify", file.toString())
                .redirectErrorStream(true)
                .start();
        assertThat(check.inputReader(StandardCharsets.UTF_8).lines()).noneMatch(line -> line.contains("tallystick"));
        assertThat(check.waitFor()).isZero();
        assertThat(unit.lines())
                .as("a node ends with 0 after any SIGTERM, and with 143 while Java starts")
                .contains("Restart=always", "SuccessExitStatus=143");
    }

    record Compose(Map<String, ComposeService> services, Map<String, Object> volumes) {}

    record ComposeService(
            String image,
            String pull_policy,
            boolean read_only,
            List<String> tmpfs,
            List<String> cap_drop,
            List<String> security_opt,
            String mem_limit,
            String restart,
            String stop_grace_period,
            Map<String, Map<String, String>> depends_on,
            List<String> volumes,
            List<String> entrypoint,
            Map<String, String> environment) {}

    @Test
    void theComposeFileCreatesAFourNodeNetwork(@TempDir Path volume) throws Exception {
        Map<String, Object> file = new Yaml().load(Files.readString(DEPLOY.resolve("compose.yaml")));
        file.keySet().removeIf(name -> name.startsWith("x-"));
        Map<String, ComposeService> services =
                new ObjectMapper().convertValue(file, Compose.class).services();
        String program =
                "tallystick() (java=java classpath=\"$0/target/cli.jar:$0/target/lib/*\"; . \"$0/launch.sh\")\n";
        Programs.run(new ProcessBuilder(
                        "sh",
                        "-ec",
                        program
                                + services.remove("founding")
                                        .entrypoint()
                                        .get(2)
                                        .replace("$$", "$"),
                        Path.of("../../ledger-core/server/cli").toRealPath().toString())
                .directory(volume.toFile()));
        assertThat(services.values())
                .hasSize(4)
                .allSatisfy(node -> assertThat(GenesisFile.load(volume.resolve(
                                        node.environment()
                                                        .get("TALLYSTICK_DIRECTORY")
                                                        .replace("/data/", "") + "/genesis.json"))
                                .validators()
                                .size())
                        .isEqualTo(4));
    }

    @Test
    void alertsPassTheirTestsAndEveryQueryFindsTheSeriesOfARealNode(@TempDir Path directory) throws Exception {
        Programs.run(new ProcessBuilder(
                "promtool", "test", "rules", DEPLOY.resolve("alerts.test.yaml").toString()));
        List<Metrics.Series> real;
        InMemoryAttachments attachments = new InMemoryAttachments();
        String keytool = System.getProperty("java.home") + "/bin/keytool";
        Programs.run(new ProcessBuilder(
                        "sh",
                        "-c",
                        "\"$0\" -genkeypair -keyalg EC -dname CN=test -keystore tls.p12 -storepass secret",
                        keytool)
                .directory(directory.toFile()));
        try (Ledger ledger = Town.node(directory, Genesis.Builder::closedNetwork)
                .service(HttpGateway.listen("127.0.0.1", 0).tls(directory.resolve("tls.p12"), "secret".toCharArray()))
                .attachments(attachments, attachments)
                .service(SqlProjection.embedded(directory))
                .service(new ProcessMetrics(directory))
                .open()) {
            real = ledger.operations().metrics().series();
        }
        String rules = Files.readString(MONITORING.resolve("alerts.yaml"));
        assertThat(real.stream().map(metric -> metric.family() + metric.suffix()))
                .containsAll(Pattern.compile("(tallystick|jvm|process)_\\w+")
                        .matcher(rules)
                        .results()
                        .map(MatchResult::group)
                        .toList());
        assertThat(Files.readString(Path.of("../../ledger-core/docs/run/operating.md")))
                .contains(Pattern.compile("Tallystick\\w+")
                        .matcher(rules)
                        .results()
                        .map(MatchResult::group)
                        .toList());
        List<?> series = real.stream()
                .map(metric -> Map.of(
                        "values",
                        "0+1x9",
                        "series",
                        metric.family()
                                + metric.suffix()
                                + metric.labels().entrySet().stream()
                                        .map(label -> "," + label.getKey() + "='" + label.getValue() + "'")
                                        .collect(Collectors.joining("", "{instance='$node'", "}"))))
                .toList();
        List<?> queries = new ObjectMapper()
                .readTree(MONITORING.resolve("dashboard.json").toFile()).findValuesAsText("expr").stream()
                        .map(query ->
                                Map.of("expr", "absent(" + query + ")", "eval_time", "8m", "exp_samples", List.of()))
                        .toList();
        assertThat(queries).hasSizeGreaterThan(9);
        Path test = Files.writeString(
                directory.resolve("test.yaml"),
                JsonText.print(Map.of(
                        "tests",
                        List.of(Map.of("interval", "1m", "input_series", series, "promql_expr_test", queries)))));
        Programs.run(new ProcessBuilder("promtool", "test", "rules", test.toString()));
    }
}
