package org.tallystick.acceptance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A local Maven repository with the artifacts of this build, for projects outside the checkout. It links to the user's repository
 * for all other artifacts, so nothing is downloaded twice, and no installed Tallystick is used or replaced.
 */
record StagedRepository(Path directory) {
    private static final Path CHECKOUT = Path.of("../..").toAbsolutePath().normalize();

    static StagedRepository createIn(Path directory) throws IOException {
        Path shared = Path.of(System.getProperty("localRepository")); // set by Failsafe
        linkAllBut("org", shared, directory);
        linkAllBut("tallystick", shared.resolve("org"), directory.resolve("org"));
        String parent = Files.readString(CHECKOUT.resolve("pom.xml"));
        String version = valuesOf("version", parent).get(0);
        StagedRepository repository = new StagedRepository(directory);
        repository.stage(CHECKOUT, version);
        for (String module : Set.copyOf(valuesOf("module", parent))) { // profiles can repeat a module
            repository.stage(CHECKOUT.resolve(module), version);
        }
        return repository;
    }

    private static void linkAllBut(String excluded, Path from, Path to) throws IOException {
        Files.createDirectories(to);
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.filter(path -> !path.endsWith(excluded)).toList()) {
                Files.createSymbolicLink(to.resolve(entry.getFileName().toString()), entry);
            }
        }
    }

    private void stage(Path module, String version) throws IOException {
        String pom = Files.readString(module.resolve("pom.xml"));
        String artifact = valuesOf("artifactId", pom.replaceFirst("(?s)<parent>.*?</parent>", ""))
                .get(0);
        Path folder = Files.createDirectories(directory.resolve("org/tallystick/" + artifact + "/" + version));
        String name = artifact + "-" + version;
        Files.writeString(folder.resolve(name + ".pom"), pom);
        Path jar = module.resolve("target/" + name + ".jar");
        if (!Files.exists(jar)) { // a module with a launch script names its jar after its folder
            jar = module.resolve("target/" + module.getFileName() + ".jar");
        }
        if (Files.exists(jar)) {
            Files.copy(jar, folder.resolve(name + ".jar"));
        }
    }

    private static List<String> valuesOf(String element, String pom) {
        List<String> values = new ArrayList<>();
        Matcher matcher =
                Pattern.compile("<" + element + ">([^<]+)</" + element + ">").matcher(pom);
        while (matcher.find()) {
            values.add(matcher.group(1));
        }
        return values;
    }

    /** Returns a Maven or Gradle command that uses this repository and a JDK, to be run in a project. */
    ProcessBuilder build(Path project, String javaHome, String words) {
        List<String> command = new ArrayList<>(List.of(words.split(" ")));
        command.add("-Dmaven.repo.local=" + directory);
        ProcessBuilder builder = new ProcessBuilder(command).directory(project.toFile());
        builder.environment().put("JAVA_HOME", javaHome);
        builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1");
        builder.environment().remove("MAVEN_OPTS");
        builder.environment().remove("MAVEN_PROJECTBASEDIR");
        return builder;
    }
}
