package org.tallystick.cli.internal.devnet;

import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.tallystick.cli.internal.command.DevnetLocator;
import org.tallystick.cli.internal.console.Exit;
import org.tallystick.cli.internal.console.ProcessConsole;
import org.tallystick.cli.internal.console.Shell;
import org.tallystick.cli.internal.console.WindowsText;
import org.tallystick.cli.internal.node.RunCommand;
import org.tallystick.node.Setting;
import org.tallystick.node.cluster.ChildJvm;

/**
 * The JVMs of a devnet's nodes and commands. They get this JVM's class path and options, which the launcher has chosen for a fast
 * start, and none of the caller's {@code TALLYSTICK_} variables, which may belong to a real node. The exception is a loss
 * code, which has no effect on another node.
 */
final class DevnetJvm {
    /** The JVM's arguments for the {@link #batchFile}, next to it. */
    static final String ARGUMENT_FILE = "tallystick.args";

    private static final String VARIABLE_PREFIX = "TALLYSTICK_";

    /** Agents, which may listen on a port, and the options of the module path. */
    private static final Pattern NOT_INHERITED = Pattern.compile(
            "(-agent|-javaagent|-Xrun|-Dcom\\.sun\\.management|--add-|--module|--patch|-Djdk\\.module).*");

    private DevnetJvm() {}

    /** Throws unless {@code java} can be given a path. On Windows it reads its arguments in the system's code page. */
    static void requireEncodable(String directory, Charset codePage) {
        if (!codePage.newEncoder().canEncode(directory)) {
            throw Exit.USAGE.because(directory + " has characters that the system's code page " + codePage
                    + " lacks, so Java cannot start nodes there; name another directory with -d");
        }
    }

    /** Returns the command that runs the node in a directory. The node prints one line of JSON when it listens. */
    static ChildJvm.Command node(Path directory, Optional<String> lossCodes) {
        ChildJvm.Command command = ChildJvm.command(mainClass())
                .jvmOptions("-Xms64m", "-Xmx512m", "-Xmn32m")
                .jvmOptions(inheritedOptions())
                .withoutEnvironment(VARIABLE_PREFIX)
                .arguments("run", RunCommand.SUPERVISED, "--json", "-d", directory);
        lossCodes.ifPresent(codes -> command.environment(Setting.DECLARE_LOSS.variable(), codes));
        return command;
    }

    private static Class<?> mainClass() {
        try {
            return Class.forName(ProcessConsole.MAIN_CLASS);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("the CLI's jar is incomplete", e);
        }
    }

    /** Returns a shell script that runs the CLI, whatever the path and the environment of its caller. */
    static String launcherScript(Path devnet) {
        String words = javaArguments().stream().map(Shell.POSIX::quote).collect(Collectors.joining(" "));
        return String.join(
                "\n",
                "#!/bin/sh",
                "# The CLI that runs this devnet. Written at each start.",
                "for name in $(env | sed -n 's/^\\(" + VARIABLE_PREFIX + "[A-Z0-9_]*\\)=.*/\\1/p'); do",
                "  [ \"$name\" = " + Setting.DECLARE_LOSS.variable() + " ] || unset \"$name\"",
                "done",
                "unset JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS",
                "export LC_ALL=C.UTF-8 " + DevnetLocator.VARIABLE + "=" + Shell.POSIX.quote(devnet.toString()),
                "umask 077",
                "exec " + Shell.POSIX.quote(java()) + " " + words + " \"$@\"\n");
    }

    /**
     * Returns the Windows form of {@link #launcherScript}. It is ASCII, since {@code cmd} reads it in the code page of each
     * caller's console. So the paths are in the {@link #argumentFile}, and a Java with another name is found as usual.
     */
    static String batchFile() {
        boolean isAscii = StandardCharsets.US_ASCII.newEncoder().canEncode(java());
        return String.join(
                "\r\n",
                "@echo off",
                "rem The CLI that runs this devnet. Written at each start.",
                "setlocal DisableDelayedExpansion",
                "set \"NoDefaultCurrentDirectoryInExePath=1\"",
                "for /f \"delims==\" %%n in ('set " + VARIABLE_PREFIX + " 2^>nul') do if /i not \"%%n\"==\""
                        + Setting.DECLARE_LOSS.variable() + "\" set \"%%n=\"",
                "for %%n in (JAVA_TOOL_OPTIONS JDK_JAVA_OPTIONS _JAVA_OPTIONS) do set \"%%n=\"",
                "set \"" + DevnetLocator.VARIABLE + "=%~dp0.\"",
                "set " + WindowsText.ARGUMENTS_VARIABLE + "=%*",
                isAscii
                        ? "set \"java=" + java().replace("%", "%%") + ".exe\""
                        : "set \"java=java.exe\"\r\nif defined JAVA_HOME set \"java=%JAVA_HOME:\"=%\\bin\\java.exe\"",
                "\"%java%\" \"@%~dp0" + ARGUMENT_FILE + "\" %*",
                "exit /b %ERRORLEVEL%\r\n");
    }

    /** Returns the content of {@link #ARGUMENT_FILE}. */
    static byte[] argumentFile() {
        return javaArguments().stream()
                .map(DevnetJvm::argumentFileLine)
                .collect(Collectors.joining())
                .getBytes(WindowsText.systemCodePage());
    }

    static String argumentFileLine(String word) {
        return '"' + word.replace("\\", "\\\\").replace("\"", "\\\"") + "\"\n";
    }

    private static String java() {
        return Path.of(System.getProperty("java.home"), "bin", "java").toString();
    }

    private static List<String> javaArguments() {
        List<String> words = new ArrayList<>(inheritedOptions());
        words.addAll(List.of("-cp", absoluteClassPath(), ProcessConsole.MAIN_CLASS));
        return words;
    }

    private static List<String> inheritedOptions() {
        List<String> options = new ArrayList<>();
        options.add("-Dio.netty.jfr.enabled=false"); // loading JDK Flight Recorder takes a tenth of the startup time
        if (Shell.LOCAL == Shell.POSIX) { // on Windows it is the PATH, which is inherited and may contain quotes
            options.add("-Djava.library.path=" + System.getProperty("java.library.path"));
        }
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                .filter(NOT_INHERITED.asMatchPredicate().negate())
                .forEach(options::add);
        return options;
    }

    private static String absoluteClassPath() {
        return Stream.of("java.class.path", "jdk.module.path")
                .flatMap(property -> Stream.of(System.getProperty(property, "").split(File.pathSeparator)))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> new File(entry).getAbsolutePath()) // on Windows, a Path cannot hold a wildcard
                .collect(Collectors.joining(File.pathSeparator));
    }
}
