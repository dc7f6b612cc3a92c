package org.tallystick.cli.internal.start;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.tallystick.api.BuildInfo;
import org.tallystick.cli.internal.command.CommandContext;
import org.tallystick.cli.internal.command.Local;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.Reply;
import org.tallystick.internal.code.ClassNames;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a Java project from the templates in the resource folder {@code project}. */
@Command(name = "new", description = "Create a Java project with a smart contract, a test and a runnable application.")
public final class NewProjectCommand implements Local {
    private static final List<Integer> JAVA_RELEASES = List.of(17, 21, 25);
    private static final Pattern PACKAGE = Pattern.compile("[a-z][a-z0-9_]*(\\.[a-z][a-z0-9_]*)*");
    private static final Set<String> KEYWORDS = Set.of(("abstract assert boolean break byte case catch char class const"
                    + " continue default do double else enum extends false final finally float for goto if implements"
                    + " import instanceof int interface long native new null package private protected public return"
                    + " short static strictfp super switch synchronized this throw throws transient true try void"
                    + " volatile while")
            .split(" "));

    @Parameters(paramLabel = "DIR", description = "A new or empty directory. The project is named after it.")
    private Path directory;

    @Option(names = "--gradle", description = "Build with Gradle. Default: Maven.")
    private boolean gradle;

    @Option(names = "--spring", description = "Create a Spring Boot service. Default: plain Java.")
    private boolean spring;

    @Option(names = "--package", paramLabel = "NAME", description = "The Java package. Default: example.")
    private String packageName = "example";

    @Option(names = "--java", paramLabel = "RELEASE", description = "17, 21 or 25. Default: 17.")
    private int javaRelease = 17;

    @Override
    public Reply run(CommandContext program) throws IOException {
        validate();
        Map<String, String> variables = variables();
        Map<String, String> templates = templatesByPath();
        for (Map.Entry<String, String> template : templates.entrySet()) {
            String text = resource(template.getValue());
            for (Map.Entry<String, String> variable : variables.entrySet()) {
                text = text.replace("{{" + variable.getKey() + "}}", variable.getValue());
            }
            Path file = directory.resolve(template.getKey());
            Files.createDirectories(file.getParent());
            Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
        }
        return Reply.ok("Created " + directory + ". In that directory, test, build and run it:\n  "
                        + variables.get("build") + "\n  java -jar " + variables.get("jar"))
                .with("files", List.copyOf(templates.keySet()))
                .with("build", variables.get("build"))
                .with("jar", variables.get("jar"));
    }

    private void validate() throws IOException {
        if (!JAVA_RELEASES.contains(javaRelease)) {
            throw Exit.USAGE.because("--java must be one of " + JAVA_RELEASES);
        } else if (!PACKAGE.matcher(packageName).matches()
                || Stream.of(packageName.split("\\.")).anyMatch(KEYWORDS::contains)
                || ClassNames.isProvided(packageName + ".")) {
            throw Exit.USAGE.because("--package must be a lower-case package name of your own, such as com.acme.app");
        } else if (Files.isDirectory(directory)) {
            try (Stream<Path> entries = Files.list(directory)) {
                if (entries.anyMatch(entry -> !entry.endsWith(".git"))) {
                    throw Exit.USAGE.because(directory + " is not empty; choose a new directory");
                }
            }
        } else if (Files.exists(directory)) {
            throw Exit.USAGE.because(directory + " is a file; choose a new directory");
        }
    }

    private Map<String, String> variables() throws IOException {
        String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName())
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9]+", "-")
                .replaceAll("^-|-$", "");
        name = name.isEmpty() ? "app" : name;
        return Map.of(
                "name",
                name,
                "package",
                packageName,
                "java",
                Integer.toString(javaRelease),
                "tallystick",
                BuildInfo.current().version(),
                "build",
                gradle ? "gradle build" : "mvn package",
                "jar",
                (gradle ? "build/libs/" : "target/") + name + ".jar");
    }

    private Map<String, String> templatesByPath() {
        String kind = spring ? "spring/" : "plain/";
        String folder = packageName.replace('.', '/') + "/";
        Map<String, String> templates = new LinkedHashMap<>();
        templates.put("README.md", kind + "README.md");
        templates.put(".gitignore", "gitignore");
        if (gradle) {
            templates.put("settings.gradle.kts", "settings.gradle.kts");
            templates.put("build.gradle.kts", kind + "build.gradle.kts");
        } else {
            templates.put("pom.xml", kind + "pom.xml");
        }
        templates.put("src/main/java/" + folder + "App.java", kind + "App.java");
        templates.put("src/main/java/" + folder + "Assets.java", "Assets.java");
        templates.put("src/test/java/" + folder + "AssetsTest.java", "AssetsTest.java");
        if (spring) {
            templates.put("src/main/java/" + folder + "AssetController.java", kind + "AssetController.java");
            templates.put("src/main/resources/application.properties", kind + "application.properties");
        }
        return templates;
    }

    private static String resource(String name) throws IOException {
        try (InputStream in =
                NewProjectCommand.class.getResourceAsStream("/org/tallystick/cli/project/" + name + ".txt")) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
