package org.tallystick.benchmarks.cluster.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.tallystick.node.cluster.ChildJvm;

/** The JVM command line for a benchmarked node. */
final class NodeCommand {
    /** The options of the standalone node's {@code launch.sh}. */
    static final List<String> MEMORY = List.of("-XX:+UseParallelGC", "-XX:GCTimeRatio=19", "-Xms64m");

    private NodeCommand() {}

    /** Returns the command without arguments; {@code libraries} is the output directory of {@link UnpackedLibraries}. */
    static ChildJvm.Command of(Path libraries) {
        ChildJvm.Command command = ChildJvm.command(ClusterNode.class).exitsOnEndOfInput();
        command.jvmOptions(MEMORY).jvmOptions("-Xmx320m"); // several nodes share the machine
        // On a remote host standard output carries responses, so JVM messages go to standard error.
        command.jvmOptions("-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=warning:stderr");
        command.jvmOptions(
                "-XX:+ExitOnOutOfMemoryError",
                "-Dio.netty.jfr.enabled=false", // loading JDK Flight Recorder takes a tenth of the startup time
                "--enable-native-access=ALL-UNNAMED",
                "-Dfile.encoding=UTF-8",
                "-Djava.library.path=" + libraries,
                "-Dcom.amazon.corretto.crypto.provider.useExternalLib=true",
                "-Dorg.slf4j.simpleLogger.defaultLogLevel=info");

        String archive = System.getProperty("tallystick.archive", "");
        if (!archive.isEmpty() && Files.isRegularFile(Path.of(archive))) {
            command.jvmOptions("-XX:SharedArchiveFile=" + archive);
        }
        String extra = System.getProperty("tallystick.node.flags", "");
        if (!extra.isBlank()) {
            command.jvmOptions(extra.trim().split("\\s+"));
        }
        return command;
    }
}
