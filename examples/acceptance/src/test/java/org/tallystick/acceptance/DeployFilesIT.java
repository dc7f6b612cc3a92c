package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.api.Ledger;
import org.tallystick.api.Metrics;
import org.tallystick.codec.JsonText;
import org.tallystick.fixtures.Programs;
import org.tallystick.fixtures.Town;
import org.tallystick.gateway.bootstrap.HttpGateway;
import org.tallystick.model.Genesis;
import org.tallystick.node.ExtensionRegistry;
import org.tallystick.node.ProcessMetrics;
import org.tallystick.node.Setting;
import org.tallystick.projection.SqlProjection;
import org.tallystick.testkit.store.InMemoryAttachments;

/** The files of {@code examples/deploy}, as far as they can be checked without an engine or a cluster. */
class DeployFilesIT {
    private static final Path DEPLOY = Path.of("../deploy");
    private static final Path MONITORING =
            Path.of("../../ledger-core/server/cli/src/main/resources/org/tallystick/cli/monitoring");
    private static final String NODE = "Kubernetes";
    private static final String TENANTS = "Many ledgers in a StatefulSet";

    @TempDir
    private Path scratch;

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

    /** Returns the command that renders the chart with the values of a section of the guide. */
    private ProcessBuilder helm(String action, String section, String... options) throws IOException {
        assumeThat(Programs.isInstalled("helm")).as("helm is on the path").isTrue();
        Path values = Files.writeString(
                scratch.resolve("values.yaml"), DeployGuide.section(section).values());
        ProcessBuilder command =
                new ProcessBuilder("helm", action, DeployGuide.CHART.toString(), "-f", values.toString());
        command.command().addAll(List.of(options));
        return command;
    }

    private static List<String> documentsOf(ProcessBuilder helm) throws Exception {
        return Stream.of(Programs.standardOutput(helm).split("(?m)^---\n"))
                .filter(document -> document.contains("\nkind: "))
                .toList();
    }

    @Test
    void theManifestsHaveOnlyKnownFieldsAndSettings() throws Exception {
        for (String section : List.of(NODE, TENANTS)) {
            Programs.run(helm("lint", section, "--strict"));
            List<String> documents = documentsOf(helm("template", section));
            List<String> variables = new ArrayList<>();
            for (String document : documents) {
                if (!document.contains("kind: ServersTransport") // Traefik reads it in KubernetesIT
                        && strictly(document) instanceof ConfigMap map
                        && map.getMetadata().getName().endsWith("-environment")) {
                    variables.addAll(map.getData().keySet());
                }
            }
            assertThat(documents)
                    .filteredOn(document -> document.contains("readOnlyRootFilesystem"))
                    .singleElement()
                    .satisfies(set -> assertThatThrownBy(
                                    () -> strictly(set.replace("readOnlyRootFilesystem", "readOnlyRoot")))
                            .hasMessageContaining("Unrecognized field"));
            assertThat(ExtensionRegistry.discover().settings().stream().map(Setting::variable))
                    .containsAll(variables);
        }
    }

    @Test
    void wrongValuesAreRejectedWithTheirName() throws Exception {
        Map<String, String> ofNode = Map.of(
                "existingSecret=", "set existingSecret",
                "passphrase=secret", "passphrase",
                "peers={breda.example}", "peers",
                "settings.watermarks=/data", "remove settings.watermarks",
                "database.url=jdbc:postgresql://db/x?password=1", "remove the password from database.url",
                "mode=testnet", "testnet.nodes is empty",
                "mode=tenants", "remove genesisConfigMap, peers and announce");
        for (Map.Entry<String, String> wrong : ofNode.entrySet()) {
            Programs.Ended ended = Programs.attempt(helm("template", NODE, "--set", wrong.getKey()));
            assertThat(ended.code()).as(wrong.getKey()).isNotZero();
            assertThat(ended.output()).contains(wrong.getValue());
        }
        assertThat(Programs.attempt(helm("template", TENANTS, "--set", "tenants.replicas=1"))
                        .output())
                .contains("tenants.hosts.delft is 1; raise tenants.replicas");
    }

    @Test
    void theIngressRoutesEachTenantToItsHostAndOtherNamesToTheFirst() throws Exception {
        String changes = "tenants.replicas=3,tenants.hosts.ede=2,gateway.addresses={https://assen.example/town/}";
        List<JsonNode> objects = new ArrayList<>();
        for (String document : documentsOf(helm("template", TENANTS, "--set", changes))) {
            objects.add(new YAMLMapper().readTree(document));
        }

        assertThat(IngressRoutes.podsByRoute(objects))
                .isEqualTo(Map.of(
                        "assen.example/town", "release-name-0",
                        "assen.example/town/ledgers/pair", "release-name-0",
                        "assen.example/town/ledgers/delft", "release-name-1",
                        "assen.example/town/ledgers/ede", "release-name-2",
                        "*.ledgers.assen.example/", "release-name-0",
                        "pair.ledgers.assen.example/", "release-name-0",
                        "delft.ledgers.assen.example/", "release-name-1",
                        "ede.ledgers.assen.example/", "release-name-2"));
    }

    @Test
    void theChartHasTheAlertsAndTheDashboardOfTheCli() throws Exception {
        Map<String, JsonNode> objects = new HashMap<>();
        String all = "monitoring.serviceMonitor=true,monitoring.prometheusRule=true,monitoring.dashboard=true";
        for (String document :
                documentsOf(helm("template", TENANTS, "--set", all, "-s", "templates/monitoring.yaml"))) {
            JsonNode object = new YAMLMapper().readTree(document);
            objects.put(object.get("kind").asText(), object);
        }
        assertThat(objects.get("PrometheusRule").get("spec"))
                .isEqualTo(new YAMLMapper()
                        .readTree(MONITORING.resolve("alerts.yaml").toFile()));
        assertThat(objects.get("ConfigMap").at("/data/tallystick.json").asText())
                .isEqualTo(Files.readString(MONITORING.resolve("dashboard.json")));
        JsonNode endpoint = objects.get("ServiceMonitor").at("/spec/endpoints/0");
        assertThat(endpoint.at("/tlsConfig/serverName").asText()).isEqualTo("ledgers.assen.example");
        assertThat(endpoint.at("/authorization/credentials/key").asText()).isEqualTo("metrics-token");
    }

    @Test
    void systemdFindsNothingWrongWithTheUnit(@TempDir Path directory) throws Exception {
        String unit = Files.readString(DEPLOY.resolve("tallystick.service"))
                .replace("/usr/local/bin/tallystick", "/bin/true");
        Path file = Files.writeString(directory.resolve("tallystick.service"), unit);
        assertThat(Programs.run(new ProcessBuilder("systemd-analyze", "verify", file.toString())))
                .doesNotContain("tallystick");
        assertThat(unit.lines())
                .as("a node ends with 0 after any SIGTERM, and with 143 while Java starts")
                .contains("Restart=always", "SuccessExitStatus=143");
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
                                        .map(label -> "," + label.getKey() + "=\"" + label.getValue() + "\"")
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
