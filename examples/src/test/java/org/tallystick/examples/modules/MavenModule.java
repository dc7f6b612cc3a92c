package org.tallystick.examples.modules;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A module of this project, for tests that must not miss one.
 *
 * @param path its folder, relative to the project root
 * @param pom the text of its {@code pom.xml}, without comments
 */
public record MavenModule(String path, String pom) {
    /** The project root. */
    public static final Path ROOT = Path.of("..");

    /** Returns the modules that the root {@code pom.xml} lists, including those of its profiles. */
    public static List<MavenModule> all() throws IOException {
        List<MavenModule> modules = new ArrayList<>();
        for (String path : at(".").find("<module>(.*?)</module>")) {
            modules.add(at(path));
        }
        return modules;
    }

    static MavenModule at(String path) throws IOException {
        String text = Files.readString(ROOT.resolve(path).resolve("pom.xml"));
        return new MavenModule(path, text.replaceAll("(?s)<!--.*?-->", ""));
    }

    public String artifactId() {
        return find("(?m)^  <artifactId>(.*)</artifactId>").get(0);
    }

    public boolean isPublished() {
        return !pom.contains("<maven.deploy.skip>true");
    }

    /** Returns a file or folder of this module, which need not exist. */
    public Path resolve(String name) {
        return ROOT.resolve(path).resolve(name);
    }

    /** Returns the distinct values of the pattern's first group in the pom. */
    List<String> find(String pattern) {
        return Pattern.compile(pattern)
                .matcher(pom)
                .results()
                .map(match -> match.group(1))
                .distinct()
                .toList();
    }

    @Override
    public String toString() {
        return path;
    }
}
