package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.tallystick.cli.TallystickCli;
import org.tallystick.fixtures.Postgres;
import org.tallystick.fixtures.Programs;

/**
 * Types the commands of {@code deploy.md} for many ledgers at a real API server with Traefik, and plays the pods of Assen as processes. Breda
 * runs one host, which knows only the name of all pods. Each block needs the votes of both, so a validator that had lost its votes
 * in a move would stop its ledger.
 */
class KubernetesIT {
    static final Duration TIMEOUT = Duration.ofMinutes(3);

    private static final DeployGuide SECTION = DeployGuide.section("Many ledgers in a StatefulSet");
    private static final String SITE = "ledgers.assen.example";

    @TempDir
    private Path directory;

    /** A loopback network of its own, so that the ports of the chart are free. */
    private final String network = "127." + new Random().nextInt(1, 255) + "." + new Random().nextInt(255) + ".";

    private final Map<String, String> podsByTenant = new HashMap<>(Map.of("pair", "hosts-0", "delft", "hosts-1"));
    private final Map<String, JsonNode> lastStatus = new HashMap<>();
    private ControlPlane cluster;
    private FakeKubelet pods;
    private Traefik traefik;
    private Iterator<String> guide;
    private String account;

    private static ConditionFactory awaitWithTimeout() {
        return await().atMost(TIMEOUT).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1));
    }

    @Test
    @Timeout(1_200)
    void tenantsAreRoutedToTheirHostsAndMovedWithNothingLost() throws Exception {
        assumeThat(ControlPlane.isInstalled())
                .as("Kubernetes and etcd are on the path")
                .isTrue();
        assumeThat(Programs.isInstalled("helm")).as("helm is on the path").isTrue();
        assumeThat(Programs.isInstalled("traefik")).as("traefik is on the path").isTrue();
        guide = SECTION.commands("kubectl", "helm").iterator();
        try (Postgres lists = new Postgres();
                ControlPlane started = new ControlPlane(directory.resolve("control"), network + 1);
                FakeKubelet played = new FakeKubelet(started, directory.resolve("pods"), network);
                Traefik controller = new Traefik(started, directory.resolve("traefik"), network + "3:8443")) {
            cluster = started;
            pods = played;
            traefik = controller;
            cluster.start();
            prepareFiles(lists);
            traefik.install();
            traefik.restart(directory.resolve("assen/certificate.pem"));
            typeThrough("helm install");
            pods.follow(2);
            Process breda = pods.launch(
                    "breda",
                    Map.of("TALLYSTICK_TENANTS", "true", "TALLYSTICK_PROJECTION", "false"),
                    List.of("-d", directory.resolve("breda").toString(), "run"));
            try {
                createTenants();
                grow();
                shrink();
                trustPrivateAuthority();
                destroy(lists);
            } finally {
                breda.destroyForcibly().waitFor();
            }
            assertThat(cluster.get("pods").findValuesAsText("name"))
                    .as("admitted too")
                    .contains("hosts-database-0");
        }
    }

    private void prepareFiles(Postgres lists) throws Exception {
        Path assen = directory.resolve("assen");
        ok(assen, "init assen");
        ok(directory.resolve("breda"), "init breda --listen " + network + "2:30303");
        account = json(assen, "keys").get("account").asText();
        ok(
                assen,
                "tenant template " + assen + "/towns.json " + assen + "/card.json=hosts.towns.svc:30303 " + directory
                        + "/breda/card.json=breda.example:30303");
        Files.writeString(assen.resolve("metrics-token"), UUID.randomUUID().toString());
        Files.writeString(assen.resolve("database-password"), lists.source().getPassword());
        cluster.shell(assen, DeployGuide.newCertificate("DNS:" + SITE + ",DNS:*." + SITE));
        cluster.shell(
                assen, DeployGuide.section("Kubernetes").commands("openssl").get(0));
        Files.writeString(assen.resolve("values.yaml"), SECTION.values().replace("10.244.0.0/16", "127.0.0.0/8"));
        pods.redirect(
                "hosts-database:5432/postgres?user=postgres",
                "127.0.0.1:" + lists.source().getPortNumbers()[0] + "/postgres?user=test");
    }

    /** Types the next commands of the guide, up to the first that has a text. */
    private void typeThrough(String text) throws Exception {
        String line;
        do {
            line = guide.next();
            if (line.startsWith("kubectl exec ")) {
                String pod = line.split(" ", -1)[2];
                List<String> words = new ArrayList<>();
                for (String word : line.replaceAll(".* -- tallystick ", "").split(" ", -1)) {
                    words.add(pods.inPod(pod, word));
                }
                ok(pods.volumeOf(pod), String.join(" ", words));
            } else {
                cluster.shell(directory.resolve("assen"), line);
            }
        } while (!line.contains(text));
    }

    private void createTenants() throws Exception {
        pods.awaitProbes();
        awaitWithTimeout().untilAsserted(() -> pods.names().forEach(pod -> ok(pods.volumeOf(pod), "tenant list")));
        awaitWithTimeout().untilAsserted(() -> ok(directory.resolve("breda"), "tenant list"));
        typeThrough("tenant create pair");
        ok(pods.volumeOf("hosts-0"), "tenant set pair gateway.public=all");
        ok(pods.volumeOf("hosts-1"), founding("delft") + " --set gateway.public=all");
        podsByTenant.keySet().forEach(tenant -> ok(directory.resolve("breda"), founding(tenant)));
        checkTenants();
    }

    private String founding(String tenant) {
        return "tenant create " + tenant + " " + directory + "/assen/towns.json assen breda";
    }

    private void grow() throws Exception {
        typeThrough("tenants.replicas=3");
        pods.follow(3);
        pods.awaitProbes();
        typeThrough("tenants.hosts.pair=2");
        podsByTenant.put("pair", "hosts-2");
        pods.killAndRestart("hosts-2");
        checkTenants();
        pods.follow(3);
        assertThat(pods.replacements()).as("scaling and routing restart no pod").isZero();
        assertThat(type(pods.volumeOf("hosts-0"), founding("pair")).output()).contains("has moved to");
    }

    private void shrink() throws Exception {
        assertThatThrownBy(() ->
                        cluster.shell(directory, "helm upgrade hosts $CHART --reuse-values --set tenants.replicas=2"))
                .hasMessageContaining("tenants.hosts.pair is 2; raise tenants.replicas, or move that tenant");
        typeThrough("tenants.replicas=2");
        podsByTenant.put("pair", "hosts-0");
        pods.follow(2);
        checkTenants();
        assertThat(pods.volumeOf("hosts-2").resolve("tenants")).isEmptyDirectory();
    }

    /** Checks that each tenant runs only on its pod, has lost no block, finalises a call, and responds where the Ingress leads. */
    private void checkTenants() throws Exception {
        pods.awaitProbes();
        for (String pod : pods.names()) {
            List<String> own = podsByTenant.keySet().stream()
                    .filter(tenant -> podsByTenant.get(tenant).equals(pod))
                    .sorted()
                    .toList();
            awaitWithTimeout()
                    .untilAsserted(() -> assertThat(
                                    json(pods.volumeOf(pod), "tenant list").findValuesAsText("name"))
                            .isEqualTo(own));
        }
        for (String tenant : podsByTenant.keySet()) {
            Path home = pods.volumeOf(podsByTenant.get(tenant));
            awaitWithTimeout().untilAsserted(() -> ok(home, "-t " + tenant + " status"));
            if (lastStatus.containsKey(tenant)) {
                long before = lastStatus.get(tenant).get("height").asLong();
                awaitWithTimeout()
                        .untilAsserted(() -> assertThat(json(home, "-t " + tenant + " status")
                                        .get("height")
                                        .asLong())
                                .isGreaterThanOrEqualTo(before));
            }
            ok(home, "-t " + tenant + " call token Issue symbol=EUR to=" + account + " amount=1");
            awaitWithTimeout()
                    .untilAsserted(() -> lastStatus.put(tenant, json(home, "-t " + tenant + " status --wait")));
        }
        checkIngress();
    }

    private void checkIngress() throws Exception {
        traefik.publishEndpoints(pods);
        for (String tenant : podsByTenant.keySet()) {
            String id = lastStatus.get(tenant).get("id").asText();
            for (String site : List.of(SITE + "/ledgers/" + tenant, tenant + "." + SITE)) {
                awaitWithTimeout()
                        .untilAsserted(
                                () -> assertThat(fetchHealth(site)).as(site).contains(id));
            }
        }
        assertThat(fetchHealth("absent." + SITE)).as("a host responds").contains("\"reason\"");
    }

    private void trustPrivateAuthority() throws Exception {
        traefik.restart(Files.createFile(directory.resolve("no-authorities.pem")));
        awaitWithTimeout()
                .untilAsserted(() -> assertThat(fetchHealth("pair." + SITE)).isEqualTo("Internal Server Error"));

        cluster.shell(
                directory.resolve("assen"),
                "kubectl create secret generic ledgers-ca --from-file=ca.crt=certificate.pem;"
                        + " helm upgrade hosts $CHART --reuse-values --set tenants.ingress.caSecret=ledgers-ca");
        checkIngress();
    }

    private String fetchHealth(String site) throws Exception {
        return cluster.shell(
                directory.resolve("assen"),
                "curl -sS --cacert certificate.pem --noproxy '*' --connect-to ::" + traefik.address() + " https://"
                        + site + "/health/ready");
    }

    private void destroy(Postgres lists) throws Exception {
        assertThat(schemas(lists)).containsExactlyInAnyOrder("ledger_pair", "ledger_delft");
        ok(
                pods.volumeOf("hosts-0"),
                "tenant destroy pair " + lastStatus.get("pair").get("id").asText());
        assertThat(schemas(lists)).containsExactly("ledger_delft");
        assertThat(type(pods.volumeOf("hosts-0"), founding("pair")).output()).contains("was destroyed");
    }

    private static List<String> schemas(Postgres lists) throws SQLException {
        List<String> names = new ArrayList<>();
        try (Connection connection = lists.source().getConnection();
                Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(
                        "select distinct table_schema from information_schema.tables where table_schema like 'ledger%'")) {
            while (rows.next()) {
                names.add(rows.getString(1));
            }
        }
        return names;
    }

    private static Programs.Ended type(Path home, String command) {
        StringWriter output = new StringWriter();
        int code = TallystickCli.run(output, output, ("-d " + home + " " + command).split(" "));
        return new Programs.Ended(code, output.toString());
    }

    private static String ok(Path home, String command) {
        Programs.Ended ended = type(home, command);
        assertThat(ended.code())
                .as("%s at %s: %s", command, home, ended.output())
                .isZero();
        return ended.output();
    }

    private static JsonNode json(Path home, String command) throws IOException {
        return new ObjectMapper().readTree(ok(home, command + " --json"));
    }
}
