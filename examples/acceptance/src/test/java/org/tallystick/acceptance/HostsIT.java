package org.tallystick.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tallystick.cli.TallystickCli;
import org.tallystick.fixtures.Programs;

/** Builds the Spring guide's project and the samples of other hosts, in an empty directory, from the installed artifacts. */
@Tag("on-demand")
class HostsIT {
    private static final String FOR_TESTS = """
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-devtools</artifactId></dependency>
        <dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-test</artifactId><scope>test</scope></dependency>
        <dependency><groupId>io.micrometer</groupId><artifactId>micrometer-registry-prometheus</artifactId></dependency>
        <dependency><groupId>org.tallystick</groupId><artifactId>tallystick-testkit</artifactId><version>0.11.0</version>
          <scope>test</scope></dependency></dependencies>""";

    @TempDir
    private Path project;

    private String jdk = System.getProperty("java.home");
    private Process service;

    private String maven(String words) throws Exception {
        ProcessBuilder command = new ProcessBuilder(("mvn -B " + words).split(" ")).directory(project.toFile());
        command.environment().putAll(Map.of("JAVA_HOME", jdk, "MAVEN_OPTS", "-XX:TieredStopAtLevel=1"));
        return Programs.run(command);
    }

    private void start(String... more) throws Exception {
        start(List.of("-cp", "target/classes:" + Files.readString(project.resolve("classpath")), "example.App"), more);
    }

    private void start(List<String> application, String... more) throws Exception {
        stop();
        ProcessBuilder command = new ProcessBuilder(jdk + "/bin/java", "-XX:+UseG1GC");
        command.command().addAll(application);
        command.command()
                .addAll(List.of(
                        "--server.port=0",
                        "--tallystick.listen=127.0.0.1:0",
                        "--tallystick.gateway.listen=127.0.0.1:0",
                        "--management.endpoints.web.exposure.include=health,prometheus"));
        command.command().addAll(List.of(more));
        service = command.directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(project.resolve("log").toFile())
                .start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (service != null) {
            service.destroy();
            service.waitFor();
        }
    }

    /** Waits for a pattern in the log; gives the group of its last match. */
    private String logged(String pattern) throws IOException {
        await().atMost(Duration.ofSeconds(60))
                .pollInterval(Duration.ofMillis(500))
                .untilAsserted(() ->
                        assertThat(Files.readString(project.resolve("log"))).containsPattern(pattern));
        return Pattern.compile(pattern)
                .matcher(Files.readString(project.resolve("log")))
                .results()
                .reduce((earlier, later) -> later)
                .map(last -> last.group(last.groupCount()))
                .orElseThrow();
    }

    private String ask(String method, String path) throws Exception {
        return send(method, path, "").body();
    }

