package org.tallystick.benchmarks.cluster.node;

import java.nio.file.Files;
import java.nio.file.Path;
import org.tallystick.node.cluster.ChildJvm;

/** The JVM in which a measured node runs. */
final class NodeCommand {
    private NodeCommand() {}

    /** The command without its arguments; {@code libraries} holds what {@link UnpackedLibraries} unpacked. */
    static ChildJvm.Command of(Path libraries) {
        ChildJvm.Command command = ChildJvm.command(ClusterNode.class).exitsOnEndOfInput();
        // Small and quick to start: several of these share a machine that may have two cores. The young generation has
        // a fixed size: when it is full, most of what a transfer left is garbage, and need not be copied. By default it
        // would be a third of a heap that starts small.
        command.jvmOptions("-Xms192m", "-Xmn128m", "-Xmx320m", "-XX:+UseSerialGC");
        if (System.getProperty("os.name").equals("Linux")) {
            // Huge pages reduce TLB misses.
            command.jvmOptions("-XX:+UseTransparentHugePages");
        }
        // Standard output carries responses, so JVM messages go to standard error.
        command.jvmOptions("-XX:+DisplayVMOutputToStderr", "-Xlog:disable", "-Xlog:all=warning:stderr");
        command.jvmOptions(
                "-Xshare:auto",
                "-XX:+ExitOnOutOfMemoryError",
                "-Dio.netty.jfr.enabled=false", // loading the JDK's flight recorder takes a tenth of a start
                "--enable-native-access=ALL-UNNAMED",
                "-Dfile.encoding=UTF-8",
                "-Djava.library.path=" + libraries,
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
