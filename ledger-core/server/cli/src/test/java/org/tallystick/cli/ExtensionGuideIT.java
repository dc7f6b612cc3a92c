package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows {@code extensions.md} in a folder outside the repository, with javac and jar instead of Maven. The extension
 * and the node see only the packaged jars, not the class path of this test.
 */
@Timeout(300)
@Tag("smoke")
class ExtensionGuideIT {
    private static final Path GUIDE = Path.of("../../docs/extend/extensions.md");
    private static final Pattern FILE =
            Pattern.compile("[Ss]ave\\sthis\\sas\\s`([^`]+)`:\n\n```\\w*\n(.*?)```", Pattern.DOTALL);
    private static final Pattern OF_AN_EXTENSION = Pattern.compile("tallystick-(anchor|ballot|relay)-.*");

    private final String gatewayAddress = Terminal.freeAddress();

    @TempDir
    private Path project;

    private Process node;

    @AfterEach
    void stopTheNode() throws InterruptedException {
        if (node != null) {
            node.destroyForcibly().waitFor();
        }
    }

    @Test
    void aJarBuiltElsewhereAddsASettingAServiceAndARouteToTheStandaloneNode() throws Exception {
        String guide = Files.readString(GUIDE);
        for (MatchResult file : FILE.matcher(guide).results().toList()) {
            Path path = project.resolve(file.group(1));
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.group(2));
        }
        Path jar = build();

        node = run(Map.of());
        assertThat(node.waitFor()).isNotZero();
        assertThat(log()).contains("there is no setting greeter.", "TALLYSTICK_CLASSPATH");

        node = run(Map.of("TALLYSTICK_CLASSPATH", jar.toString()));
        await().atMost(Duration.ofMinutes(2)).until(() -> log().contains("The node listens") || !node.isAlive());
        assertThat(node.isAlive()).as(log()).isTrue();

        String greeting = get("/greetings/Anna");
        assertThat(greeting).contains("Hello, Anna");
        assertThat(guide).contains("`" + greeting + "`");
        assertThat(get("/metrics")).contains("\ngreetings_total 1");
        assertThat(get("/greetings/Anna%20Zo%C3%AB")).contains("Hello, Anna Zoë");
        assertThat(post("/greetings", "Anna")).isEqualTo(greeting);
        assertThat(get("/v1/openapi.json")).contains("getGreeting", "postGreeting");
    }

    /** Compiles against the jars of the node, without those of the CLI and its extensions. */
    private Path build() throws IOException {
        String libraries = filesIn(Path.of("target/lib")).stream()
                .filter(jar ->
                        !OF_AN_EXTENSION.matcher(jar.getFileName().toString()).matches())
                .map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        String classes = project.resolve("target/classes").toString();
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-cp", libraries, "-d", classes));
        filesIn(project.resolve("src/main/java/example")).forEach(source -> arguments.add(source.toString()));
        runTool("javac", arguments);

        Path jar = project.resolve("target/greeter-1.jar");
        String resources = project.resolve("src/main/resources").toString();
        runTool("jar", List.of("--create", "--file", jar.toString(), "-C", classes, ".", "-C", resources, "."));
        return jar;
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.toList();
        }
    }

    private static void runTool(String name, List<String> arguments) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int status = ToolProvider.findFirst(name).orElseThrow().run(writer, writer, arguments.toArray(String[]::new));
        assertThat(status).as("%s", output).isZero();
    }

    /** Starts {@code tallystick run} through its launch script, on free ports. */
    private Process run(Map<String, String> variables) throws IOException {
        Path module = Path.of("").toAbsolutePath();
        ProcessBuilder shell = new ProcessBuilder(
                "sh", "-c", ". \"$0\"", module.resolve("launch.sh").toString(), "run");
        Map<String, String> environment = shell.environment();
        environment.put(
                "java", Path.of(System.getProperty("java.home"), "bin", "java").toString());
        environment.put("classpath", module + "/target/cli.jar:" + module + "/target/lib/*");
        environment.put("JAVA_OPTS", "-Xmx256m -XX:TieredStopAtLevel=1");
        environment.put("TALLYSTICK_LISTEN", "127.0.0.1:0");
        environment.put("TALLYSTICK_GATEWAY_LISTEN", gatewayAddress);
        environment.putAll(variables);
        return shell.directory(project.toFile())
                .redirectErrorStream(true)
                .redirectOutput(project.resolve("node.log").toFile())
                .start();
    }

    private String log() throws IOException {
        return Files.readString(project.resolve("node.log"));
    }

    private String post(String path, String body) throws IOException {
        URLConnection connection =
                URI.create("http://" + gatewayAddress + path).toURL().openConnection();
        connection.setDoOutput(true);
        connection.getOutputStream().write(body.getBytes(StandardCharsets.UTF_8));
        try (InputStream response = connection.getInputStream()) {
            return new String(response.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    private String get(String path) throws IOException {
        try (InputStream body =
                URI.create("http://" + gatewayAddress + path).toURL().openStream()) {
            return new String(body.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
