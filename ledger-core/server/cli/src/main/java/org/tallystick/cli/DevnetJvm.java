package org.tallystick.cli;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.ChildJvm;

/**
 * The JVMs of a devnet's nodes and commands. They get this JVM's class path and options, which the launcher has chosen for a fast
 * start, and none of the caller's {@code TALLYSTICK_} variables, which may belong to a real node. The exception is a loss
 * code, which has no effect on another node.
 */
final class DevnetJvm {
    private static final String VARIABLE_PREFIX = "TALLYSTICK_";

    /** Agents, which may listen on a port, and the options of the module path. */
    private static final Pattern NOT_INHERITED = Pattern.compile(
            "(-agent|-javaagent|-Xrun|-Dcom\\.sun\\.management|--add-|--module|--patch|-Djdk\\.module).*");

    private static final Pattern PLAIN_WORD = Pattern.compile("[A-Za-z0-9_/.,:=+@%-]+");

    private DevnetJvm() {}

    /** Returns the command that runs the node in a directory. The node prints one line of JSON when it listens. */
    static ChildJvm.Command node(Path directory, Optional<String> lossCodes) {
        ChildJvm.Command command = ChildJvm.command(TallystickCli.class)
                .jvmOptions("-Xms64m", "-Xmx512m", "-Xmn32m")
                .jvmOptions(inheritedOptions())
                .withoutEnvironment(VARIABLE_PREFIX)
                .arguments("run", RunCommand.SUPERVISED, "--json", "-d", directory);
        lossCodes.ifPresent(codes -> command.environment(Setting.DECLARE_LOSS.variable(), codes));
        return command;
    }

    /** Returns a shell script that runs the CLI, whatever the path and the environment of its caller. */
    static String launcherScript(Path devnet) {
        List<String> words = new ArrayList<>(inheritedOptions());
        words.addAll(List.of("-cp", absoluteClassPath(), TallystickCli.class.getName()));
        return String.join(
                "\n",
                "#!/bin/sh",
                "# The CLI that runs this devnet. Written at each start.",
                "for name in $(env | sed -n 's/^\\(" + VARIABLE_PREFIX + "[A-Z0-9_]*\\)=.*/\\1/p'); do",
                "  [ \"$name\" = " + Setting.DECLARE_LOSS.variable() + " ] || unset \"$name\"",
                "done",
                "unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS",
                "export LC_ALL=C.UTF-8 " + DevnetDirectory.VARIABLE + "=" + quote(devnet.toString()),
                "umask 077",
                "exec "
                        + quote(Path.of(System.getProperty("java.home"), "bin", "java")
                                .toString()) + " "
                        + words.stream().map(DevnetJvm::quote).collect(Collectors.joining(" ")) + " \"$@\"\n");
    }

    private static List<String> inheritedOptions() {
        List<String> options = new ArrayList<>(List.of(
                "-Dio.netty.jfr.enabled=false", // loading JDK Flight Recorder takes a tenth of the startup time
                "-Djava.library.path=" + System.getProperty("java.library.path")));
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(NOT_INHERITED.asMatchPredicate().negate())
                .forEach(options::add);
        return options;
    }

    private static String absoluteClassPath() {
        return Stream.of("java.class.path", "jdk.module.path")
                .flatMap(property -> Stream.of(System.getProperty(property, "").split(File.pathSeparator)))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(Collectors.joining(File.pathSeparator));
    }

    /** Returns a text as one word for a POSIX shell. */
    static String quote(String word) {
        return PLAIN_WORD.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