    private HttpResponse<String> send(String method, String path, String json) throws Exception {
        URI uri = URI.create("http://127.0.0.1:" + logged("started on port (\\d+)") + "/")
                .resolve(path);
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.ofString(json));
        if (!json.isEmpty()) {
            request.header("Content-Type", "application/json");
        }
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }

    @ParameterizedTest
    @CsvSource({"3.5.16, 17", "4.2.0, 25", "3.5.16, 25", "4.2.0, 17"})
    void theServiceOfTheGuideWorks(String boot, String java) throws Exception {
        jdk = Objects.requireNonNullElseGet(
                System.getenv("JAVA_" + java + "_HOME"),
                () -> new File("/usr/lib/jvm")
                        .listFiles(home -> home.getName().contains("-" + java + "-"))[0].toString());
        GuideFiles.copy("ledger-core/docs/start/spring.md", project);
        GuideFiles.copySamples(
                "spring", project, "src/main/java/example/Ballots.java", "src/test/java/example/AppTest.java");
        Files.writeString(
                project.resolve("pom.xml"),
                Files.readString(project.resolve("pom.xml"))
                        .replace("4.2.0", boot)
                        .replace("</dependencies>\n  <build>", flywayOf(boot) + FOR_TESTS + "<build>"));
        Files.writeString(
                Files.createDirectories(project.resolve("src/main/resources/db/migration"))
                        .resolve("V1__index.sql"),
                "create index tally_by_votes on tallystick.ledger_poll_tally (value_);");
        String tests = maven(
                "package dependency:build-classpath -DincludeScope=runtime -Dmdep.outputFile=classpath -Dsurefire.runOrder=alphabetical -DargLine=-XX:TieredStopAtLevel=1");
        assertThat(tests).contains("Tests run: 2, Failures: 0");
        tests.lines().filter(line -> line.endsWith("in example.VoteTest")).forEach(System.out::println);

        start(Files.readAllLines(Path.of("../../ledger-core/docs/start/spring.md")).stream()
                .filter(line -> line.startsWith("management."))
                .map("--"::concat)
                .toArray(String[]::new));
        assertThat(ask("POST", "votes/pool")).isEqualTo("1");
        logged("Successfully applied 1 migration");
        logged("Final: Voted.choice=pool, votes=1");
        await().untilAsserted(() -> assertThat(ask("GET", "votes")).isEqualTo("[{\"CHOICE\":\"pool\",\"VOTES\":1}]"));
        await().untilAsserted(() ->
                assertThat(ask("GET", "actuator/health/readiness")).contains("\"status\":\"UP\""));
        assertThat(ask("GET", "actuator/prometheus"))
                .contains("tallystick_transactions_total", "tallystick_sync_seconds{le=");
        assertThat(ask("GET", logged("gateway is at (\\S+)") + "/v1/contracts/poll/rows/tally"))
                .contains("pool");
        Files.writeString(project.resolve("target/classes/changed"), "DevTools restarts the application");
        logged("(?s)Started App.*Started App");
        assertThat(ask("POST", "votes/pool")).isEqualTo("2");
        logged("votes=2");
        stop();
        assertThat(Files.readString(project.resolve("log")))
                .containsOnlyOnce("votes=1")
                .doesNotContain("Exception");
        start(List.of("-jar", "target/app-1.jar"));
        logged("Started App");
        checkJson();
        checkCli();
        if (boot.startsWith("4") && java.equals("17")) {
            start("--tallystick.peers=there");
            logged("Action:\\s+Change tallystick.peers: expected HOST:PORT");
            measure();
        }
    }

    private void checkJson() throws Exception {
        assertThat(send("POST", "prices?tax=0.5", "{\"value\":300,\"items\":2}").body())
                .contains("\"value\":\"300.5\"", "\"items\":2");
        String cast = send("POST", "ballots", "{\"choice\":\"pool\"}").body();
        assertThat(cast).contains("\"status\":\"SUCCEEDED\"", "\"result\":\"3\"");
        assertThat(ask("GET", "ballots/" + cast.replaceFirst("\\{\"id\":\"(\\w+).*", "$1")))
                .startsWith("{\"_type\":\"Final\"");
        assertThat(List.of(
                        send("POST", "prices?tax=0.5", "{\"value\":\"much\",\"items\":2}"),
                        send("POST", "prices?tax=half", "{\"value\":\"1\",\"items\":2}"),
                        send("POST", "ballots", "{\"choice\":\"" + "x".repeat(70_000) + "\"}"),
                        send("POST", "ballots", "{\"choice\":\"\\u0000\"}"),
                        send("GET", "ballots/12", "")))
                .extracting(HttpResponse::statusCode)
                .containsOnly(400);
    }

    private void checkCli() {
        assertThat(cli("call poll Vote choice=pool")).startsWith("0 ").contains("4");
        assertThat(cli("propose delay 1s")).startsWith("0 ");
        assertThat(cli("anchor status")).startsWith("2 ").contains("tallystick-anchor");
    }

    /** Returns the exit code, followed by the output. */
    private String cli(String command) {
        StringWriter output = new StringWriter();
        return TallystickCli.run(output, output, ("-d " + project.resolve("ledger") + " " + command).split(" ")) + " "
                + output;
    }

    private static String flywayOf(String boot) {
        return boot.startsWith("3")
                ? "<dependency><groupId>org.flywaydb</groupId><artifactId>flyway-core</artifactId></dependency>"
                : "<dependency><groupId>org.springframework.boot</groupId><artifactId>spring-boot-starter-flyway</artifactId></dependency>";
    }

    /** Runs the same application alternately with and without its node. */
    private void measure() throws Exception {
        Files.delete(project.resolve("target/classes/example/Votes.class"));
        Files.delete(project.resolve("target/classes/example/Ballots.class"));
        Files.writeString(
                project.resolve("classpath"),
                Files.readString(project.resolve("classpath")).replace("devtools", "left-out"));
        for (int turn = 0; turn < 6; turn++) {
            start("--spring.flyway.enabled=false", "--tallystick.enabled=" + (turn % 2 == 0));
            String seconds = logged("process running for ([\\d.]+)");
            String heap = Programs.run(new ProcessBuilder(jdk + "/bin/jcmd", "" + service.pid(), "GC.class_histogram"))
                    .strip();
            System.out.println((turn % 2 == 0 ? "With" : "Without") + " a node: started in " + seconds + " s, heap "
                    + Long.parseLong(heap.substring(heap.lastIndexOf(' ') + 1)) / 1_000_000 + " MB");
        }
    }

    @Test
    void plainJavaAndMicronautNeedNoStarter() throws Exception {
        GuideFiles.copySamples(
                "hosts",
                project,
                "pom.xml",
                "src/main/java/example/Plain.java",
                "src/main/java/example/LedgerFactory.java");
        for (String host : List.of("Plain", "LedgerFactory")) {
            assertThat(maven("-q compile exec:java -Dexec.mainClass=example." + host))
                    .contains("The node is finalizing transactions.");
        }
    }
}
