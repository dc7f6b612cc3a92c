package org.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A contract author's project, with the sources and edits shown in the guides. Uses JDK tools instead of Maven. */
final class GuideProject {
    private static final String PACKAGE = "org/tallystick/examples/quickstart/";
    private static final Pattern SOURCE =
            Pattern.compile("(?s)```java\n(package org.tallystick.examples.quickstart;.*?class (\\w+).*?)```");
    private static final Pattern EDIT = Pattern.compile("(?s)`(\\w+)\\.java`[^`]*```diff\n(.*?)```");

    private final Path folder;

    /** Fills an empty folder with the contract and the test of the guide to writing one. */
    GuideProject(Path folder) throws IOException {
        this.folder = Files.createDirectory(folder);
        Matcher source = SOURCE.matcher(Files.readString(Path.of("../../docs/start/writing-a-contract.md")));
        while (source.find()) {
            Files.createDirectories(fileOf(source.group(2)).getParent());
            Files.writeString(fileOf(source.group(2)), source.group(1));
        }
    }

    private Path fileOf(String className) {
        String sources = className.endsWith("Test") ? "src/test/java/" : "src/main/java/";
        return folder.resolve(sources + PACKAGE + className + ".java");
    }

    /** Makes the edits of the guide to changing a contract. */
    void editAsTheGuideSays() throws IOException {
        Matcher edit = EDIT.matcher(Files.readString(Path.of("../../docs/run/change-a-contract.md")));
        while (edit.find()) {
            for (String hunk : edit.group(2).split("(?m)^@@\n")) {
                replace(edit.group(1), linesWithout('+', hunk), linesWithout('-', hunk));
            }
        }
    }

    private static String linesWithout(char mark, String hunk) {
        return hunk.lines()
                .filter(line -> line.isEmpty() || line.charAt(0) != mark)
                .map(line -> line.isEmpty() ? "\n" : line.substring(1) + "\n")
                .collect(Collectors.joining());
    }

    void replace(String className, String before, String after) throws IOException {
        String source = Files.readString(fileOf(className));
        assertThat(source).containsOnlyOnce(before);
        Files.writeString(fileOf(className), source.replace(before, after));
    }

    /** Compiles, runs the tests, and makes the jar; returns the number of tests. */
    int build(Path jar) throws Exception {
        Path classes = Files.createTempDirectory(folder, "classes");
        Jars.compile(List.of(fileOf("Guestbook"), fileOf("GuestbookTest")), classes);
        int tests = runTests(classes);
        try (Stream<Path> files = Files.list(classes.resolve(PACKAGE))) {
            for (Path file : files.toList()) {
                if (file.getFileName().toString().startsWith("GuestbookTest")) {
                    Files.delete(file);
                }
            }
        }
        Jars.pack(classes, jar);
        return tests;
    }

    private static int runTests(Path classes) throws Exception {
        try (URLClassLoader loader =
                new URLClassLoader(new URL[] {classes.toUri().toURL()}, GuideProject.class.getClassLoader())) {
            Class<?> type = loader.loadClass(PACKAGE.replace('/', '.') + "GuestbookTest");
            Constructor<?> constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            List<Method> tests = Stream.of(type.getDeclaredMethods())
                    .filter(method -> method.isAnnotationPresent(Test.class))
                    .toList();
            for (Method test : tests) {
                test.setAccessible(true);
                test.invoke(constructor.newInstance());
            }
            return tests.size();
        }
    }
}
