package org.tallystick.examples.upgrade;

import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** One version of Tallystick, as the class paths of its CLI and of an application that uses its library. */
record Installation(String cliPath, String applicationPath) {
    static Installation current() {
        String path = System.getProperty("java.class.path");
        return new Installation(path, path);
    }

    /** The property {@code tallystick.previous} names a built checkout. */
    static Installation previous() {
        String root = Objects.requireNonNull(System.getProperty("tallystick.previous"), "tallystick.previous");
        String cli = root + "/ledger-core/server/cli/target/";
        return new Installation(
                path(cli + "cli.jar", cli + "lib/*"),
                path(
                        root + "/examples/target/lib/*",
                        Path.of("target/test-classes").toAbsolutePath().toString()));
    }

    private static String path(String... entries) {
        return Stream.of(entries).collect(Collectors.joining(File.pathSeparator));
    }

    ProcessBuilder cli(List<String> args) {
        return java(cliPath, "org.tallystick.cli.TallystickCli", args);
    }

    ProcessBuilder application(Class<?> main, List<String> args) {
        return java(applicationPath, main.getName(), args);
    }

    private static ProcessBuilder java(String classPath, String main, List<String> args) {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder command = new ProcessBuilder(
                java, "-Xmx256m", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-cp", classPath, main);
        command.command().addAll(args);
        return command;
    }
}
